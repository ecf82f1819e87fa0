package io.zookit.storage.mapdb;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFailure;
import io.zookit.spi.storage.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Builds and parses file names. A name is a prefix that ends with a dot, followed by a zxid in 16 hexadecimal digits,
 * so names sort in zxid order.
 */
final class FileNames {
    static final String LOG = "log.";
    static final String SNAPSHOT = "snapshot.";

    private static final int DIGITS = 16;
    private static final Pattern ZXID = Pattern.compile("[0-9a-f]{16}");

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
                        && ZXID.matcher(name.substring(prefix.length())).matches()) {
                    zxids.add(Long.parseUnsignedLong(name.substring(prefix.length()), 16));
                }
            }
        } catch (IOException e) {
            throw DiskFailure.ofRead("list", directory, e);
        }
        Collections.sort(zxids);
        return zxids;
    }
}
