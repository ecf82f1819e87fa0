package io.zookit.pipeline.stage.log;

import com.lmax.disruptor.ExceptionHandler;
import com.lmax.disruptor.RingBuffer;
import io.zookit.pipeline.setup.FatalErrorHandler;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.thread.Workers;
import java.util.function.LongSupplier;

/** Builds the log ring, the LOG stage that consumes it on the log thread, and the monitor of the disk space. */
public final class LogSubsystem {
    private final LogQueue queue;
    private final RecordRing records;
    private final LogGrowthCounter growth;
    private final DiskSpaceMonitor diskSpace;
    private final LogStage stage;
    private final Workers.RingReader reader;
    private final FatalErrorHandler fatal;

    /**
     * Builds the parts without starting the thread.
     *
     * @param growth counts what has been logged since the last snapshot
     * @param snapshotBytes supplies the estimated size of a snapshot
     */
    public LogSubsystem(
            ServerContext server,
            PipelineParts parts,
            PipelineOptions options,
            LogGrowthCounter growth,
            LongSupplier snapshotBytes,
            FatalErrorHandler fatal) {
        this.growth = growth;
        this.fatal = fatal;
        boolean isStandalone = server.role().isStandalone();
        diskSpace =
                new DiskSpaceMonitor(parts.storage(), growth, options.limits().freeSpace(), snapshotBytes);
        int slots = Math.max(
                options.logRingSize(), isStandalone ? 1 : options.ensemble().logSlotsMin());
        LogWaitStrategy waiting = new LogWaitStrategy();
        // There is one producer at a time, but not always the same thread, so the ring is for many producers.
        RingBuffer<LogEvent> ring = RingBuffer.createMultiProducer(LogEvent::new, slots, waiting);
        // An ensemble member retains log records for learners, so each record needs its own array.
        records = new RecordRing(isStandalone ? RecordRing.BYTES : 0);
        queue = new LogQueue(ring, waiting, records, parts.workers()::pause);
        stage = new LogStage(parts.storage().log(), parts.consensus(), server.clock(), server.statistics(), records);
        reader = parts.workers().read("log", ring, stage, new StopOnException());
    }

    public LogQueue queue() {
        return queue;
    }

    public RecordRing records() {
        return records;
    }

    public LogGrowthCounter growth() {
        return growth;
    }

    public DiskSpaceMonitor diskSpace() {
        return diskSpace;
    }

    /** Starts the log thread. */
    public void start() {
        reader.start();
    }

    /** See {@link LogStage#requestRoll}. */
    public void requestRoll() {
        stage.requestRoll();
    }

    /** See {@link LogStage#syncedZxid}. */
    public long syncedZxid() {
        return stage.syncedZxid();
    }

    /** Stops the log thread, and waits for it. */
    public void close() {
        reader.close();
    }

    /** Stops the server after a disk error or a bug on the log thread, so that nothing later is acknowledged. */
    private final class StopOnException implements ExceptionHandler<LogEvent> {
        @Override
        public void handleEventException(Throwable cause, long sequence, LogEvent event) {
            reader.halt();
            fatal.stop("the transaction log", cause);
        }

        @Override
        public void handleOnStartException(Throwable cause) {
            fatal.stop("the log thread", cause);
        }

        @Override
        public void handleOnShutdownException(Throwable cause) {
            fatal.stop("the log thread", cause);
        }
    }
}
