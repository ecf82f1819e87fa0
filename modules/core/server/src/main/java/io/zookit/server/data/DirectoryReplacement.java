package io.zookit.server.data;

import io.zookit.config.Config;
import io.zookit.config.keys.BasicKey;
import io.zookit.integrity.IntegrityCheck;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.Directories;
import io.zookit.storagehost.MapdbLayout;
import io.zookit.storagehost.ReplacementJournal;
import io.zookit.storagehost.RollbackMarker;
import io.zookit.storagehost.StorageLocks;
import io.zookit.storagehost.StorageOwnership;
import io.zookit.storagehost.StoredData;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Replaces data in local files, and moves the old data to {@code data.until-TIME}. A {@link ReplacementJournal} commits it.
 * While that exists, nothing else uses the data, and the moves can be repeated.
 *
 * <p>A tool first writes the new data to {@value Directories#STAGING} with {@link #prepare}, and then calls {@link #complete}. A repair has no
 * new data, and calls {@link #setAside}.
 *
 * <p>Apache ZooKeeper ignores the journal. So a {@link RollbackMarker} is written before {@code version-2} is emptied, a log is in place
 * before its snapshots, and snapshots are removed before their log.
 */
public final class DirectoryReplacement implements DataReplacement {
    private final DataDirectory directory;
    private final Config config;
    private final List<Path> roots;
    private final SetAsideDirectories aside;
    private final boolean flattens;

    /** @param flattens whether {@code mapdb} gets the flat layout, instead of keeping that of the directories */
    public DirectoryReplacement(DataDirectory directory, boolean flattens) {
        this.flattens = flattens;
        this.directory = directory;
        this.config = directory.config();
        this.roots = directory.roots();
        this.aside = new SetAsideDirectories(config);
    }

    @Override
    public Optional<String> pendingCommand() {
        return ReplacementJournal.isCommandPending(config)
                ? directory.journal().map(ReplacementJournal::command)
                : Optional.empty();
    }

    @Override
    public void prepare(String command, long nowMillis, Consumer<Storage> writer) {
        directory.requireNoPendingCommand();
        Map<String, String> places = Map.of(
                BasicKey.DATA_DIR.key(),
                        config.dataDir().resolve(Directories.STAGING).toString(),
                BasicKey.DATA_LOG_DIR.key(),
                        config.dataLogDir().resolve(Directories.STAGING).toString());
        DataDirectory staging = directory
                .with(config.withKeysOf(Config.of(places), places::containsKey))
                .withoutWrappers();
        try {
            discardStaging();
            CreatedFiles staged = CreatedFiles.since(staging.roots());
            try {
                write(staging, flattens ? MapdbLayout.FLAT : MapdbLayout.ofNewData(config), writer);
                staged.giveToOwners();
                List<Path> old = entriesToReplace();
                new ReplacementJournal(command, aside.newName(nowMillis), writtenMillis(old), old, Map.of())
                        .write(config);
            } finally {
                if (!ReplacementJournal.isCommandPending(config)) {
                    discardStaging();
                    staged.removeEmpty();
                }
            }
        } catch (IOException failure) {
            throw failed(
                    failure,
                    failure instanceof AccessDeniedException
                            ? ". Run the command as a user who can write to dataDir and dataLogDir"
                            : "");
        }
    }

    private void write(DataDirectory staging, MapdbLayout layout, Consumer<Storage> writer) throws IOException {
        // A plugin may rely on its directories, because the server creates them.
        for (Path root : staging.roots()) {
            Directories.create(root);
            if (staging.storage().equals(StoredData.MAPDB)) {
                Directories.create(MapdbLayout.entryOf(layout.folder(root)));
                Directories.create(layout.folder(root));
            }
        }
        // The record keeps the paths of the old storages, which an operator may move back.
        Path record = config.dataDir().resolve(StorageOwnership.FILE);
        if (Files.exists(record)) {
            Directories.replaceFile(staging.config().dataDir(), StorageOwnership.FILE, Files.readString(record));
        }
        try (OpenData fresh = staging.open(OpenData.Access.WRITABLE)) {
            if (!IntegrityCheck.isEmpty(fresh.storage())) {
                throw new StorageException(
                        fresh.storage().location() + " already contains data; nothing was changed", null);
            }
            writer.accept(fresh.storage());
            StorageOwnership.claim(staging.config(), fresh.storage());
        }
        boolean hasNoFiles = !staging.hasFolder()
                && Directories.list(staging.config().dataDir()).stream()
                        .allMatch(entry -> entry.endsWith(StorageOwnership.FILE));
        if (hasNoFiles && !directory.holdsData()) {
            throw new StorageException(
                    "the storage engine " + directory.storage() + " has not kept the data; nothing was changed", null);
        }
    }

    /** Returns the old data and whatever else has the names of the new data, or fails if any of it cannot be moved. */
    private List<Path> entriesToReplace() throws IOException {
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

    @Override
    public List<String> complete() {
        CreatedFiles created = CreatedFiles.since(roots);
        try {
            List<Path> kept = move(directory.journal().orElseThrow());
            RollbackMarker.update(config);
            ReplacementJournal.delete(config, ReplacementJournal.COMMAND_FILE);
            discardStaging();
            return kept.stream().map(Path::toString).toList();
        } catch (IOException failure) {
            throw failed(failure, ". No data is lost. Remove the cause, and repeat the command");
        } finally {
            created.giveToOwners();
        }
    }

    /**
     * Begins or continues a repair: moves the closed data of all storages away, and returns its new places. The caller stores the kept values
     * in the new storage, and then deletes the journal.
     */
    List<Path> setAside(Map<String, byte[]> keptValues, long nowMillis) throws IOException {
        String name = directory.journal().map(ReplacementJournal::setAsideName).orElse(aside.newName(nowMillis));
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
            Path folder = root.resolve(StoredData.APACHE_FOLDER);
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
                || (directory.storage().equals(StoredData.MAPDB)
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

    void discardStaging() throws IOException {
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

    private StorageException failed(IOException cause, String remedy) {
        return new StorageException("cannot replace the data in " + config.dataDir() + ": " + cause + remedy, cause);
    }
}
