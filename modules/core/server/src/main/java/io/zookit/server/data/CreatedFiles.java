package io.zookit.server.data;

import io.zookit.storagehost.Directories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Tracks the files created in a set of directories after a point in time, so that they can be deleted again or assigned
 * to the correct owner.
 */
public final class CreatedFiles {
    /** The scan depth below a data directory, which covers the files of an encoded storage with subdirectories. */
    private static final int DEPTH = 4;

    private final List<Root> roots;
    /** The paths that existed at the start, with their owners; empty if the file system has no owners. */
    private final Map<Path, Optional<FileOwner>> existing;

    private CreatedFiles(List<Root> roots, Map<Path, Optional<FileOwner>> existing) {
        this.roots = roots;
        this.existing = existing;
    }

    /**
     * A directory to scan.
     *
     * @param path the data directory, or its topmost missing ancestor if its parent does not exist
     * @param depth the depth of storage files below that path
     */
    private record Root(Path path, int depth) {
        static Root of(Path directory) {
            Path path = directory.toAbsolutePath().normalize();
            int depth = DEPTH;
            for (Path above = path.getParent(); above != null && !Files.exists(above); above = above.getParent()) {
                path = above;
                depth++;
            }
            return new Root(path, depth);
        }

        List<Path> all() {
            return CreatedFiles.all(path, depth);
        }
    }

    /** Starts to track new files in these directories, and any of their ancestors that do not exist yet. */
    public static CreatedFiles since(List<Path> directories) {
        List<Root> roots = directories.stream().map(Root::of).toList();
        Map<Path, Optional<FileOwner>> existing = new HashMap<>();
        roots.forEach(root -> root.all().forEach(path -> existing.put(path, FileOwner.of(path))));
        return new CreatedFiles(roots, existing);
    }

    /**
     * Assigns each new file to the owner of its directory, and each replaced file to its previous owner.
     *
     * @return the paths whose owner could not be changed, because only root may do that
     */
    public List<Path> giveToOwners() {
        Set<Path> behindNewLinks = new HashSet<>();
        List<Path> failed = new ArrayList<>();
        for (Root root : roots) {
            // A directory is listed before its contents.
            for (Path path : root.all()) {
                Path directory = path.resolveSibling("");
                Optional<FileOwner> previousOwner = existing.get(path);
                if (behindNewLinks.contains(directory) || (previousOwner == null && Files.isSymbolicLink(path))) {
                    // The tool may run as root, so it must not follow a symbolic link that appeared while it ran.
                    behindNewLinks.add(path);
                    continue;
                }
                Optional<FileOwner> wanted = previousOwner == null ? FileOwner.ofDirectory(directory) : previousOwner;
                if (wanted.isPresent() && !wanted.get().take(path)) {
                    failed.add(path);
                }
            }
        }
        return failed;
    }

    /** Deletes the new files in some places, where no other process may be writing. */
    void removeBelow(List<Path> places) {
        remove(newPaths().stream()
                .filter(path -> places.stream()
                        .anyMatch(
                                place -> path.startsWith(place.toAbsolutePath().normalize())))
                .toList());
    }

    /** Deletes those of some directories that are new and empty. */
    void removeIfEmpty(List<Path> folders) {
        remove(folders.stream()
                .map(folder -> folder.toAbsolutePath().normalize())
                .filter(folder ->
                        !existing.containsKey(folder) && all(folder, 1).size() == 1)
                .toList());
    }

    /**
     * Cleans up after a failed attempt to open a storage: deletes new directories that contain only empty files. Files
     * created by a running server that holds the lock are left alone.
     */
    public void removeEmpty() {
        for (Path folder : newPaths()) {
            if (Files.isDirectory(folder)) {
                List<Path> files = all(folder, 1);
                files.remove(folder);
                if (files.stream()
                        .allMatch(file ->
                                !Files.isDirectory(file) && file.toFile().length() == 0)) {
                    remove(files);
                    remove(List.of(folder));
                }
            }
        }
    }

    /** Returns the new paths, with each directory after its contents. */
    private List<Path> newPaths() {
        return roots.stream()
                .flatMap(root -> root.all().stream())
                .filter(path -> !existing.containsKey(path))
                .distinct()
                .sorted(Collections.reverseOrder())
                .toList();
    }

    private static void remove(List<Path> paths) {
        for (Path path : paths) {
            try {
                Files.deleteIfExists(path);
            } catch (IOException e) {
                throw new UncheckedIOException("cannot remove the incomplete output " + path, e);
            }
        }
    }

    private static List<Path> all(Path root, int depth) {
        List<Path> found = new ArrayList<>();
        if (Files.exists(root)) {
            collect(root, depth, found);
        }
        return found;
    }

    /** Adds a path, and then what is below it. Follows symbolic links. */
    private static void collect(Path path, int depth, List<Path> found) {
        found.add(path);
        try {
            for (Path entry : depth > 0 ? Directories.list(path) : List.<Path>of()) {
                collect(entry, depth - 1, found);
            }
        } catch (IOException notOurs) {
            // A storage creates nothing in an unreadable directory, such as a volume's lost+found.
        }
    }
}
