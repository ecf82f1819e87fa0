package io.zookit.replication;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.model.Zxid;
import io.zookit.snapshotformat.SnapshotStream;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.StorageException;
import io.zookit.wire.QuorumMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends a snapshot to a learner: a SNAP packet followed by the state. */
final class SnapshotSender implements Outgoing {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotSender.class);

    private final SnapshotStore snapshots;
    private final StorageBridge bridge;
    private final long link;
    private final long zxid;
    private final boolean blocks;
    private final LongConsumer damaged;
    private boolean written;

    /**
     * Creates the transfer.
     *
     * @param link the learner's link id
     * @param zxid the zxid of a stored snapshot, or 0 for the initial state
     * @param blocks whether the learner accepts a block transfer
     * @param damaged is called on the event loop if the snapshot cannot be read
     */
    SnapshotSender(
            SnapshotStore snapshots, StorageBridge bridge, long link, long zxid, boolean blocks, LongConsumer damaged) {
        this.snapshots = snapshots;
        this.bridge = bridge;
        this.link = link;
        this.zxid = zxid;
        this.blocks = blocks;
        this.damaged = damaged;
    }

    /** Writes the whole snapshot in the first call, and reports its completion in the second. */
    @Override
    public boolean writeNext(TransferOutput out) throws IOException {
        if (written) {
            bridge.report(node -> node.snapshotSent(link, zxid));
            return false;
        }
        out.write(new QuorumMessage.Snap(zxid));
        try {
            SnapshotStream.writeTransfer(
                    zxid == 0 ? SnapshotSender::initialState : sink -> snapshots.read(zxid, sink), blocks, out.raw());
        } catch (StorageException e) {
            // The snapshot is corrupt or on an unreadable part of the disk, so a retry would fail too.
            LOG.error(
                    "Cannot send the snapshot at zxid {}; using another snapshot: {}", Zxid.text(zxid), e.getMessage());
            bridge.report(node -> damaged.accept(zxid));
            throw new IOException("the snapshot cannot be read", e);
        }
        written = true;
        return true;
    }

    /** Writes the initial state of every server, on which a log that starts at the first transaction is replayed. */
    static void initialState(SnapshotSink sink) {
        ByteBuffer empty = ByteBuffer.allocate(0);
        PersistedStat unchanged = new PersistedStat(0, 0, 0, 0, 0, 0, 0, 0, 0);
        sink.node("/", empty, Acl.OPEN_UNSAFE, unchanged);
        sink.node("/zookeeper", empty, Acl.OPEN_UNSAFE, unchanged);
        sink.node("/zookeeper/config", empty, Acl.READ_UNSAFE, new PersistedStat(0, 0, 0, 0, 0, 0, -1, 0, 0));
        sink.node("/zookeeper/quota", empty, Acl.OPEN_UNSAFE, unchanged);
    }

    @Override
    public void close() {
        // No resource stays open between calls.
    }
}
