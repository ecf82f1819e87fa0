package io.zookit.pipeline.log;

import com.lmax.disruptor.AlertException;
import com.lmax.disruptor.Sequence;
import com.lmax.disruptor.SequenceBarrier;
import com.lmax.disruptor.Sequenced;
import com.lmax.disruptor.WaitStrategy;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * How the log thread waits for its ring: parked, so that a producer takes no lock. A producer with several records can publish them quietly and
 * wake the log thread after the last one. Woken for the first one, the log thread would spend a whole sync on it.
 */
public final class LogWait implements WaitStrategy {
    /** The log thread while it sleeps, or is about to. */
    private final AtomicReference<@Nullable Thread> sleeper = new AtomicReference<>();
    /** The thread that is in {@link #publishQuietly}. Each thread compares it with itself alone, so that it sees what it has written. */
    private @Nullable Thread quiet;

    /** For one ring with one reader. */
    public LogWait() {}

    @Override
    public long waitFor(long sequence, Sequence cursor, Sequence dependent, SequenceBarrier barrier)
            throws AlertException, InterruptedException {
        while (cursor.get() < sequence) {
            // Before the last look: a thread that publishes or halts after that look finds the sleeper.
            sleeper.set(Thread.currentThread());
            barrier.checkAlert();
            if (cursor.get() < sequence) {
                LockSupport.park(this);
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
            LockSupport.unpark(sleeper.getAndSet(null));
        }
    }

    /** Publishes a slot, and lets the log thread sleep on. One thread at a time. */
    void publishQuietly(Sequenced ring, long sequence) {
        quiet = Thread.currentThread();
        ring.publish(sequence);
        quiet = null;
    }
}
