package io.zookit.spi.storage;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Receives the content of a snapshot: all sessions, then all znodes with parents before their children, then the end
 * marker. A snapshot store uses this interface both to write and to read snapshots, so a snapshot can be copied by
 * reading it from one store directly into the writer of another.
 */
public interface SnapshotSink {
    /**
     * Receives a session.
     *
     * @param id the session id
     * @param timeoutMillis the negotiated session timeout
     */
    void session(long id, int timeoutMillis);

    /**
     * Receives a znode.
     *
     * @param path the full path; {@code /} for the root
     * @param data the data from position to limit, or {@code null} for none; valid only during the call
     * @param acl the ACL; equal lists are often the same object
     * @param stat the stored metadata
     */
    void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat);

    /**
     * Returns whether the znodes may be passed to {@link #block} instead of {@link #node}. A snapshot uses only one of
     * the two methods, and every sink must accept {@link #node}. The result must not change.
     */
    default boolean acceptsBlocks() {
        return false;
    }

    /**
     * Receives the next block of znodes, in an encoding that the server writes and loads much faster than single
     * znodes. A store keeps the blocks unchanged and in order, and detects their corruption. When it reads them into a
     * sink that does not accept blocks, it decodes them.
     *
     * @param block the block from position to limit; valid only during the call
     */
    default void block(ByteBuffer block) {
        throw new UnsupportedOperationException("this snapshot sink does not accept blocks");
    }

    /**
     * Marks the snapshot as fuzzy: another server implementation may have modified the state while writing the
     * snapshot, so the snapshot does not correspond to a single zxid. Replaying the log from the snapshot's zxid up to
     * the given zxid makes the state consistent. Called before {@link #end}. Snapshots that Zookit takes are never
     * fuzzy.
     *
     * @param zxid the newest transaction whose effects the snapshot may partly contain
     */
    default void mayHoldLater(long zxid) {}

    /**
     * Marks the end of a complete snapshot.
     *
     * @param digest the digest of the tree (digest version 2), or {@code null} if it is unknown
     */
    void end(@Nullable Long digest);

    /** Returns a sink that ignores the content, and runs a task for each znode or block. Blocks are not decoded. */
    static SnapshotSink discarding(Runnable progress) {
        return new SnapshotSink() {
            @Override
            public void session(long id, int timeoutMillis) {}

            @Override
            public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
                progress.run();
            }

            @Override
            public boolean acceptsBlocks() {
                return true;
            }

            @Override
            public void block(ByteBuffer block) {
                progress.run();
            }

            @Override
            public void end(@Nullable Long digest) {}
        };
    }
}
