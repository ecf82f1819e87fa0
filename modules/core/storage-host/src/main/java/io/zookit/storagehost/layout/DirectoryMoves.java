package io.zookit.storagehost.layout;

import io.zookit.config.Config;
import io.zookit.config.keys.BasicKey;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.Directories;
import io.zookit.storagehost.StorageSelection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Moves a server's files to {@code data.until-TIME}, and new files to their place. A {@link ReplacementJournal} commits the moves. While that
 * exists, nothing else uses the data, and the moves can be repeated.
 *
 * <p>A tool writes the new data to the {@link #staging} directories, and then calls {@link #commit} and {@link #complete}. A repair has no new
 * data, and calls {@link #setAside}.
 *
 * <p>Apache ZooKeeper ignores the journal. So a {@link RollbackMarker} is written before {@code version-2} is emptied, a log is in place
 * before its snapshots, and snapshots are removed before their log.
 */
public final class DirectoryMoves {
    private final Config config;
    private final List<Path> roots;
    private final SetAsideDirectories aside;

    public DirectoryMoves(Config config) {
        this.config = config;
        this.roots = Directories.of(config);
        this.aside = new SetAsideDirectories(config);
    }

    /** Returns the configuration with the directories in which a tool writes the new data. */
    public Config staging() {
        Map<String, String> places = Map.of(
                BasicKey.DATA_DIR.key(),
                        config.dataDir().resolve(Directories.STAGING).toString(),
                BasicKey.DATA_LOG_DIR.key(),
                        config.dataLogDir().resolve(Directories.STAGING).toString());
        return config.withKeysOf(Config.of(places), places::containsKey);
    }

    /** Creates the staging directories, on which a plugin may rely. Unless it {@code flattens}, {@code mapdb} keeps its layout. */
    public void createStaging(boolean flattens) throws IOException {
        MapdbLayout layout = flattens ? MapdbLayout.FLAT : MapdbLayout.ofNewData(config);
        for (Path root : Directories.of(staging())) {
            Directories.create(root);
            if (StorageSelection.name(config).equals(StoredData.MAPDB)) {
                Directories.create(StoredData.entryOf(layout.folder(root)));
                Directories.create(layout.folder(root));
            }
        }
        // The record keeps the paths of the old storages, which an operator may move back.
        StorageOwnership.read(config).writeTo(staging().dataDir());
    }

    /** Writes the journal of a tool's command, once the new data is durable. */
    public void commit(String command, long nowMillis, boolean flattens) throws IOException {
        List<Path> old = entriesToReplace(flattens);
        new ReplacementJournal(command, aside.newName(nowMillis), writtenMillis(old), old, Map.of()).write(config);
    }

    /** Returns the old data and whatever else has the names of the new data, or fails if any of it cannot be moved. */
    private List<Path> entriesToReplace(boolean flattens) throws IOException {
        Set<Path> data = aside.paths();
        List<Path> entries = new ArrayList<>();
        for (Path root : roots) {
            for (Path path : Directories.list(root)) {
                boolean isInTheWay = Files.exists(staged(path)) && !path.endsWith(StorageOwnership.FILE);
                // An unused directory stays, because it may have the rollback marker. But even an empty mapdb-1 selects
                // the layout.
                boolean mayStay = Files.isWritable(path) && !(flattens && MapdbLayout.isIn(path));
                if (isInTheWay ? mayStay && FolderMoves.isUnused(path) : !data.contains(path)) {
                    continue;
                }
                Optional<String> obstacle =
                        data.contains(path) || (StoredData.isStandardFolder(path) && Files.isDirectory(path))
                                ? FolderMoves.obstacle(path)
                                : Optional.of("it is in the way, and the storage engine has not declared it");
                if (obstacle.isPresent()) {
                    throw new IOException(path + " cannot be moved to data.until-TIME: " + obstacle.get());
                }
                entries.add(path);
            }
            Directories.force(root.resolve(Directories.STAGING));
        }
        return entries;
    }

    /** Runs the moves of a command, and deletes its journal. Returns the new places of the old data, which must be closed. */
    public List<Path> complete(ReplacementJournal journal) throws IOException {
        List<Path> kept = move(journal);
        RollbackMarker.update(config);
        ReplacementJournal.delete(config, ReplacementJournal.COMMAND_FILE);
        discardStaging();
        return kept;
    }

    /**
     * Begins or continues a repair: moves the closed data of all storages away, and returns its new places. The caller stores the kept values
     * in the new storage, and then deletes the journal.
     */
    public List<Path> setAside(Optional<ReplacementJournal> begun, Map<String, byte[]> keptValues, long nowMillis)
            throws IOException {
        String name = begun.map(ReplacementJournal::setAsideName).orElse(aside.newName(nowMillis));
        // Without its files, only the record shows which storage the member has.
        StorageOwnership.claimIfStandard(config);
        ReplacementJournal.ofRepair(name, keptValues).write(config);
        // The file would let the empty member vote.
        Files.deleteIfExists(config.dataDir().resolve("initialize"));
        Optional<String> obstacle = aside.obstacle();
        if (obstacle.isPresent()) {
            throw new IOException(obstacle.get());
        }
        RollbackMarker.writeGuards(config);
        Set<Path> old = aside.paths();
        for (Path root : roots) {
            Path folder = StoredData.apacheFolder(root);
            Path kept = root.resolve(name).resolve(StoredData.APACHE_FOLDER);
            if (FolderMoves.isUnfinished(folder, name)) {
                old.add(folder);
            }
            if (Files.isDirectory(kept) && Directories.list(kept).isEmpty() && old.contains(folder)) {
                // An operator has moved the data back, but only on this volume.
                Files.delete(kept);
            }
        }
        List<Path> snapshotsFirst = old.stream()
                .sorted(Comparator.comparingInt(path -> roots.indexOf(path.resolveSibling(""))))
                .toList();
        return move(new ReplacementJournal("", name, 0, snapshotsFirst, keptValues));
    }

    /** Runs the moves of a journal that are still missing. After its move, an old entry's name belongs to the new data. */
    private List<Path> move(ReplacementJournal journal) throws IOException {
        // A killed process may not have synced its last step.
        for (Path root : roots) {
            Directories.force(root);
        }
        if (!journal.isRepair()) {
            requireUnchanged(journal);
            install(journal);
        }
        for (Path path : remaining(journal)) {
            setAside(path, journal);
        }
        return journal.oldEntries().stream()
                .flatMap(path -> FolderMoves.keptIn(path, journal.setAsideName()).stream())
                .toList();
    }

    /** Sets aside the entries whose names the new data needs. Then installs that data, the log directory first, and the ownership record last. */
    private void install(ReplacementJournal journal) throws IOException {
        for (Path path : remaining(journal)) {
            if (Files.exists(staged(path))) {
                setAside(path, journal);
            }
        }
        for (Path root : roots.reversed()) {
            for (Path entry : Directories.list(root.resolve(Directories.STAGING))) {
                if (!entry.endsWith(StorageOwnership.FILE)) {
                    FolderMoves.install(entry, root.resolve(entry.getFileName()));
                }
            }
        }
        Path record = config.dataDir().resolve(StorageOwnership.FILE);
        if (Files.exists(staged(record))) {
            Files.move(staged(record), record, StandardCopyOption.ATOMIC_MOVE);
            Directories.force(config.dataDir());
        }
    }

    private void setAside(Path path, ReplacementJournal journal) throws IOException {
        // In a repair, the guard has the same effect, and the storage "files" needs none.
        boolean needsMarker = !journal.isRepair()
                || (StorageSelection.name(config).equals(StoredData.MAPDB)
                        && Files.notExists(path.resolve(RollbackMarker.GUARD)));
        if (needsMarker && RollbackMarker.in(config.dataDir()).startsWith(path)) {
            RollbackMarker.write(config.dataDir());
        }
        FolderMoves.setAside(path, journal.setAsideName());
    }

    /** Sets a directory of the old data aside that is outside the directories of the new data. Returns its new place. */
    public Path setAsideOutside(Path path, long nowMillis) throws IOException {
        return FolderMoves.setAside(path, aside.newName(nowMillis));
    }

    public void discardStaging() throws IOException {
        for (Path root : roots) {
            Directories.delete(root.resolve(Directories.STAGING));
        }
    }

    private static Path staged(Path path) {
        return path.resolveSibling(Directories.STAGING).resolve(path.getFileName());
    }

    /** Returns the old entries that still have to be moved. An entry may have disappeared when its storage was closed. */
    private static List<Path> remaining(ReplacementJournal journal) {
        return journal.oldEntries().stream()
                .filter(path -> Files.exists(path)
                        && FolderMoves.keptIn(path, journal.setAsideName()).isEmpty())
                .toList();
    }

    private void requireUnchanged(ReplacementJournal journal) throws IOException {
        for (Path root : roots) {
            if (!Files.isDirectory(root.resolve(Directories.STAGING))) {
                throw cannotContinue(
                        root.resolve(Directories.STAGING) + " is missing, perhaps with its volume", journal);
            }
        }
        for (Path path : journal.oldEntries()) {
            // Otherwise the new entry would later be taken for the old one.
            if (Files.notExists(path)
                    && Files.exists(staged(path))
                    && FolderMoves.keptIn(path, journal.setAsideName()).isEmpty()) {
                throw cannotContinue(path + " is missing", journal);
            }
        }
        if (StorageLocks.isHeld(remaining(journal))) {
            throw new StorageException(
                    config.dataDir() + " is in use by a server. Stop it, and repeat the command", null);
        }
        if (writtenMillis(remaining(journal)) > journal.writtenMillis()) {
            throw cannotContinue("a server has written to " + remaining(journal) + " since the interruption", journal);
        }
    }

    /** Returns the latest modification time of the snapshots and log files of the standard storages, or 0. */
    private static long writtenMillis(List<Path> paths) throws IOException {
        long latest = 0;
        for (Path path : paths.stream().filter(StoredData::isStandardFolder).toList()) {
            for (Path folder : List.of(path, path.resolve(MapdbLayout.FOLDER))) {
                for (Path file : StoredData.files(folder)) {
                    latest = Math.max(latest, Files.getLastModifiedTime(file).toMillis());
                }
            }
        }
        return latest;
    }

    private StorageException cannotContinue(String reason, ReplacementJournal journal) {
        return new StorageException(
                "cannot complete the interrupted command: " + reason
                        + ". To return to the old data, move the new data out of the data directories, move the content of any "
                        + journal.setAsideName() + " back, and delete "
                        + config.dataDir().resolve(ReplacementJournal.COMMAND_FILE),
                null);
    }
}
