package io.zookit.pipeline.snapshot;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.monitoring.Statistics;
import io.zookit.monitoring.words.ServerFacts.SnapshotAt;
import io.zookit.pipeline.schedule.Workers;
import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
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
final class SnapshotWriteJob implements Workers.Job {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotWriteJob.class);

    /** How often a finished snapshot checks whether the log has reached its zxid. */
    private static final long LOG_POLL_MILLIS = 10;

    private final Storage storage;
    private final Set<Long> read;
    private final long zxid;
    private final BooleanSupplier isLogged;
    private final List<OpenSession> sessions;
    private final SnapshotOptions options;
    private final ServerClock clock;
    private final Statistics statistics;
    private final Runnable announce;
    private final Runnable announceTaken;
    private final LinkedBlockingQueue<SnapshotChunk> chunks = new LinkedBlockingQueue<>();
    private final AtomicLong waitingBytes = new AtomicLong();
    private Workers.@Nullable Worker worker;
    private volatile @Nullable Long digest;
    private volatile boolean complete;
    private volatile boolean aborted;
    private volatile boolean over;

    // The following fields are used only by the worker.
    private @Nullable SnapshotWriter writer;
    private long beganMillis;

    /**
     * Creates the job.
     *
     * @param read the zxids of the snapshots that this process has verified by reading them; used only by the
     *     worker
     * @param isLogged whether the log is durable up to the zxid. An ensemble member may apply a transaction earlier,
     *     but a snapshot that is ahead of the log would leave a gap in the log after a crash
     */
    SnapshotWriteJob(
            Storage storage,
            Set<Long> read,
            long zxid,
            BooleanSupplier isLogged,
            List<OpenSession> sessions,
            SnapshotOptions options,
            ServerClock clock,
            Statistics statistics,
            Runnable announce,
            Runnable announceTaken) {
        this.storage = storage;
        this.read = read;
        this.zxid = zxid;
        this.isLogged = isLogged;
        this.sessions = sessions;
        this.options = options;
        this.clock = clock;
        this.statistics = statistics;
        this.announce = announce;
        this.announceTaken = announceTaken;
    }

    /** A session as stored in the snapshot. */
    record OpenSession(long id, int timeoutMillis) {}

    /** Starts the job. If no thread can be created, the snapshot fails without affecting the state thread. */
    void start(Workers workers) {
        try {
            worker = workers.begin("snapshot", this);
        } catch (OutOfMemoryError noThread) {
            failed(noThread);
            over = true;
        }
    }

    private void failed(Throwable failure) {
        statistics.snapshotFailures().incrementAndGet();
        LOG.error(
                "snapshot of zxid 0x{} failed; the transaction log still contains all data",
                Long.toHexString(zxid),
                failure);
    }

    /** Sets the digest of the tree at the snapshot's zxid. */
    void digest(@Nullable Long value) {
        digest = value;
    }

    /** Queues a chunk for writing. */
    void add(SnapshotChunk chunk) {
        waitingBytes.addAndGet(chunk.bytes());
        chunks.add(chunk);
        wake();
    }

    /** Returns the number of queued chunks. */
    int waiting() {
        return chunks.size();
    }

    /** Returns the heap that the chunks retain until they are written. */
    long waitingBytes() {
        return waitingBytes.get();
    }

    /** Signals that all chunks have been queued. */
    void finish() {
        complete = true;
        wake();
    }

    /** Aborts the snapshot. */
    void abort() {
        aborted = true;
        wake();
    }

    private void wake() {
        if (worker != null) {
            worker.wake();
        }
    }

    /** Returns whether the job has ended, successfully or not. */
    boolean isOver() {
        return over;
    }

    void join() {
        if (worker != null) {
            worker.join();
        }
    }

    @Override
    public long work() {
        if (complete && !aborted && chunks.isEmpty() && !isLogged.getAsBoolean()) {
            return LOG_POLL_MILLIS;
        }
        boolean ends = true;
        try {
            ends = aborted || !write();
            return ends ? Workers.OVER : chunks.isEmpty() && !complete ? Workers.UNTIL_WOKEN : 0;
        } catch (RuntimeException failure) {
            failed(failure);
            return Workers.OVER;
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
            chunks.clear();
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
            for (OpenSession session : sessions) {
                current.session(session.id(), session.timeoutMillis());
            }
        }
        boolean everythingAdded = complete;
        SnapshotChunk next = chunks.poll();
        if (next != null) {
            next.writeTo(current, () -> aborted);
            waitingBytes.addAndGet(-next.bytes());
            announce.run();
        } else if (everythingAdded && isLogged.getAsBoolean()) {
            current.end(digest);
            written();
            return false;
        }
        return true;
    }

    private void written() {
        long took = clock.monotonicMillis() - beganMillis;
        statistics.snapshotMillis().add(took);
        statistics.snapshotWritten(new SnapshotAt(zxid, clock.wallMillis()));
        LOG.info("snapshot of zxid 0x{} written in {} ms", Long.toHexString(zxid), took);
        // Notify before purging: learners may be waiting for this snapshot, and a purge reads whole snapshots.
        announceTaken.run();
        purge();
    }

    /**
     * Deletes old snapshots and logs. A failure wastes disk space but does not affect the new snapshot. While there are
     * fewer valid snapshots than the retention count, the whole log is kept, so that the next startup can recover even
     * if a snapshot has become corrupt.
     */
    private void purge() {
        try {
            int sound = options.retained() > 0 ? readKeptOnes() : 0;
            if (sound > 0) {
                long oldest = storage.snapshots().retain(options.retained());
                if (sound == options.retained()) {
                    storage.log().purgeBefore(oldest + 1);
                }
            }
        } catch (RuntimeException failure) {
            LOG.error("Failed to purge older snapshots or transaction logs; retrying after the next snapshot", failure);
        }
    }

    /**
     * Verifies the snapshots to be retained by reading them. The storage makes the same check before it purges, but
     * only this method's check can be aborted, which matters because the consensus waits for this worker when the
     * leader is lost.
     *
     * @return the number of valid snapshots, or 0 if aborted, in which case purging is left to the next snapshot
     */
    private int readKeptOnes() {
        List<Long> newest = storage.snapshots().zxids();
        int sound = 0;
        for (int i = 0; i < newest.size() && sound < options.retained(); i++) {
            long kept = newest.get(i);
            try {
                if (!read.contains(kept)) {
                    storage.snapshots().read(kept, new Reading());
                    read.add(kept);
                }
                sound++;
            } catch (CancellationException leaderLost) {
                return 0;
            } catch (StorageException damaged) {
                // The purge reports the corrupt snapshot and retains an older snapshot instead.
                LOG.debug("snapshot of zxid 0x{} cannot be read", Long.toHexString(kept), damaged);
            }
        }
        read.retainAll(newest);
        return aborted ? 0 : sound;
    }

    /** A sink that discards its input and throws once the job is aborted. */
    private final class Reading implements SnapshotSink {
        @Override
        public void session(long id, int timeoutMillis) {}

        @Override
        public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
            if (aborted) {
                throw new CancellationException();
            }
        }

        @Override
        public void end(@Nullable Long digest) {}
    }
}
