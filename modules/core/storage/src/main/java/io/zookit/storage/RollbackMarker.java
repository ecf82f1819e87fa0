package io.zookit.storage;

import io.zookit.config.Config;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The file {@code version-2/snapshot.-2}, which makes Apache ZooKeeper fail on the directory of another storage, instead of
 * serving an empty tree. ZooKeeper takes it for its oldest snapshot, and exits if it has no other that it can load. Real files
 * beside it therefore work. Every release of Zookit ignores the name, and {@code mkdir -p version-2} still succeeds.
 */
public final class RollbackMarker {
    /** ZooKeeper parses the suffix as a signed zxid, of which only -1 means that the file is no snapshot. */
    public static final String NAME = "snapshot.-2";

    /** ZooKeeper skips a snapshot unless it ends with the serialized path of the root. */
    private static final String SNAPSHOT_END = "\0\0\0\1/";

    private static final String CONTENT =
            "The data of this server is in a format of Zookit, which ../storage-owner names.\n"
                    + "This file keeps Apache ZooKeeper from starting without it. To return to ZooKeeper, run:\n\n"
                    + "    zkTool.sh convert PATH/zoo.cfg files:PATH/zoo.cfg\n\n" + SNAPSHOT_END;

    private RollbackMarker() {}

    /** Returns the path of the marker in a data directory. */
    public static Path in(Path dataDir) {
        return dataDir.resolve(StoredData.APACHE_FOLDER).resolve(NAME);
    }

    /** Writes or deletes the marker, according to the recorded owner. */
    public static void update(Config config) throws IOException {
        StorageOwnership ownership = StorageOwnership.read(config);
        Optional<String> owner = ownership.recordedOwner();
        Path marker = in(config.dataDir());
        if (owner.isEmpty()) {
            return;
        }
        if (owner.get().equals(StoredData.FILES) || ownership.paths(owner.get()).contains(marker.resolveSibling(""))) {
            Files.deleteIfExists(marker);
        } else if (!ownership.withData().contains(StoredData.FILES)) {
            write(config.dataDir());
        }
    }

    /** Durably writes the marker, unless it is intact, or a file named {@code version-2} already has its effect. */
    public static void write(Path dataDir) throws IOException {
        Path folder = dataDir.resolve(StoredData.APACHE_FOLDER);
        boolean isIntact = Files.exists(in(dataDir))
                && Files.readString(in(dataDir), StandardCharsets.ISO_8859_1).equals(CONTENT);
        if (!isIntact && !Files.isRegularFile(folder)) {
            Directories.create(folder);
            Directories.replaceFile(folder, NAME, CONTENT);
        }
    }
}
