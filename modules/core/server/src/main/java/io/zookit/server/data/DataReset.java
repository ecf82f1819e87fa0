package io.zookit.server.data;

import io.zookit.config.Config;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.Directories;
import io.zookit.storagehost.DirectoryInventory;
import io.zookit.storagehost.FolderContent;
import io.zookit.storagehost.MapdbLayout;
import io.zookit.storagehost.ReplacementJournal;
import io.zookit.storagehost.RollbackMarker;
import io.zookit.storagehost.StorageOwnership;
import io.zookit.storagehost.StoredData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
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
        DirectoryInventory found = DirectoryInventory.scan(
                config, id -> ownership.storages().contains(id) || data.isThirdPartyStorage(id));
        Set<Path> paths = new TreeSet<>(found.pathsOf(StoredData.FILES));
        ownership.storages().stream()
                .filter(ownership::hasDeclaredPaths)
                .map(found::pathsOf)
                .forEach(paths::addAll);
        found.pathsOf(StoredData.MAPDB).stream()
                .filter(path -> force || path.endsWith(StoredData.APACHE_FOLDER))
                .forEach(paths::add);
        found.folders().stream()
                .filter(FolderContent::hasData)
                .forEach(folder -> paths.add(MapdbLayout.entryOf(folder.path())));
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
            delete(path);
        }
        for (String name :
                List.of(StorageOwnership.FILE, ReplacementJournal.REPAIR_FILE, ReplacementJournal.COMMAND_FILE)) {
            Files.deleteIfExists(config.dataDir().resolve(name));
        }
        new DirectoryReplacement(data, false).discardStaging();
        for (Path directory : Directories.of(config)) {
            Files.deleteIfExists(directory.resolve("myid"));
        }
    }

    /** Keeps a mount point, and the copies that have been set aside in a directory. */
    private static void delete(Path path) throws IOException {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)
                && (staysInPlace(path) || staysInPlace(path.resolve(MapdbLayout.FOLDER)))) {
            for (Path entry : FolderMoves.content(path)) {
                delete(entry);
            }
            RollbackMarker.deleteIn(path);
        } else {
            Directories.delete(path);
        }
    }

    private static StorageException refusal(String message) {
        return new StorageException(message, null);
    }

    private static boolean staysInPlace(Path folder) throws IOException {
        return Files.isDirectory(folder)
                && (FolderMoves.staysInPlace(folder)
                        || Directories.list(folder).stream()
                                .anyMatch(entry -> SetAsideDirectories.isName(String.valueOf(entry.getFileName()))));
    }
}
