package io.zookit.disk.internal;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFailure;
import io.zookit.disk.DiskFile;
import io.zookit.disk.LogPlace;
import io.zookit.disk.PurgedFiles;
import io.zookit.disk.RetiredLog;
import io.zookit.disk.StorageDirectories;
import io.zookit.disk.UnfinishedFiles;
import io.zookit.model.Check;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.TransactionLog;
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
 * The part of a transaction log that does not depend on its format. It lists the files, oldest first, and purges and retires them. Any
 * thread may read the list, and reading or changing it never waits for I/O.
 *
 * <p>After a failed write, fsync, truncation or retirement, the contents of the disk are unknown, so the log rejects all further writes.
 *
 * @param <F> the log's metadata for one file
 */
public abstract class LogOnDisk<F extends LogOnDisk.Metadata> implements TransactionLog, AutoCloseable {
    /** Identifies one log file. */
    public interface Metadata {
        Path path();

        /** Returns the zxid of the file's first record. */
        long firstZxid();
    }

    private static final Logger LOGGER = LoggerFactory.getLogger(LogOnDisk.class);
    private static final int RESERVE_BYTES = 1 << 20;

    /** Completes the message "cannot ... (directory)". */
    protected static final String TRUNCATE = "truncate the log in";

    protected final DiskCalls disk;
    protected final Path directory;
    protected final SnapshotStore snapshots;
    private final LogPlace place;
    protected final RetiredLog retired;

    /** Written by the writing thread and read by any thread. */
    protected volatile long lastZxid;

    private @Nullable StorageException failure;

    /** Serializes purges and truncations, which delete files at opposite ends of the log. Writes never take it. */
    private final Object deleteLock = new Object();

    /** Immutable. Replaced under the lock of this object, and read without it. */
    private volatile List<F> files;

    private volatile @Nullable Path reserve;

    /** An operation that changes the files. */
    protected interface Modification {
        void run() throws IOException;
    }

    /** Creates the log from the result of recovery, and updates the marker of its directory. */
    protected LogOnDisk(
            DiskCalls disk, StorageDirectories directories, SnapshotStore snapshots, List<F> recovered, long lastZxid) {
        this.disk = disk;
        this.directory = directories.log();
        this.snapshots = snapshots;
        this.place = directories.logPlace();
        this.retired = new RetiredLog(disk, directory, snapshots);
        this.files = List.copyOf(recovered);
        this.lastZxid = lastZxid;
        if (recovered.isEmpty()) {
            place.ends();
        } else {
            place.begins();
        }
    }

    /** Returns whether records have been appended since the last sync. */
    protected abstract boolean hasPending();

    /** Syncs and closes the file that is being written, if there is one. */
    protected abstract void finishFile() throws IOException;

    /** Continues after a zxid, because the later records have been removed. */
    protected abstract void endAt(long zxid);

    protected final boolean hasFailed() {
        return failure != null;
    }

    protected final void requireNoFailure() {
        StorageException earlier = failure;
        if (earlier != null) {
            throw new StorageException(
                    "the log in " + directory + " rejects writes after an earlier failure: " + earlier.getMessage(),
                    earlier);
        }
    }

    /** Records a failure, and returns the exception to throw. */
    protected final StorageException fail(RuntimeException cause) {
        StorageException reported = cause instanceof StorageException known
                ? known
                : new StorageException("the log in " + directory + " failed: " + cause, cause);
        failure = reported;
        return reported;
    }

    /** Runs a modification, and records any failure. */
    protected final void modify(String operation, Modification modification) {
        try {
            modification.run();
        } catch (IOException e) {
            throw fail(DiskFailure.of(operation, directory, e));
        } catch (RuntimeException e) {
            throw fail(e);
        }
    }

    /** Returns an immutable snapshot of the list. */
    protected final List<F> files() {
        return files;
    }

    @Override
    public final long lastZxid() {
        return lastZxid;
    }

    @Override
    public final long firstZxid() {
        List<F> all = files;
        return all.isEmpty() ? 0 : all.getFirst().firstZxid();
    }

    /** Returns the number of files that may hold records after a zxid. The newest file always counts. */
    @Override
    public final int filesNeededAfter(long zxid) {
        List<F> all = files;
        int first = Math.max(0, all.size() - 1);
        while (first > 0 && all.get(first).firstZxid() - 1 > zxid) {
            first--;
        }
        return all.size() - first;
    }

    /** Adds a file whose first records are durable. */
    protected final void addFile(F newest) {
        boolean isFirst = files.isEmpty();
        synchronized (this) {
            insert(files.size(), newest);
        }
        if (isFirst) {
            place.begins();
        }
    }

    private synchronized void insert(int index, F file) {
        List<F> longer = new ArrayList<>(files);
        longer.add(index, file);
        files = List.copyOf(longer);
    }

    /** Drops a file that no longer exists, and all older ones, after another process has purged the log. */
    protected final synchronized void forget(F purged) {
        files = files.stream()
                .filter(file -> file.firstZxid() > purged.firstZxid())
                .toList();
    }

    /** Runs a truncation while no purge is in progress. */
    protected final void withoutPurge(Runnable truncation) {
        synchronized (deleteLock) {
            truncation.run();
        }
    }

    /** Replaces the list, and deletes no file. Call only inside {@link #withoutPurge}. */
    protected final synchronized void replaceFiles(List<F> kept) {
        files = List.copyOf(kept);
    }

    /**
     * Deletes the files that hold only records before a zxid, except for the newest. Starts with the oldest file, so
     * that an interruption leaves no gap in the log; see {@link PurgedFiles#deleteOld}.
     *
     * @throws StorageException if a file cannot be deleted
     */
    @Override
    public final void purgeBefore(long zxid) {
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
        return all.getFirst();
    }

    /** Also holds space in a temporary file while the log has no file, so that sessions can be logged if another program fills the disk. */
    @Override
    public final void leaveFile(long snapshotZxid) {
        retire(snapshotZxid, snapshotZxid);
        Path file = UnfinishedFiles.of(directory.resolve("reserve"));
        reserve = file;
        try (DiskFile zeros = disk.open(file, DiskCalls.Access.CREATE)) {
            zeros.write(ByteBuffer.allocate(RESERVE_BYTES), 0);
        } catch (IOException e) {
            LOGGER.warn("Cannot preallocate space for the next log file in {}: {}", directory, e.toString());
        }
    }

    /** Frees the space that {@link #leaveFile} has reserved, if there is any. */
    protected final void releaseSpace() {
        Path file = reserve;
        reserve = null;
        if (file != null) {
            PurgedFiles.delete(disk, file);
        }
    }

    @Override
    public final void retire(long committedZxid, long snapshotZxid) {
        requireNoFailure();
        Check.state(!hasPending(), "the log must be synced before it is retired");
        if (lastZxid != 0) {
            modify(TRUNCATE, () -> {
                finishFile();
                place.ends();
                withoutPurge(() -> retireFiles(committedZxid, snapshotZxid));
                endAt(0);
            });
        }
    }

    /** Empties the list first, so that no reader takes a renamed file for a lost one. */
    private void retireFiles(long committedZxid, long snapshotZxid) {
        NavigableMap<Long, Path> paths = new TreeMap<>();
        files.forEach(file -> paths.put(file.firstZxid(), file.path()));
        replaceFiles(List.of());
        retired.retire(paths, committedZxid, snapshotZxid);
    }

    /**
     * Deletes all but the oldest files. The newest goes first, and each deletion is durable, so that a crash leaves no gap in the log.
     *
     * @param all the list from which {@code count} was computed. A reader may since have made the log {@linkplain #forget forget} files
     */
    protected final void keepOldest(List<F> all, int count) {
        if (count == 0) {
            place.ends();
        }
        replaceFiles(all.subList(0, count));
        for (int i = all.size() - 1; i >= count; i--) {
            PurgedFiles.delete(disk, all.get(i).path());
        }
    }

    @Override
    public abstract void close();
}
