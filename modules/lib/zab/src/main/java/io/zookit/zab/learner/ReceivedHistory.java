package io.zookit.zab.learner;

import io.zookit.model.Zxid;
import io.zookit.wire.EpochIds;
import io.zookit.zab.driver.ZabEffects;
import io.zookit.zab.membership.Membership;
import io.zookit.zab.membership.Reconfiguration;
import io.zookit.zab.storage.HistoryOrigin;
import io.zookit.zab.storage.LocalStorage;

/**
 * Validates and stores the history that a learner receives from its leader: DIFF, TRUNC or SNAP, followed by
 * transactions and commits. An invalid message ends the role. A method with a boolean result then returns false.
 */
final class ReceivedHistory {
    private final ZabEffects effects;
    private final LocalStorage storage;
    private final LeaderLink link;
    private final PendingMembership pending;
    private boolean started;
    private boolean isSnapshot;
    private long committedZxid;
    private long snapshotZxid;

    ReceivedHistory(ZabEffects effects, LocalStorage storage, LeaderLink link, PendingMembership pending) {
        this.effects = effects;
        this.storage = storage;
        this.link = link;
        this.pending = pending;
    }

    /** Returns the last zxid to report to the leader, or 0 to force a snapshot. */
    long reportedLastZxid() {
        return storage.wantsSnapshot() ? 0 : storage.log().lastZxid();
    }

    boolean isSnapshot() {
        return isSnapshot;
    }

    boolean hasBegun() {
        return started;
    }

    /** Returns the zxid up to which the leader has reported the history as committed. */
    long committedZxid() {
        return committedZxid;
    }

    /** Ends the role if the leader is about to change an epoch in which this server's history has forked. */
    private boolean abandonIfForked(long epoch) {
        boolean forked = storage.floor().forbidsChanging(link.leader(), epoch);
        if (forked) {
            link.abandon("the history of this server has forked from the leader's in epoch " + epoch);
        }
        return forked;
    }

    /**
     * Truncates uncommitted transactions from a zxid on, at which the leader has others, and ends the role. The leader compares only
     * zxids, so it would continue the log after them.
     *
     * @return false if there are none, or if they must be kept
     */
    boolean dropsRivals(long firstZxid) {
        if (firstZxid == EpochIds.NO_ZXID
                || firstZxid <= storage.floor().zxid()
                || storage.fork().isMarked()) {
            return false;
        }
        storage.log().truncate(storage.log().history().floor(firstZxid - 1));
        link.abandon("the leader has other transactions from " + Zxid.text(firstZxid) + " on");
        return true;
    }

    void diff(long leaderEpoch) {
        if (abandonIfForked(leaderEpoch)) {
            return;
        }
        started = true;
        committedZxid = storage.log().lastZxid();
        if (reportedLastZxid() != committedZxid) {
            link.abandon("the leader sends a DIFF although this server requested a snapshot");
        }
    }

    void trunc(long zxid) {
        if (abandonIfForked(Zxid.epoch(storage.log().lastZxid()))) {
            return;
        }
        started = true;
        committedZxid = zxid;
        if (storage.floor().forbids(link.leader(), zxid)) {
            link.abandon("the leader requests a truncation that would remove "
                    + Zxid.text(storage.floor().zxid()) + ", which is committed");
        } else if (zxid > storage.log().lastZxid()) {
            link.abandon("the leader requests a truncation after " + Zxid.text(zxid) + ", but the log ends with "
                    + Zxid.text(storage.log().lastZxid()));
        } else if (zxid < storage.log().history().afterZxid()) {
            storage.wantsSnapshot(true);
            link.abandon("the log begins after " + Zxid.text(zxid)
                    + ", where the leader requests a truncation; a snapshot is needed");
        } else if (zxid < storage.log().lastZxid()) {
            storage.log().truncate(zxid);
        }
    }

    void snap(long zxid, EpochIds ofLeader) {
        if (abandonIfForked(Zxid.epoch(storage.log().lastZxid()))) {
            return;
        }
        isSnapshot = true;
        started = true;
        if (storage.floor().forbids(link.leader(), zxid)) {
            link.abandon("the leader's snapshot of " + Zxid.text(zxid) + " is older than the committed zxid "
                    + Zxid.text(storage.floor().zxid()));
            return;
        }
        if (storage.floor().zxid() == 0) {
            storage.log().origin(HistoryOrigin.UNKNOWN);
        }
        committedZxid = zxid;
        snapshotZxid = zxid;
        storage.log().beginInstallation(ofLeader);
        effects.installSnapshot(link.link(), zxid);
    }

    /** Verifies the end of the log after a truncation or a snapshot installation. */
    boolean replaced() {
        if (storage.log().lastZxid() != committedZxid) {
            link.abandon("the log ends with " + Zxid.text(storage.log().lastZxid()) + ", but the leader requested "
                    + Zxid.text(committedZxid));
            return false;
        }
        storage.wantsSnapshot(false);
        return true;
    }

    /** Appends a transaction. A duplicate of the last one is ignored. */
    boolean append(long zxid, byte[] txn) {
        if (!started) {
            link.abandon("a transaction arrived before DIFF, TRUNC or SNAP");
            return false;
        }
        // Apache ZooKeeper starts to queue transactions before it determines the zxid of the snapshot.
        boolean isInSnapshot = zxid < snapshotZxid && storage.log().lastZxid() == snapshotZxid;
        if (isInSnapshot || zxid == storage.log().lastZxid()) {
            return true;
        }
        if (!Zxid.follows(zxid, storage.log().lastZxid())) {
            link.abandon("the leader sends " + Zxid.text(zxid) + " after "
                    + Zxid.text(storage.log().lastZxid()) + ": transactions are missing in between");
            return false;
        }
        if (abandonIfForked(Zxid.epoch(zxid))) {
            return false;
        }
        storage.log().append(zxid, txn);
        Membership next = Reconfiguration.in(zxid, txn);
        if (next != null) {
            pending.inHistory(next, committedZxid);
        }
        return true;
    }

    /** Records that the history is committed up to a zxid. */
    boolean commit(long zxid) {
        if (!started || zxid > storage.log().lastZxid()) {
            link.abandon("the leader commits " + Zxid.text(zxid) + "; the last it sent is "
                    + Zxid.text(storage.log().lastZxid()));
            return false;
        }
        committedZxid = Math.max(committedZxid, zxid);
        return true;
    }
}
