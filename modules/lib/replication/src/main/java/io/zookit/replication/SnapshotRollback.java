package io.zookit.replication;

import io.zookit.model.Zxid;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.Storage;
import io.zookit.wire.CommitMark;
import io.zookit.wire.MemberRecordStore;
import java.util.List;

/** Finds and deletes snapshots with transactions that the ensemble may not have committed. */
record SnapshotRollback(Storage storage, MemberRecordStore values) {
    /**
     * Returns the zxids of the snapshots that count as committed, newest first. An Apache ZooKeeper member that wins an election writes a
     * snapshot of its whole log before it has a quorum. A snapshot at the end of a member's log therefore proves no commit,
     * and is omitted if it could be deleted.
     */
    List<Long> committedZxids() {
        List<Long> all = storage.snapshots().zxids();
        if (all.size() < 2 || all.get(0) != storage.log().lastZxid() || values.currentEpoch() == 0) {
            return all;
        }
        CommitMark mark = values.committed();
        boolean isProven = mark != null && mark.floor() >= all.get(0);
        return isProven || !logContinues(all.get(1)) ? all : all.subList(1, all.size());
    }

    /** Deletes the snapshots after a zxid if an earlier snapshot and the log can replace them. Returns whether none is left. */
    boolean deleteAfter(long zxid) {
        SnapshotStore snapshots = storage.snapshots();
        if (snapshots.zxids().stream().allMatch(snapshot -> snapshot <= zxid)) {
            return true;
        }
        boolean hasBase = snapshots.zxids().stream()
                .filter(snapshot -> snapshot <= zxid)
                .limit(1)
                .anyMatch(base -> logContinues(base)
                        && SnapshotStore.verify(snapshots, base, () -> {}).isEmpty());
        return hasBase && snapshots.deleteAfter(zxid);
    }

    private boolean logContinues(long snapshotZxid) {
        long first = storage.log().unbrokenFrom();
        return first <= snapshotZxid || Zxid.follows(first, snapshotZxid);
    }
}
