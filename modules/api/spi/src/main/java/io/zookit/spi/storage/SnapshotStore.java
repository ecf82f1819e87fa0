package io.zookit.spi.storage;

import java.util.List;
import java.util.Optional;

/**
 * Stores snapshots of the whole state. Each snapshot holds the exact state at one zxid, except for the fuzzy snapshots
 * of other server implementations (see {@link SnapshotSink#mayHoldLater}). Thread-safe. At most one snapshot is written
 * at a time.
 */
public interface SnapshotStore {
    /** Returns the zxids of the completed snapshots, newest first, without verifying their content. */
    List<Long> zxids();

    /**
     * Starts writing a snapshot.
     *
     * @param zxid the last transaction that the snapshot includes
     * @throws StorageException if the snapshot cannot be created
     */
    SnapshotWriter write(long zxid);

    /**
     * Reads a whole snapshot.
     *
     * @param zxid one of {@link #zxids}
     * @param sink receives the content in the order it was written, with {@link SnapshotSink#end} last
     * @throws CorruptStorageException if the snapshot is corrupt; the sink may have received part of it and must be
     *     discarded
     * @throws StorageException if the snapshot cannot be read
     */
    void read(long zxid, SnapshotSink sink);

    /**
     * Returns the time at which a snapshot was completed, in milliseconds since 1970, or -1 if the time is unknown or
     * the snapshot does not exist.
     *
     * @param zxid one of {@link #zxids}
     */
    default long completedMillis(long zxid) {
        return -1;
    }

    /**
     * Deletes old snapshots. Deletes nothing if there are fewer than {@code count} valid ones.
     *
     * @param count the number of newest snapshots to keep, at least 1; only snapshots verified as valid are counted
     * @return the zxid of the oldest remaining valid snapshot, or 0 if there is none; the log that precedes that
     *     snapshot is needed only if all remaining snapshots become corrupt
     */
    long retain(int count);

    /**
     * Durably deletes every snapshot that is newer than a zxid. A member of an ensemble calls this to discard its
     * transaction history if that contains session transactions but no znode changes. No snapshot is being written during the call. After a crash, each snapshot is either
     * complete or gone.
     *
     * @return false if this store cannot delete snapshots and has changed nothing; the default implementation deletes
     *     none
     * @throws StorageException if a snapshot cannot be deleted
     */
    default boolean deleteAfter(long zxid) {
        return zxids().stream().allMatch(existing -> existing <= zxid);
    }

    /**
     * Verifies a snapshot by reading all of it. Blocks are checked against their checksums, but not decoded.
     *
     * @param progress runs for each znode or block, and may throw an exception to abort the check
     * @return the reason why the snapshot cannot be read, or empty if it is valid
     */
    static Optional<StorageException> verify(SnapshotStore store, long zxid, Runnable progress) {
        try {
            store.read(zxid, SnapshotSink.discarding(progress));
            return Optional.empty();
        } catch (StorageException unreadable) {
            return Optional.of(unreadable);
        }
    }
}
