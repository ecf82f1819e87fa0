package io.zookit.snapshotting;

import io.zookit.jobs.JobRunner;
import io.zookit.jobs.Worker;
import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The background job that writes one snapshot to the storage, chunk by chunk. A failure loses only this snapshot,
 * because the log still holds all transactions.
 *
 * <p>A <em>chunk</em> is a batch of captured znodes, and the <em>worker</em> is the background thread that runs this
 * job.
 */
public final class SnapshotWriteJob extends SnapshotOutput implements JobRunner.Job {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotWriteJob.class);

    /** How often a finished snapshot checks whether the log has reached its zxid. */
    private static final long LOG_POLL_MILLIS = 10;

    private final Storage storage;
    private final Purger purger;
    private final long zxid;
    private final BooleanSupplier isLogged;
    private final ServerClock clock;
    private final PersistenceMetrics metrics;

    private final Runnable announceTaken;
    private final Worker worker = new Worker();
    private volatile boolean failed;
    private volatile boolean written;
    private volatile boolean over;
    private volatile boolean writesBlocks;

    // The following fields are used only by the worker.
    private @Nullable SnapshotWriter writer;
    private long beganMillis;

    /**
     * Creates the job.
     *
     * @param isLogged whether the log is durable up to the zxid. An ensemble member may apply a transaction earlier,
     *     but a snapshot that is ahead of the log would leave a gap in the log after a crash
     */
    public SnapshotWriteJob(
            Storage storage,
            Purger purger,
            long zxid,
            long hashSalt,
            BooleanSupplier isLogged,
            List<OpenSession> sessions,
            ServerClock clock,
            PersistenceMetrics metrics,
            Runnable announce,
            Runnable announceTaken) {
        super(hashSalt, sessions, announce);
        this.storage = storage;
        this.purger = purger;
        this.zxid = zxid;
        this.isLogged = isLogged;
        this.clock = clock;
        this.metrics = metrics;

        this.announceTaken = announceTaken;
    }

    /** Starts the job. If no thread can be created, the snapshot fails without affecting the state thread. */
    public void start(JobRunner workers) {
        try {
            worker.start(workers, "snapshot", this);
        } catch (OutOfMemoryError noThread) {
            failed(noThread);
            over = true;
        }
    }

    private void failed(Throwable failure) {
        failed = true;
        metrics.snapshotFailed();
        LOG.error(
                "snapshot of zxid 0x{} failed; the transaction log still contains all data",
                Long.toHexString(zxid),
                failure);
    }

    /** Returns whether the snapshot could not be written. */
    public boolean hasFailed() {
        return failed;
    }

    /** Returns whether the snapshot is complete and durable. */
    public boolean isWritten() {
        return written;
    }

    @Override
    void wake() {
        worker.wake();
    }

    /** Returns whether the storage has been found to accept blocks. */
    public boolean writesBlocks() {
        return writesBlocks;
    }

    @Override
    public boolean isOver() {
        return over;
    }

    public void join() {
        worker.join();
    }

    @Override
    public long work() {
        if (isComplete() && !isAborted() && waiting() == 0 && !isLogged.getAsBoolean()) {
            return LOG_POLL_MILLIS;
        }
        boolean ends = true;
        try {
            ends = isAborted() || !write();
            return ends ? JobRunner.OVER : waiting() == 0 && !isComplete() ? JobRunner.UNTIL_WOKEN : 0;
        } catch (RuntimeException failure) {
            failed(failure);
            return JobRunner.OVER;
        } finally {
            if (ends) {
                end();
            }
        }
    }

    private void end() {
        try {
            if (writer != null) {
                writer.close();
            }
        } catch (RuntimeException failure) {
            LOG.warn("Failed to remove an incomplete snapshot", failure);
        } finally {
            discardChunks();
            discardEncoder();
            over = true;
            announce.run();
        }
    }

    /** Writes the next chunk, if there is one. Returns false once the snapshot is complete. */
    private boolean write() {
        SnapshotWriter current = writer;
        if (current == null) {
            beganMillis = clock.monotonicMillis();
            current = storage.snapshots().write(zxid);
            writer = current;
            writesBlocks = current.acceptsBlocks();
            writeSessions(current);
        }
        boolean more = writeNext(current, isLogged);
        if (!more) {
            written();
        }
        return more;
    }

    private void written() {
        written = true;
        long took = clock.monotonicMillis() - beganMillis;
        metrics.snapshotWritten(zxid, took);
        LOG.info("snapshot of zxid 0x{} written in {} ms", Long.toHexString(zxid), took);
        // Notify before purging: learners may be waiting for this snapshot, and a purge reads whole snapshots.
        announceTaken.run();
        purger.afterSnapshot();
    }
}
