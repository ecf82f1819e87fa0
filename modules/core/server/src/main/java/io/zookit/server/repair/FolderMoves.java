package io.zookit.server.repair;

import io.zookit.storage.Directories;
import io.zookit.storage.RollbackMarker;
import io.zookit.storage.StorageAdapters;
import io.zookit.storage.StoredData;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Moves a storage's top-level file or directory, durably. Repeating a move completes it. A directory that cannot be renamed, such as a
 * mount point, stays in place and has its content moved.
 */
final class FolderMoves {
    private static final String UNFINISHED = ".tmp";
    private static final Set<String> NO_DATA = Set.of(
            "lost+found",
            "lock",
            "lock.claim",
            StorageAdapters.LOCK_FILE,
            StorageAdapters.LOCK_FILE + ".claim",
            RollbackMarker.NAME);

    private FolderMoves() {}

    /** Returns the entries of a directory that belong to its storage: the snapshots, the log, and then the rest. */
    static List<Path> content(Path folder) throws IOException {
        return Directories.list(folder).stream()
                .filter(entry -> !NO_DATA.contains(name(entry))
                        && !name(entry).equals(".snapshot")
                        && !name(entry).contains(SetAsideDirectories.MARK))
                .sorted(Comparator.comparingInt(FolderMoves::rank).thenComparingLong(StoredData::zxidOf))
                .toList();
    }

    /** Returns whether a path is a directory that has no content, apart from other such directories. */
    static boolean isUnused(Path path) throws IOException {
        for (Path entry : content(path)) {
            if (!isUnused(entry)) {
                return false;
            }
        }
        return Files.isDirectory(path);
    }

    private static int rank(Path file) {
        return StoredData.zxidOf(file) < 0 ? 2 : name(file).startsWith("log.") ? 1 : 0;
    }

    private static String name(Path path) {
        return String.valueOf(path.getFileName());
    }

    /** Only the standard storages, byte storages and the directory of a codec are known to tolerate a subdirectory. */
    private static boolean canKeepOldData(Path path) {
        return Files.isDirectory(path)
                && (StoredData.isStandardFolder(path)
                        || name(path).contains("+")
                        || Files.exists(path.resolve(StorageAdapters.LOCK_FILE)));
    }

    /** Returns why a path cannot be set aside, as a phrase without paths. */
    static Optional<String> obstacle(Path path) throws IOException {
        if ((Files.isDirectory(path) && !Files.isWritable(path))
                || (!canKeepOldData(path) && !Files.isWritable(path.resolveSibling("")))) {
            return Optional.of("the storage directory or its parent is not writable");
        }
        if (canKeepOldData(path) || !staysInPlace(path)) {
            return Optional.empty();
        }
        if (!Files.isDirectory(path)) {
            return Optional.of("a file of the storage is a symbolic link");
        }
        return DirectorySite.lackOfSpace("the parent of the storage directory", path.resolveSibling(""), bytesIn(path));
    }

    private static long bytesIn(Path path) throws IOException {
        long bytes = Files.size(path);
        for (Path entry : content(path)) {
            bytes += Files.isSymbolicLink(entry) ? 0 : bytesIn(entry);
        }
        return bytes;
    }

    /** A symbolic link stays too, because the new data would otherwise be on another volume. */
    static boolean staysInPlace(Path path) throws IOException {
        return Files.isSymbolicLink(path)
                || !Files.isWritable(path.resolveSibling(""))
                || Directories.isMountPoint(path);
    }

    /** Returns where a path has been set aside under a name, if that move is complete. */
    static Optional<Path> keptIn(Path path, String name) {
        return Stream.of(path.resolveSibling(name).resolve(name(path)), path.resolve(name))
                .filter(kept -> Files.exists(kept, LinkOption.NOFOLLOW_LINKS))
                .findFirst();
    }

    /** Returns whether any content has been set aside under a name inside a directory. */
    static boolean hasMovedContent(Path folder, String name) throws IOException {
        return !Directories.list(folder.resolve(name)).isEmpty()
                || !Directories.list(folder.resolve(name + UNFINISHED)).isEmpty();
    }

    /** Moves a path into a new directory beside it, or else only its content, inside it if possible. Returns the new place. */
    static Path setAside(Path path, String name) throws IOException {
        if (staysInPlace(path)) {
            return setContentAside(path, name);
        }
        Path subdirectory = path.resolveSibling(name);
        Directories.create(subdirectory);
        try {
            return rename(path, subdirectory.resolve(name(path)));
        } catch (IOException failure) {
            // An empty subdirectory would count as a repair.
            var unused = subdirectory.toFile().delete();
            // An overlay file system cannot rename the directories of its lower layer.
            if (failure instanceof AtomicMoveNotSupportedException && Files.isDirectory(path)) {
                return setContentAside(path, name);
            }
            throw failure;
        }
    }

    /** The snapshots go first, because a snapshot without its log would look like complete, older data. */
    private static Path setContentAside(Path folder, String name) throws IOException {
        Path unfinished = folder.resolve(name + UNFINISHED);
        Directories.create(unfinished);
        for (Path entry : content(folder)) {
            rename(entry, unfinished.resolve(name(entry)));
        }
        if (canKeepOldData(folder)) {
            return rename(unfinished, folder.resolve(name));
        }
        Path outside = folder.resolveSibling(name);
        Directories.create(outside);
        Path copy = outside.resolve(name(folder) + UNFINISHED);
        install(unfinished, copy);
        Directories.force(folder);
        return rename(copy, outside.resolve(name(folder)));
    }

    /** Moves new data to its place, which may be an existing directory on another volume. The snapshots go last. */
    static void install(Path from, Path to) throws IOException {
        if (Files.notExists(to, LinkOption.NOFOLLOW_LINKS)) {
            try {
                rename(from, to);
                return;
            } catch (AtomicMoveNotSupportedException otherVolume) {
                copy(from, to);
            }
        }
        if (Files.isDirectory(from)) {
            List<Path> entries = new ArrayList<>(content(from));
            Collections.reverse(entries);
            for (Path entry : entries) {
                install(entry, to.resolve(name(entry)));
            }
        } else if (Files.mismatch(from, to) >= 0) {
            throw new FileAlreadyExistsException(to.toString());
        }
        Directories.delete(from);
    }

    /** Copies a file, or a directory without its content. */
    private static void copy(Path from, Path to) throws IOException {
        Path unfinished = to.resolveSibling("unfinished." + name(to));
        Files.copy(
                from,
                unfinished,
                StandardCopyOption.REPLACE_EXISTING,
                StandardCopyOption.COPY_ATTRIBUTES,
                LinkOption.NOFOLLOW_LINKS);
        if (Files.isRegularFile(unfinished)) {
            try (FileChannel channel = FileChannel.open(unfinished, StandardOpenOption.WRITE)) {
                channel.force(true);
            }
        }
        rename(unfinished, to);
    }

    private static Path rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        Directories.force(to.toAbsolutePath().resolveSibling(""));
        Directories.force(from.toAbsolutePath().resolveSibling(""));
        return to;
    }
}
