package io.zookit.storagehost.layout;

import io.zookit.storagehost.Directories;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The names of the standard storages' folders and files. A folder is named after its storage's id and format version, such as
 * {@code mapdb-1}. The files in it are named {@code log.} or {@code snapshot.} followed by a zxid. {@link StorageOwnership} covers storages
 * with any other layout.
 */
public final class StoredData {
    /** The directory of Apache ZooKeeper, and of the storage {@link #FILES}. */
    static final String APACHE_FOLDER = "version-2";

    /** The storage that uses the formats of Apache ZooKeeper. */
    public static final String FILES = "files";

    /** The storage of a new directory. */
    public static final String MAPDB = "mapdb";

    /** The only storage that needs no directory. */
    public static final String MEMORY = "memory";

    /** The standard storages that have files, in the order of preference. */
    static final List<String> STANDARD = List.of(MAPDB, FILES);

    /** The directories of the standard storages. */
    private static final Set<String> STANDARD_FOLDERS = Set.of(MapdbLayout.FOLDER, APACHE_FOLDER);

    private static final Set<String> COMPRESSIONS = Set.of(".gz", ".snappy");

    /** A plugin's id and format version. An operator's {@code backup-1} has that form too, so it proves nothing. */
    private static final Pattern FOLDER = Pattern.compile("([a-z][a-z0-9]*(?:-[a-z][a-z0-9]*)*)-[0-9]{1,3}");

    private StoredData() {}

    /** Returns the log and snapshot files in a folder, sorted by name, or none if the path is not a directory. */
    public static List<Path> files(Path folder) throws IOException {
        return Directories.list(folder).stream()
                .filter(file -> zxidOf(file) >= 0)
                .toList();
    }

    /** Returns the zxid in the name of a log or snapshot file, or -1 for any other file. */
    public static long zxidOf(Path file) {
        return zxidOf(Directories.nameOf(file));
    }

    /** Uses no regular expression, because a startup may read tens of thousands of names. */
    public static long zxidOf(String name) {
        boolean isSnapshot = name.startsWith("snapshot.");
        if (!isSnapshot && (!name.startsWith("log.") || name.equals(RollbackMarker.GUARD))) {
            return -1;
        }
        char[] text = name.toCharArray();
        int start = name.indexOf('.') + 1;
        int end = start;
        long zxid = 0;
        for (; end < text.length && HexFormat.isHexDigit(text[end]); end++) {
            zxid = (zxid << 4) | HexFormat.fromHexDigit(text[end]);
        }
        boolean hasKnownEnd = end == text.length || (isSnapshot && COMPRESSIONS.contains(name.substring(end)));
        return hasKnownEnd && start < end && end - start <= 2 * Long.BYTES ? zxid : -1;
    }

    /** Returns the id of the storage that a folder is named after, or an empty string if the name does not identify one. */
    public static String storageOf(Path folder) {
        String name = Directories.nameOf(folder);
        Matcher form = FOLDER.matcher(name);
        return name.equals(APACHE_FOLDER) ? FILES : form.matches() ? form.group(1) : "";
    }

    /** Returns whether a path has the name of a standard storage's directory. */
    public static boolean isStandardFolder(Path path) {
        return STANDARD_FOLDERS.contains(Directories.nameOf(path));
    }

    /** Returns Apache ZooKeeper's folder in a data directory. */
    public static Path apacheFolder(Path root) {
        return root.resolve(APACHE_FOLDER);
    }

    public static boolean isApacheFolder(Path path) {
        return path.endsWith(APACHE_FOLDER);
    }

    /** Returns the name of the folder that a storage creates in its directory. */
    public static String folderName(String storage) {
        return storage.equals(MAPDB) ? MapdbLayout.FOLDER : storage.equals(FILES) ? APACHE_FOLDER : storage;
    }

    /** Returns whether a name is that of a standard storage's folder, a renamed one, or an archive of one. */
    public static boolean resemblesStandardFolder(String name) {
        return name.matches("(version|mapdb)-[0-9].*");
    }

    /** Returns whether an absolute Unix path is that of a file which a server of a standard storage keeps open. */
    public static boolean isKeptOpen(String path) {
        return path.matches(".*/(version-2|mapdb-1)/(lock|log\\.\\p{XDigit}+)");
    }

    /** Returns the entry of the data directory that is or contains a storage's folder. */
    public static Path entryOf(Path folder) {
        return folder.endsWith(MapdbLayout.INNER.path) ? folder.resolveSibling("") : folder;
    }

    /** Returns whether a file begins like those of {@code mapdb} or like those of ZooKeeper, unless it does neither or cannot be read. */
    public static Optional<Boolean> hasMapdbHeader(Path file) {
        return switch (start(file, 2)) {
            case "ZO", "J\n" -> Optional.of(true);
            case "ZK" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    /** Describes a file if it is the {@linkplain MapdbLayout#PLACEHOLDER placeholder} of {@code mapdb}, or a copy of it. A real snapshot can have the same name. */
    public static Optional<String> describePlaceholder(Path file) {
        String text = "Zookit has not taken a snapshot";
        return start(file, text.length()).equals(text)
                ? Optional.of(
                        file
                                + " is a placeholder without data. Until its first snapshot, a server has all data in the files log.*")
                : Optional.empty();
    }

    /** Returns the first bytes of a file, or none if it cannot be read. */
    private static String start(Path file, int length) {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(length), StandardCharsets.ISO_8859_1);
        } catch (IOException reportedByItsStorage) {
            return "";
        }
    }
}
