package io.zookit.storagehost.layout;

import io.zookit.config.Config;
import io.zookit.storagehost.Directories;
import io.zookit.storagehost.StorageSelection;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the files of {@code mapdb} or {@code files} that a move has left too high or too deep in a data directory. It searches only folders
 * with the names that the storages use, so a copy under another name is ignored.
 */
record MisplacedData(String storage, boolean isEncoded) {
    private static final int DEPTH_MAX = 4;

    /** Only {@code mapdb} writes all 16 digits of a zxid in the name of a log or snapshot. */
    private static final Predicate<String> MAPDB_NAME = name -> name.length() - name.lastIndexOf('.') == 17;

    /** Finds such files if the directories have no other data, and files of {@code mapdb} in two layouts. */
    static Optional<Refusal> find(Config config) throws IOException {
        Optional<Refusal> misplaced = wrongDirectory(config);
        return misplaced.isPresent() ? misplaced : twoLayouts(Directories.of(config));
    }

    /** A refused startup of an earlier release or of a delegating plugin can leave values beside an inner folder. Those do not count. */
    private static Optional<Refusal> twoLayouts(List<Path> roots) throws IOException {
        boolean hasInner = MapdbLayout.INNER.existsIn(roots);
        boolean hasFlatData =
                (hasInner || MapdbLayout.BESIDE.existsIn(roots)) && MapdbLayout.hasData(roots, StoredData.MAPDB);
        boolean hasBeside = false;
        for (Path root : hasInner || hasFlatData ? roots : List.<Path>of()) {
            FolderContent beside = FolderContent.of(MapdbLayout.BESIDE.folder(root), StoredData.MAPDB);
            hasBeside |=
                    beside.hasData() || (beside.hasValues() && hasInner && !MapdbLayout.INNER.existsIn(List.of(root)));
        }
        if (!hasBeside && !(hasInner && hasFlatData)) {
            return Optional.empty();
        }
        Path root = roots.getFirst().toAbsolutePath();
        return Optional.of(new Refusal.TwoLayouts(
                (hasFlatData ? MapdbLayout.FLAT : MapdbLayout.INNER).folder(root),
                (hasBeside ? MapdbLayout.BESIDE : MapdbLayout.INNER).folder(root)));
    }

    private static Optional<Refusal> wrongDirectory(Config config) throws IOException {
        List<String> format = StorageSelection.format(config);
        MisplacedData search = new MisplacedData(StorageSelection.name(config), format.size() > 1);
        if (!StoredData.STANDARD.contains(format.getFirst()) || search.hasDataInPlace(config)) {
            return Optional.empty();
        }
        SequencedMap<Path, Path> moves = new LinkedHashMap<>();
        boolean isRealData = false;
        boolean hasSnapshot = false;
        boolean hasLog = false;
        for (Path root : Directories.of(config)) {
            for (Path folder : search.foldersWithData(root, DEPTH_MAX)) {
                boolean isMapdb = hasData(folder, MAPDB_NAME);
                moves.put(folder.toAbsolutePath(), search.expectedFolder(config, root, isMapdb));
                // A rotated text file can be named log.1 too, but ZooKeeper always has a snapshot. A snapshot alone
                // at the top is usually an operator's file, such as snapshot.20270104.
                boolean snapshot = hasData(folder, name -> name.startsWith("snapshot."));
                isRealData |=
                        isMapdb || (snapshot && (!folder.equals(root) || Files.exists(folder.resolve("currentEpoch"))));
                hasSnapshot |= snapshot;
                hasLog |= hasData(folder, name -> name.startsWith("log."));
            }
        }
        return (isRealData || (hasSnapshot && hasLog))
                ? Optional.of(new Refusal.WrongDirectory(moves))
                : Optional.empty();
    }

    private List<Path> foldersWithData(Path folder, int depth) throws IOException {
        List<Path> found = new ArrayList<>();
        if (depth >= 0 && Files.isDirectory(folder)) {
            if (Files.isReadable(folder) && hasData(folder, name -> true)) {
                found.add(folder);
            }
            List<String> names = List.of(StoredData.APACHE_FOLDER, MapdbLayout.FOLDER, storage);
            for (String name : isEncoded ? names : names.subList(0, 2)) {
                found.addAll(foldersWithData(folder.resolve(name), depth - 1));
            }
        }
        return found;
    }

    /**
     * Returns whether a standard storage has data where it is expected. The data of another standard storage is in its place too. Other checks report
     * it.
     */
    private boolean hasDataInPlace(Config config) throws IOException {
        boolean mayBeFlat = !MapdbLayout.INNER.existsIn(Directories.of(config));
        for (Path root : Directories.of(config)) {
            for (Path parent : List.of(root, root.resolve(storage))) {
                Predicate<String> names = mayBeFlat && parent.equals(root) ? name -> true : MAPDB_NAME.negate();
                if (hasData(MapdbLayout.INNER.folder(root), MAPDB_NAME)
                        || hasData(parent.resolve(MapdbLayout.FOLDER), MAPDB_NAME)
                        || hasData(StoredData.apacheFolder(parent), names)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Stops at the first match, because the folder may have tens of thousands of files. An unreadable folder may have data. */
    private static boolean hasData(Path folder, Predicate<String> nameFilter) throws IOException {
        if (!Files.isDirectory(folder)) {
            return false;
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(Directories::nameOf)
                    .anyMatch(name -> StoredData.zxidOf(name) >= 0 && nameFilter.test(name));
        } catch (AccessDeniedException unreadable) {
            return true;
        }
    }

    private Path expectedFolder(Config config, Path root, boolean isMapdb) {
        Path parent = (isEncoded ? root.resolve(storage) : root).toAbsolutePath();
        if (!isMapdb) {
            return StoredData.apacheFolder(parent);
        }
        return (isEncoded ? MapdbLayout.BESIDE : MapdbLayout.of(config)).folder(parent);
    }
}
