package io.zookit.disk.internal;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFile;
import io.zookit.disk.PurgedFiles;
import io.zookit.disk.RetiredLog;
import io.zookit.disk.UnfinishedFiles;
import io.zookit.spi.storage.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists the files of a transaction log, oldest first, and purges and retires them. Thread-safe. Reading or changing the
 * list never waits for I/O.
 *
 * @param <F> the log's metadata for one file
 */
public final class LogFiles<F extends LogFiles.Metadata> {
    /** Identifies one log file. */
    public interface Metadata {
        Path path();

        /** Returns the zxid of the file's first record. */
        long firstZxid();
    }

    private static final Logger LOGGER = LoggerFactory.getLogger(LogFiles.class);
    private static final int RESERVE_BYTES = 1 << 20;

    private final DiskCalls disk;
    private final RetiredLog retired;

    /** Serializes purges and truncations, which delete files at opposite ends of the log. Writes never take it. */
    private final Object deleteLock = new Object();

    /** Immutable. Replaced under the lock of this object, and read without it. */
    private volatile List<F> files;

    private volatile @Nullable Path reserve;

    public LogFiles(DiskCalls disk, RetiredLog retired, List<F> recovered) {
        this.disk = disk;
        this.retired = retired;
        this.files = List.copyOf(recovered);
    }

    /** Returns an immutable snapshot of the list. */
    public List<F> all() {
        return files;
    }

    public boolean isEmpty() {
        return files.isEmpty();
    }

    /** Returns the zxid of the oldest record, or 0 if there is no file. */
    public long firstZxid() {
        List<F> all = files;
        return all.isEmpty() ? 0 : all.get(0).firstZxid();
    }

    /** Returns the number of files that may hold records after a zxid. The newest file always counts. */
    public int countNeededAfter(long zxid) {
        List<F> all = files;
        int first = Math.max(0, all.size() - 1);
        while (first > 0 && all.get(first).firstZxid() - 1 > zxid) {
            first--;
        }
        return all.size() - first;
    }

    public synchronized void add(F newest) {
        insert(files.size(), newest);
    }

    private synchronized void insert(int index, F file) {
        List<F> longer = new ArrayList<>(files);
        longer.add(index, file);
        files = List.copyOf(longer);
    }

    /** Drops a file that no longer exists, and all older ones, after another process has purged the log. */
    public synchronized void forget(F purged) {
        files = files.stream()
                .filter(file -> file.firstZxid() > purged.firstZxid())
                .toList();
    }

    /** Drops the newest file after a truncation has deleted it. */
    public synchronized void remove(F newest) {
        files = files.stream().filter(file -> file != newest).toList();
    }

    /** Runs a truncation while no purge is in progress. */
    public void withoutPurge(Runnable truncation) {
        synchronized (deleteLock) {
            truncation.run();
        }
    }

    /** Replaces the list, and deletes no file. Call only inside {@link #withoutPurge}. */
    public synchronized void replace(List<F> kept) {
        files = List.copyOf(kept);
    }

    /**
     * Deletes the files that hold only records before a zxid, except for the newest. Starts with the oldest file, so
     * that an interruption leaves no gap in the log; see {@link PurgedFiles#deleteOld}.
     *
     * @throws StorageException if a file cannot be deleted
     */
    public void purgeBefore(long zxid) {
        synchronized (deleteLock) {
            retired.purgeBefore(zxid);
            F oldest;
            while ((oldest = takeOldestBefore(zxid)) != null) {
                try {
                    PurgedFiles.deleteOld(disk, oldest.path(), files.size());
                } catch (StorageException e) {
                    // Keep the file so that the next purge retries it. Skipping it would leave a gap in the log.
                    insert(0, oldest);
                    throw e;
                }
            }
        }
    }

    /** Removes the oldest file from the list, so that no reader starts with it while it is being deleted. */
    private synchronized @Nullable F takeOldestBefore(long zxid) {
        List<F> all = files;
        if (all.size() < 2 || all.get(1).firstZxid() > zxid) {
            return null;
        }
        files = all.subList(1, all.size());
        return all.get(0);
    }

    /** Holds space in a temporary file while the log has no file, so that sessions can be logged if another program fills the disk. */
    public void reserveSpace(Path directory) {
        Path file = UnfinishedFiles.of(directory.resolve("reserve"));
        reserve = file;
        try (DiskFile zeros = disk.open(file, DiskCalls.Access.CREATE)) {
            zeros.write(ByteBuffer.allocate(RESERVE_BYTES), 0);
        } catch (IOException e) {
            LOGGER.warn("Cannot preallocate space for the next log file in {}: {}", directory, e.toString());
        }
    }

    /** Frees the {@linkplain #reserveSpace reserved space}, if there is any. */
    public void releaseSpace() {
        Path file = reserve;
        reserve = null;
        if (file != null) {
            PurgedFiles.delete(disk, file);
        }
    }

    /**
     * Empties the list, so that no reader takes a renamed file for a lost one, and then {@linkplain RetiredLog#retire
     * retires} the files, which must be closed.
     *
     * @throws StorageException if a file cannot be renamed or deleted
     */
    public void retire(long committedZxid, long snapshotZxid) {
        synchronized (deleteLock) {
            NavigableMap<Long, Path> paths = new TreeMap<>();
            files.forEach(file -> paths.put(file.firstZxid(), file.path()));
            replace(List.of());
            retired.retire(paths, committedZxid, snapshotZxid, removed -> {});
        }
    }
}
