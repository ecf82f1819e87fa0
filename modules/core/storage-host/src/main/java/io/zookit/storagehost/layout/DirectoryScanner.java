package io.zookit.storagehost.layout;

import io.zookit.config.Config;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.Directories;
import io.zookit.storagehost.StorageAdapters;
import io.zookit.storagehost.StorageSelection;
import io.zookit.storagehost.StoredExtent;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns a server's directories into values. It opens no storage and creates nothing, and the directories need not exist.
 *
 * @param config selects the storage
 */
public record DirectoryScanner(Config config) {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryScanner.class);

    /** @param isPlugin whether an id is that of a further plugin, whose directory may be older than the record of the owner */
    public DirectoryInventory scan(Predicate<String> isPlugin) throws IOException {
        return scan(StorageOwnership.read(config), StorageSelection.name(config), isPlugin, Set.of());
    }

    /** @param skipped the storages whose folders are not listed, and so seem to have no data */
    static DirectoryInventory scan(
            StorageOwnership ownership, String selected, Predicate<String> isPlugin, Set<String> skipped)
            throws IOException {
        List<Path> all = new ArrayList<>();
        Map<String, List<FolderContent>> listings = new TreeMap<>();
        for (Path root : ownership.directories()) {
            List<Path> entries = Directories.list(root);
            all.addAll(entries);
            FolderContent.in(root, entries, isPlugin, skipped)
                    .forEach(folder -> listings.computeIfAbsent(folder.storage(), _ -> new ArrayList<>())
                            .add(folder));
        }
        Stream.concat(ownership.storages().stream(), Stream.of(StoredData.MAPDB, StoredData.FILES, selected))
                .forEach(storage -> listings.putIfAbsent(storage, List.of()));
        // The listing spares a second one of a directory in ZooKeeper's format.
        boolean isFlat = listings.getOrDefault(StoredData.MAPDB, List.of()).stream()
                        .anyMatch(folder -> StoredData.isApacheFolder(folder.path()))
                && MapdbLayout.isFlat(ownership.directories());
        List<StoredCopy> copies = new ArrayList<>();
        for (Map.Entry<String, List<FolderContent>> listed : listings.entrySet()) {
            String storage = listed.getKey();
            boolean isAbsent = isFlat
                    && storage.equals(StoredData.FILES)
                    && !ownership.recordedOwner().equals(Optional.of(storage))
                    && listed.getValue().stream().noneMatch(FolderContent::isUsed);
            List<Path> entries = isAbsent ? List.of() : ownership.pathsAmong(all, storage, isFlat);
            List<Path> folders = MapdbLayout.foldersOf(storage, entries);
            boolean isConverted = !ownership.exclusiveOwner().equals(Optional.of(storage))
                    && folders.stream()
                            .anyMatch(folder -> Files.exists(folder.resolve("value." + StoredExtent.GIVEN_TO)));
            copies.add(new StoredCopy(
                    storage,
                    entries,
                    folders,
                    listed.getValue(),
                    ownership.storages().contains(storage),
                    isConverted));
        }
        Optional<Path> marker = RollbackMarker.find(
                StoredData.apacheFolder(ownership.directories().getFirst()));
        return new DirectoryInventory(
                ownership.recordedOwner(),
                ownership.exclusiveOwner().isPresent(),
                ownership.owner(),
                copies,
                all,
                marker);
    }

    /** Returns the journal of an interrupted replacement. That of a repair is void if nothing has been moved, or everything was moved back. */
    public Optional<ReplacementJournal> journal() throws IOException {
        Optional<ReplacementJournal> journal = ReplacementJournal.read(config);
        boolean isVoid = journal.isPresent()
                && journal.get().isRepair()
                && !new SetAsideDirectories(config).hasContent(journal.get().setAsideName());
        return isVoid ? Optional.empty() : journal;
    }

    /** Returns why neither a server nor a tool may use files that are partly moved. A repair is no reason, because the server continues it. */
    public Optional<Refusal> disorder() throws IOException {
        requireVisibleLayout();
        Optional<ReplacementJournal> journal = journal();
        return journal.isEmpty()
                ? MisplacedData.find(config)
                : journal.filter(begun -> !begun.isRepair())
                        .map(begun -> new Refusal.InterruptedCommand(begun.command()));
    }

    /** If it cannot list the {@code version-2} that may have its data, {@code mapdb} would start empty beside that folder. */
    private void requireVisibleLayout() throws AccessDeniedException {
        List<Path> roots = Directories.of(config);
        if (StorageSelection.name(config).equals(StoredData.MAPDB) && !MapdbLayout.BESIDE.existsIn(roots)) {
            for (Path root : roots) {
                Path folder = StoredData.apacheFolder(root);
                if (Files.isDirectory(folder) && !Files.isReadable(folder)) {
                    throw new AccessDeniedException(folder.toString());
                }
            }
        }
    }

    /** Adds to a scan what only the selected storage needs. */
    public DirectoryFacts inspect(DirectoryInventory found) throws IOException {
        StoredCopy selected = found.copyOf(StorageSelection.name(config));
        Optional<Refusal> disorder = disorder();
        if (disorder.isPresent() || journal().isPresent()) {
            return new DirectoryFacts(selected, found, disorder, disorder.isEmpty(), List.of(), false, false);
        }
        Path marker = found.marker().orElse(null);
        List<Path> apacheCopies = selected.storage().equals(StoredData.FILES) && marker == null
                ? List.of()
                : new SetAsideDirectories(config).apacheCopies(marker != null || selected.isOutsideApacheFolder());
        boolean isGuardEmpty = marker != null
                && Files.isDirectory(marker)
                && Directories.list(marker).isEmpty();
        boolean isLogLost = !selected.any(FolderContent::hasLog) && new LostLog(config).isLost();
        return new DirectoryFacts(selected, found, disorder, false, apacheCopies, isGuardEmpty, isLogLost);
    }

    /**
     * Finds writes of Apache ZooKeeper that the selected storage lacks.
     *
     * @param extents reads the storage that a configuration selects, or throws a {@link StorageException}
     */
    public Optional<Refusal> missingWrites(DirectoryFacts facts, Function<Config, StoredExtent> extents)
            throws IOException {
        StoredCopy selected = facts.selected();
        boolean mayLackLog = facts.disorder().isEmpty()
                && !facts.isRepairing()
                && selected.storage().equals(StoredData.FILES)
                && !selected.any(FolderContent::hasLog);
        Optional<Path> snapshots = mayLackLog ? new LostLog(config).ofApache() : Optional.empty();
        if (snapshots.isPresent()) {
            return Optional.of(new Refusal.ApacheLogLost(snapshots.get(), selected.newestName() > 0));
        }
        Path source =
                facts.apacheCopies().isEmpty() ? null : facts.apacheCopies().getLast();
        return source != null
                        && StoredData.isApacheFolder(source)
                        && (facts.found().marker().isPresent() || isFlat())
                        && wasWrittenSince(source, extents)
                ? Optional.of(new Refusal.WrittenAfterConversion(source))
                : Optional.empty();
    }

    /**
     * Returns whether ZooKeeper's files were written after they were set aside. The time of a file changes when it is copied, and that of a
     * transaction comes from another clock, so both must agree.
     */
    private boolean wasWrittenSince(Path source, Function<Config, StoredExtent> extents) {
        String name = Directories.nameOf(source.resolveSibling(""));
        Path log = config.dataLogDir().resolve(name);
        try {
            Config old = StorageAdapters.configuration(
                    config, StoredData.FILES, config.dataDir().resolve(name), log);
            return StoredData.files(StoredData.apacheFolder(log)).stream()
                            .anyMatch(file ->
                                    SetAsideDirectories.isAfter(file.toFile().lastModified(), name))
                    && SetAsideDirectories.isAfter(extents.apply(old).timeMillis(), name);
        } catch (IOException | StorageException unreadable) {
            LOG.debug("Cannot read the old files in {}, which the server does not need", log, unreadable);
            return false;
        }
    }

    /** Returns whether the storage is {@code mapdb}, and has its files directly in {@code version-2} or would create them there. */
    public boolean isFlat() {
        return StorageSelection.name(config).equals(StoredData.MAPDB) && MapdbLayout.of(config) == MapdbLayout.FLAT;
    }

    /** Returns the {@linkplain StoredCopy#folders folders} of the selected storage without a scan. */
    public List<Path> folders() throws IOException {
        String storage = StorageSelection.name(config);
        return MapdbLayout.foldersOf(storage, StorageOwnership.read(config).paths(storage));
    }

    /** Returns those files of the selected storage that are named like ZooKeeper's logs and snapshots. */
    public List<Path> files() throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path folder : StorageSelection.codecs(config).isEmpty()
                ? folders()
                : Directories.of(config).stream()
                        .map(new StorageStack(config)::folder)
                        .toList()) {
            files.addAll(StoredData.files(folder));
        }
        return files;
    }

    /** Returns a {@code mapdb-1} that is a symbolic link or a mount point, whose volume the flat layout would not use. */
    public Optional<Path> separateMapdbFolder() throws IOException {
        for (Path folder : folders()) {
            if (folder.endsWith(MapdbLayout.FOLDER)
                    && (Files.isSymbolicLink(folder) || Directories.isMountPoint(folder))) {
                return Optional.of(folder);
            }
        }
        return Optional.empty();
    }
}
