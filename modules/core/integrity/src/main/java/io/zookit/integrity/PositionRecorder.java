package io.zookit.integrity;

import io.zookit.wire.DurablePosition;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

/** Maintains the {@link DurablePosition} of one open storage. Thread-safe. Only the synchronized methods wait for the disk. */
final class PositionRecorder {
    private final CachedValues values;
    private final AtomicReference<DurablePosition> current;
    private final AtomicBoolean failing;
    private DurablePosition saved;
    private boolean closed;

    /** @param failing is set when the write of a value is deferred */
    PositionRecorder(CachedValues values, AtomicBoolean failing) {
        this.failing = failing;
        this.values = values;
        this.saved = StoredValues.recordIn(values).position();
        this.current = new AtomicReference<>(saved);
    }

    private DurablePosition current() {
        return Objects.requireNonNull(current.get());
    }

    /** Records the zxid before the first transaction of an epoch. It is committed, or that epoch would have none. */
    void epochEnded(long zxid) {
        current.updateAndGet(position -> position.withEpochEnd(zxid));
    }

    boolean isUnconfirmed() {
        return current().unconfirmed();
    }

    void unconfirmed(boolean unconfirmed) {
        current.updateAndGet(position -> position.withUnconfirmed(unconfirmed));
    }

    /** Durably marks the data as unconfirmed, so that a crash cannot turn the copy of a wrong leader into evidence. */
    synchronized void copied() {
        unconfirmed(true);
        if (!saved.unconfirmed()) {
            save();
        }
    }

    /** Records the durable end of the history. No truncation may be in progress. */
    void reached(long zxid) {
        long epoch = values.record().acceptedEpoch();
        current.updateAndGet(position -> position.withEnd(zxid, epoch));
    }

    /** Durably forgets the transactions after a zxid. Call this before they are removed from the log. */
    synchronized void lowerTo(long zxid) {
        current.updateAndGet(position -> position.upTo(zxid));
        if (saved.exceeds(zxid)) {
            save();
        }
    }

    /** Writes the position if it has changed. */
    synchronized void save() {
        DurablePosition position = current();
        if (!closed && !position.equals(saved)) {
            values.record().savePosition(position);
            saved = position;
        }
    }

    /** Saves the position, repeats the failed writes of other values, and returns whether none is left. */
    synchronized boolean saveAll() {
        boolean isComplete = false;
        try {
            save();
            isComplete = closed || values.retryFailedWrites();
            return isComplete;
        } finally {
            failing.set(!isComplete);
        }
    }

    /** Returns whether a write has failed since the last complete {@link #saveAll}. */
    boolean isFailing() {
        return failing.get();
    }

    /** Waits for a running save, and prevents later ones, because the files may soon belong to another history. */
    synchronized void close() {
        closed = true;
    }
}
