package io.zookit.storage.files;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.internal.OldFiles;
import io.zookit.disk.internal.ZxidFiles;
import java.nio.file.Path;
import java.util.HexFormat;

/**
 * Builds and parses file names. A name consists of a prefix, a zxid in hexadecimal without leading zeros and,
 * for compressed snapshots, a suffix. Files with any other suffix are ignored, such as a {@code snapshot.5.tmp} left by
 * a killed server or a {@code log.1.bak} made by an operator.
 */
final class FileNames {

    private FileNames() {}

    static ZxidFiles in(DiskCalls disk, Path directory) {
        return new ZxidFiles(disk, directory, FileNames::zxid);
    }

    static String of(String prefix, long zxid) {
        return prefix + Long.toHexString(zxid);
    }

    /** Returns the zxid in a name with the given prefix, or -1 for any other name. */
    private static long zxid(String prefix, String name) {
        if (!name.startsWith(prefix) || belongsToMapdb(name, prefix)) {
            return -1;
        }
        int end = name.length()
                - (prefix.equals(ZxidFiles.SNAPSHOT) ? packingOf(name).length() : 0);
        return OldFiles.isZxid(name, prefix.length(), end)
                ? HexFormat.fromHexDigitsToLong(name, prefix.length(), end)
                : -1;
    }

    /** The names of {@code mapdb} have 16 digits, and the directory {@code log.00} guards its data in {@code version-2/mapdb-1}. */
    private static boolean belongsToMapdb(String name, String prefix) {
        return name.equals("log.00") || (name.length() == prefix.length() + 16 && name.startsWith(prefix + "0"));
    }

    private static String packingOf(String name) {
        if (name.endsWith(SnapshotFiles.GZIP)) {
            return SnapshotFiles.GZIP;
        }
        return name.endsWith(SnapshotFiles.SNAPPY) ? SnapshotFiles.SNAPPY : "";
    }
}
