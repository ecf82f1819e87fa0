package io.zookit.spi.consensus;

import io.zookit.model.Acl;
import io.zookit.spi.storage.SnapshotSink;
import java.io.IOException;
import java.util.List;

/**
 * A snapshot that is read from the replica's memory instead of its storage. It is exactly the committed state at one
 * zxid, and can be read once, on any thread. The replica aborts it if the role ends or the reader is too slow.
 */
public interface StreamedSnapshot extends AutoCloseable {
    /** Returns the zxid of the state. */
    long zxid();

    /** Returns the distinct ACLs of the znodes, which ZooKeeper's format needs before the first znode. */
    List<List<Acl>> acls();

    /**
     * Passes the snapshot to a sink, as blocks if the sink accepts them. Waits for the replica, so it must not be
     * called on a thread that drives the replica. Exceptions of the sink are propagated.
     *
     * @throws IOException if the snapshot was aborted; the sink has then not received its end
     */
    void read(SnapshotSink sink) throws IOException;

    /** Releases the snapshot, whether or not it was read. Idempotent. */
    @Override
    void close();
}
