package io.zookit.storage.mapdb;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.internal.OldFiles;
import io.zookit.disk.internal.ZxidFiles;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Locale;

/**
 * Builds and parses file names. A name is a prefix that ends with a dot, followed by a zxid in 16 hexadecimal digits,
 * so names sort in zxid order.
 */
final class FileNames {

    private static final int DIGITS = 16;

    private FileNames() {}

    static ZxidFiles in(DiskCalls disk, Path directory) {
        return new ZxidFiles(disk, directory, FileNames::zxid);
    }

    static String of(String prefix, long zxid) {
        return prefix + HexFormat.of().toHexDigits(zxid);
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
