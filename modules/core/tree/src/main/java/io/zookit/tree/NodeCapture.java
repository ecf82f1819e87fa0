package io.zookit.tree;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.wire.BlockContent;
import io.zookit.wire.LeafRecord;
import io.zookit.wire.Leaves;
import java.nio.ByteBuffer;
import java.util.List;

/** Receives the znodes of a {@link SnapshotWalk}. Called on the thread that owns the tree; must not modify the tree. */
@FunctionalInterface
public interface NodeCapture {
    /**
     * Receives a znode in the state it had when the walk started. A parent is always passed before its children.
     *
     * @param path the path; to queue a znode, keep this object and not its string
     * @param content the array that holds the data; never modified afterward, so any thread may keep and read it
     * @param dataOffset the offset of the data in {@code content}
     * @param dataLength the length of the data, or -1 if the data is null
     * @param acl the ACL; equal ACLs are the same object
     * @param stat the persisted stat
     */
    void node(LinkedPath path, byte[] content, int dataOffset, int dataLength, List<Acl> acl, PersistedStat stat);

    /**
     * Receives packed leaves that have the same parent and ACL. By default, passes each to {@link #node}.
     *
     * @param records consecutive {@link LeafRecord}s that fill the array, which is never modified afterward
     */
    default void leaves(LinkedPath parent, List<Acl> acl, byte[] records, int count) {
        for (int at = 0; at < records.length; at += LeafRecord.length(records, at)) {
            node(
                    parent.child(records, at + LeafRecord.HEADER_BYTES, LeafRecord.nameLength(records, at)),
                    records,
                    LeafRecord.dataOffset(records, at),
                    LeafRecord.dataLength(records, at),
                    acl,
                    LeafRecord.stat(records, at));
        }
    }

    /** Returns a capture that passes everything on at once, with full paths. */
    static NodeCapture into(BlockContent target) {
        return new NodeCapture() {
            @Override
            public void node(
                    LinkedPath path,
                    byte[] content,
                    int dataOffset,
                    int dataLength,
                    List<Acl> acl,
                    PersistedStat stat) {
                ByteBuffer data = dataLength < 0 ? null : ByteBuffer.wrap(content, dataOffset, dataLength);
                target.node(path.toString(), data, acl, stat);
            }

            @Override
            public void leaves(LinkedPath parent, List<Acl> acl, byte[] records, int count) {
                target.leaves(new Leaves(parent == LinkedPath.ROOT ? "" : parent.toString(), acl, records, count));
            }
        };
    }
}
