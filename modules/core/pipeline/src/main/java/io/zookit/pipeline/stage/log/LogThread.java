package io.zookit.pipeline.stage.log;

import com.lmax.disruptor.ExceptionHandler;
import com.lmax.disruptor.RingBuffer;
import io.zookit.monitoring.LogStallTimer;
import io.zookit.pipeline.setup.FatalErrorHandler;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.thread.Workers;

/** Runs the LOG stage on its own thread, which consumes the log ring. */
public final class LogThread {
    private final LogQueue queue;
    private final RecordRing records;

    private final LogStage stage;
    private final Workers.RingReader reader;
    private final FatalErrorHandler fatal;

    /**
     * Builds the ring without starting the thread.
     *
     * @param slots the size of the ring, a power of two
     */
    public LogThread(ServerContext server, PipelineParts parts, int slots, FatalErrorHandler fatal) {
        this.fatal = fatal;

        LogWaitStrategy waiting = new LogWaitStrategy();
        // There is one producer at a time, but not always the same thread, so the ring is for many producers.
        RingBuffer<LogEvent> ring = RingBuffer.createMultiProducer(LogEvent::new, slots, waiting);
        // Records that are sent to other servers outlive their append, so each needs its own array.
        records = new RecordRing(server.role().isStandalone() ? RecordRing.BYTES : 0);
        queue = new LogQueue(ring, waiting, records, parts.workers()::pause);
        LogStallTimer stalls = server.statistics().logStalls();
        stage = new LogStage(
                parts.storage().log(), parts.consensus(), server.clock(), stalls, server.metrics(), records);
        reader = parts.workers().read("log", ring, stage, new StopOnException());
    }

    public LogQueue queue() {
        return queue;
    }

    public RecordRing records() {
        return records;
    }

    /** Starts the log thread. */
    public void start() {
        reader.start();
    }

    /** See {@link LogStage#requestRoll}. */
    public void requestRoll() {
        stage.requestRoll();
    }

    /** See {@link LogStage#zxidBeforeRoll}. */
    public long zxidBeforeRoll() {
        return stage.zxidBeforeRoll();
    }

    /** See {@link LogStage#discardTransactions}. */
    public void discardTransactions() {
        stage.discardTransactions();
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
