package io.zookit.storage.files;

import io.zookit.model.Zxid;
import io.zookit.spi.storage.SnapshotStore;
import java.util.List;

/**
 * Detects lost transactions between two log files. A gap that a snapshot covers is harmless; Apache ZooKeeper leaves
 * one when it receives a snapshot from its leader.
 */
final class MissingRecords {
    private final LogLinks links;
    private final SnapshotStore snapshots;

    MissingRecords(LogLinks links, SnapshotStore snapshots) {
        this.links = links;
        this.snapshots = snapshots;
    }

    /**
     * Returns whether transactions that no snapshot covers are missing between two files.
     *
     * @param last the zxid up to which nothing is missing
     * @param next the first zxid of the later file
     * @param isTorn whether the earlier file ends with bytes that are not a valid entry
     */
    boolean areBetween(long last, long next, boolean isTorn) {
        return isGap(last, next, isTorn) && isGap(Math.max(last, newestSnapshot()), next, isTorn);
    }

    private boolean isGap(long last, long next, boolean isTorn) {
        return next > last && (links.previousOf(next) > last || (isTorn && !Zxid.follows(next, last)));
    }

    private long newestSnapshot() {
        List<Long> zxids = snapshots.zxids();
        return zxids.isEmpty() ? 0 : zxids.get(0);
    }
}
