package io.zookit.pipeline.stage.log;

import com.lmax.disruptor.EventHandler;
import com.lmax.disruptor.Sequence;
import io.zookit.monitoring.LogStallTimer;
import io.zookit.monitoring.metrics.MetricRegistry;
import io.zookit.monitoring.metrics.Summary;
import io.zookit.spi.ServerClock;
import io.zookit.spi.consensus.Consensus;
import io.zookit.spi.storage.TransactionLog;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The LOG stage. Appends each Disruptor batch to the transaction log, makes it durable with one sync, and only then
 * notifies the consensus. A task that is queued between two transactions forces a sync at that point. Runs on the log
 * thread.
 *
 * <p>The ring buffer slots of synced transactions are released before the consensus is notified. The notification lets
 * the server apply those transactions and propose new ones, which need free slots. By itself, the Disruptor would
 * release the slots only at the end of a batch, which may span several syncs.
 *
 * <p>An exception stops the server (see {@link io.zookit.pipeline.LogThread}), because nothing may be acknowledged after a failed write.
 */
public final class LogStage implements EventHandler<LogEvent> {
    /** A batch that reaches this size is synced early, to bound response latency. */
    private static final int BATCH_BYTES_MAX = 4 << 20;

    /** The threshold at which Apache ZooKeeper warns about a slow fsync. */
    private static final long SLOW_SYNC_MILLIS = 1000;

    private final TransactionLog log;
    private final Consensus consensus;
    private final ServerClock clock;
    private final LogStallTimer stalls;
    private final Summary syncMillis;
    private final Summary batchSizes;
    private final RecordRing records;
    private final AtomicBoolean rollRequested = new AtomicBoolean();
    private Sequence taken = new Sequence();

    /** The end of the current file, or 0 if it is unknown. */
    private final AtomicLong appendedZxid = new AtomicLong();

    private volatile long rolledZxid;
    private volatile long syncedZxid;

    private int batchBytes;
    private int batchTransactions;

    /** Invariant: no transaction is appended once this is set. */
    private volatile boolean discards;

    public LogStage(
            TransactionLog log,
            Consensus consensus,
            ServerClock clock,
            LogStallTimer stalls,
            MetricRegistry metrics,
            RecordRing records) {
        this.log = log;
        this.consensus = consensus;
        this.clock = clock;
        this.stalls = stalls;
        this.records = records;
        this.syncMillis = metrics.summary("fsynctime");
        this.batchSizes = metrics.summary("sync_processor_batch_size");
        metrics.gauge("slow_sync_count", () -> syncMillis.values().countFrom(SLOW_SYNC_MILLIS));
        metrics.gauge("slowest_sync_ms", () -> syncMillis.values().greatest());
        metrics.gauge("sync_processor_request_queued", () -> batchSizes.values().sum());
    }

    /** Requests a new log file for the next batch, so that old files can be purged whole. Thread-safe. */
    public void requestRoll() {
        rollRequested.set(true);
    }

    /**
     * Returns the last zxid before the requested log file, or 0 if it is unknown. It grows until the current batch ends. Thread-safe.
     */
    public long zxidBeforeRoll() {
        return rollRequested.get() ? appendedZxid.get() : rolledZxid;
    }

    /** Discards all transactions that are not appended yet, because a storage operation has failed. Thread-safe. */
    public void discardTransactions() {
        discards = true;
    }

    /** Returns the zxid of the last transaction that was synced, or 0 before the first. Thread-safe. */
    public long syncedZxid() {
        return syncedZxid;
    }

    /** Receives the Disruptor sequence through which this handler releases slots before a batch ends. */
    @Override
    public void setSequenceCallback(Sequence callback) {
        taken = callback;
    }

    @Override
    public void onEvent(LogEvent event, long sequence, boolean endOfBatch) {
        Runnable work = event.work();
        if (work == null && !discards) {
            append(event);
        }
        event.clear();
        if (endOfBatch || work != null || batchBytes >= BATCH_BYTES_MAX) {
            sync(sequence);
        }
        if (work != null) {
            // A task may truncate the log.
            appendedZxid.set(0);
            rolledZxid = 0;
            stalls.begins(clock);
            work.run();
            stalls.ends();
        }
    }

    private void append(LogEvent event) {
        if (batchTransactions == 0) {
            stalls.beginsWrite(event.zxid(), clock);
            if (rollRequested.get()) {
                rolledZxid = appendedZxid.get();
                rollRequested.set(false);
                log.roll();
            }
        }
        byte[] record = event.record();
        if (record == null) {
            log.append(event.zxid(), records.bytes(), event.offset(), event.length());
            records.release(event.offset() + event.length());
        } else {
            log.append(event.zxid(), record);
        }
        appendedZxid.lazySet(event.zxid());
        batchBytes += event.length();
        batchTransactions++;
    }

    private void sync(long sequence) {
        if (batchTransactions == 0) {
            return;
        }
        long began = clock.monotonicMillis();
        log.sync();
        long ended = clock.monotonicMillis();
        syncMillis.add(ended - began);
        batchSizes.add(batchTransactions);
        stalls.endsWrite(ended);
        batchTransactions = 0;
        batchBytes = 0;
        syncedZxid = appendedZxid.get();
        taken.set(sequence);
        consensus.logged(syncedZxid);
    }
}
