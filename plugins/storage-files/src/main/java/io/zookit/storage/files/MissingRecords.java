package io.zookit.storage.files;

import io.zookit.disk.SnapshotsOnDisk;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.SnapshotStore;

/**
 * Detects lost transactions between two log files. A gap that no link proves is harmless if a snapshot covers it; Apache
 * ZooKeeper leaves one when it receives a snapshot from its leader.
 */
record MissingRecords(LogLinks links, SnapshotStore snapshots) {

    /**
     * Returns whether transactions are missing between two files.
     *
     * @param last the zxid up to which nothing is missing
     * @param next the first zxid of the later file
     * @param isTorn whether the earlier file ends with bytes that are not a valid entry
     */
    boolean hasEvidenceOfGap(long last, long next, boolean isTorn) {
        return links.previousOf(next) > last
                || (isTorn
                        && isJump(last, next)
                        && isJump(Math.max(last, SnapshotsOnDisk.newestZxid(snapshots)), next));
    }

    /** Returns whether the files before the one that starts with {@code next} provably have nothing after {@code last}. */
    boolean hasProofOfNoGap(long last, long next) {
        if (next - 1 <= last) {
            return true;
        }
        long previous = Zxid.counter(next) == 1 ? links.previousOf(next) : 0;
        return previous != 0 && previous <= last;
    }

    private static boolean isJump(long last, long next) {
        return next > last && !Zxid.follows(next, last);
    }
}
