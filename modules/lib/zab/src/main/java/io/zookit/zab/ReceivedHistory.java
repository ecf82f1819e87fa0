package io.zookit.zab;

import io.zookit.model.Zxid;
import org.jspecify.annotations.Nullable;

/**
 * Validates and stores the history that a learner receives from its leader: DIFF, TRUNC or SNAP, followed by
 * transactions and commits. The methods that handle these messages return {@code null} on success, or else the reason
 * why the learner must disconnect from the leader.
 */
final class ReceivedHistory {
    private final Core core;
    private final long leader;
    private boolean begun;
    private long committedZxid;

    ReceivedHistory(Core core, long leader) {
        this.core = core;
        this.leader = leader;
    }

    /** Returns the last zxid to report to the leader, or 0 to force a snapshot. */
    long ownEnd() {
        return core.wantsSnapshot() ? 0 : core.log.lastZxid();
    }

    boolean hasBegun() {
        return begun;
    }

    /** Returns the zxid up to which the leader has reported the history as committed. */
    long committedZxid() {
        return committedZxid;
    }

    @Nullable
    String diff() {
        begun = true;
        if (ownEnd() != core.log.lastZxid()) {
            return "the leader sends a DIFF although this server requested a snapshot";
        }
        committedZxid = core.log.lastZxid();
        return null;
    }

    @Nullable
    String trunc(long zxid) {
        begun = true;
        committedZxid = zxid;
        if (core.floor.forbids(leader, zxid)) {
            return "the leader requests a truncation that would remove " + Zxid.text(core.floor.zxid())
                    + ", which is committed";
        }
        if (zxid > core.log.lastZxid()) {
            return "the leader requests a truncation after " + Zxid.text(zxid) + ", but the log ends with "
                    + Zxid.text(core.log.lastZxid());
        }
        if (zxid < core.log.history().afterZxid()) {
            core.wantsSnapshot(true);
            return "the log begins after " + Zxid.text(zxid)
                    + ", where the leader requests a truncation; a snapshot is needed";
        }
        if (zxid < core.log.lastZxid()) {
            core.log.truncate(zxid);
        }
        return null;
    }

    /**
     * Starts installing a snapshot.
     *
     * @param link the link on which it arrives
     */
    @Nullable
    String snap(long link, long zxid) {
        begun = true;
        if (core.floor.forbids(leader, zxid)) {
            return "the leader's snapshot of " + Zxid.text(zxid) + " is older than the committed zxid "
                    + Zxid.text(core.floor.zxid());
        }
        if (core.floor.zxid() == 0) {
            core.log.origin(HistoryOrigin.UNKNOWN);
        }
        committedZxid = zxid;
        core.log.install(link, zxid);
        return null;
    }

    /** Verifies the end of the log after a truncation or a snapshot installation. */
    @Nullable
    String replaced() {
        if (core.log.lastZxid() != committedZxid) {
            return "the log ends with " + Zxid.text(core.log.lastZxid()) + ", but the leader requested "
                    + Zxid.text(committedZxid);
        }
        core.wantsSnapshot(false);
        return null;
    }

    /** Appends a transaction. A duplicate of the last one is ignored. */
    @Nullable
    String append(long zxid, byte[] txn) {
        if (!begun) {
            return "a transaction arrived before DIFF, TRUNC or SNAP";
        }
        if (zxid == core.log.lastZxid()) {
            return null;
        }
        if (!History.follows(zxid, core.log.lastZxid())) {
            return "the leader sends " + Zxid.text(zxid) + " after " + Zxid.text(core.log.lastZxid())
                    + ": transactions are missing in between";
        }
        core.log.append(zxid, txn);
        return null;
    }

    /** Records that the history is committed up to a zxid. */
    @Nullable
    String commit(long zxid) {
        if (!begun || zxid > core.log.lastZxid()) {
            return "the leader commits " + Zxid.text(zxid) + "; the last it sent is " + Zxid.text(core.log.lastZxid());
        }
        committedZxid = Math.max(committedZxid, zxid);
        return null;
    }
}
