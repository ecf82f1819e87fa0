package io.zookit.storage.files;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFailure;
import io.zookit.spi.storage.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Builds and parses file names. A name consists of a prefix, a dot, a zxid in hexadecimal without leading zeros and,
 * for compressed snapshots, a suffix. Files with any other suffix are ignored, such as a {@code snapshot.5.tmp} left by
 * a killed server or a {@code log.1.bak} made by an operator.
 */
final class FileNames {
    static final String LOG = "log";
    static final String SNAPSHOT = "snapshot";

    private static final Pattern FORM = Pattern.compile("([a-z]+)\\.([0-9a-fA-F]{1,16})(\\.gz|\\.snappy)?");

    /**
     * A file name that contains a zxid.
     *
     * @param name the complete name
     * @param zxid the zxid in the name
     * @param packing the compression suffix, such as {@code .gz}; empty if there is none
     */
    record Numbered(String name, long zxid, String packing) {}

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
        List<Numbered> files = new ArrayList<>();
        try {
            for (String name : disk.list(directory)) {
                Matcher form = FORM.matcher(name);
                if (!name.startsWith(word) || !form.matches()) {
                    continue;
                }
                String packing = form.group(3) == null ? "" : form.group(3);
                if (form.group(1).equals(word) && (packing.isEmpty() || word.equals(SNAPSHOT))) {
                    files.add(new Numbered(name, Long.parseUnsignedLong(form.group(2), 16), packing));
                }
            }
        } catch (IOException e) {
            throw DiskFailure.ofRead("list", directory, e);
        }
        files.sort(Comparator.comparingLong(Numbered::zxid).thenComparing(Numbered::packing));
        return files;
    }
}
