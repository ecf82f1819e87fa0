package io.zookit.disk;

import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.UnreadableStorageException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages a marker file that records the location of the transaction log when the log is in a separate directory. The
 * marker is in the snapshot directory, and exists as long as the log does. It lets a server detect that its
 * {@code dataLogDir} setting was lost. Otherwise the server would start from the snapshots alone and serve stale data.
 *
 * <p>Not thread-safe; used by the thread that opens the storage, and afterwards by the log thread.
 */
public final class LogPlace {
    /** The name of the marker file, which is the same as the {@code zoo.cfg} key. */
    public static final String NAME = "dataLogDir";

    private static final Logger LOGGER = LoggerFactory.getLogger(LogPlace.class);

    private final DiskCalls disk;
    private final Path data;
    private final Path log;
    /** The value of {@code dataLogDir}. The log is in a subdirectory of that directory. */
    private final String configured;

    private final ValueFiles valueFiles;

    /** The content of the marker, or {@code null} if there is no marker. */
    private @Nullable String recorded;

    private boolean corrupt;
    /** Whether a write of the marker has failed. It may still have created the file. */
    private boolean writeFailed;

    /**
     * Reads the marker, if there is one.
     *
     * @param data the locked snapshot directory
     * @param log the log directory, which may be the same
     */
    LogPlace(DiskCalls disk, Path data, Path log) {
        this.disk = disk;
        this.data = data;
        this.log = log;
        this.configured = Objects.requireNonNullElse(log.getParent(), log).toString();
        this.valueFiles = new ValueFiles(disk, data, Set.of(NAME));
        try {
            byte[] stored = valueFiles.get(NAME);
            if (stored != null) {
                String text = new String(stored, StandardCharsets.UTF_8).strip();
                recorded = text;
                corrupt = !text.equals(configured)
                        && (text.isEmpty() || text.chars().anyMatch(c -> c < ' ' || c == '\uFFFD'));
            }
        } catch (CorruptStorageException | UnreadableStorageException damaged) {
            recorded = "";
            corrupt = true;
        }
    }

    /** Reports a marker that is not a path. It has no checksum, so other corruption looks like a moved log. */
    void reportCorruption(List<String> repairs) {
        if (corrupt) {
            repairs.add(data.resolve(NAME) + " is corrupt: it does not contain a path; using " + configured);
        }
    }

    /**
     * Fails if the marker exists and the log directory does not. This must precede the creation of that directory, or
     * the next startup would take an unmounted volume for lost files.
     */
    void requireDirectory() {
        try {
            if (isNoted()) {
                ReadOnlyDisk.underlying(disk).list(log);
            }
        } catch (NoSuchFileException absent) {
            throw misconfigured();
        } catch (IOException e) {
            throw DiskFailure.ofRead("list", log, e);
        }
    }

    /** Returns whether the marker exists, in which case a log must exist too. */
    boolean isNoted() {
        return recorded != null;
    }

    /** Returns the exception to throw if the marker exists but the log directory contains no log. */
    StorageException missing() {
        return corrupt || configured.equals(recorded)
                ? new CorruptStorageException(
                        log + " contains no log file, but " + data.resolve(NAME) + " records that it had one")
                : misconfigured();
    }

    /** Returns the exception to throw if the log is in another directory than the configured one. */
    StorageException misconfigured() {
        return new StorageException(
                "the log that belongs to " + data + " is in " + recorded + ", and there is none in " + log
                        + ": the latest transactions would be missing. "
                        + (configured.equals(recorded) ? "Check" : "Set dataLogDir=" + recordedSetting() + " and check")
                        + " that the disk is mounted, or move the files log.* to " + log
                        + ". If that log is lost, run zkTool.sh resync CONFIG on a member of an ensemble, or zkTool.sh salvage CONFIG on a standalone server."
                        + " Accept a restored copy of the snapshots with zkTool.sh salvage --restored CONFIG,"
                        + " after deleting " + data.resolve(NAME) + " if it names the log of another server",
                null);
    }

    /** Returns the marker without the subdirectory that the server adds to both directories, such as {@code encrypted+mapdb}. */
    private String recordedSetting() {
        String path = String.valueOf(recorded);
        String parent = data.getFileSystem().getSeparator()
                + Objects.requireNonNullElse(data.getParent(), data).getFileName();
        boolean isPluginDirectory = parent.contains("+") || data.endsWith("version-2/mapdb-1");
        return isPluginDirectory && path.endsWith(parent) ? path.substring(0, path.length() - parent.length()) : path;
    }

    /** Records that the log has files. Call this once the first file is durable, or after opening a non-empty log. */
    public void begins() {
        if (data.equals(log)) {
            ends();
        } else if (!configured.equals(recorded)) {
            try {
                valueFiles.put(NAME, configured.getBytes(StandardCharsets.UTF_8));
                recorded = configured;
            } catch (StorageException failure) {
                writeFailed = true;
                // Only log the failure: no transaction is affected, and the next startup writes the marker again.
                LOGGER.warn(
                        "Cannot record the log directory {} in the data directory; keep dataLogDir in the configuration: {}",
                        log,
                        failure.getMessage());
            }
        }
    }

    /**
     * Deletes the marker. Call this before deleting the last log file, or after opening an empty log.
     *
     * @throws StorageException if the marker cannot be deleted
     */
    public void ends() {
        if (recorded != null || writeFailed) {
            PurgedFiles.delete(disk, data.resolve(NAME));
            recorded = null;
            writeFailed = false;
        }
    }
}
