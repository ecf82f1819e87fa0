package io.zookit.disk.internal;

import io.zookit.model.Zxid;
import io.zookit.spi.storage.SnapshotStore;
import java.util.HexFormat;
import java.util.List;

/** The limits that keep thousands of old files, which are normal without purging, from slowing a storage down. */
public final class OldFiles {
    /** Up to this number of files, it is cheap to list or sync a directory, or to read a header, for each of them. */
    public static final int FEW = 64;

    /** The default of {@code autopurge.snapRetainCount}. */
    private static final int RECENT_SNAPSHOTS = 3;

    private OldFiles() {}

    /** Returns the zxid up to which the default purge would delete the log, or 0. */
    public static long purgeableZxid(SnapshotStore snapshots) {
        List<Long> zxids = snapshots.zxids();
        return zxids.size() < RECENT_SNAPSHOTS ? 0 : zxids.get(RECENT_SNAPSHOTS - 1);
    }

    /**
     * Returns the number of log files that startup need not open: those that the default purge would delete, except for a few.
     *
     * @param logs the names of the files, oldest first
     */
    public static int count(List<ZxidFiles.Name> logs, SnapshotStore snapshots) {
        if (logs.size() <= FEW) {
            return 0;
        }
        int purgeable = Zxid.countUpTo(
                purgeableZxid(snapshots), logs.size(), index -> logs.get(index).zxid());
        return Math.max(0, purgeable - FEW);
    }

    /** Returns whether a part of a file name has 1 to 16 hexadecimal digits. A regular expression would dominate a listing. */
    public static boolean isZxid(String name, int start, int end) {
        int at = start;
        while (at < end && HexFormat.isHexDigit(name.charAt(at))) {
            at++;
        }
        return at == end && end > start && end - start <= 2 * Long.BYTES;
    }
}
