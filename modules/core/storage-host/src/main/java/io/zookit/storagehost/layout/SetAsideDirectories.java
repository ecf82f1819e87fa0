package io.zookit.storagehost.layout;

import io.zookit.config.Config;
import io.zookit.storagehost.Directories;
import io.zookit.storagehost.StorageSelection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Names and finds the subdirectories {@code data.until-TIME}, to which {@link DirectoryMoves} moves old data. A server ignores the files
 * there, and they stay on their volume, which may be mounted at the data directory.
 */
public record SetAsideDirectories(Config config) {
    /** The part of a name that marks a file or directory as set aside. */
    public static final String MARK = ".until-";

    private static final String PREFIX = "data" + MARK;

    /** Returns the text that is appended to the name of a file that is set aside. */
    public static String suffix(long nowMillis) {
        return MARK
                + DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT)
                        .withZone(ZoneOffset.UTC)
                        .format(Instant.ofEpochMilli(nowMillis));
    }

    /** Returns the directories that can have such a subdirectory; see {@link FolderMoves}. */
    private Set<Path> parents() throws IOException {
        Set<Path> parents = paths();
        for (Path root : Directories.of(config)) {
            parents.addAll(List.of(root, StoredData.apacheFolder(root), MapdbLayout.INNER.folder(root)));
        }
        return parents;
    }

    /** Returns the names of the existing subdirectories in some directories. */
    private static Set<String> namesIn(Set<Path> parents) throws IOException {
        Set<String> names = new TreeSet<>();
        for (Path parent : parents) {
            for (String name : Files.isReadable(parent) ? Directories.names(parent) : List.<String>of()) {
                if (isName(name)) {
                    names.add(name);
                }
            }
        }
        return names;
    }

    /** Returns the copies of ZooKeeper's files that have been set aside in the data directory, oldest first. */
    List<Path> apacheCopies(boolean searchesApacheFolder) throws IOException {
        Path folder = StoredData.apacheFolder(config.dataDir());
        List<Path> copies = new ArrayList<>();
        for (String name :
                namesIn(searchesApacheFolder ? Set.of(config.dataDir(), folder) : Set.of(config.dataDir()))) {
            Path copy = FolderMoves.keptIn(folder, name).orElse(null);
            if (copy != null && !MapdbLayout.isIn(copy) && !MapdbLayout.hasFlatFiles(copy)) {
                copies.add(copy);
            }
        }
        return copies;
    }

    /** Returns whether a time is later than the one in the name of a subdirectory. */
    static boolean isAfter(long millis, String name) {
        return ("data" + suffix(millis)).compareTo(name) > 0;
    }

    /** Returns a name for the subdirectory that is not in use. */
    String newName(long nowMillis) throws IOException {
        Set<String> used = namesIn(parents());
        String name = "data" + suffix(nowMillis);
        for (int number = 2; used.contains(name); number++) {
            name = "data" + suffix(nowMillis) + "-" + number;
        }
        return name;
    }

    public static boolean isName(String name) {
        return name.startsWith(PREFIX) && name.substring(PREFIX.length()).matches("[0-9-]+");
    }

    /** Returns how many subdirectories are named after a time in a range. */
    public long countBetween(long fromMillis, long toMillis) throws IOException {
        String from = "data" + suffix(fromMillis);
        String to = "data" + suffix(toMillis);
        long count = 0;
        for (String name : namesIn(parents())) {
            // The source of a conversion is no repair.
            if (name.compareTo(from) >= 0 && name.compareTo(to) <= 0 && !holdsOnlyOtherStorages(name)) {
                count++;
            }
        }
        return count;
    }

    /** Returns whether a subdirectory has content, but none in the storage's own format and layout, so that it stems from a conversion. */
    private boolean holdsOnlyOtherStorages(String name) throws IOException {
        for (Path path : ownPaths()) {
            Path copy = FolderMoves.keptIn(path, name).orElse(null);
            if (copy != null
                    && MapdbLayout.isIn(copy) == MapdbLayout.isIn(path)
                    && (!StoredData.isApacheFolder(path)
                            || MapdbLayout.hasFlatFiles(copy) == MapdbLayout.hasFlatFiles(path))) {
                return false;
            }
        }
        Path subdirectory = config.dataDir().resolve(name);
        return Files.isReadable(subdirectory)
                && !Directories.list(subdirectory).isEmpty()
                && !ownPaths().isEmpty();
    }

    /** Returns the existing files and directories of the configured storage. */
    private List<Path> ownPaths() throws IOException {
        return StorageOwnership.read(config).paths(StorageSelection.name(config));
    }

    /** Returns what has to be moved. The source of an earlier conversion would otherwise seem to have the only data. */
    Set<Path> paths() throws IOException {
        Set<Path> paths = new TreeSet<>();
        for (StoredCopy copy : new DirectoryScanner(config).scan(_ -> false).copies()) {
            if (copy.hasData() || copy.storage().equals(StorageSelection.name(config))) {
                paths.addAll(copy.entries());
            }
        }
        return paths;
    }

    /** Returns whether anything has been set aside under a name. */
    boolean hasContent(String name) throws IOException {
        for (Path parent : parents()) {
            if (FolderMoves.hasMovedContent(parent, name)) {
                return true;
            }
        }
        return false;
    }

    /** Returns why the files cannot be moved, as a phrase without paths. */
    public Optional<String> obstacle() throws IOException {
        for (Path path : paths()) {
            Optional<String> obstacle = FolderMoves.obstacle(path);
            if (obstacle.isPresent()) {
                return obstacle;
            }
        }
        return Optional.empty();
    }
}
