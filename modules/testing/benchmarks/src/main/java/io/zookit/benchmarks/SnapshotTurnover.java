package io.zookit.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.NavigableSet;

/**
 * Shows from the files of a server whether it has written a snapshot and purged one since a measurement began.
 *
 * @param firstZxid the lowest zxid of a snapshot that has started during the measurement
 * @param retainedZxid the oldest snapshot that the server had to retain when the measurement began
 */
record SnapshotTurnover(Path dataDir, long firstZxid, long retainedZxid) {
    /** The default of {@code autopurge.snapRetainCount}. A server with fewer snapshots has nothing to purge. */
    static final int RETAINED = 3;

    /** @param lastZxid the zxid of the last transaction before the measurement */
    static SnapshotTurnover begin(Path dataDir, long lastZxid) throws IOException {
        NavigableSet<Long> completed = SnapshotFiles.completed(dataDir);
        long retainedZxid = completed.descendingSet().stream()
                .skip(RETAINED - 1)
                .findFirst()
                .orElseThrow(() -> new IOException(dataDir + " has only the snapshots " + completed));
        return new SnapshotTurnover(dataDir, lastZxid + 1, retainedZxid);
    }

    /** Returns the number of remaining snapshots that have started and ended since the beginning. */
    int snapshots() throws IOException {
        return SnapshotFiles.completed(dataDir).tailSet(firstZxid).size();
    }

    boolean isComplete() throws IOException {
        return snapshots() > 0 && !SnapshotFiles.all(dataDir).containsKey(retainedZxid);
    }
}
