package io.zookit.storagehost.layout;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * What one scan has found in a server's directories. No query reads the disk again, so scan again after a change.
 *
 * @param recordedOwner the storage that {@link StorageOwnership} names, whether or not it still has files
 * @param isExclusive whether that has been the only storage with data, so that other data belongs to another history
 * @param pluginOwner the recorded owner, unless it is a standard storage, or all its declared paths are gone
 * @param copies those of the standard storages, the selected one, and each other that has left a trace, sorted by name
 * @param entries all entries of the data directories
 * @param marker the {@link RollbackMarker} in {@code dataDir}
 */
public record DirectoryInventory(
        Optional<String> recordedOwner,
        boolean isExclusive,
        Optional<String> pluginOwner,
        List<StoredCopy> copies,
        List<Path> entries,
        Optional<Path> marker) {
    /** Returns the copy of a storage, which may have no files. */
    public StoredCopy copyOf(String storage) {
        return copies.stream()
                .filter(copy -> copy.storage().equals(storage))
                .findFirst()
                .orElse(new StoredCopy(storage, List.of(), List.of(), List.of(), false, false));
    }

    /** Returns the storages whose copy {@linkplain StoredCopy#hasData has data}. */
    public List<String> withData() {
        return storages(StoredCopy::hasData);
    }

    /** Like {@link #withData}, without a storage and those that use its files. */
    public List<String> othersWithData(String storage) {
        return storages(copy -> copy.hasData() && !isSameData(storage, copy.storage(), copy.entries()));
    }

    /** Returns the storages whose copy meets a condition. */
    public List<String> storages(Predicate<StoredCopy> condition) {
        return copies.stream().filter(condition).map(StoredCopy::storage).toList();
    }

    /**
     * Returns whether two storage names refer to the same data. A plugin may delegate to a standard storage. Two standard storages can share {@code
     * version-2}, but no file.
     */
    private boolean isSameData(String storage, String other, List<Path> otherPaths) {
        boolean areStandard = StorageOwnership.isStandard(storage) && StorageOwnership.isStandard(other);
        return other.equals(storage)
                || (!areStandard && !Collections.disjoint(copyOf(storage).entries(), otherPaths));
    }

    /** Returns the other storages that may have data, including unrecorded and remote ones, each with its known directories. */
    public Map<String, List<Path>> others(String storage) {
        Map<String, List<Path>> others = new TreeMap<>();
        for (StoredCopy copy : copies) {
            List<Path> folders = copy.dataFolders().stream()
                    .filter(folder -> !isSameData(storage, copy.storage(), List.of(StoredData.entryOf(folder))))
                    .toList();
            if (!folders.isEmpty() || (copy.isRecorded() && copy.exists())) {
                others.put(copy.storage(), folders.isEmpty() ? copy.entries() : folders);
            }
        }
        pluginOwner.ifPresent(owner -> others.putIfAbsent(owner, List.of()));
        others.remove(storage);
        return others;
    }

    /** Returns whether one of the data directories has log files. */
    public boolean hasLogIn(Path root) {
        return copies.stream()
                .anyMatch(copy -> copy.any(folder -> folder.hasLog()
                        && root.equals(StoredData.entryOf(folder.path()).getParent())));
    }

    /** Returns the cause and the remedy if {@code mapdb} has only its placeholder. Unlike the other queries, this one then reads that file. */
    public Optional<String> placeholderWithoutLog() {
        StoredCopy mapdb = copyOf(StoredData.MAPDB);
        return mapdb.dataFolders().stream()
                .filter(_ -> mapdb.newestName() == 0)
                .flatMap(folder -> StoredData.describePlaceholder(folder.resolve(MapdbLayout.PLACEHOLDER)).stream())
                .findFirst()
                .map(text -> text + ", and there are none. Restore the files log.* too, or correct dataLogDir");
    }
}
