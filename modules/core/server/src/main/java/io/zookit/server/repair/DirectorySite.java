package io.zookit.server.repair;

import io.zookit.config.Config;
import io.zookit.integrity.StorageSite;
import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.storage.Directories;
import io.zookit.storage.StorageOwnership;
import io.zookit.storage.StorageSelection;
import io.zookit.storage.StoredData;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The data directories of a server, as the place of its storage. Thread-safe. */
public final class DirectorySite implements StorageSite {
    private static final Logger LOG = LoggerFactory.getLogger(DirectorySite.class);

    /** The space that a new storage needs on each volume, in addition to a snapshot. */
    private static final long MARGIN_BYTES = 16 << 20;

    private static final long DAY_MILLIS = TimeUnit.DAYS.toMillis(1);

    private final Config config;
    private final ServerClock clock;
    private final Supplier<Storage> storages;
    private final SetAsideDirectories aside;

    /** @param storages creates an unopened storage for the configuration */
    public DirectorySite(Config config, ServerClock clock, Supplier<Storage> storages) {
        this.config = config;
        this.clock = clock;
        this.storages = storages;
        this.aside = new SetAsideDirectories(config);
    }

    @Override
    public Storage newStorage() {
        return storages.get();
    }

    @Override
    public boolean isAtRepairLimit() {
        long now = clock.wallMillis();
        try {
            // The upper bound allows for a clock that was set back.
            return aside.countBetween(now - DAY_MILLIS, now + DAY_MILLIS) >= config.number("repair.maxPerDay");
        } catch (IOException | UncheckedIOException failure) {
            LOG.warn("Cannot count the earlier repairs in {}: {}", config.dataDir(), failure.toString());
            return false;
        }
    }

    @Override
    public Optional<String> obstacle() {
        try {
            if (aside.ownPaths().isEmpty() && !StorageOwnership.isStandard(StorageSelection.name(config))) {
                return Optional.of("the storage plugin has no files of its own in the data directories");
            }
            for (Path path : aside.paths()) {
                if (Files.isSymbolicLink(path) || isMountPoint(path)) {
                    return Optional.of("the storage directory is a symbolic link or a mount point");
                }
            }
            long needed = copyBytes() + MARGIN_BYTES;
            if (config.dataDir().toFile().getUsableSpace() < needed) {
                return Optional.of("dataDir needs " + ((needed >> 20) + 1) + " MB of free space");
            }
            return config.dataLogDir().toFile().getUsableSpace() < MARGIN_BYTES
                    ? Optional.of("dataLogDir needs " + (MARGIN_BYTES >> 20) + " MB of free space")
                    : Optional.empty();
        } catch (IOException | UncheckedIOException failure) {
            LOG.warn("Cannot examine the data directories: {}", failure.toString());
            return Optional.of("the data directories cannot be read");
        }
    }

    private static boolean isMountPoint(Path path) throws IOException {
        return Files.isDirectory(path)
                && path.getFileSystem().supportedFileAttributeViews().contains("unix")
                && !Files.getAttribute(path, "unix:dev").equals(Files.getAttribute(path.resolve(".."), "unix:dev"));
    }

    /** Estimates the size of the leader's snapshot: that of the largest local one or, without any, that of all files. */
    private long copyBytes() throws IOException {
        long snapshotBytes = 0;
        long allBytes = 0;
        for (Path path : aside.ownPaths()) {
            try (Stream<Path> files = Files.walk(path)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    long bytes = file.toFile().length();
                    allBytes += bytes;
                    if (String.valueOf(file.getFileName()).startsWith("snapshot.") && StoredData.zxidOf(file) > 0) {
                        snapshotBytes = Math.max(snapshotBytes, bytes);
                    }
                }
            }
        }
        return snapshotBytes == 0 ? allBytes : snapshotBytes;
    }

    @Override
    public List<Path> setAside(Map<String, byte[]> keptValues) {
        try {
            RepairJournal journal = new RepairJournal(aside.newName(clock.wallMillis()), keptValues);
            journal.write(config.dataDir());
            return move(journal);
        } catch (IOException failure) {
            throw failure(failure);
        }
    }

    private List<Path> move(RepairJournal journal) throws IOException {
        // The file would let the empty member vote.
        Files.deleteIfExists(config.dataDir().resolve("initialize"));
        List<Path> moved = new ArrayList<>();
        aside.moveInto(journal.subdirectory(), (from, to) -> moved.add(to));
        return moved;
    }

    @Override
    public Optional<Map<String, byte[]>> resumeSetAside() {
        try {
            Optional<RepairJournal> journal = RepairJournal.read(config.dataDir());
            if (journal.isPresent() || aside.exist()) {
                // A killed process may not have synced its last step. A journal that reappeared would lower the
                // accepted epoch.
                Directories.force(config.dataDir());
            }
            if (journal.isPresent()) {
                var unused = move(journal.get());
                LOG.warn(
                        "Resuming an interrupted repair. The old data is in the subdirectory {}",
                        journal.get().subdirectory());
            }
            return journal.map(RepairJournal::values);
        } catch (IOException failure) {
            throw failure(failure);
        }
    }

    @Override
    public void finishSetAside() {
        try {
            RepairJournal.delete(config.dataDir());
        } catch (IOException failure) {
            throw failure(failure);
        }
    }

    private StorageException failure(IOException cause) {
        return new StorageException("cannot set the data in " + config.dataDir() + " aside: " + cause, cause);
    }
}
