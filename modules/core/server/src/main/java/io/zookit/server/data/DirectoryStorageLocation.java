package io.zookit.server.data;

import io.zookit.config.Config;
import io.zookit.config.keys.BasicKey;
import io.zookit.config.keys.StorageKey;
import io.zookit.integrity.StorageLocation;
import io.zookit.pipeline.limits.FreeSpaceFloor;
import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.FreeSpace;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.Directories;
import io.zookit.storagehost.StorageSelection;
import io.zookit.storagehost.layout.DirectoryMoves;
import io.zookit.storagehost.layout.FolderMoves;
import io.zookit.storagehost.layout.ReplacementJournal;
import io.zookit.storagehost.layout.SetAsideDirectories;
import io.zookit.storagehost.layout.StorageOwnership;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The data directories of a server, as the location of its storage. Thread-safe. */
public final class DirectoryStorageLocation implements StorageLocation {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryStorageLocation.class);

    /** The pause after a failure to replace the files. */
    private static final long RETRY_MILLIS = TimeUnit.MINUTES.toMillis(1);

    private static final long DAY_MILLIS = TimeUnit.DAYS.toMillis(1);

    private final DataDirectory directory;
    private final Config config;
    private final ServerClock clock;
    private final Supplier<Storage> storageFactory;
    private final SetAsideDirectories aside;
    private final OriginFile origin;

    private final StorageFolders folders;

    /** When an attempt to set the data aside may be repeated, unless it has succeeded. */
    private volatile long nextAttemptMillis = Long.MIN_VALUE;

    /** @param storageFactory creates an unopened storage for the configuration */
    public DirectoryStorageLocation(DataDirectory directory, ServerClock clock, Supplier<Storage> storageFactory) {
        this.directory = directory;
        this.config = directory.config();
        this.folders = new StorageFolders(directory);
        this.clock = clock;
        this.storageFactory = storageFactory;
        this.aside = new SetAsideDirectories(config);
        this.origin = new OriginFile(config.dataDir());
    }

    /** Deletes a journal that is void, because an earlier release would complete its repair. Call this while the data is in use. */
    public void deleteJournal() {
        try {
            ReplacementJournal.delete(config, ReplacementJournal.REPAIR_FILE);
        } catch (IOException failure) {
            LOG.warn(
                    "Cannot delete the outdated file {}: {}. Delete it manually",
                    ReplacementJournal.REPAIR_FILE,
                    failure.toString());
        }
    }

    public StorageFolders folders() {
        return folders;
    }

    @Override
    public void recordOrigin(long value) {
        origin.write(value);
    }

    @Override
    public long recordedOrigin() {
        return origin.read();
    }

    @Override
    public Storage newStorage() {
        return storageFactory.get();
    }

    @Override
    public boolean isAtRepairLimit() {
        long now = clock.wallMillis();
        try {
            // The upper bound allows for a clock that was set back.
            return aside.countBetween(now - DAY_MILLIS, now + DAY_MILLIS)
                    >= StorageKey.REPAIR_MAX_PER_DAY.number(config);
        } catch (IOException | UncheckedIOException failure) {
            LOG.warn("Cannot count the earlier repairs in {}: {}", config.dataDir(), failure.toString());
            return false;
        }
    }

    @Override
    public Optional<String> obstacle() {
        try {
            if (clock.monotonicMillis() < nextAttemptMillis) {
                return Optional.of("the files cannot be replaced");
            }
            if (!folders.areComplete()) {
                return Optional.of("a directory of its storage engine has disappeared, which requires a restart");
            }
            if (directory.paths().isEmpty()
                    && !StorageOwnership.isStandard(StorageSelection.name(config))
                    && directory.journal().isEmpty()) {
                return Optional.of("the storage plugin has no files of its own in the data directories");
            }
            Optional<String> immovable = aside.obstacle();
            return immovable.isPresent() ? immovable : lackOfSpace();
        } catch (IOException | UncheckedIOException | StorageException failure) {
            LOG.warn("Cannot examine the data directories: {}", failure.toString());
            return Optional.of("the data directories cannot be read");
        }
    }

    /**
     * Describes the free space that a copy of the data lacks, if any. After the copy, the member must still be above the free space at which it
     * rejects writes.
     */
    private Optional<String> lackOfSpace() throws IOException {
        FreeSpaceFloor floor = IntegritySettings.freeSpaceFloor(config);
        long copy = FolderMoves.copyBytes(directory.paths());
        long logFileBytes = IntegritySettings.logFileBytes(config);
        // A storage preallocates a log file only if twice its size is free.
        long log = config.dataLogDir().toFile().getUsableSpace() < 2 * logFileBytes ? 0 : logFileBytes;
        return FreeSpace.isSameVolume(config.dataDir(), config.dataLogDir())
                ? FolderMoves.lackOfSpace(BasicKey.DATA_DIR.key(), config.dataDir(), copy + log + floor.bytes(copy))
                : FolderMoves.lackOfSpace(BasicKey.DATA_DIR.key(), config.dataDir(), copy + floor.bytes(0))
                        .or(() -> FolderMoves.lackOfSpace(
                                BasicKey.DATA_LOG_DIR.key(), config.dataLogDir(), log + floor.bytes(0)));
    }

    @Override
    public List<Path> setAside(Map<String, byte[]> keptValues) {
        nextAttemptMillis = clock.monotonicMillis() + RETRY_MILLIS;
        folders.release();
        try {
            return new DirectoryMoves(config).setAside(directory.journal(), keptValues, clock.wallMillis());
        } catch (IOException failure) {
            throw moveFailure(failure);
        }
    }

    @Override
    public Optional<Map<String, byte[]>> unfinishedSetAside() {
        try {
            // A killed process may not have synced its last step. A journal that reappeared would lower the
            // accepted epoch.
            Directories.force(config.dataDir());
            return directory.journal().filter(ReplacementJournal::isRepair).map(ReplacementJournal::keptValues);
        } catch (IOException failure) {
            throw moveFailure(failure);
        }
    }

    @Override
    public void finishSetAside() {
        try {
            ReplacementJournal.delete(config, ReplacementJournal.REPAIR_FILE);
            nextAttemptMillis = Long.MIN_VALUE;
            folders.watch();
        } catch (IOException failure) {
            throw moveFailure(failure);
        }
    }

    private StorageException moveFailure(IOException cause) {
        return new StorageException(
                "cannot move the data in " + config.dataDir() + " to data.until-TIME: " + cause, cause);
    }
}
