package io.zookit.replication;

import io.zookit.snapshotformat.SnapshotStream;
import io.zookit.spi.consensus.StreamedSnapshot;
import io.zookit.wire.QuorumMessage;
import java.io.IOException;

/** Sends a snapshot from the replica's memory. The learner receives the same format as from a {@link SnapshotSender}. */
final class StreamedSnapshotSender implements Outgoing {
    private final StreamedSnapshot snapshot;
    private final StorageBridge bridge;
    private final long link;
    private final boolean blocks;

    /**
     * Creates the transfer.
     *
     * @param link the learner's link id
     * @param blocks whether the learner accepts a block transfer
     */
    StreamedSnapshotSender(StreamedSnapshot snapshot, StorageBridge bridge, long link, boolean blocks) {
        this.snapshot = snapshot;
        this.bridge = bridge;
        this.link = link;
        this.blocks = blocks;
    }

    /** Writes the whole snapshot. */
    @Override
    public boolean writeNext(TransferOutput out) throws IOException {
        long zxid = snapshot.zxid();
        out.write(new QuorumMessage.Snap(zxid));
        SnapshotStream.writeStreamed(snapshot, blocks, out.raw());
        bridge.report(node -> node.snapshotSent(link, zxid));
        return false;
    }

    @Override
    public void close() {
        snapshot.close();
    }
}
