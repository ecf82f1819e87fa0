package io.zookit.storagehost;

import io.zookit.config.Config;
import io.zookit.spi.storage.DirectorySync;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;

/** Changes directories, durably unless a method states otherwise. */
public final class Directories {
    /** The subdirectory of each data directory in which a tool prepares new data. */
    public static final String STAGING = "unfinished.rebuild";

    private Directories() {}

    /** Creates a directory unless it exists. */
    public static void create(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            force(Files.createDirectories(directory).resolve(".."));
        }
    }

    /** Durably replaces the content of a small file. After a crash, it has the old or the new content. */
    public static void replaceFile(Path directory, String name, String content) throws IOException {
        Path unfinished = directory.resolve(name + ".tmp");
        Files.deleteIfExists(unfinished);
        Files.writeString(unfinished, content, StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
        Files.move(unfinished, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        force(directory);
    }

    /** Deletes a directory and its contents, if it exists. Not durable. */
    public static void delete(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    /** Syncs the names in a directory. If the volume cannot, the storage warns when it syncs its own. */
    public static void force(Path directory) throws IOException {
        DirectorySync.force(directory, unsupported -> {});
    }

    /** Returns the entries of a directory, sorted by name, or none if the path is not a directory. */
    public static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.isDirectory(directory) ? Files.list(directory) : Stream.empty()) {
            return entries.sorted().toList();
        }
    }

    /** Like {@link #list}, but returns unsorted names, which is much faster for a large directory. */
    public static List<String> names(Path directory) throws IOException {
        String[] names = directory.toAbsolutePath().toFile().list();
        // Only the slower call reports the cause of a failure.
        return names != null
                ? List.of(names)
                : list(directory).stream().map(Directories::nameOf).toList();
    }

    /** Returns the last element of a path. */
    public static String nameOf(Path path) {
        return String.valueOf(path.getFileName());
    }

    /** Returns a value that changes when another file or directory takes the place of this one, if the file system shows that. */
    public static Object identity(Path path) throws IOException {
        return Objects.requireNonNullElse(
                Files.readAttributes(path, BasicFileAttributes.class).fileKey(), path);
    }

    /** Returns {@code dataDir}, and {@code dataLogDir} if that is another directory. */
    public static List<Path> of(Config config) {
        Path data = config.dataDir();
        Path log = config.dataLogDir();
        try {
            return Files.isSameFile(data, log) ? List.of(data) : List.of(data, log);
        } catch (IOException missing) {
            return data.toAbsolutePath().normalize().equals(log.toAbsolutePath().normalize())
                    ? List.of(data)
                    : List.of(data, log);
        }
    }

    /**
     * Returns whether a directory on a writable volume is a mount point. A bind mount may have the device number of its parent. But a rename across mounts is refused even before the file is
     * looked up, so renaming a file that does not exist shows the boundary.
     */
    public static boolean isMountPoint(Path directory) throws IOException {
        if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
            return false;
        }
        String absent = "absent-" + UUID.randomUUID();
        try {
            Files.move(directory.resolve(absent), directory.resolveSibling(absent), StandardCopyOption.ATOMIC_MOVE);
            return false;
        } catch (AtomicMoveNotSupportedException otherMount) {
            return true;
        } catch (NoSuchFileException | AccessDeniedException sameMount) {
            return false;
        }
    }
}
