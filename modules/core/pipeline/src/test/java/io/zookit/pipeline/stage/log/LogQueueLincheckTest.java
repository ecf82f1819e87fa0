package io.zookit.pipeline.stage.log;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.lmax.disruptor.AlertException;
import com.lmax.disruptor.RingBuffer;
import com.lmax.disruptor.Sequence;
import com.lmax.disruptor.SequenceBarrier;
import com.lmax.disruptor.TimeoutException;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.jetbrains.lincheck.Lincheck;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks across thread interleavings that the log thread receives every record in order. A lost wakeup appears as a
 * deadlock. A semaphore replaces parking, because Lincheck lets every park return spuriously.
 */
@Tag("full")
class LogQueueLincheckTest {
    private static final int INTERLEAVINGS = 300;
    private static final int SLOTS = 2;
    private static final byte[] RECORD = {1};

    @Test
    void stagedRecordsWakeTheLogThread() {
        checkInterleavings(log -> log.stage(1, 2), log -> log.consume(2));
    }

    @Test
    void aFullRingWakesTheLogThread() {
        checkInterleavings(log -> log.publishThenWake(SLOTS + 1), log -> log.consume(SLOTS + 1));
    }

    /** The producer runs in place of the parked log thread, because a third thread would multiply the interleavings. */
    @Test
    void concurrentWakeupsDoNotCancelEachOther() {
        Lincheck.runConcurrentTest(3 * INTERLEAVINGS, () -> {
            LogFixture log = new LogFixture();
            log.queue.publishNow(1, RECORD);
            log.whileParked = () -> {
                log.queue.publishNow(2, RECORD);
                log.queue.wakeLogThread();
            };
            Thread logThread = new Thread(() -> log.awaitPublished(1));
            logThread.start();
            log.queue.wakeLogThread();
            assertDoesNotThrow(() -> logThread.join());
        });
    }

    private static void checkInterleavings(Consumer<LogFixture> producer, Consumer<LogFixture> consumer) {
        Lincheck.runConcurrentTest(INTERLEAVINGS, () -> {
            LogFixture log = new LogFixture();
            Thread thread = new Thread(() -> producer.accept(log));
            thread.start();
            consumer.accept(log);
            assertDoesNotThrow(() -> thread.join());
        });
    }

    private static final class LogFixture {
        private final Semaphore permit = new Semaphore(0);
        private final Semaphore freedSlots = new Semaphore(0);
        private final LogWaitStrategy wait = new LogWaitStrategy(this::park, this::unpark);
        private final RingBuffer<LogEvent> ring = RingBuffer.createMultiProducer(LogEvent::new, SLOTS, wait);
        private final SequenceBarrier barrier = ring.newBarrier();
        private final Sequence consumed = new Sequence();
        private final LogQueue queue = new LogQueue(ring, wait, new RecordRing(0), freedSlots::acquireUninterruptibly);
        private Runnable whileParked = () -> {};

        LogFixture() {
            ring.addGatingSequences(consumed);
        }

        void stage(long... zxids) {
            for (long zxid : zxids) {
                queue.add(zxid, RECORD);
                queue.publish();
            }
        }

        void publishThenWake(int records) {
            for (long zxid = 1; zxid <= records; zxid++) {
                queue.publishNow(zxid, RECORD);
            }
            queue.wakeLogThread();
        }

        void consume(int records) {
            for (long sequence = 0; sequence < records; sequence++) {
                awaitPublished(sequence);
                assertEquals(sequence + 1, ring.get(sequence).zxid());
                consumed.set(sequence);
                freedSlots.release();
            }
        }

        private void awaitPublished(long sequence) {
            try {
                while (barrier.waitFor(sequence) < sequence) {
                    Thread.onSpinWait();
                }
            } catch (AlertException | InterruptedException | TimeoutException e) {
                throw new AssertionError(e);
            }
        }

        private void park(Object blocker) {
            whileParked.run();
            permit.acquireUninterruptibly();
        }

        private void unpark(Thread thread) {
            if (thread != null) {
                permit.release();
            }
        }
    }
}
