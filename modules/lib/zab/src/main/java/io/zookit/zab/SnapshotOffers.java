package io.zookit.zab;

import java.util.HashMap;
import java.util.Map;

/**
 * Limits how often a diverged voter without protocol extensions is offered an old snapshot instead of TRUNC.
 *
 * <p>A leader without a quorum cannot take a snapshot, so it offers its stored one and the log after it. Apache
 * ZooKeeper applies both in memory, and saves the result at NEWLEADER. The first Zookit release looks the same to a
 * leader, but refuses a snapshot that is older than its state. The refusal may cause an election, so this object is
 * kept across roles.
 */
final class SnapshotOffers {
    /** The last zxid that each voter reported when it was offered the snapshot. */
    private final Map<Long, Long> offered = new HashMap<>();

    /** Returns whether to offer the snapshot. Returns false if the previous offer did not change the voter's log. */
    boolean tryOffer(long serverId, long lastZxid) {
        if (offered.remove(serverId, lastZxid)) {
            return false;
        }
        offered.put(serverId, lastZxid);
        return true;
    }
}
