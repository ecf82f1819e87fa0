package io.zookit.storagehost.layout;

import static io.zookit.storagehost.Directories.nameOf;

import io.zookit.storagehost.Directories;
import io.zookit.storagehost.StorageAdapters;
import java.io.File;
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
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Moves a storage's top-level file or directory, durably. Repeating a move completes it. A directory that cannot be renamed, such as a
 * mount point, stays in place and has its content moved. So does one with a {@link RollbackMarker}, which must never be missing.
 */
public final class FolderMoves {
    private static final String UNFINISHED_SUFFIX = ".tmp";
    private static final Set<String> NON_DATA_NAMES = Set.of(
            "lost+found",
            "lock",
            "lock.claim",
            StorageAdapters.LOCK_FILE,
            StorageAdapters.LOCK_FILE + ".claim",
            RollbackMarker.GUARD,
            RollbackMarker.NAME);

    /** The file of a standard storage's or a byte storage's snapshot, other than the empty one at zxid 0. */
    private static final Pattern SNAPSHOT =
            Pattern.compile("snapshot\\.0*[1-9a-f][0-9a-f]*(\\.(gz|snappy|[0-9]+))?", Pattern.CASE_INSENSITIVE);

    private FolderMoves() {}

    /** Returns whether an entry is a lock, a marker, or part of the file system. */
    public static boolean isNoData(Path entry) {
        return NON_DATA_NAMES.contains(nameOf(entry));
    }

    /** Returns the entries of a directory that belong to its storage: the snapshots, the log, and then the rest. */
    static List<Path> content(Path folder) throws IOException {
        return Directories.list(folder).stream()
                .filter(entry -> !isNoData(entry)
                        && !nameOf(entry).equals(".snapshot")
                        && !nameOf(entry).contains(SetAsideDirectories.MARK))
                .sorted(Comparator.comparingInt(FolderMoves::moveOrder).thenComparingLong(StoredData::zxidOf))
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

    /** Returns 0 for a snapshot, 1 for a log file, and 2 for anything else. */
    private static int moveOrder(Path file) {
        return StoredData.zxidOf(file) < 0 ? 2 : nameOf(file).startsWith("log.") ? 1 : 0;
    }

    /**
     * Returns whether the old data can be set aside within a directory. Only the standard storages, byte storages and the directory of a codec are
     * known to tolerate a subdirectory.
     */
    private static boolean canKeepOldData(Path path) {
        return Files.isDirectory(path)
                && (StoredData.isStandardFolder(path)
                        || nameOf(path).contains("+")
                        || Files.exists(path.resolve(StorageAdapters.LOCK_FILE)));
    }

    /** Returns why a path cannot be set aside, as a phrase without paths. */
    static Optional<String> obstacle(Path path) throws IOException {
        boolean isReadOnly = Stream.of(path, path.resolve(MapdbLayout.FOLDER))
                .anyMatch(folder -> Files.isDirectory(folder) && !Files.isWritable(folder));
        if (isReadOnly || (!canKeepOldData(path) && !Files.isWritable(path.resolveSibling("")))) {
            return Optional.of("the storage directory or its parent is not writable");
        }
        if (canKeepOldData(path) || !staysInPlace(path)) {
            return Optional.empty();
        }
        if (!Files.isDirectory(path)) {
            return Optional.of("a file of the storage engine is a symbolic link");
        }
        long bytes = filesBelow(path.toRealPath()).stream()
                .mapToLong(file -> file.toFile().length())
                .sum();
        return lackOfSpace("the parent of the storage directory", path.resolveSibling(""), bytes);
    }

    /** Lists the files of a storage. Skips what is not its own, such as a volume's {@code lost+found} or a backup that only root can read. */
    static List<Path> filesBelow(Path path) throws IOException {
        if (Files.isRegularFile(path)) {
            return List.of(path);
        }
        List<Path> files = new ArrayList<>();
        if (!Files.isSymbolicLink(path) && Files.isReadable(path)) {
            for (Path entry : content(path)) {
                files.addAll(filesBelow(entry));
            }
        }
        return files;
    }

    /**
     * Returns whether a directory must stay, so that only its content is moved. A symbolic link stays too, because the new data would otherwise be on
     * another volume.
     */
    static boolean staysInPlace(Path path) throws IOException {
        return Files.isSymbolicLink(path)
                || !Files.isWritable(path.resolveSibling(""))
                || Directories.isMountPoint(path);
    }

    /** Returns where a path has been set aside under a name, if that move is complete. */
    static Optional<Path> keptIn(Path path, String name) {
        return Stream.of(
                        path.resolveSibling(name).resolve(nameOf(path)),
                        path.resolve(name),
                        path.resolve(MapdbLayout.FOLDER).resolve(name))
                .filter(kept -> Files.exists(kept, LinkOption.NOFOLLOW_LINKS))
                .findFirst();
    }

    /** Returns whether any content has been set aside under a name inside a directory. */
    static boolean hasMovedContent(Path folder, String name) throws IOException {
        for (Path entry : Directories.list(folder.resolve(name))) {
            // An empty version-2 remains when an operator moves mapdb-1 back.
            if (!nameOf(entry).startsWith(StoredData.APACHE_FOLDER)
                    || !Directories.list(entry).isEmpty()) {
                return true;
            }
        }
        return !Directories.list(folder.resolve(name + UNFINISHED_SUFFIX)).isEmpty();
    }

    /** Returns whether a move of a directory's content has been interrupted. */
    static boolean isUnfinished(Path folder, String name) {
        return Files.exists(folder.resolve(name + UNFINISHED_SUFFIX))
                || Files.exists(folder.resolveSibling(name).resolve(nameOf(folder) + UNFINISHED_SUFFIX));
    }

    /**
     * Moves a path into the sibling directory {@code name}, and returns its new location. If the path {@linkplain #staysInPlace must stay},
     * only its content is moved: to the subdirectory {@code name} if its storage tolerates one, and otherwise to the sibling directory.
     */
    static Path setAside(Path path, String name) throws IOException {
        Path mapdbFolder = path.resolve(MapdbLayout.FOLDER);
        boolean holdsOnlyMapdb = StoredData.isApacheFolder(path)
                && Files.isDirectory(mapdbFolder)
                && StoredData.files(path).isEmpty();
        if (holdsOnlyMapdb && staysInPlace(mapdbFolder)) {
            return setContentAside(mapdbFolder, name);
        }
        if (staysInPlace(path)) {
            return setContentAside(path, name);
        }
        Path subdirectory = path.resolveSibling(name);
        Path unfinished = subdirectory.resolve(nameOf(path) + UNFINISHED_SUFFIX);
        Directories.create(subdirectory);
        try {
            boolean isMarked = RollbackMarker.find(path).isPresent();
            if (isMarked) {
                moveContent(path, unfinished);
            }
            return rename(isMarked ? unfinished : path, subdirectory.resolve(nameOf(path)));
        } catch (IOException failure) {
            // An empty subdirectory would count as a repair.
            Stream.of(unfinished, subdirectory).map(Path::toFile).forEach(File::delete);
            // An overlay file system cannot rename the directories of its lower layer.
            if (failure instanceof AtomicMoveNotSupportedException && Files.isDirectory(path)) {
                return setContentAside(holdsOnlyMapdb ? mapdbFolder : path, name);
            }
            throw failure;
        }
    }

    /**
     * Moves the content of a folder to another one. The snapshots go first, because a snapshot without its log would look like complete, older data.
     */
    private static void moveContent(Path folder, Path to) throws IOException {
        if (Files.notExists(to)) {
            // This keeps the mode, which may be all that protects the files.
            Files.copy(folder, to, StandardCopyOption.COPY_ATTRIBUTES);
            Directories.force(to.resolve(".."));
        }
        // Other directories beside mapdb-1 are the operator's.
        boolean isGuarded = Files.exists(folder.resolve(RollbackMarker.GUARD));
        Map<Integer, List<Path>> byMoveOrder = content(folder).stream()
                .filter(entry -> !isGuarded || entry.endsWith(MapdbLayout.FOLDER) || !Files.isDirectory(entry))
                .collect(Collectors.groupingBy(FolderMoves::moveOrder, TreeMap::new, Collectors.toList()));
        for (List<Path> entries : byMoveOrder.values()) {
            for (Path entry : entries) {
                Files.move(entry, to.resolve(nameOf(entry)), StandardCopyOption.ATOMIC_MOVE);
            }
            Directories.force(to);
            Directories.force(folder);
        }
    }

    private static Path setContentAside(Path folder, String name) throws IOException {
        Path unfinished = folder.resolve(name + UNFINISHED_SUFFIX);
        moveContent(folder, unfinished);
        if (canKeepOldData(folder)) {
            return rename(unfinished, folder.resolve(name));
        }
        Path outside = folder.resolveSibling(name);
        Directories.create(outside);
        Path copy = outside.resolve(nameOf(folder) + UNFINISHED_SUFFIX);
        install(unfinished, copy);
        Directories.force(folder);
        return rename(copy, outside.resolve(nameOf(folder)));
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
            for (Path entry : content(from).reversed()) {
                install(entry, to.resolve(nameOf(entry)));
            }
        } else if (Files.mismatch(from, to) >= 0) {
            throw new FileAlreadyExistsException(to.toString());
        }
        Directories.delete(from);
    }

    /** Copies a file, or a directory without its content. */
    private static void copy(Path from, Path to) throws IOException {
        Path unfinished = to.resolveSibling("unfinished." + nameOf(to));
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

    /**
     * Describes the free space that a directory lacks, if any. A volume that reports no size has an unknown amount of free space, which does not
     * prevent a repair.
     */
    public static Optional<String> lackOfSpace(String key, Path directory, long neededBytes) {
        return directory.toFile().getTotalSpace() > 0 && directory.toFile().getUsableSpace() < neededBytes
                ? Optional.of(key + " needs " + ((neededBytes >> 20) + 1) + " MB of free space")
                : Optional.empty();
    }

    /** Estimates the size of the leader's snapshot: that of the largest local one or, without any, that of all files. */
    public static long copyBytes(List<Path> paths) throws IOException {
        long snapshotBytes = 0;
        long allBytes = 0;
        for (Path path : paths) {
            for (Path file : filesBelow(path.toRealPath())) {
                long bytes = file.toFile().length();
                allBytes += bytes;
                if (SNAPSHOT.matcher(Directories.nameOf(file)).matches()) {
                    snapshotBytes = Math.max(snapshotBytes, bytes);
                }
            }
        }
        return snapshotBytes == 0 ? allBytes : snapshotBytes;
    }

    /** Deletes the files of a storage. Keeps a mount point, and the copies that have been set aside in a directory. */
    public static void delete(Path path) throws IOException {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)
                && (survivesDeletion(path) || survivesDeletion(path.resolve(MapdbLayout.FOLDER)))) {
            for (Path entry : content(path)) {
                delete(entry);
            }
            RollbackMarker.deleteIn(path);
        } else {
            Directories.delete(path);
        }
    }

    private static boolean survivesDeletion(Path folder) throws IOException {
        return Files.isDirectory(folder)
                && (staysInPlace(folder) || Directories.names(folder).stream().anyMatch(SetAsideDirectories::isName));
    }
}
