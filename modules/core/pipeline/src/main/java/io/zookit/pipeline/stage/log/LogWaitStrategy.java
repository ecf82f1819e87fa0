package io.zookit.pipeline.stage.log;

import com.lmax.disruptor.AlertException;
import com.lmax.disruptor.Sequence;
import com.lmax.disruptor.SequenceBarrier;
import com.lmax.disruptor.Sequenced;
import com.lmax.disruptor.WaitStrategy;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The wait strategy of the log ring. It parks the log thread, so producers need no lock. A producer can publish several
 * records without a signal and wake the log thread after the last one. Waking the log thread earlier would make it sync
 * the first record alone instead of the whole batch.
 */
public final class LogWaitStrategy implements WaitStrategy {
    /** The log thread while it is parked or about to park. */
    private final AtomicReference<@Nullable Thread> sleeper = new AtomicReference<>();
    /**
     * The thread that is in {@link #publishQuietly}. Need not be volatile, because each thread only compares it with
     * itself and always sees its own writes.
     */
    private @Nullable Thread quiet;

    private final Consumer<Object> park;
    private final Consumer<@Nullable Thread> unpark;

    /** Creates a strategy for one ring with one consumer. */
    public LogWaitStrategy() {
        this(LockSupport::park, LockSupport::unpark);
    }

    /** Creates a strategy with replacements for the methods of {@link LockSupport}, for model checking. */
    LogWaitStrategy(Consumer<Object> park, Consumer<@Nullable Thread> unpark) {
        this.park = park;
        this.unpark = unpark;
    }

    @Override
    public long waitFor(long sequence, Sequence cursor, Sequence dependent, SequenceBarrier barrier)
            throws AlertException, InterruptedException {
        while (cursor.get() < sequence) {
            // Set before the final check, so that a thread that publishes or halts after the check wakes this one.
            sleeper.set(Thread.currentThread());
            barrier.checkAlert();
            if (cursor.get() < sequence) {
                park.accept(this);
            }
            sleeper.set(null);
            if (Thread.interrupted()) {
                throw new InterruptedException("the log thread was interrupted");
            }
        }
        return cursor.get();
    }

    @Override
    public void signalAllWhenBlocking() {
        if (quiet != Thread.currentThread() && sleeper.get() != null) {
            unpark.accept(sleeper.getAndSet(null));
        }
    }

    /** Publishes a slot without waking the log thread. Call from one thread at a time. */
    void publishQuietly(Sequenced ring, long sequence) {
        quiet = Thread.currentThread();
        ring.publish(sequence);
        quiet = null;
    }
}
