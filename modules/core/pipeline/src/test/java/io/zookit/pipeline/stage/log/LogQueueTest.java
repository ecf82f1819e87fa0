package io.zookit.pipeline.stage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.lmax.disruptor.BatchEventProcessor;
import com.lmax.disruptor.BatchEventProcessorBuilder;
import com.lmax.disruptor.RingBuffer;
import com.lmax.disruptor.Sequence;
import io.zookit.monitoring.LogStallTimer;
import io.zookit.monitoring.metrics.MetricRegistry;
import io.zookit.spi.ServerClock;
import io.zookit.spi.consensus.Consensus;
import io.zookit.spi.consensus.Replica;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.TransactionLog;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class LogQueueTest {
    private static final int SLOTS = 4;
    /** Large enough that each record gets its own sync. */
    private static final byte[] LONG_RECORD = new byte[4 << 20];

    private final LogWaitStrategy wait = new LogWaitStrategy();
    private final RingBuffer<LogEvent> ring = RingBuffer.createMultiProducer(LogEvent::new, SLOTS, wait);
    private final RecordRing records = new RecordRing(0);
    private final LogQueue queue = new LogQueue(ring, wait, records, Thread::yield);

    @Test
    void syncedSlotsAreFreeBeforeTheConsensusIsNotified() {
        List<Long> freeSlotsAtEachSync = new ArrayList<>();
        List<BatchEventProcessor<LogEvent>> processors = new ArrayList<>();
        Consensus consensus = new ListeningConsensus(zxid -> {
            freeSlotsAtEachSync.add(ring.remainingCapacity());
            if (zxid == SLOTS) {
                processors.get(0).halt();
            }
        });
        BatchEventProcessor<LogEvent> processor = logProcessor(consensus);
        processors.add(processor);
        for (int zxid = 1; zxid <= SLOTS; zxid++) {
            queue.add(zxid, LONG_RECORD);
        }
        queue.publish();

        processor.run();

        assertEquals(List.of(1L, 2L, 3L, 4L), freeSlotsAtEachSync);
    }

    @Test
    void theStateThreadDoesNotWaitForASlot() {
        ring.addGatingSequences(new Sequence());
        for (int zxid = 1; zxid <= SLOTS; zxid++) {
            queue.add(zxid, new byte[1]);
        }
        assertThrows(IllegalStateException.class, () -> queue.add(SLOTS + 1, new byte[1]));
    }

    @Test
    void consensusThreadIsReleasedOnShutdown() throws InterruptedException {
        // Nothing ever takes from the ring, as after a failure of the log thread.
        ring.addGatingSequences(new Sequence());
        Thread consensus = new Thread(() -> {
            for (int zxid = 1; zxid <= 2 * SLOTS; zxid++) {
                queue.publishNow(zxid, new byte[1]);
            }
            queue.publishNow(() -> {});
        });
        consensus.start();
        queue.end();
        consensus.join(20_000);
        assertFalse(consensus.isAlive());
    }

    @Test
    @Timeout(60)
    void theLogThreadMissesNoConsensusCycleAndEndsWhenHalted() throws InterruptedException {
        BlockingQueue<Long> synced = new LinkedBlockingQueue<>();
        BatchEventProcessor<LogEvent> processor = logProcessor(new ListeningConsensus(synced::add));
        Thread log = new Thread(processor);
        log.start();

        long zxid = 0;
        for (int round = 0; round < 2_000; round++) {
            // Some rounds have more records than the ring has slots.
            for (int record = 0; record <= round % (2 * SLOTS); record++) {
                queue.publishNow(++zxid, new byte[1]);
            }
            queue.wakeLogThread();
            long durable = 0;
            while (durable < zxid) {
                durable = synced.take();
            }
            assertEquals(zxid, durable);
        }

        processor.halt();
        log.join();
    }

    private BatchEventProcessor<LogEvent> logProcessor(Consensus consensus) {
        LogStage stage = new LogStage(
                new EmptyLog(), consensus, ServerClock.system(), new LogStallTimer(), new MetricRegistry(), records);
        BatchEventProcessor<LogEvent> processor =
                new BatchEventProcessorBuilder().build(ring, ring.newBarrier(), stage);
        ring.addGatingSequences(processor.getSequence());
        return processor;
    }

    private record ListeningConsensus(LongConsumer listener) implements Consensus {
        @Override
        public void start(Replica replica, long lastZxid) {}

        @Override
        public void propose(long zxid, byte[] record) {}

        @Override
        public void logged(long zxid) {
            listener.accept(zxid);
        }

        @Override
        public String mode() {
            return "test";
        }

        @Override
        public void close() {}
    }

    private static final class EmptyLog implements TransactionLog {
        @Override
        public long firstZxid() {
            return 0;
        }

        @Override
        public long lastZxid() {
            return 0;
        }

        @Override
        public void append(long zxid, byte[] record) {}

        @Override
        public void sync() {}

        @Override
        public LogReader read(long afterZxid) {
            throw new UnsupportedOperationException("not used here");
        }

        @Override
        public void truncateAfter(long zxid) {}

        @Override
        public void roll() {}

        @Override
        public void purgeBefore(long zxid) {}
    }
}
