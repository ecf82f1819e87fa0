package io.zookit.pipeline.snapshot;

import static io.zookit.pipeline.state.ReplicaState.SNAPSHOT_BYTES_PER_NODE;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.snapshotting.SnapshotChunk;
import io.zookit.snapshotting.SnapshotOutput;
import io.zookit.tree.LinkedPath;
import io.zookit.tree.NodeCapture;
import io.zookit.tree.SnapshotWalk;
import io.zookit.wire.LeafRecord;
import java.util.ArrayDeque;
import java.util.List;

/**
 * One traversal of the tree, which passes chunks of znodes to its output. It captures the znodes that it visits, and those that change
 * before it reaches them. Used only by the state thread.
 */
final class SnapshotRun implements NodeCapture {
    /** The number of znodes traversed between two reads of the clock. */
    private static final int STEP_NODES = 64;

    /** The number of chunks queued for the writer at which the traversal pauses. */
    private static final int CHUNKS_WAITING_MAX = 32;

    /** The bytes queued for the writer at which the traversal pauses. */
    private static final int BYTES_WAITING_MAX = 2 << 20;

    private final SnapshotOutput output;
    private final SnapshotWalk walk;
    private final boolean awaited;
    private final long estimatedBytes;
    private final ArrayDeque<SnapshotChunk> pendingChunks = new ArrayDeque<>();
    private SnapshotChunk chunk = new SnapshotChunk();
    private long capturedBytes;

    /** The heap that {@link #pendingChunks} retain. */
    private long pendingBytes;

    /**
     * The value of {@link #pendingBytes} after the last step of the traversal. These bytes do not count as retained,
     * because their znodes are still in the tree.
     */
    private long traversedBytes;

    /** Starts a traversal of the current state. */
    SnapshotRun(ReplicaState state, SnapshotOutput output, boolean awaited) {
        this.output = output;
        this.awaited = awaited;
        this.estimatedBytes = state.snapshotBytes();
        this.walk = state.tree().startWalk(this);
    }

    long zxid() {
        return walk.zxid();
    }

    /** Returns whether a learner or an operator has requested this snapshot. */
    boolean isAwaited() {
        return awaited;
    }

    boolean hasLostOutput() {
        return output.isOver();
    }

    /** Returns whether the traversal must pause. The output schedules a cycle when it has written a chunk. */
    boolean waitsForOutput() {
        return !pendingChunks.isEmpty();
    }

    /** Returns the heap of the old znode versions that wait for the output. */
    long retainedBytes() {
        return pendingBytes - traversedBytes;
    }

    long uncapturedBytes() {
        return Math.max(0, estimatedBytes - capturedBytes);
    }

    double capturedShare() {
        return (double) capturedBytes / estimatedBytes;
    }

    /** Traverses a few znodes. Returns true, and finishes the output, if they were the last. */
    boolean step() {
        if (walk.step(STEP_NODES)) {
            queueChunk();
            pendingChunks.forEach(output::add);
            pendingChunks.clear();
            output.finish();
            return true;
        }
        handOver();
        traversedBytes = pendingBytes;
        return false;
    }

    /** Passes as many chunks to the output as it takes. */
    void handOver() {
        while (!pendingChunks.isEmpty()
                && output.waiting() < CHUNKS_WAITING_MAX
                && output.waitingBytes() < BYTES_WAITING_MAX) {
            SnapshotChunk next = pendingChunks.remove();
            pendingBytes -= next.bytes();
            output.add(next);
        }
    }

    void abort() {
        walk.abort();
        output.abort();
    }

    @Override
    public void node(
            LinkedPath path, byte[] content, int dataOffset, int dataLength, List<Acl> acl, PersistedStat stat) {
        chunk.node(path, content, dataOffset, dataLength, acl, stat);
        captured((long) path.length() + Math.max(0, dataLength) + SNAPSHOT_BYTES_PER_NODE);
    }

    @Override
    public void leaves(LinkedPath parent, List<Acl> acl, byte[] records, int count) {
        chunk.leaves(parent, acl, records, count);
        long prefix = parent.length() == 1 ? 1 : parent.length() + 1;
        captured(records.length + count * (prefix + SNAPSHOT_BYTES_PER_NODE - LeafRecord.HEADER_BYTES));
    }

    private void captured(long bytes) {
        capturedBytes += bytes;
        if (chunk.isFull()) {
            queueChunk();
        }
    }

    private void queueChunk() {
        if (!chunk.isEmpty()) {
            pendingChunks.add(chunk);
            pendingBytes += chunk.bytes();
            chunk = new SnapshotChunk();
        }
    }
}
