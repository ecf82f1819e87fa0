package io.zookit.replication;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Serializes the writes to the value store, which allows one writer at a time. Values that nothing waits for are
 * written in the background, so that their fsyncs do not delay those of the log. Thread-safe.
 */
final class ValueWriter {
    /** The values that are written in the background. */
    enum Value {
        COMMIT_FLOOR,
        EPOCH_IDS,
        SETTLED_MEMBERSHIP
    }

    private final Executor background;

    /** Fair, so that a stream of background writes cannot keep an election from saving its epoch. */
    private final Lock writing = new ReentrantLock(true);

    private final Map<Value, Runnable> pending = new ConcurrentHashMap<>();

    ValueWriter(Executor background) {
        this.background = background;
    }

    /** Runs a write on the calling thread. */
    void write(Runnable write) {
        writing.lock();
        try {
            write.run();
        } finally {
            writing.unlock();
        }
    }

    /** Schedules a write, which replaces any write of the same value that has not started. */
    void writeInBackground(Value value, Runnable write) {
        if (pending.put(value, write) == null) {
            background.execute(() -> write(() -> writePending(value)));
        }
    }

    private void writePending(Value value) {
        Runnable newest = pending.remove(value);
        if (newest != null) {
            newest.run();
        }
    }

    /** Cancels the background write of a value, unless it has started. A later {@link #write} runs after it. */
    void cancel(Value value) {
        pending.remove(value);
    }
}
