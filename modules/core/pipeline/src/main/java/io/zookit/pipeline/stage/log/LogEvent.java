package io.zookit.pipeline.stage.log;

import org.jspecify.annotations.Nullable;

/**
 * A slot of the log ring. It holds either a transaction to append, or a task to run once all earlier transactions are
 * durable.
 */
public final class LogEvent {
    private long zxid;
    private int offset;
    private int length;
    private byte @Nullable [] record;
    private @Nullable Runnable work;

    /** Creates an empty slot. */
    public LogEvent() {}

    /** Stores a record that has its own array. */
    void set(long zxid, byte[] record) {
        set(zxid, 0, record.length);
        this.record = record;
    }

    /** Stores the position of a record in the {@link RecordRing}. */
    void set(long zxid, int offset, int length) {
        this.zxid = zxid;
        this.offset = offset;
        this.length = length;
    }

    void set(Runnable task) {
        work = task;
    }

    /** Moves a transaction from a staging entry into this slot. */
    void take(LogEvent collected) {
        zxid = collected.zxid;
        offset = collected.offset;
        length = collected.length;
        record = collected.record;
        collected.clear();
    }

    long zxid() {
        return zxid;
    }

    /** Returns the record's own array, or {@code null} if the record is in the {@link RecordRing}. */
    byte @Nullable [] record() {
        return record;
    }

    /** Returns the offset of the record in its array. */
    int offset() {
        return offset;
    }

    /** Returns the length of the record in bytes. */
    int length() {
        return length;
    }

    /** Returns the task, or {@code null} if the slot holds a transaction. */
    @Nullable
    Runnable work() {
        return work;
    }

    void clear() {
        if (work != null) {
            work = null;
        }
        if (record != null) {
            record = null;
        }
    }
}
