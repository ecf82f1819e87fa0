package io.zookit.wire;

import static io.zookit.wire.StoredValue.ACCEPTED_EPOCH;
import static io.zookit.wire.StoredValue.COMMITTED;
import static io.zookit.wire.StoredValue.CURRENT_EPOCH;
import static io.zookit.wire.StoredValue.EPOCH_IDS;
import static io.zookit.wire.StoredValue.MEMBERSHIP;
import static io.zookit.wire.StoredValue.POSITION;

import io.zookit.model.Zxid;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a member has stored about its history, as {@link MemberRecordStore} reads it. The server, the consensus plugin and the tools
 * all decide from this record. The methods that return a map give the values that replaced data starts with, by their keys.
 *
 * @param acceptedEpoch the latest epoch that the member has promised to a leader, or 0
 * @param currentEpoch the latest epoch in which it has taken part, or 0
 * @param committed {@code null} if the data was written by a server that does not record commits
 * @param forkMarker the stored form of the {@link Fork}, whose meaning depends on the end of the log; or an empty string
 * @param epochIds as they were last saved. A server that ignores them may have changed the history since
 * @param membership the newer of its two copies, or an empty string
 * @param problems describes each corrupt {@link StoredValue}, by its key. Such a value counts as absent
 */
public record MemberRecord(
        long acceptedEpoch,
        long currentEpoch,
        @Nullable CommitMark committed,
        Unsynced unsynced,
        String forkMarker,
        Branches branches,
        EpochIds epochIds,
        String membership,
        DurablePosition position,
        Map<String, String> problems) {

    /** Returns whether no value is corrupt. */
    public boolean isIntact() {
        return problems.isEmpty();
    }

    /** Returns the saved commit floor, which never exceeds what was durable on this member. */
    public long commitFloor() {
        return committed == null ? 0 : committed.floor();
    }

    /** Returns the origin of the history, or 0 if it is unknown. */
    public long origin() {
        return committed == null ? 0 : committed.origin();
    }

    /** Returns the highest epoch that any intact value shows to have been accepted. */
    public long highestEpoch() {
        return Math.max(
                Math.max(acceptedEpoch, currentEpoch), Math.max(position.acceptedEpoch(), Zxid.epoch(commitFloor())));
    }

    /** Returns the highest zxid that is known to have been durable, or 0. */
    public long durableZxid() {
        // A build that does not update the position may have truncated the log, but only after accepting a new epoch.
        return Math.max(position.acceptedEpoch() >= acceptedEpoch ? position.lastZxid() : 0, commitFloor());
    }

    /** Returns whether a quorum has found that this member's data has diverged. */
    public boolean hasDiverged() {
        return unsynced == Unsynced.DAMAGED;
    }

    /** Returns whether the member was still receiving the data from a leader. */
    public boolean isIncomplete() {
        return unsynced == Unsynced.PART || unsynced == Unsynced.YES;
    }

    /** Returns the values with which a server uses a consistent history as it is, although more was once durable. */
    public Map<String, String> accepting(long lastZxid, boolean isMember) {
        Map<String, String> accepted = new TreeMap<>(Map.of(POSITION.key(), DurablePosition.UNKNOWN.text()));
        if (!epochIds.isEmpty()) {
            accepted.put(EPOCH_IDS.key(), "");
        }
        if (committed != null) {
            accepted.put(COMMITTED.key(), new CommitMark(Math.min(commitFloor(), lastZxid), origin()).text());
        }
        if (isMember) {
            accepted.put(ACCEPTED_EPOCH.key(), Long.toString(Math.max(highestEpoch(), Zxid.epoch(lastZxid))));
            // A later epoch would win the election against a member that has more of this history.
            accepted.put(CURRENT_EPOCH.key(), Long.toString(Zxid.epoch(lastZxid)));
        }
        if (!membership.isEmpty()) {
            accepted.put(MEMBERSHIP.key(), membership);
        }
        return accepted;
    }

    /** Returns the values of a member that has lost its history, but keeps its promise to a leader and its membership. */
    public static Map<String, String> withoutHistory(long acceptedEpoch, String membership) {
        Map<String, String> kept = new TreeMap<>();
        for (StoredValue value : StoredValue.values()) {
            String text = switch (value) {
                case UNSYNCED -> Unsynced.YES.text();
                case ACCEPTED_EPOCH -> Long.toString(acceptedEpoch);
                case CURRENT_EPOCH -> "0";
                case COMMITTED -> CommitMark.NONE.text();
                case MEMBERSHIP -> membership;
                case FORKED,
                        BRANCHES,
                        EPOCH_IDS,
                        MEMBERSHIP_COPY,
                        MEMBERSHIP_SETTLED,
                        POSITION,
                        SESSION_SECRET,
                        ADMISSION,
                        VOTER_LIMITS,
                        CLIENT_DEMAND -> "";
            };
            if (!text.isEmpty()) {
                kept.put(value.key(), text);
            }
        }
        return kept;
    }

    /** Returns the values of the only voter of a new history, which begins with the first transaction of an epoch. */
    public static Map<String, String> forced(long epoch, long origin, String serverLines) {
        long firstZxid = Zxid.of(epoch, 1);
        return Map.of(
                ACCEPTED_EPOCH.key(), Long.toString(epoch),
                CURRENT_EPOCH.key(), Long.toString(epoch),
                COMMITTED.key(), new CommitMark(firstZxid, origin).text(),
                MEMBERSHIP.key(), serverLines + "\nversion=" + Long.toHexString(firstZxid));
    }
}
