package io.zookit.pipeline.stage.log;

import com.lmax.disruptor.InsufficientCapacityException;
import com.lmax.disruptor.RingBuffer;
import io.zookit.model.Check;
import java.util.ArrayList;
import java.util.List;

/**
 * Queues transactions for the log thread in a Disruptor ring buffer, the <em>log ring</em>. Only one thread at a time
 * may add to the queue.
 *
 * <p>A standalone server collects (<em>stages</em>) the transactions that it proposes in one processing cycle and
 * publishes them together, so that the log thread is woken once per batch. Claiming the ring slots earlier would make
 * the log thread spin until those slots are published.
 *
 * <p>In an ensemble, the consensus publishes records one by one as they arrive from its peers, and wakes the log thread
 * at the end of its cycle.
 *
 * <p>The state thread never waits for a slot, because the limit on outstanding proposals guarantees that one is free.
 * The consensus thread waits until a slot is free or the server stops. Neither thread blocks inside the Disruptor,
 * where it would wait forever if the log thread had failed.
 *
 * <p><em>Proposal credits</em> limit the number
 * of outstanding writes: each write holds one credit until it is applied.
 */
public final class LogQueue {
    /**
     * The number of ring slots beyond the number of proposal credits. These slots are needed because a request that
     * upgrades a local session to a global one produces two transactions.
     */
    public static final int SPARE_SLOTS = 2;

    private static final long NOTHING = -1;

    private final RingBuffer<LogEvent> ring;
    private final LogWaitStrategy wait;
    private final RecordRing records;
    private final Runnable pause;
    /** The staged records, followed by cleared entries that are kept for reuse. */
    private final List<LogEvent> staged = new ArrayList<>();

    /** The number of staged records. Invariant: the ring has as many free slots. */
    private int size;
    /** Whether records were published without waking the log thread. */
    private volatile boolean unannounced;

    private volatile boolean ended;

    /**
     * Creates the queue.
     *
     * @param wait the wait strategy of the ring
     * @param pause waits briefly so that the log thread can proceed
     */
    public LogQueue(RingBuffer<LogEvent> ring, LogWaitStrategy wait, RecordRing records, Runnable pause) {
        this.ring = ring;
        this.wait = wait;
        this.records = records;
        this.pause = pause;
    }

    /** Stages a record. Proposal credits guarantee that the ring has a slot for it. */
    public void add(long zxid, byte[] record) {
        next().set(zxid, record);
    }

    /** Stages a record that is in the {@link RecordRing}, where it stays until the log thread has appended it. */
    public void add(long zxid, byte[] bytes, int offset, int length) {
        Check.state(bytes == records.bytes(), "the logged transaction differs from the proposal");
        records.keep(offset + length);
        next().set(zxid, offset, length);
    }

    private LogEvent next() {
        Check.state(
                ring.hasAvailableCapacity(size + 1), "more transactions are queued for the log than there are credits");
        if (size == staged.size()) {
            staged.add(new LogEvent());
        }
        return staged.get(size++);
    }

    /** Returns whether the ring has a free slot. */
    public boolean hasRoom() {
        return ring.hasAvailableCapacity(1);
    }

    /**
     * Publishes a record immediately, waiting for a free slot if necessary. The record is dropped if the server is
     * stopping. An idle log thread is not woken until {@link #wakeLogThread} is called.
     */
    public void publishNow(long zxid, byte[] record) {
        long sequence = awaitNext();
        if (sequence != NOTHING) {
            ring.get(sequence).set(zxid, record);
            wait.publishQuietly(ring, sequence);
            if (!unannounced) {
                unannounced = true;
            }
        }
    }

    /** Wakes the log thread if records were published without waking it. Thread-safe. */
    public void wakeLogThread() {
        if (unannounced) {
            unannounced = false;
            wait.signalAllWhenBlocking();
        }
    }

    /**
     * Publishes a task that the log thread runs once all earlier records are durable, waiting for a free slot if
     * necessary. The task is dropped if the server is stopping.
     */
    public void publishNow(Runnable work) {
        long sequence = awaitNext();
        if (sequence != NOTHING) {
            ring.get(sequence).set(work);
            ring.publish(sequence);
        }
    }

    private long awaitNext() {
        while (!ended) {
            long sequence = tryNext();
            if (sequence != NOTHING) {
                return sequence;
            }
            wakeLogThread();
            pause.run();
        }
        return NOTHING;
    }

    private long tryNext() {
        try {
            return ring.tryNext();
        } catch (InsufficientCapacityException full) {
            return NOTHING;
        }
    }

    /**
     * Makes producers drop their entries instead of waiting for a slot. Called when the server or its log thread stops.
     * Thread-safe.
     */
    public void end() {
        ended = true;
    }

    /** Publishes the staged records. */
    public void publish() {
        wakeLogThread();
        if (size > 0) {
            long last = ring.next(size);
            long first = last - size + 1;
            for (int place = 0; place < size; place++) {
                ring.get(first + place).take(staged.get(place));
            }
            size = 0;
            ring.publish(first, last);
        }
    }
}
