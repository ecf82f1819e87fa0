package io.zookit.server.repair;

import io.zookit.config.Config;
import io.zookit.spi.storage.StorageException;
import io.zookit.storage.Directories;
import io.zookit.storage.MapdbLayout;
import io.zookit.storage.RollbackMarker;
import io.zookit.storage.StorageOwnership;
import io.zookit.storage.StoredData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Empties a server's directories for {@code zkServer-initialize.sh}. It deletes only what is known to belong to a storage. */
public final class DataReset {
    private DataReset() {}

    /**
     * Deletes the data of all storages, their records, and {@code myid}.
     *
     * @param force whether there may be data
     * @param plugins see {@link InstalledStorages}
     * @throws StorageException if that is refused; nothing is then changed
     */
    public static void run(Config config, boolean force, Predicate<String> plugins) throws IOException {
        StorageOwnership ownership = StorageOwnership.read(config);
        Set<Path> paths = new TreeSet<>(ownership.paths(StoredData.FILES));
        for (String storage : ownership.storages()) {
            if (ownership.hasDeclaredPaths(storage)) {
                paths.addAll(ownership.paths(storage));
            }
        }
        for (Path directory : Directories.of(config)) {
            if (Files.isDirectory(MapdbLayout.inside(directory))) {
                paths.add(directory.resolve(StoredData.APACHE_FOLDER));
            }
            StoredData.in(directory, id -> ownership.storages().contains(id) || plugins.test(id))
                    .forEach(data -> paths.add(directory.resolve(
                            directory.relativize(data.folder()).getName(0))));
        }
        if (!force && (!paths.isEmpty() || DataSwap.isPending(config))) {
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
        if (force) {
            paths.addAll(ownership.paths(StoredData.MAPDB));
        }
        RunningServerGuard.requireStopped(config, plugins);
        for (Path path : paths) {
            delete(path);
        }
        for (String name : List.of(StorageOwnership.FILE, RepairJournal.FILE, DataSwap.JOURNAL)) {
            Files.deleteIfExists(config.dataDir().resolve(name));
        }
        new DataSwap(config).discard();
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
