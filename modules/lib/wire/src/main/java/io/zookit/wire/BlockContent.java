package io.zookit.wire;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Receives the content of snapshot blocks, parents before their children. An implementation of {@link #node} alone
 * receives every znode, so {@code sink::node} turns blocks into the records of a snapshot sink.
 */
@FunctionalInterface
public interface BlockContent {
    /** Receives the salt by whose hashes siblings are ordered, before any znode. The order affects only speed. */
    default void hashSalt(long salt) {}

    /**
     * Receives a znode.
     *
     * @param data the data from position to limit, or {@code null} for none; valid only during the call
     */
    void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat);

    /** Receives several leaves at once. By default, passes each to {@link #node}. */
    default void leaves(Leaves leaves) {
        byte[] records = leaves.records();
        for (int at = 0; at < records.length; at += LeafRecord.length(records, at)) {
            int length = LeafRecord.dataLength(records, at);
            ByteBuffer data = length < 0 ? null : ByteBuffer.wrap(records, LeafRecord.dataOffset(records, at), length);
            node(leaves.path(at), data, leaves.acl(), LeafRecord.stat(records, at));
        }
    }
}
