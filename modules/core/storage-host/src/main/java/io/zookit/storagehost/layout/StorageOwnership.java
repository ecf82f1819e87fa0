package io.zookit.storagehost.layout;

import io.zookit.config.Config;
import io.zookit.spi.storage.Storage;
import io.zookit.storagehost.Directories;
import io.zookit.storagehost.StorageAdapters;
import io.zookit.storagehost.StorageSelection;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Records which storage plugin owns a server's directories, and which entries in them belong to each plugin that has
 * used them. The record is the file {@value #FILE} in the data directory:
 *
 * <pre>
 * exclusive=journal
 * owner=journal
 * paths.journal=journal/journal-log
 * </pre>
 *
 * <p>The standard storages are recognized by their directory names ({@link StoredData}), because Apache ZooKeeper and
 * earlier releases write their data without a record. If {@code exclusive} names the owner, that has been the only
 * storage with data. Earlier releases change only {@code owner} when they add a second format. Immutable.
 */
public final class StorageOwnership {
    /** The name of the record in the data directory. */
    public static final String FILE = "storage-owner";

    private static final String OWNER = "owner";
    private static final String PATHS = "paths.";
    private static final String SEPARATOR = "/";
    private static final String EXCLUSIVE = "exclusive";

    private final Path file;
    private final List<Path> directories;
    private final Map<String, String> entries = new TreeMap<>();

    private StorageOwnership(List<Path> directories) {
        this.file = directories.getFirst().resolve(FILE);
        this.directories = directories;
    }

    /** Reads the record of a server's directories, which need not exist. */
    public static StorageOwnership read(Config config) throws IOException {
        StorageOwnership ownership = new StorageOwnership(Directories.of(config));
        if (Files.exists(ownership.file)) {
            for (String line : new String(Files.readAllBytes(ownership.file), StandardCharsets.UTF_8)
                    .lines()
                    .toList()) {
                String[] entry = line.split("=", 2);
                if (entry.length == 2) {
                    ownership.entries.put(entry[0].strip(), entry[1].strip());
                }
            }
            if (ownership.isDamagedButRedundant()) {
                ownership.entries.clear();
            } else if (ownership.entries.getOrDefault(OWNER, "").isEmpty()) {
                throw new IOException(ownership.file
                        + " names no owner. Add the line owner=STORAGE for the storage engine with the current data");
            }
        }
        return ownership;
    }

    /** Returns whether a storage is recognized without a record, or stores nothing. */
    public static boolean isStandard(String storage) {
        return StoredData.STANDARD.contains(storage) || isVolatile(storage);
    }

    /** Returns whether a storage keeps nothing across a restart. */
    public static boolean isVolatile(String storage) {
        return storage.equals("memory") || storage.endsWith("+memory");
    }

    /**
     * Returns whether the record is damaged, and only one storage has data. The data of a standard storage needs no record, so a damaged one must not
     * stop its server. The next startup rewrites it.
     */
    private boolean isDamagedButRedundant() throws IOException {
        String owner = entries.getOrDefault(OWNER, "");
        // The server records any other owner together with its paths.
        boolean isDamaged = owner.isEmpty() || (!isStandard(owner) && entries.containsKey(EXCLUSIVE));
        return isDamaged
                && storages().isEmpty()
                && DirectoryScanner.scan(this, StoredData.MAPDB, id -> false, Set.of())
                                .withData()
                                .size()
                        == 1;
    }

    /** Durably records the selected storage as the owner. Call this while the storage is open. */
    public static void claim(Config config, Storage storage) throws IOException {
        StorageOwnership ownership = read(config);
        ownership.recordOwner(ownership.formatOf(StorageSelection.name(config), storage), storage.paths());
    }

    /** Records the selected storage as the owner if it is a standard one, which need not be open. */
    public static void claimIfStandard(Config config) throws IOException {
        if (isStandard(StorageSelection.name(config))) {
            read(config).recordOwner(StorageSelection.name(config), List.of());
        }
    }

    /** Makes a storage the owner, and writes the record if it has changed. Modifies this object, so it must not be shared yet. */
    private void recordOwner(String name, List<Path> declared) throws IOException {
        if (isVolatile(name)) {
            return;
        }
        Map<String, String> before = new TreeMap<>(entries);
        boolean wasExclusive = exclusiveOwner().equals(Optional.of(name));
        entries.put(OWNER, name);
        if (!isStandard(name)) {
            entries.put(PATHS + name, String.join(SEPARATOR, topLevelNames(declared)));
        }
        if (wasExclusive || isOnlyStorageInUse(name)) {
            entries.put(EXCLUSIVE, name);
        } else if (before.isEmpty() && isStandard(name)) {
            // The directory stays as an earlier release has left it.
            return;
        } else {
            entries.remove(EXCLUSIVE);
        }
        if (!entries.equals(before)) {
            writeTo(directories.getFirst());
        }
    }

    /** Writes the record to a data directory, unless it was missing or damaged. */
    void writeTo(Path dataDir) throws IOException {
        if (!entries.isEmpty()) {
            StringBuilder text = new StringBuilder();
            entries.forEach((key, value) -> text.append(key + "=" + value + "\n"));
            Directories.replaceFile(dataDir, FILE, text.toString());
        }
    }

    private boolean isOnlyStorageInUse(String name) throws IOException {
        DirectoryInventory inventory = DirectoryScanner.scan(this, name, id -> false, Set.of(name));
        return inventory.othersWithData(name).isEmpty() && !paths(name).isEmpty();
    }

    /** Returns the recorded owner, whether or not it still has files. */
    public Optional<String> recordedOwner() {
        return Optional.ofNullable(entries.get(OWNER));
    }

    /** Returns the owner if it has been the only storage with data. Other data then belongs to another history. */
    public Optional<String> exclusiveOwner() {
        return recordedOwner().filter(owner -> owner.equals(entries.get(EXCLUSIVE)));
    }

    /** Returns the standard storage whose directory a plugin uses by delegating to it, or else the plugin's own name. */
    public String formatOf(String name, Storage storage) throws IOException {
        if (!isStandard(name) && storage.paths().isEmpty()) {
            String location = String.valueOf(storage.location());
            for (String standard : StoredData.STANDARD) {
                for (Path path : MapdbLayout.foldersOf(standard, paths(standard))) {
                    if (location.contains(path.toString())
                            || location.contains(path.toRealPath().toString())) {
                        return standard;
                    }
                }
            }
        }
        return name;
    }

    private Set<String> topLevelNames(List<Path> paths) {
        Set<String> names = new TreeSet<>();
        for (Path path : paths) {
            for (Path directory : directories) {
                if (absolute(directory).equals(absolute(path).getParent())) {
                    names.add(String.valueOf(absolute(path).getFileName()));
                } else if (absolute(MapdbLayout.INNER.folder(directory)).equals(absolute(path))) {
                    names.add(StoredData.APACHE_FOLDER);
                }
            }
        }
        return names;
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }

    List<Path> directories() {
        return directories;
    }

    /** Returns the owner, unless it is a standard storage, or all paths that it has declared are gone. */
    public Optional<String> owner() throws IOException {
        String owner = entries.get(OWNER);
        return owner == null
                        || isStandard(owner)
                        || (!declaredNames(owner).isEmpty() && paths(owner).isEmpty())
                ? Optional.empty()
                : Optional.of(owner);
    }

    /** Returns the storages that have used the directories, except for the standard ones. */
    public List<String> storages() {
        return entries.keySet().stream()
                .filter(key -> key.startsWith(PATHS))
                .map(key -> key.substring(PATHS.length()))
                .toList();
    }

    /** Returns a storage's existing entries of the data directories. For {@code version-2/mapdb-1}, that is all of {@code version-2}. */
    public List<Path> paths(String storage) throws IOException {
        List<Path> all = new ArrayList<>();
        for (Path directory : directories) {
            all.addAll(Directories.list(directory));
        }
        return pathsAmong(all, storage, storage.equals(StoredData.MAPDB) && MapdbLayout.isFlat(directories));
    }

    List<Path> pathsAmong(List<Path> all, String storage, boolean isFlat) throws IOException {
        List<Path> paths = new ArrayList<>();
        for (Path path : all) {
            if (belongsTo(storage, path, isFlat)
                    && directories.stream().noneMatch(root -> absolute(root).startsWith(absolute(path)))) {
                paths.add(path);
            }
        }
        return paths;
    }

    /** Returns whether an entry belongs to a storage: by its recorded paths if it has any, and otherwise by naming conventions. */
    private boolean belongsTo(String storage, Path path, boolean isFlat) throws IOException {
        String name = Directories.nameOf(path);
        if (!declaredNames(storage).isEmpty()) {
            return declaredNames(storage).contains(name);
        }
        // A version-2 with files of mapdb can belong to both standard storages.
        if (name.equals(StoredData.APACHE_FOLDER) && storage.equals(StoredData.MAPDB)) {
            return MapdbLayout.isIn(path) || (isFlat && Files.isDirectory(path));
        }
        if (name.equals(StoredData.APACHE_FOLDER)
                && (MapdbLayout.isIn(path) || MapdbLayout.hasFlatValue(directories))) {
            return storage.equals(StoredData.FILES)
                    && (recordedOwner().equals(Optional.of(storage))
                            || FolderContent.of(path, storage).isUsed()
                            || MapdbLayout.hasData(directories, storage));
        }
        String storageOfFolder = StoredData.storageOf(path);
        if (isStandard(storage) || isStandard(storageOfFolder)) {
            return storageOfFolder.equals(storage) && StoredData.isStandardFolder(path) && Files.isDirectory(path);
        }
        // The lock file identifies a byte storage, which uses exactly these two directories.
        if (Files.exists(file.resolveSibling(storage).resolve(StorageAdapters.LOCK_FILE))) {
            return name.equals(storage) || name.equals(storage + "-log");
        }
        // Tools append ".until-" to what they set aside.
        return (name.equals(storage) || name.startsWith(storage + "-") || name.startsWith(storage + "."))
                && !name.contains(".until-")
                && storages().stream().noneMatch(other -> declaredNames(other).contains(name));
    }

    /** Returns whether the {@link #paths} of a storage are recorded, instead of being assumed from its id. */
    public boolean hasDeclaredPaths(String storage) {
        return !declaredNames(storage).isEmpty();
    }

    private List<String> declaredNames(String storage) {
        String names = entries.getOrDefault(PATHS + storage, "");
        return names.isEmpty() ? List.of() : List.of(names.split(SEPARATOR, -1));
    }
}
