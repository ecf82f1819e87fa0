package io.zookit.storage.mapdb;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFailure;
import io.zookit.disk.internal.OldFiles;
import io.zookit.spi.storage.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ObjLongConsumer;

/**
 * Builds and parses file names. A name is a prefix that ends with a dot, followed by a zxid in 16 hexadecimal digits,
 * so names sort in zxid order.
 */
final class FileNames {
    static final String LOG = "log.";
    static final String SNAPSHOT = "snapshot.";

    private static final int DIGITS = 16;

    private FileNames() {}

    static String of(String prefix, long zxid) {
        String digits = Long.toHexString(zxid);
        return prefix + "0".repeat(DIGITS - digits.length()) + digits;
    }

    /**
     * Returns the zxids of all files with the given prefix, in ascending order.
     *
     * @throws StorageException if the directory cannot be read
     */
    static List<Long> zxids(DiskCalls disk, Path directory, String prefix) {
        return zxids(list(disk, directory), prefix);
    }

    /** Passes the name and zxid of each file with the given prefix to an action, in no particular order. */
    static void forEach(DiskCalls disk, Path directory, String prefix, ObjLongConsumer<String> action) {
        forEach(list(disk, directory), prefix, action);
    }

    private static List<String> list(DiskCalls disk, Path directory) {
        try {
            return disk.list(directory);
        } catch (IOException e) {
            throw DiskFailure.ofRead("list", directory, e);
        }
    }

    /** Returns the zxids in the names with the given prefix, in ascending order. */
    static List<Long> zxids(List<String> names, String prefix) {
        Set<Long> zxids = new TreeSet<>();
        forEach(names, prefix, (name, zxid) -> zxids.add(zxid));
        return new ArrayList<>(zxids);
    }

    private static void forEach(List<String> names, String prefix, ObjLongConsumer<String> action) {
        for (String name : names) {
            long zxid = zxid(prefix, name);
            if (zxid != -1) {
                action.accept(name, zxid);
            }
        }
    }

    /** Returns the zxid in a name with the given prefix, or -1 for any other name. */
    static long zxid(String prefix, String name) {
        return name.startsWith(prefix)
                        && name.length() == prefix.length() + DIGITS
                        && OldFiles.isZxid(name, prefix.length(), name.length())
                        && name.equals(name.toLowerCase(Locale.ROOT))
                ? HexFormat.fromHexDigitsToLong(name, prefix.length(), name.length())
                : -1;
    }
}
