package io.zookit.disk;

import io.zookit.model.Check;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.UnreadableStorageException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A base class for a file-based {@link SnapshotStore} of any format. It ensures that only one snapshot is written at a
 * time, and that corrupt snapshots do not count toward the number of snapshots that a purge keeps. Thread-safe.
 */
public abstract class SnapshotsOnDisk implements SnapshotStore {
    private static final Logger LOGGER = LoggerFactory.getLogger(SnapshotsOnDisk.class);

    private final AtomicBoolean writing = new AtomicBoolean();
    // Snapshots that this process has read completely, so that later purges need not verify them again.
    private final Set<Long> verified = ConcurrentHashMap.newKeySet();

    /** Creates a store in which no snapshot has been verified yet. */
    protected SnapshotsOnDisk() {}

    /**
     * Starts writing a snapshot file.
     *
     * @param whenOver a callback that the writer must run once, when it is closed
     */
    protected abstract SnapshotWriter writeFile(long zxid, Runnable whenOver);

    /**
     * Reads a whole snapshot file.
     *
     * @throws StorageException if the file is missing, corrupt or unreadable
     */
    protected abstract void readFile(long zxid, SnapshotSink sink);

    /**
     * Deletes all files of a snapshot. That must be durable at least for the newest snapshot.
     *
     * @throws StorageException if a file cannot be deleted
     */
    protected abstract void deleteFiles(long zxid);

    @Override
    public final SnapshotWriter write(long zxid) {
        Check.state(writing.compareAndSet(false, true), "another snapshot is already being written");
        verified.remove(zxid);
        try {
            return writeFile(zxid, () -> writing.set(false));
        } catch (RuntimeException e) {
            writing.set(false);
            throw e;
        }
    }

    @Override
    public final void read(long zxid, SnapshotSink sink) {
        try {
            readFile(zxid, sink);
        } catch (CorruptStorageException | UnreadableStorageException corrupt) {
            verified.remove(zxid);
            throw corrupt;
        }
        verified.add(zxid);
    }

    @Override
    public final long retain(int count) {
        Check.state(count >= 1, "at least one snapshot must be retained");
        List<Long> all = zxids();
        List<Long> kept = all.stream().filter(this::isValid).limit(count).toList();
        if (kept.size() == count) {
            // Delete oldest first, so that an interruption leaves the newest snapshots.
            for (int i = all.size() - 1; all.get(i) < kept.get(count - 1); i--) {
                deleteFiles(all.get(i));
                verified.remove(all.get(i));
            }
        }
        return kept.isEmpty() ? 0 : kept.getLast();
    }

    @Override
    public boolean deleteAfter(long zxid) {
        for (long existing : zxids()) {
            if (existing > zxid) {
                deleteFiles(existing);
                verified.remove(existing);
            }
        }
        return true;
    }

    /** Returns the zxid of a store's newest snapshot, which is not verified, or 0 if there is none. */
    public static long newestZxid(SnapshotStore snapshots) {
        List<Long> zxids = snapshots.zxids();
        return zxids.isEmpty() ? 0 : zxids.get(0);
    }

    /**
     * Verifies snapshots, newest first, until {@code count} valid ones are found. The purge that follows does not read
     * the verified snapshots again.
     *
     * @return the number of valid snapshots found, at most {@code count}
     */
    static int countValid(SnapshotStore snapshots, int count) {
        return (int) snapshots.zxids().stream()
                .filter(zxid -> SnapshotStore.verify(snapshots, zxid, () -> {}).isEmpty())
                .limit(Math.max(0, count))
                .count();
    }

    private boolean isValid(long zxid) {
        if (verified.contains(zxid)) {
            return true;
        }
        Optional<StorageException> failure = SnapshotStore.verify(this, zxid, () -> {});
        failure.ifPresent(e -> LOGGER.error(
                "Cannot read a snapshot; it does not count toward the retained snapshots: {}", e.getMessage()));
        return failure.isEmpty();
    }
}
