package io.zookit.snapshotting;

import io.zookit.spi.storage.SnapshotSink;
import io.zookit.wire.BlockContent;
import io.zookit.wire.BlockEncoder;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The destination of one snapshot. The state thread queues chunks of captured znodes, and one other thread, the
 * <em>writer</em>, passes them to a sink.
 */
public abstract sealed class SnapshotOutput permits SnapshotWriteJob, LearnerSnapshot {
    private final long hashSalt;
    private final List<OpenSession> sessions;

    /** Schedules a cycle of the state thread. */
    final Runnable announce;

    private final LinkedBlockingQueue<SnapshotChunk> chunks = new LinkedBlockingQueue<>();
    private final AtomicLong waitingBytes = new AtomicLong();
    private volatile @Nullable Long digest;
    private volatile boolean complete;
    private volatile boolean aborted;

    /** Used only by the writer. */
    private @Nullable BlockEncoder blocks;

    /** A session as stored in the snapshot. */
    public record OpenSession(long id, int timeoutMillis) {}

    /**
     * Creates the output.
     *
     * @param announce schedules a cycle of the state thread
     */
    SnapshotOutput(long hashSalt, List<OpenSession> sessions, Runnable announce) {
        this.hashSalt = hashSalt;
        this.sessions = sessions;
        this.announce = announce;
    }

    /** Wakes the writer. */
    abstract void wake();

    /** Returns whether the output has ended, successfully or not. */
    public abstract boolean isOver();

    /** Sets the digest of the tree at the snapshot's zxid. */
    public void digest(@Nullable Long value) {
        digest = value;
    }

    /** Queues a chunk for writing. */
    public void add(SnapshotChunk chunk) {
        waitingBytes.addAndGet(chunk.bytes());
        chunks.add(chunk);
        wake();
    }

    /** Returns the number of queued chunks. */
    public int waiting() {
        return chunks.size();
    }

    /** Returns the heap that the chunks retain until they are written. */
    public long waitingBytes() {
        return waitingBytes.get();
    }

    /** Signals that all chunks have been queued. */
    public void finish() {
        complete = true;
        wake();
    }

    /** Aborts the snapshot. */
    public void abort() {
        aborted = true;
        wake();
    }

    boolean isComplete() {
        return complete;
    }

    boolean isAborted() {
        return aborted;
    }

    /** Writes what precedes the znodes. */
    void writeSessions(SnapshotSink sink) {
        blocks = sink.acceptsBlocks() ? new BlockEncoder(hashSalt, sink::block) : null;
        for (OpenSession session : sessions) {
            sink.session(session.id(), session.timeoutMillis());
        }
    }

    /**
     * Writes the next chunk, if there is one, or else the end, if all chunks are written and {@code mayEnd} allows it.
     *
     * @return false once the end is written
     */
    boolean writeNext(SnapshotSink sink, BooleanSupplier mayEnd) {
        boolean everythingAdded = complete;
        SnapshotChunk next = chunks.poll();
        if (next != null) {
            next.writeTo(blocks == null ? records(sink) : blocks, () -> aborted);
            waitingBytes.addAndGet(-next.bytes());
            announce.run();
        } else if (everythingAdded && mayEnd.getAsBoolean()) {
            if (blocks != null) {
                blocks.flush();
            }
            sink.end(digest);
            return false;
        }
        return true;
    }

    /** Checks for an abort before each record, because every leaf repeats the path of its parent. */
    private BlockContent records(SnapshotSink target) {
        return (path, data, acl, stat) -> {
            if (!aborted) {
                target.node(path, data, acl, stat);
            }
        };
    }

    /** Releases the unwritten chunks. Thread-safe. */
    public void discardChunks() {
        chunks.clear();
    }

    /** Releases the encoder's buffer. Called by the writer when it has ended. */
    void discardEncoder() {
        blocks = null;
    }
}
