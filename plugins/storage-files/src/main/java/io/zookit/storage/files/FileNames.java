package io.zookit.storage.files;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFailure;
import io.zookit.disk.internal.OldFiles;
import io.zookit.spi.storage.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ObjLongConsumer;

/**
 * Builds and parses file names. A name consists of a prefix, a dot, a zxid in hexadecimal without leading zeros and,
 * for compressed snapshots, a suffix. Files with any other suffix are ignored, such as a {@code snapshot.5.tmp} left by
 * a killed server or a {@code log.1.bak} made by an operator.
 */
final class FileNames {
    static final String LOG = "log";
    static final String SNAPSHOT = "snapshot";

    /**
     * A file name that contains a zxid.
     *
     * @param name the complete name
     * @param zxid the zxid in the name
     */
    record Numbered(String name, long zxid) implements Comparable<Numbered> {
        @Override
        public int compareTo(Numbered other) {
            return zxid == other.zxid ? name.compareTo(other.name) : Long.compare(zxid, other.zxid);
        }
    }

    private FileNames() {}

    static String of(String word, long zxid) {
        return word + "." + Long.toHexString(zxid);
    }

    /**
     * Returns the files with the given prefix in ascending order of zxid, then of compression suffix.
     *
     * @throws StorageException if the directory cannot be read
     */
    static List<Numbered> list(DiskCalls disk, Path directory, String word) {
        // With thousands of files, compiling the code of List.sort would cost a starting server more than this.
        Set<Numbered> sorted = new TreeSet<>();
        forEach(disk, directory, word, (name, zxid) -> sorted.add(new Numbered(name, zxid)));
        return new ArrayList<>(sorted);
    }

    /** Like {@link #list}, but passes each name and its zxid to an action, in no particular order. */
    static void forEach(DiskCalls disk, Path directory, String word, ObjLongConsumer<String> action) {
        String prefix = word + ".";
        try {
            for (String name : disk.list(directory)) {
                if (!name.startsWith(prefix) || belongsToMapdb(name, prefix)) {
                    continue;
                }
                String packing = word.equals(SNAPSHOT) ? packingOf(name) : "";
                int end = name.length() - packing.length();
                if (OldFiles.isZxid(name, prefix.length(), end)) {
                    action.accept(name, HexFormat.fromHexDigitsToLong(name, prefix.length(), end));
                }
            }
        } catch (IOException e) {
            throw DiskFailure.ofRead("list", directory, e);
        }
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
