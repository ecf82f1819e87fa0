package io.zookit.kernel;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The directory of one storage within a server's data directory, and the highest zxid in the names of its files.
 *
 * @deprecated The server and its tools use this internally, and it has no public replacement. It keeps working.
 */
@Deprecated
public record StoredData(Path folder, long newestName) {
    static List<StoredData> of(List<io.zookit.storage.StoredData> found) {
        List<StoredData> converted = new ArrayList<>();
        found.forEach(data -> converted.add(new StoredData(data.folder(), data.newestName())));
        return converted;
    }

    /** Returns the subdirectories that contain log or snapshot files, sorted by name. */
    public static List<StoredData> in(Path directory) throws IOException {
        return of(io.zookit.storage.StoredData.in(directory, id -> true));
    }

    /** Returns a storage's subdirectory of a data directory, or the data directory itself if there is none. */
    public static Path folder(Path directory, String storage) throws IOException {
        return io.zookit.storage.StoredData.folder(directory, storage);
    }

    /** Returns the log and snapshot files, sorted by name. */
    public List<Path> files() throws IOException {
        return new io.zookit.storage.StoredData(folder, newestName).files();
    }

    /** Returns the zxid in the name of a log or snapshot file, or -1 for any other file. */
    public static long zxidOf(Path file) {
        return io.zookit.storage.StoredData.zxidOf(file);
    }

    /** Returns the id of the storage that owns this directory, or an empty string if the name does not identify one. */
    public String storage() {
        return new io.zookit.storage.StoredData(folder, newestName).storage();
    }
}
