package io.zookit.pipeline.stage.log;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * A circular byte buffer that passes log records from the state thread to the log thread. The array is reused, so it
 * stays in the CPU cache and produces no garbage. A record that does not fit gets its own array.
 *
 * <p>Only the state thread adds records, and only the log thread releases them, in the same order.
 */
public final class RecordRing {
    /** The default size: 1 MiB including the array header, so that the garbage collector does not move the array. */
    public static final int BYTES = (1 << 20) - 64;

    private static final int NO_ROOM = -1;

    private final byte[] bytes;
    /** The end of the newest record. Used only by the state thread. */
    private int head;

    /** The end of the record released last. The buffer is empty when this equals {@link #head}. */
    private final AtomicInteger tail = new AtomicInteger();

    /**
     * Creates a buffer.
     *
     * @param size the capacity in bytes, or 0 if the consensus needs each record in its own array
     */
    public RecordRing(int size) {
        bytes = new byte[size];
    }

    /** Returns the backing array. */
    public byte[] bytes() {
        return bytes;
    }

    /**
     * Finds space for a record of the given length. The space is not claimed until {@link #keep} is called.
     *
     * @return the offset, or -1 if the record does not fit
     */
    public int allocate(int length) {
        int released = tail.getAcquire();
        if (head < released) {
            return length < released - head ? head : NO_ROOM;
        }
        if (length <= bytes.length - head) {
            return head;
        }
        return length < released ? 0 : NO_ROOM;
    }

    /**
     * Claims the space of the record that was written at the offset returned by {@link #allocate}.
     *
     * @param end the offset just past the record
     */
    void keep(int end) {
        head = end;
    }

    /**
     * Releases the oldest record, so that it can be overwritten.
     *
     * @param end the offset just past the record
     */
    void release(int end) {
        tail.setRelease(end);
    }
}
