package io.zookit.snapshotting;

import io.zookit.model.Acl;
import io.zookit.spi.consensus.StreamedSnapshot;
import io.zookit.spi.storage.SnapshotSink;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A snapshot that goes directly to a learner, because it cannot be stored. Its writer is the thread of the learner's
 * connection. That thread can be blocked in a socket, so nothing ever waits for it.
 *
 * <p>One learner at a time gets such a snapshot. The leader keeps the old state of each znode that changes before it is sent, and delays
 * requests to limit that memory. If the transfer stalls or needs too much memory, the leader aborts it, and the learner reconnects.
 */
public final class LearnerSnapshot extends SnapshotOutput implements StreamedSnapshot {
    private static final Logger LOG = LoggerFactory.getLogger(LearnerSnapshot.class);

    /** The time in which a learner must take a chunk. The tree has one traversal at a time, so other snapshots wait. */
    public static final long STALL_MILLIS_MAX = 15_000;

    private final long zxid;
    private final List<List<Acl>> acls;

    private final Semaphore wakeups = new Semaphore(0);
    private final AtomicBoolean progressed = new AtomicBoolean(true);

    /** Used only by the state thread. */
    private long deadlineMillis = Long.MAX_VALUE;

    public LearnerSnapshot(
            long zxid, List<List<Acl>> acls, long hashSalt, List<OpenSession> sessions, Runnable announce) {
        super(hashSalt, sessions, announce);
        this.zxid = zxid;
        this.acls = acls;
    }

    @Override
    public long zxid() {
        return zxid;
    }

    @Override
    public List<List<Acl>> acls() {
        return acls;
    }

    @Override
    public void read(SnapshotSink sink) throws IOException {
        try {
            writeSessions(sink);
            // An abort discards chunks, so an empty queue alone does not show that everything was written.
            while (writeNext(sink, () -> !isAborted())) {
                if (isAborted()) {
                    throw new IOException("the snapshot was aborted");
                }
                progressed.set(true);
                if (waiting() == 0 && !isComplete()) {
                    wakeups.acquire();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while sending a snapshot");
        } finally {
            close();
        }
    }

    /** Aborts the snapshot if the learner has stopped reading. Called in each cycle of the state thread. */
    public void checkProgress(long nowMillis) {
        if (progressed.getAndSet(false)) {
            deadlineMillis = nowMillis + STALL_MILLIS_MAX;
        } else if (nowMillis >= deadlineMillis && !isOver()) {
            LOG.warn("Snapshot transfer stalled for {} ms; aborting it. The learner will reconnect", STALL_MILLIS_MAX);
            abort();
        }
    }

    /** Returns when {@link #checkProgress} is due at the latest. */
    public long deadlineMillis() {
        return deadlineMillis;
    }

    @Override
    void wake() {
        wakeups.release();
    }

    @Override
    public boolean isOver() {
        return isAborted();
    }

    @Override
    public void close() {
        abort();
        discardChunks();
        announce.run();
    }
}
