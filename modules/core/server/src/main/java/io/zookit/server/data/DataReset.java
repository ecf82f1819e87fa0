package io.zookit.server.data;

import io.zookit.config.Config;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.Directories;
import io.zookit.storagehost.layout.DirectoryInventory;
import io.zookit.storagehost.layout.DirectoryMoves;
import io.zookit.storagehost.layout.DirectoryScanner;
import io.zookit.storagehost.layout.FolderMoves;
import io.zookit.storagehost.layout.ReplacementJournal;
import io.zookit.storagehost.layout.StorageOwnership;
import io.zookit.storagehost.layout.StoredCopy;
import io.zookit.storagehost.layout.StoredData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Empties a server's directories for {@code zkServer-initialize.sh}. It deletes only what is known to belong to a storage. */
public final class DataReset {
    private DataReset() {}

    /**
     * Deletes the data of all storages, their records, and {@code myid}.
     *
     * @param force whether there may be data
     * @throws StorageException if that is refused; nothing is then changed
     */
    public static void run(DataDirectory data, boolean force) throws IOException {
        Config config = data.config();
        StorageOwnership ownership = data.ownership();
        DirectoryInventory found = new DirectoryScanner(config)
                .scan(id -> ownership.storages().contains(id) || data.isThirdPartyStorage(id));
        Set<Path> paths = new TreeSet<>();
        for (StoredCopy copy : found.copies()) {
            boolean isKnown = copy.storage().equals(StoredData.FILES) || ownership.hasDeclaredPaths(copy.storage());
            boolean isMapdb = copy.storage().equals(StoredData.MAPDB);
            copy.entries().stream()
                    .filter(path -> isKnown || (isMapdb && (force || StoredData.isApacheFolder(path))))
                    .forEach(paths::add);
            copy.dataFolders().forEach(folder -> paths.add(StoredData.entryOf(folder)));
        }
        if (!force && (!paths.isEmpty() || ReplacementJournal.isCommandPending(config))) {
            Path directory = paths.stream()
                    .findFirst()
                    .map(path -> path.resolveSibling(""))
                    .orElse(config.dataDir());
            throw refusal("ZooKeeper data directory already exists at " + directory
                    + " (or use --force to force re-initialization)");
        }
        Optional<String> owner = ownership.owner();
        if (owner.isPresent() && Collections.disjoint(paths, ownership.paths(owner.get()))) {
            throw refusal(config.dataDir() + " belongs to the storage engine " + owner.get()
                    + ", whose files are unknown. Delete its data and "
                    + config.dataDir().resolve(StorageOwnership.FILE) + " first");
        }

        RunningServerGuard.requireStopped(data);
        for (Path path : paths) {
            FolderMoves.delete(path);
        }
        for (String name :
                List.of(StorageOwnership.FILE, ReplacementJournal.REPAIR_FILE, ReplacementJournal.COMMAND_FILE)) {
            Files.deleteIfExists(config.dataDir().resolve(name));
        }
        new DirectoryMoves(config).discardStaging();
        for (Path directory : Directories.of(config)) {
            Files.deleteIfExists(directory.resolve("myid"));
        }
    }

    private static StorageException refusal(String message) {
        return new StorageException(message, null);
    }
}
