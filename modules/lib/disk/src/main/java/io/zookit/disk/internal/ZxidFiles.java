package io.zookit.disk.internal;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.PurgedFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ObjLongConsumer;
import java.util.function.ToLongBiFunction;

/**
 * Lists the logs or the snapshots of one format in a directory. Methods throw a {@link StorageException} if it cannot be read.
 *
 * @param zxidOf returns the zxid in a name, given a prefix and the name, or -1 if that is no such file of the format
 */
public record ZxidFiles(DiskCalls disk, Path directory, ToLongBiFunction<String, String> zxidOf) {
    public static final String LOG = "log.";
    public static final String SNAPSHOT = "snapshot.";

    /** The name of a file, and the zxid in it. */
    public record Name(String text, long zxid) implements Comparable<Name> {
        @Override
        public int compareTo(Name other) {
            return zxid == other.zxid ? text.compareTo(other.text) : Long.compare(zxid, other.zxid);
        }
    }

    /** Returns the files of the same format in another directory. */
    ZxidFiles in(Path other) {
        return new ZxidFiles(disk, other, zxidOf);
    }

    /** Returns the files with a prefix, in ascending order of zxid and then of name. */
    public List<Name> list(String prefix) {
        // With thousands of files, compiling the code of List.sort would cost a starting server more than this.
        Set<Name> sorted = new TreeSet<>();
        forEach(prefix, (name, zxid) -> sorted.add(new Name(name, zxid)));
        return List.copyOf(sorted);
    }

    /** Returns the log files by their first zxid. */
    NavigableMap<Long, Path> logs() {
        NavigableMap<Long, Path> logs = new TreeMap<>();
        forEach(LOG, (name, zxid) -> logs.put(zxid, directory.resolve(name)));
        return logs;
    }

    void forEach(String prefix, ObjLongConsumer<String> action) {
        for (String name : PurgedFiles.names(disk, directory)) {
            long zxid = zxidOf.applyAsLong(prefix, name);
            if (zxid != -1) {
                action.accept(name, zxid);
            }
        }
    }
}
