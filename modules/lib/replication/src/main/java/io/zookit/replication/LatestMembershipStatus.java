package io.zookit.replication;

import io.zookit.zab.ZabNode;
import io.zookit.zab.membership.Membership;
import io.zookit.zab.membership.MembershipStatus;
import java.util.Collections;

/** Publishes the latest known ensemble status. Updated by the event loop; may be read by any thread. */
public final class LatestMembershipStatus {
    private volatile MembershipStatus status;

    /**
     * Creates the holder.
     *
     * @param configured the membership to report until the node has started
     */
    public LatestMembershipStatus(Membership configured) {
        status = new MembershipStatus(configured, null, Collections.emptySortedSet());
    }

    /** Returns the latest status. */
    public MembershipStatus now() {
        return status;
    }

    void update(ZabNode node) {
        MembershipStatus next = node.status();
        if (next != status) {
            status = next;
        }
    }
}
