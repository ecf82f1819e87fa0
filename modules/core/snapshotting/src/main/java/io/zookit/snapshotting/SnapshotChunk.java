package io.zookit.snapshotting;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.tree.LinkedPath;
import io.zookit.tree.NodeCapture;
import io.zookit.wire.BlockContent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A batch of znodes that the state thread captures and the snapshot thread writes. It holds references to the znode
 * data, not copies, and builds each full path only while writing it, so its size does not depend on path lengths.
 */
public final class SnapshotChunk implements NodeCapture {
    /** The number of znodes in a full chunk. */
    static final int NODES = 512;

    /** The retained bytes at which a chunk is full, however few znodes it has. */
    private static final int BYTES_MAX = 512 << 10;

    /** The heap of a captured znode without its data: the record, the stat, the path link and an array header. */
    private static final int NODE_BYTES = 176;

    /** A value of this size may occupy up to twice as much of the heap, because the collector divides the heap into regions. */
    private static final int LARGE_VALUE_BYTES = 256 << 10;

    /** The calls that this chunk has received. */
    private final List<Consumer<NodeCapture>> calls = new ArrayList<>();

    private int nodes;
    private long bytes;

    /** Creates an empty chunk. */
    public SnapshotChunk() {}

    @Override
    public void node(
            LinkedPath path, byte[] content, int dataOffset, int dataLength, List<Acl> acl, PersistedStat stat) {
        calls.add(target -> target.node(path, content, dataOffset, dataLength, acl, stat));
        nodes++;
        bytes += NODE_BYTES + (long) content.length * (content.length < LARGE_VALUE_BYTES ? 1 : 2);
    }

    @Override
    public void leaves(LinkedPath parent, List<Acl> acl, byte[] records, int count) {
        calls.add(target -> target.leaves(parent, acl, records, count));
        nodes += count;
        bytes += NODE_BYTES + records.length;
    }

    /** Returns the heap that this chunk retains if all its znodes are changed or deleted. */
    public long bytes() {
        return bytes;
    }

    public boolean isFull() {
        return nodes >= NODES || bytes >= BYTES_MAX;
    }

    public boolean isEmpty() {
        return calls.isEmpty();
    }

    /**
     * Writes the znodes to a target.
     *
     * @param aborted checked between znodes, because a chunk with long paths or large data takes long to write
     */
    public void writeTo(BlockContent target, BooleanSupplier aborted) {
        NodeCapture capture = NodeCapture.into(target);
        for (int i = 0; i < calls.size() && !aborted.getAsBoolean(); i++) {
            calls.get(i).accept(capture);
        }
    }
}
