package io.zookit.integrity;

import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * Reads the files that make up a server's state: the newest valid snapshot, and the log after it. Fails if anything shows
 * that a transaction is missing in between. Startup, the tools and the background check all use these rules. Used once.
 */
public final class StateReader {
    private final Storage storage;
    private final Consumer<StorageException> onSkipped;

    /** The snapshots that could not be loaded, by zxid. */
    private final NavigableMap<Long, StorageException> skipped = new TreeMap<>();

    private long snapshotZxid;
    private boolean hasSnapshot;

    /** Receives the records of the log. */
    @FunctionalInterface
    public interface Records {
        /** @param record valid only during the call */
        void accept(long zxid, ByteBuffer record);
    }

    /** @param onSkipped receives the failure of each snapshot that is skipped in favor of an older one */
    public StateReader(Storage storage, Consumer<StorageException> onSkipped) {
        this.storage = storage;
        this.onSkipped = onSkipped;
    }

    /**
     * Loads the newest valid snapshot, if there is one.
     *
     * @param loader loads the snapshot with a zxid, or throws a {@link StorageException}
     */
    public <T> Optional<T> loadSnapshot(LongFunction<T> loader) {
        for (long zxid : storage.snapshots().zxids()) {
            try {
                T loaded = loader.apply(zxid);
                snapshotZxid = zxid;
                hasSnapshot = true;
                return Optional.of(loaded);
            } catch (StorageException failure) {
                skipped.put(zxid, failure);
                onSkipped.accept(failure);
            }
        }
        return Optional.empty();
    }

    /**
     * Reads the log after the loaded snapshot. No record after a gap is passed on.
     *
     * @return the zxid of the resulting state
     * @throws CorruptStorageException if a transaction is missing or corrupt
     * @throws StorageException if a read fails and the readable data is incomplete
     */
    public long replay(Records records) {
        requireContinuation();
        List<Long> epochEnds =
                StoredValues.recordIn(storage.values()).position().epochEnds();
        long previous = snapshotZxid;
        try (LogReader reader = storage.log().read(snapshotZxid)) {
            while (reader.next()) {
                long zxid = reader.zxid();
                if (zxid != previous + 1) {
                    requireEpochChange(previous, zxid, epochEnds);
                }
                records.accept(zxid, reader.record());
                previous = zxid;
            }
        }
        requireNoSnapshotBetween(previous, Long.MAX_VALUE);
        return previous;
    }

    /** Verifies that the log continues where the snapshot ends or, without a snapshot, starts at the beginning. */
    private void requireContinuation() {
        long first = storage.log().firstZxid();
        if (first > snapshotZxid && hasGapBefore(first)) {
            throw missingDataError(
                    "the log begins with " + Zxid.text(first) + ", but the newest valid snapshot ends with "
                            + Zxid.text(snapshotZxid) + ": the transactions in between are missing");
        }
        if (!hasSnapshot && Zxid.epoch(first) != 0 && !LogStart.isEmptyTree(storage)) {
            throw missingDataError(
                    "the log begins with " + Zxid.text(first) + ", and the snapshot of the state before it is missing");
        }
    }

    /** Returns whether the zxids, the log's own record of its predecessor, or a skipped snapshot show a gap after the loaded one. */
    private boolean hasGapBefore(long firstLogged) {
        return !Zxid.follows(firstLogged, snapshotZxid)
                || storage.log().precedingZxid() > snapshotZxid
                || !skipped.subMap(snapshotZxid, false, firstLogged, false).isEmpty();
    }

    private void requireEpochChange(long previous, long next, List<Long> epochEnds) {
        if (!Zxid.follows(next, previous) || epochEnds.stream().anyMatch(end -> end > previous && end < next)) {
            throw missingDataError("the log goes from " + Zxid.text(previous) + " to " + Zxid.text(next)
                    + "; transactions are missing");
        }
        requireNoSnapshotBetween(previous, next);
    }

    /**
     * Fails if a skipped snapshot shows that the log lacks a transaction. A zxid with counter 0 is not a transaction, and
     * Apache ZooKeeper leaves such a snapshot incomplete if it is killed. But if that snapshot is unreadable, or there is no
     * log, it may have come from a leader and be the only copy of the earlier epochs.
     */
    private void requireNoSnapshotBetween(long previous, long next) {
        skipped.subMap(previous, false, next, false).forEach((zxid, failure) -> {
            if (Zxid.counter(zxid) != 0
                    || !(failure instanceof CorruptStorageException)
                    || storage.log().lastZxid() == 0) {
                throw missingDataError("the snapshot of " + Zxid.text(zxid) + " is corrupt, and the log after "
                        + Zxid.text(previous) + " skips that transaction");
            }
        });
    }

    /** Returns the exception for missing data, or the error of an unreadable snapshot, whose data may be intact. */
    private StorageException missingDataError(String problem) {
        String reason =
                skipped.isEmpty() ? "" : " (" + skipped.lastEntry().getValue().getMessage() + ")";
        CorruptStorageException missing = new CorruptStorageException(storage.location() + ": " + problem + reason);
        for (StorageException failure : skipped.descendingMap().values()) {
            if (!(failure instanceof CorruptStorageException)) {
                failure.addSuppressed(missing);
                return failure;
            }
        }
        return missing;
    }
}
