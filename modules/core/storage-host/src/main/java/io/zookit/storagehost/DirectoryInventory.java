package io.zookit.storagehost;

import io.zookit.config.Config;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * What one scan has found in a server's directories. The scan opens no storage and creates nothing, and no query reads the disk again.
 * Scan again after a change.
 *
 * @param recordedOwner the storage that {@link StorageOwnership} names, whether or not it still has files
 * @param isExclusive whether that has been the only storage with data, so that other data belongs to another history
 * @param pluginOwner the recorded owner, unless it is a standard storage, or all its declared paths are gone
 * @param recorded the storages that have used the directories, except for the standard ones
 * @param paths each storage's existing entries of the data directories
 * @param converted the storages whose data a conversion of an earlier release has left behind as outdated
 * @param entries all entries of the data directories
 * @param folders the directories whose file names are known
 * @param marker the {@link RollbackMarker} in {@code dataDir}
 */
public record DirectoryInventory(
        Optional<String> recordedOwner,
        boolean isExclusive,
        Optional<String> pluginOwner,
        List<String> recorded,
        Map<String, List<Path>> paths,
        Set<String> converted,
        List<Path> entries,
        List<FolderContent> folders,
        Optional<Path> marker) {
    /** Scans for the standard storages, the recorded ones and the selected one. The directories need not exist. */
    public static DirectoryInventory scan(Config config) throws IOException {
        return scan(config, id -> false);
    }

    /** @param plugins whether an id is that of a further plugin, whose directory may be older than the record of the owner */
    public static DirectoryInventory scan(Config config, Predicate<String> plugins) throws IOException {
        return scan(StorageOwnership.read(config), StorageSelection.name(config), plugins, Set.of());
    }

    /** @param skipped the storages whose folders are not listed, and so seem to have no data */
    static DirectoryInventory scan(
            StorageOwnership ownership, String selected, Predicate<String> plugins, Set<String> skipped)
            throws IOException {
        List<Path> all = new ArrayList<>();
        List<FolderContent> folders = new ArrayList<>();
        for (Path root : ownership.directories()) {
            List<Path> entries = Directories.list(root);
            all.addAll(entries);
            folders.addAll(FolderContent.in(root, entries, plugins, skipped));
        }
        Set<String> storages = new TreeSet<>(ownership.storages());
        storages.addAll(List.of(StoredData.MAPDB, StoredData.FILES, selected));
        folders.forEach(folder -> storages.add(folder.storage()));
        // The listing spares a second one of a directory in ZooKeeper's format.
        boolean isFlat = folders.stream()
                        .anyMatch(folder -> folder.storage().equals(StoredData.MAPDB)
                                && folder.path().endsWith(StoredData.APACHE_FOLDER))
                && MapdbLayout.isFlat(ownership.directories());
        Map<String, List<Path>> paths = new TreeMap<>();
        Set<String> converted = new TreeSet<>();
        for (String storage : storages) {
            boolean isAbsent = isFlat
                    && storage.equals(StoredData.FILES)
                    && !ownership.recordedOwner().equals(Optional.of(storage))
                    && folders.stream().noneMatch(folder -> folder.storage().equals(storage) && folder.isUsed());
            List<Path> entries = isAbsent ? List.of() : ownership.pathsAmong(all, storage, isFlat);
            paths.put(storage, entries);
            if (entries.stream()
                    .anyMatch(entry -> Files.exists(
                            MapdbLayout.folderOf(storage, entry).resolve("value." + StoredExtent.GIVEN_TO)))) {
                converted.add(storage);
            }
        }
        ownership.exclusiveOwner().ifPresent(converted::remove);
        return new DirectoryInventory(
                ownership.recordedOwner(),
                ownership.exclusiveOwner().isPresent(),
                ownership.owner(),
                ownership.storages(),
                paths,
                converted,
                all,
                folders,
                RollbackMarker.find(ownership.directories().get(0).resolve(StoredData.APACHE_FOLDER)));
    }

    public List<Path> pathsOf(String storage) {
        return paths.getOrDefault(storage, List.of());
    }

    public List<FolderContent> foldersOf(String storage) {
        return folders.stream()
                .filter(folder -> folder.storage().equals(storage))
                .toList();
    }

    /** Returns the standard storages that have a log or a snapshot, and the recorded ones that have files. */
    public Set<String> withData() {
        Set<String> found = new TreeSet<>(recorded);
        found.removeIf(storage -> pathsOf(storage).isEmpty());
        folders.stream()
                .filter(folder -> folder.hasData() && StoredData.isStandardFolder(folder.path()))
                .forEach(folder -> found.add(folder.storage()));
        return found;
    }

    /** Like {@link #withData}, without a storage and those that use its files. */
    public Set<String> othersWithData(String storage) {
        Set<String> others = withData();
        others.removeIf(other -> isSameData(storage, other, pathsOf(other)));
        return others;
    }

    /**
     * Returns whether two storage names refer to the same data. A plugin may delegate to a standard storage. Two standard storages can share {@code
     * version-2}, but no file.
     */
    private boolean isSameData(String storage, String other, List<Path> otherPaths) {
        boolean areStandard = StorageOwnership.isStandard(storage) && StorageOwnership.isStandard(other);
        return other.equals(storage) || (!areStandard && !Collections.disjoint(pathsOf(storage), otherPaths));
    }

    /** Returns the other storages that may have data, including unrecorded and remote ones, each with its known directories. */
    public Map<String, List<Path>> others(String storage) {
        Map<String, List<Path>> others = new TreeMap<>();
        for (FolderContent folder : folders) {
            if (folder.hasData()
                    && !isSameData(storage, folder.storage(), List.of(MapdbLayout.entryOf(folder.path())))) {
                others.computeIfAbsent(folder.storage(), id -> new ArrayList<>())
                        .add(folder.path());
            }
        }
        recorded.stream()
                .filter(other -> !pathsOf(other).isEmpty())
                .forEach(other -> others.putIfAbsent(other, pathsOf(other)));
        pluginOwner.ifPresent(owner -> others.putIfAbsent(owner, List.of()));
        others.remove(storage);
        return others;
    }

    /** Returns whether one of the data directories has log files. */
    public boolean hasLogIn(Path root) {
        return folders.stream()
                .anyMatch(folder -> folder.hasLog()
                        && root.equals(MapdbLayout.entryOf(folder.path()).getParent()));
    }

    /** Returns the cause and the remedy if {@code mapdb} has only its placeholder. Unlike the other queries, this one then reads that file. */
    public Optional<String> placeholderWithoutLog() {
        List<FolderContent> mapdb = foldersOf(StoredData.MAPDB);
        if (mapdb.stream().anyMatch(folder -> folder.newestName() > 0)) {
            return Optional.empty();
        }
        return mapdb.stream()
                .filter(FolderContent::hasData)
                .flatMap(folder ->
                        MapdbLayout.describePlaceholder(folder.path().resolve(MapdbLayout.PLACEHOLDER)).stream())
                .findFirst()
                .map(text -> text + ", and there are none. Restore the files log.* too, or correct dataLogDir");
    }

    /** Returns whether a storage has files, none of which are in {@code version-2}. */
    public boolean isOutsideApacheFolder(String storage) {
        return !pathsOf(storage).isEmpty()
                && pathsOf(storage).stream().noneMatch(path -> path.endsWith(StoredData.APACHE_FOLDER));
    }
}
