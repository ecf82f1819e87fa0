package io.zookit.storagehost.layout;

import io.zookit.config.Config;
import io.zookit.config.Ensemble;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.ForwardingStorage;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.Directories;
import io.zookit.storagehost.StorageAdapters;
import io.zookit.storagehost.StorageSelection;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds a log that has been in a separate {@code dataLogDir}, and is not there. A server cannot distinguish that from an unmounted volume
 * or a wrong setting, and does not start. The images and the commands that accept a loss treat it as damage.
 */
public final class LostLog {
    /** The file in which a standard storage records the directory of its log. */
    static final String MARKER = "dataLogDir";

    private final Config config;
    private final String format;
    private final Path dataFolder;
    private final Path logFolder;

    /** @param config selects the storage */
    public LostLog(Config config) {
        this.config = config;
        StorageStack stack = new StorageStack(config);
        dataFolder = stack.folder(config.dataDir());
        format = StorageSelection.format(config).get(0);
        logFolder = stack.folder(config.dataLogDir())
                .resolveSibling(dataFolder.getFileName() + (StorageOwnership.isStandard(format) ? "" : "-log"));
    }

    /** Returns whether a standard storage's folder records a separate directory for its log. */
    public static boolean isRecordedIn(Path folder) {
        return Files.exists(folder.resolve(MARKER));
    }

    private Optional<String> recordedDirectory() throws IOException {
        Path marker = dataFolder.resolve(MARKER);
        return Files.isRegularFile(marker)
                ? Optional.of(new String(Files.readAllBytes(marker), StandardCharsets.UTF_8).strip())
                : Optional.empty();
    }

    /**
     * Returns whether the data directory shows that its log has been in another directory. A standard storage records that
     * directory. A byte storage has been used if it has a lock file, and its log directory is then missing beside its data.
     */
    public boolean wasSeparate() throws IOException {
        return recordedDirectory().isPresent()
                || (Files.exists(dataFolder.resolve(StorageAdapters.LOCK_FILE))
                        && Files.notExists(dataFolder.resolveSibling(logFolder.getFileName())));
    }

    /** Returns whether the log is lost. One in the recorded directory or beside the snapshots shows that only the setting is wrong. */
    public boolean isLost() throws IOException {
        Optional<String> recorded = recordedDirectory();
        if (recorded.isEmpty()) {
            return wasSeparate()
                    && Files.notExists(logFolder)
                    && Directories.of(config).size() > 1;
        }
        FolderContent log = FolderContent.of(logFolder, format);
        return log.isReadable()
                && !log.hasLog()
                && !FolderContent.of(dataFolder, format).hasLog()
                && !mayHaveLogIn(recorded.get());
    }

    private boolean mayHaveLogIn(String directory) throws IOException {
        try {
            FolderContent recorded = FolderContent.of(Path.of(directory).resolve(dataFolder.getFileName()), format);
            return recorded.hasLog() || !recorded.isReadable();
        } catch (InvalidPathException damaged) {
            return false;
        }
    }

    /**
     * Returns the folder of Apache ZooKeeper's snapshots if they show that it had a log, which is not in {@code dataLogDir}. ZooKeeper does not
     * record that directory. The result is empty for a single restored snapshot, and once Zookit has used the data.
     */
    public Optional<Path> ofApache() throws IOException {
        if (!StorageSelection.name(config).equals(StoredData.FILES)) {
            return Optional.empty();
        }
        FolderContent data = FolderContent.of(dataFolder, format);
        if (!data.hasData()
                || data.hasLog()
                || data.hasValues()
                || recordedDirectory().isPresent()) {
            return Optional.empty();
        }
        FolderContent log = FolderContent.of(logFolder, format);
        if (log.hasLog()
                || !log.isReadable()
                || StorageOwnership.read(config).recordedOwner().isPresent()) {
            return Optional.empty();
        }
        // ZooKeeper creates its log folder at startup. One that a tool has created holds a lock file.
        boolean isZooKeepersFolder = Directories.of(config).size() == 1
                || (Files.isDirectory(log.path()) && Files.notExists(log.path().resolve("lock")));
        // A member takes snapshots at elections, also if it has never logged a transaction.
        boolean mayBeIdleMember = isZooKeepersFolder && data.hasEpoch();
        if (mayBeIdleMember && isObserver()) {
            // With syncEnabled=false, an observer has no log. It does not vote, and the leader sends it the later
            // writes.
            return Optional.empty();
        }
        long snapshots = StoredData.files(dataFolder).stream()
                .mapToLong(StoredData::zxidOf)
                .filter(zxid -> !mayBeIdleMember || Zxid.counter(zxid) != 0)
                .distinct()
                .count();
        // The first snapshot of a new server has no data, so nobody restores it.
        boolean hadLog = snapshots > 1 || (data.newestName() == 0 && !isZooKeepersFolder);
        return hadLog ? Optional.of(dataFolder) : Optional.empty();
    }

    private boolean isObserver() {
        Ensemble.Member own = config.ensemble().members().get(config.serverId().orElse(-1));
        return own != null && own.role() == Ensemble.Role.OBSERVER;
    }

    /** Records that {@linkplain #ofApache ZooKeeper's missing log} was in {@code dataLogDir}, so that it counts as {@linkplain #isLost lost}. */
    public void recordLogOfApache() throws IOException {
        if (ofApache().isPresent()) {
            Directories.create(config.dataLogDir());
            Directories.replaceFile(
                    dataFolder, MARKER, config.dataLogDir().toRealPath().toString());
        }
    }

    /**
     * Creates the empty directory of a lost log, after which the storage reports the loss as damage.
     *
     * @return the new directories, innermost first
     */
    public List<Path> createDirectory() throws IOException {
        List<Path> created = new ArrayList<>();
        if (isLost()) {
            Stream.of(logFolder, logFolder.resolveSibling(""))
                    .filter(Files::notExists)
                    .forEach(created::add);
            Directories.create(logFolder);
        }
        return created;
    }

    /** Returns an unopened storage whose {@link Storage#lockedView} reports a lost log as damage. */
    public Storage asDamage(Storage storage) {
        try {
            return isLost() ? new Damaged(storage, createDirectory(), recordedDirectory()) : storage;
        } catch (IOException failure) {
            throw new StorageException(
                    "cannot prepare the log directory in " + config.dataLogDir() + ": " + failure, failure);
        }
    }

    private record Damaged(Storage wrapped, List<Path> created, Optional<String> recorded)
            implements ForwardingStorage {
        @Override
        public Optional<Storage> lockedView() {
            Optional<Storage> view = wrapped.lockedView();
            if (recorded.isPresent()) {
                view.ifPresent(Storage::close);
                throw new CorruptStorageException(
                        location() + " contains no log file, but has recorded a log in " + recorded.get());
            }
            return view;
        }

        /** A directory that stayed would keep the next startup from noticing an unmounted volume. */
        @Override
        public void close() {
            wrapped.close();
            try {
                for (Path directory : created) {
                    if (Directories.list(directory).stream()
                            .allMatch(file ->
                                    Files.isRegularFile(file) && file.toFile().length() == 0)) {
                        Directories.delete(directory);
                    }
                }
            } catch (IOException failure) {
                throw new StorageException("cannot remove " + created + ": " + failure, failure);
            }
        }
    }
}
