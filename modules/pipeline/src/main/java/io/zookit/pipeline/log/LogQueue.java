package io.zookit.pipeline.log;

import com.lmax.disruptor.InsufficientCapacityException;
import com.lmax.disruptor.RingBuffer;
import io.zookit.model.Check;
import java.util.ArrayList;
import java.util.List;

/**
 * The way into the log ring. A server alone collects records as it proposes them and puts them into slots together at the end of
 * the turn, so that the log thread is woken once and finds them as one batch. Slots taken earlier would wake it for nothing, and it would
 * look at them again and again until they are filled. In an ensemble the consensus puts in one after the
 * other, as its links bring them,
 * and wakes the log thread at the end of its round. Each way has one thread at a time, and a server uses one of them.
 *
 * <p>The owner of the state never waits for a slot: credits see to it that there is one. The consensus thread waits, until there is
 * room or the server ends. Neither waits inside the ring, where a log thread that has failed would let it wait for ever.
 */
public final class LogQueue {
    /** Slots beyond the credits: a request that makes a local session global takes two transactions. */
    public static final int SPARE_SLOTS = 2;

    private static final long NOTHING = -1;

    private final RingBuffer<LogEvent> ring;
    private final LogWait wait;
    private final RecordRing records;
    private final Runnable pause;
    /** What is collected, and behind it entries to be used again. */
    private final List<LogEvent> collected = new ArrayList<>();

    private int size;
    /** Whether records were published that the log thread was not woken for. */
    private volatile boolean unannounced;

    private volatile boolean ended;

    /**
     * @param wait the strategy that the ring was made with
     * @param pause lets the log thread go on for a moment
     */
    public LogQueue(RingBuffer<LogEvent> ring, LogWait wait, RecordRing records, Runnable pause) {
        this.ring = ring;
        this.wait = wait;
        this.records = records;
        this.pause = pause;
    }

    /** Adds a record. There is room: credits have seen to it. */
    public void add(long zxid, byte[] record) {
        next().set(zxid, record);
    }

    /** Adds a record that lies in the {@link RecordRing}, where it stays until the log thread has taken it. */
    public void add(long zxid, byte[] bytes, int offset, int length) {
        Check.state(bytes == records.bytes(), "what is logged is not what was proposed");
        records.keep(offset + length);
        next().set(zxid, offset, length);
    }

    private LogEvent next() {
        Check.state(
                ring.hasAvailableCapacity(size + 1),
                "more transactions are on their way to the log than there are credits");
        if (size == collected.size()) {
            collected.add(new LogEvent());
        }
        return collected.get(size++);
    }

    /** Whether there is a slot. */
    public boolean hasRoom() {
        return ring.hasAvailableCapacity(1);
    }

    /**
     * Adds a record and publishes it; waits while there is no room. When the server ends, the record is dropped. A log thread that sleeps finds
     * it after {@link #announce}.
     */
    public void addAtOnce(long zxid, byte[] record) {
        long sequence = awaitNext();
        if (sequence != NOTHING) {
            ring.get(sequence).set(zxid, record);
            wait.publishQuietly(ring, sequence);
            if (!unannounced) {
                unannounced = true;
            }
        }
    }

    /** Wakes the log thread for the records that were added at once. Any thread. */
    public void announce() {
        if (unannounced) {
            unannounced = false;
            wait.signalAllWhenBlocking();
        }
    }

    /**
     * Adds work for the log thread, to be done when everything before it is durable; waits while there is no room. When the server
     * ends, the work is dropped.
     */
    public void addAtOnce(Runnable work) {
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
            announce();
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

    /** The server ends, or its log thread has: nothing more is taken in, and no thread waits for room. Any thread. */
    public void end() {
        ended = true;
    }

    /** Publishes what was added. */
    public void publish() {
        announce();
        if (size > 0) {
            long last = ring.next(size);
            long first = last - size + 1;
            for (int place = 0; place < size; place++) {
                ring.get(first + place).take(collected.get(place));
            }
            size = 0;
            ring.publish(first, last);
        }
    }
}
