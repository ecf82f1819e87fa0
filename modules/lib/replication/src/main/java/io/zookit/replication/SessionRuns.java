package io.zookit.replication;

import io.zookit.model.Zxid;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.Storage;
import io.zookit.wire.Branches;
import io.zookit.wire.ClientWrites;
import io.zookit.wire.CommitMark;
import io.zookit.wire.Fork;
import io.zookit.wire.MemberRecordStore;
import io.zookit.zab.storage.History;

/**
 * Finds the standalone runs without client writes at the end of a member's history. The member discards them at startup, because the
 * ensemble may have committed other transactions under their zxids.
 */
record SessionRuns(Storage storage, MemberRecordStore values) {
    /** Returns the zxid to which the history is to be truncated, which is its end if nothing can be discarded. */
    long keptZxid(History history) {
        long kept = beforeRuns(history.lastZxid());
        boolean isAvailable = history.afterZxid() <= kept
                && storage.snapshots().zxids().stream().allMatch(snapshot -> snapshot <= kept);
        return isAvailable ? kept : history.lastZxid();
    }

    /** Deletes the snapshots that those runs have taken, if an earlier snapshot and the log can replace them. */
    void deleteSnapshots() {
        long last = storage.log().lastZxid();
        long kept = beforeRuns(last);
        if (kept < last) {
            // If they cannot be deleted, the runs are kept.
            var _ = new SnapshotRollback(storage, values).deleteAfter(kept);
        }
    }

    private long beforeRuns(long lastZxid) {
        Branches runs = values.branches();
        long kept = runs.upTo(lastZxid).beforeRunsWithoutWrites(lastZxid);
        CommitMark mark = values.committed();
        // A member that has entered a later epoch since the runs may have acknowledged them as its initial history.
        boolean mayDiscard = kept < lastZxid
                && isRestorable(kept)
                && (runs.isLastRunOpen() || values.currentEpoch() <= Zxid.epoch(lastZxid))
                && (mark == null || mark.floor() <= kept)
                && Fork.parse(values.forkMarker(), lastZxid) == Fork.NONE
                && !hasWriteAfter(kept);
        return mayDiscard ? kept : lastZxid;
    }

    /** A zxid with counter 0 is in no log, but ZooKeeper names a snapshot after it if the epoch has no transaction yet. */
    private boolean isRestorable(long zxid) {
        return Zxid.counter(zxid) != 0
                || (zxid != 0 && storage.snapshots().zxids().contains(zxid));
    }

    /** ZooKeeper may have continued the log without recording the end of the run. */
    private boolean hasWriteAfter(long zxid) {
        try (LogReader reader = storage.log().read(zxid)) {
            while (reader.next()) {
                if (ClientWrites.isWrite(reader.record())) {
                    return true;
                }
            }
        }
        return false;
    }
}
