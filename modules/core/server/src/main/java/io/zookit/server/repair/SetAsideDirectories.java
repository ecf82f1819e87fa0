package io.zookit.server.repair;

import io.zookit.config.Config;
import io.zookit.storage.Directories;
import io.zookit.storage.StorageOwnership;
import io.zookit.storage.StorageSelection;
import io.zookit.storage.StoredData;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Moves the files of the storages into a subdirectory {@code data.until-TIME} of each data directory. A server ignores them
 * there, and they stay on their volume, which may be mounted at the data directory.
 */
public final class SetAsideDirectories {
    /** The part of a name that marks a file or directory as set aside. */
    static final String MARK = ".until-";

    private static final String PREFIX = "data" + MARK;

    private final Config config;

    public SetAsideDirectories(Config config) {
        this.config = config;
    }

    /** Returns the text that is appended to the name of a file that is set aside. */
    public static String suffix(long nowMillis) {
        return MARK
                + DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT)
                        .withZone(ZoneOffset.UTC)
                        .format(Instant.ofEpochMilli(nowMillis));
    }

    private List<Path> directories() {
        return Stream.of(config.dataDir(), config.dataLogDir()).distinct().toList();
    }

    /** Returns a name for the subdirectory that is not in use. */
    public String newName(long nowMillis) {
        String name = "data" + suffix(nowMillis);
        for (int number = 2;
                Files.exists(config.dataDir().resolve(name))
                        || Files.exists(config.dataLogDir().resolve(name));
                number++) {
            name = "data" + suffix(nowMillis) + "-" + number;
        }
        return name;
    }

    static boolean isName(String name) {
        return name.matches(Pattern.quote(PREFIX) + "[0-9-]+");
    }

    /** Returns whether any data has been set aside. */
    boolean exist() throws IOException {
        try (Stream<Path> entries =
                Files.isDirectory(config.dataDir()) ? Files.list(config.dataDir()) : Stream.empty()) {
            return entries.anyMatch(entry -> isName(String.valueOf(entry.getFileName())));
        }
    }

    /** Returns how many subdirectories are named after a time in a range. */
    long countBetween(long fromMillis, long toMillis) throws IOException {
        String from = "data" + suffix(fromMillis);
        String to = "data" + suffix(toMillis);
        try (Stream<Path> entries = Files.list(config.dataDir())) {
            return entries.map(entry -> String.valueOf(entry.getFileName()))
                    .filter(name -> isName(name) && name.compareTo(from) >= 0 && name.compareTo(to) <= 0)
                    .count();
        }
    }

    /** Returns the existing files and directories of the configured storage. */
    List<Path> ownPaths() throws IOException {
        return StorageOwnership.read(config.dataDir(), config.dataLogDir()).paths(StorageSelection.name(config));
    }

    /** Returns what has to be moved. The source of an earlier conversion would otherwise seem to have the only data. */
    private Set<Path> paths() throws IOException {
        StorageOwnership ownership = StorageOwnership.read(config.dataDir(), config.dataLogDir());
        Set<Path> paths = new TreeSet<>(ownPaths());
        for (String storage : ownership.storages()) {
            paths.addAll(ownership.paths(storage));
        }
        for (Path directory : directories()) {
            for (StoredData data : StoredData.in(directory)) {
                if (ownership.paths(data.storage()).contains(data.folder())
                        && StorageOwnership.isStandard(data.storage())) {
                    paths.add(data.folder());
                }
            }
        }
        return paths;
    }

    /** Returns the journal of an interrupted repair. It is void if nothing has been moved, or everything was moved back. */
    Optional<RepairJournal> journal() throws IOException {
        Optional<RepairJournal> journal = RepairJournal.read(config.dataDir());
        return journal.isPresent() && isUsed(journal.get().subdirectory()) ? journal : Optional.empty();
    }

    /** Returns the subdirectory into which an interrupted repair has moved files, if there is one. */
    public Optional<String> interruptedRepair() throws IOException {
        return journal().map(RepairJournal::subdirectory);
    }

    private boolean isUsed(String name) throws IOException {
        for (Path directory : directories()) {
            try (Stream<Path> entries =
                    Files.isDirectory(directory.resolve(name)) ? Files.list(directory.resolve(name)) : Stream.empty()) {
                if (entries.findAny().isPresent()) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns why the files cannot be moved, as a phrase without paths. */
    Optional<String> obstacle() throws IOException {
        for (Path path : paths()) {
            if (Files.isSymbolicLink(path) || isMountPoint(path)) {
                return Optional.of("the storage directory is a symbolic link or a mount point");
            }
            if (!Files.isWritable(path.resolveSibling("")) || (Files.isDirectory(path) && !Files.isWritable(path))) {
                return Optional.of("the storage directory or its parent is not writable");
            }
        }
        return Optional.empty();
    }

    /**
     * A bind mount may have the device number of its parent. But a rename across mounts is refused even before the file is
     * looked up, so renaming a file that does not exist shows the boundary.
     */
    private static boolean isMountPoint(Path directory) throws IOException {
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

    /**
     * Durably moves the files. A call with the same name completes an interrupted one. If a directory is a mount point,
     * nothing is moved.
     *
     * @param moved receives the old and the new path of each move
     */
    public void moveInto(String name, BiConsumer<Path, Path> moved) throws IOException {
        Set<Path> paths = paths();
        for (Path path : paths) {
            if (isMountPoint(path)) {
                throw new IOException(path + " is a mount point. Mount its parent directory instead");
            }
        }
        for (Path path : paths) {
            Path subdirectory = Files.createDirectories(path.resolveSibling(name));
            Path target = subdirectory.resolve(path.getFileName());
            // If the target exists, the path already belongs to the new storage.
            if (!Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
                move(path, target);
                moved.accept(path, target);
                Directories.force(subdirectory);
            }
        }
        for (Path directory : directories()) {
            Directories.force(directory);
        }
    }

    /** Leaves no empty subdirectory after a failure, because it would count as a repair. */
    private static void move(Path path, Path target) throws IOException {
        try {
            Files.move(path, target, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failure) {
            var unused = target.resolveSibling("").toFile().delete();
            throw failure;
        }
    }
}
