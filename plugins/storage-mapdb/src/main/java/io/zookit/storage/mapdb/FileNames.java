package io.zookit.storage.mapdb;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFailure;
import io.zookit.disk.internal.OldFiles;
import io.zookit.spi.storage.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;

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
        List<Long> zxids = new ArrayList<>();
        try {
            for (String name : disk.list(directory)) {
                if (name.startsWith(prefix)
                        && name.length() == prefix.length() + DIGITS
                        && OldFiles.isZxid(name, prefix.length(), name.length())
                        && name.equals(name.toLowerCase(Locale.ROOT))) {
                    zxids.add(HexFormat.fromHexDigitsToLong(name, prefix.length(), name.length()));
                }
            }
        } catch (IOException e) {
            throw DiskFailure.ofRead("list", directory, e);
        }
        Collections.sort(zxids);
        return zxids;
    }
}
