package io.zookit.storagehost.layout;

import io.zookit.config.Config;
import io.zookit.spi.PluginKind;
import io.zookit.storagehost.Directories;
import io.zookit.storagehost.StorageSelection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Decides which storage a server's directories have if {@code plugin.storage} is not set. It opens and creates nothing. */
public final class StorageResolver {
    private StorageResolver() {}

    /**
     * Returns a configuration that selects the storage of the existing data. Storages other than {@code mapdb} and {@code files} need the key,
     * because they have settings.
     */
    public static Config select(Config config, DirectoryInventory inventory) throws IOException {
        String storage = standardStorage(config, inventory);
        return storage.equals(StorageSelection.name(config))
                ? config
                : config.withDefaultPlugin(PluginKind.STORAGE.word(), storage);
    }

    /** Returns the storages whose data a tool could mean, if it is given only the directories. */
    public static List<String> existing(DirectoryInventory inventory) {
        List<String> current = inventory.pluginOwner().map(List::of).orElse(candidates(inventory));
        return current.isEmpty() ? inventory.storages(copy -> copy.newestName() >= 0) : current;
    }

    /** Returns the standard storages that have data which no conversion has outdated. */
    private static List<String> candidates(DirectoryInventory inventory) {
        return inventory.storages(
                copy -> copy.hasData() && StoredData.STANDARD.contains(copy.storage()) && !copy.isConverted());
    }

    /** Selects a standard storage by the first evidence that exists: the only one with current data, the exclusive owner, a directory that has been used.
     * Otherwise selects {@code mapdb}, unless {@code version-2} is the only writable place for the log, or is on a volume of its own. */
    private static String standardStorage(Config config, DirectoryInventory inventory) throws IOException {
        List<String> candidates = candidates(inventory);
        if (candidates.size() == 1) {
            return candidates.get(0);
        }
        Optional<String> owner =
                inventory.recordedOwner().filter(name -> inventory.isExclusive() && StoredData.STANDARD.contains(name));
        if (owner.isPresent() || !inventory.withData().isEmpty()) {
            return owner.orElse(StoredData.MAPDB);
        }
        for (String storage : StoredData.STANDARD) {
            if (inventory.copyOf(storage).any(FolderContent::isUsed)) {
                return storage;
            }
        }
        boolean hasNoOtherPlace = !Files.isWritable(config.dataLogDir())
                && Files.isWritable(StoredData.apacheFolder(config.dataLogDir()))
                && !inventory.copyOf(StoredData.MAPDB).exists();
        return (hasNoOtherPlace || !separateApacheFolders(config).isEmpty()) ? StoredData.FILES : StoredData.MAPDB;
    }

    /** Returns each {@code version-2} that is a symbolic link or a mount point, whose volume a storage outside it would not use. */
    public static List<Path> separateApacheFolders(Config config) throws IOException {
        List<Path> separate = new ArrayList<>();
        for (Path directory : Directories.of(config)) {
            Path folder = StoredData.apacheFolder(directory);
            if (Files.isSymbolicLink(folder) || (Files.isWritable(folder) && Directories.isMountPoint(folder))) {
                separate.add(folder);
            }
        }
        return separate;
    }
}
