package io.zookit.replication;

import io.zookit.model.ZnodePath;
import io.zookit.model.Zxid;
import io.zookit.snapshotformat.SnapshotDecoder;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.wire.MembershipFormatException;
import io.zookit.wire.WireFormatException;
import io.zookit.zab.ZabNode;
import io.zookit.zab.membership.Membership;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a leader's snapshot to the storage. The snapshot is durable when {@link #end} returns. If the transfer stops
 * before then, the storage is unchanged. The snapshot may be fuzzy, that is, contain the effects of some later
 * transactions. The leader sends those transactions again, and replaying them is harmless.
 *
 * <p>A learner that has data loads the snapshot from its storage afterward. It keeps its old znodes until then, and
 * releases them before it loads the new ones, because its heap may not hold both.
 */
final class SnapshotReceiver implements Incoming {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotReceiver.class);

    private final StoredHistory history;
    private final StorageBridge bridge;
    private final TransferLink link;
    private final long zxid;
    private final SnapshotDecoder decoder = new SnapshotDecoder(Long.MAX_VALUE, this::missingAcl);
    private final Set<Long> missingAcls = new HashSet<>();
    private @Nullable SnapshotWriter writer;
    private @Nullable SnapshotInspector inspector;
    private String failureReason = "the connection was closed";
    private boolean storageFailed;

    /**
     * Creates the receiver.
     *
     * @param link the link to the leader
     * @param zxid the snapshot contains at least all transactions up to this zxid
     */
    SnapshotReceiver(StoredHistory history, StorageBridge bridge, TransferLink link, long zxid) {
        this.history = history;
        this.bridge = bridge;
        this.link = link;
        this.zxid = zxid;
    }

    @Override
    public boolean take(ByteBuffer arrived) throws IOException {
        try {
            SnapshotInspector sink = sink();
            if (!decoder.readTransfer(arrived, sink)) {
                return false;
            }
            rejectEmptySnapshot(sink);
            LOG.info("Received snapshot at zxid {} as {}", Zxid.text(zxid), sink.hasBlocks() ? "blocks" : "records");
            storeMembership(membersIn(sink.config()));
            return true;
        } catch (IOException e) {
            failureReason = String.valueOf(e.getMessage());
            throw e;
        } catch (WireFormatException e) {
            failureReason = "a block is malformed: " + e.getMessage();
            throw new IOException(failureReason, e);
        } catch (RuntimeException e) {
            throw failure(e);
        }
    }

    /** Returns the sink for the received content. The first call creates the snapshot in the storage. */
    private SnapshotInspector sink() {
        SnapshotInspector sink = inspector;
        if (sink == null) {
            history.deleteSnapshotsAfter(zxid);
            SnapshotWriter newWriter = bridge.beginSnapshot(zxid);
            writer = newWriter;
            sink = new SnapshotInspector(newWriter, () -> {});
            inspector = sink;
        }
        return sink;
    }

    private void rejectEmptySnapshot(SnapshotInspector written) throws IOException {
        if (!written.hasWrites() && history.hasWrittenZnodes()) {
            // The leader has lost its data. It does not implement the commit floor, so this server must reject the
            // snapshot itself.
            bridge.report(ZabNode::snapshotWithoutData);
            throw new IOException("the snapshot contains no client data, but this server has client data");
        }
    }

    /**
     * Stores the snapshot's membership, and waits for the earlier writes of values, before the snapshot becomes durable. A crash may
     * occur in between.
     */
    private void storeMembership(@Nullable Membership members) {
        bridge.settle(members == null ? node -> {} : node -> node.snapshotMembers(members), link::proceed);
    }

    /** Parses the config znode. Invalid content, which only a direct write by a superuser can produce, is ignored. */
    static @Nullable Membership membersIn(byte @Nullable [] data) {
        try {
            return data == null || data.length == 0 ? null : Membership.parse(data);
        } catch (MembershipFormatException e) {
            LOG.warn(
                    "{} in the leader's snapshot is not a valid membership ({}); using the membership from the leader's"
                            + " other messages",
                    ZnodePath.CONFIG,
                    e.getMessage());
            return null;
        }
    }

    private void missingAcl(String path, long number) {
        if (missingAcls.add(number)) {
            LOG.warn(
                    "In the leader's snapshot, {} refers to the missing ACL {}. Only the superuser can access this znode"
                            + " unless a later transaction sets its ACL",
                    path,
                    number);
        }
    }

    @Override
    public void end() throws IOException {
        try {
            SnapshotWriter openWriter = writer;
            if (openWriter != null) {
                openWriter.end(decoder.digest());
                openWriter.close();
                writer = null;
            }
        } catch (RuntimeException e) {
            throw failure(e);
        }
        bridge.install(zxid, inspector == null || inspector.hasWrites());
    }

    private IOException failure(RuntimeException e) {
        storageFailed = true;
        bridge.failed(e);
        return new IOException("cannot store the leader's snapshot", e);
    }

    @Override
    public void abandoned() {
        try {
            if (writer != null) {
                writer.close();
            }
        } catch (RuntimeException e) {
            storageFailed = true;
            bridge.failed(e);
        }
        if (!storageFailed) {
            LOG.warn("Failed to receive the leader's snapshot at zxid {}: {}", Zxid.text(zxid), failureReason);
            bridge.report(ZabNode::snapshotAbandoned);
        }
    }
}
