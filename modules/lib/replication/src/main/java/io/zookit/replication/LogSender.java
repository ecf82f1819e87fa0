package io.zookit.replication;

import io.zookit.model.Zxid;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.wire.QuorumMessage;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams a range of the transaction log to a learner, each transaction as a PROPOSAL and a COMMIT. An Apache ZooKeeper
 * learner buffers transactions until it knows that they are committed. This class therefore
 * notifies the Zab state machine each time it has sent as much as a learner should buffer.
 */
final class LogSender implements Outgoing {
    private static final Logger LOG = LoggerFactory.getLogger(LogSender.class);

    private final TransactionLog log;
    private final StoredHistory history;
    private final StorageBridge bridge;
    private final long link;
    private final long throughZxid;
    private final long longLogBytes;
    private long previous;
    private long unreportedBytes;
    private @Nullable LogReader reader;

    /**
     * Creates the transfer.
     *
     * @param link the learner's link id
     * @param afterZxid the last zxid that the learner has
     * @param throughZxid the last zxid to send
     * @param longLogBytes the number of bytes that a learner is expected to buffer
     */
    LogSender(
            TransactionLog log,
            StoredHistory history,
            StorageBridge bridge,
            long link,
            long afterZxid,
            long throughZxid,
            long longLogBytes) {
        this.longLogBytes = longLogBytes;
        this.log = log;
        this.history = history;
        this.bridge = bridge;
        this.link = link;
        this.throughZxid = throughZxid;
        this.previous = afterZxid;
    }

    /** Writes one transaction. */
    @Override
    public boolean writeNext(TransferOutput out) throws IOException {
        if (previous >= throughZxid) {
            bridge.report(node -> node.logSent(link));
            return false;
        }
        QuorumMessage.Proposal next = next();
        if (next == null) {
            // The record was purged during the transfer. Report the log's new start to the Zab node before the learner
            // reconnects.
            long after = history.afterZxid();
            bridge.report(node -> node.purged(after));
            throw new IOException(
                    "the log does not contain the transactions after " + Zxid.text(previous) + " any more");
        }
        out.write(next);
        out.write(new QuorumMessage.Commit(next.zxid()));
        previous = next.zxid();
        unreportedBytes += next.txn().length;
        if (unreportedBytes > longLogBytes) {
            unreportedBytes = 0;
            bridge.report(node -> node.logIsLong(link, next.zxid()));
        }
        return true;
    }

    /** Returns the direct successor of the previous transaction, or {@code null} if the log does not have it. */
    private QuorumMessage.@Nullable Proposal next() throws IOException {
        try {
            LogReader from = reader;
            if (from == null) {
                from = log.read(previous);
                reader = from;
            }
            if (!from.next() || from.zxid() > throughZxid || !history.isNext(from.zxid(), previous)) {
                return null;
            }
            byte[] record = new byte[from.record().remaining()];
            from.record().get(record);
            return new QuorumMessage.Proposal(from.zxid(), record);
        } catch (StorageException e) {
            LOG.error("Cannot send the log after zxid {} to a learner: {}", Zxid.text(previous), e.getMessage());
            bridge.report(node -> node.logIsUnreadable(link));
            if (e.isDamage()) {
                // A leader without a quorum cannot take a new snapshot, but its stored one may cover the damage.
                long snapshotZxid = history.newestSnapshot();
                bridge.report(node -> node.purged(snapshotZxid));
            }
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        if (reader != null) {
            reader.close();
        }
    }
}
