package io.zookit.storage;

import io.zookit.config.Config;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the files of {@code mapdb} or {@code files} that a move has left too high or too deep in a data directory. It searches only folders
 * with the names that the storages use, so a copy under another name is ignored.
 */
public record MisplacedData(String storage, boolean isEncoded) {
    private static final int DEPTH_MAX = 4;

    /** Returns the cause and the remedy if the directories have such files, and no other data. */
    public static Optional<String> find(Config config) throws IOException {
        List<String> format = StorageSelection.format(config);
        MisplacedData search = new MisplacedData(StorageSelection.name(config), format.size() > 1);
        boolean hasKnownNames = List.of(StoredData.MAPDB, StoredData.FILES).contains(format.get(0));
        if (!hasKnownNames || search.hasDataInPlace(config)) {
            return Optional.empty();
        }
        List<FolderContent> found = new ArrayList<>();
        for (Path root : Directories.of(config)) {
            search.collect(root, root, 0, found);
        }
        // A rotated text file can be named log.1 too, but ZooKeeper always has a snapshot.
        if (found.stream().noneMatch(folder -> folder.hasMapdbNames() || folder.hasSnapshot())) {
            return Optional.empty();
        }
        List<String> moves = found.stream().map(search::describeMove).toList();
        return Optional.of(
                "the data is in the wrong directory. Move the files " + String.join(", and ", moves)
                        + ", or correct dataDir and dataLogDir. To start without these files, move them out of the data directories");
    }

    private void collect(Path root, Path folder, int depth, List<FolderContent> found) throws IOException {
        if (depth <= DEPTH_MAX && Files.isDirectory(folder)) {
            FolderContent content = FolderContent.of(root, folder);
            if (content.hasData()) {
                found.add(content);
            }
            List<String> names = List.of(StoredData.APACHE_FOLDER, MapdbLayout.FOLDER, storage);
            for (String name : isEncoded ? names : names.subList(0, 2)) {
                collect(root, folder.resolve(name), depth + 1, found);
            }
        }
    }

    /** The data of another standard storage is in its place too. Other checks report it. */
    private boolean hasDataInPlace(Config config) throws IOException {
        for (Path root : Directories.of(config)) {
            for (Path parent : List.of(root, root.resolve(storage))) {
                if ((parent.equals(root) && hasData(MapdbLayout.inside(root), true))
                        || hasData(parent.resolve(MapdbLayout.FOLDER), true)
                        || hasData(parent.resolve(StoredData.APACHE_FOLDER), false)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Stops at the first match, because the folder may have tens of thousands of files. An unreadable folder may have data. */
    private static boolean hasData(Path folder, boolean ofMapdb) throws IOException {
        if (!Files.isDirectory(folder)) {
            return false;
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .anyMatch(name -> StoredData.zxidOf(name) >= 0 && FolderContent.isMapdbName(name) == ofMapdb);
        } catch (AccessDeniedException notOurs) {
            return true;
        }
    }

    private String describeMove(FolderContent folder) {
        Path parent = (isEncoded ? folder.root().resolve(storage) : folder.root()).toAbsolutePath();
        boolean isBeside = isEncoded || MapdbLayout.isIn(parent);
        Path ofMapdb = isBeside ? parent.resolve(MapdbLayout.FOLDER) : MapdbLayout.inside(parent);
        Path place = folder.hasMapdbNames() ? ofMapdb : parent.resolve(StoredData.APACHE_FOLDER);
        return "in " + folder.path().toAbsolutePath() + " to " + place;
    }
}
