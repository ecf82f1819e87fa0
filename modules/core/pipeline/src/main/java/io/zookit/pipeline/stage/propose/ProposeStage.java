package io.zookit.pipeline.stage.propose;

import io.zookit.model.Check;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.model.Zxid;
import io.zookit.monitoring.Statistics;
import io.zookit.operation.Request;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.InFlight;
import io.zookit.pipeline.connection.PendingTxn;
import io.zookit.pipeline.stage.log.RecordRing;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.spi.ServerClock;
import io.zookit.spi.consensus.Consensus;
import io.zookit.tree.PendingTree;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.TxnCodec;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The PROPOSE stage. Assigns a zxid to a transaction, serializes it once, and passes the bytes to the consensus, which
 * sends them unchanged to the log and to the learners.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class ProposeStage {
    private static final int RECORD_BYTES = 1 << 10;

    /** Longer data is copied straight into the finished record, so that the reused writer stays small. */
    private static final int SHARED_BYTES_MIN = 16 << 10;

    private final Consensus consensus;
    private final ReplicaState state;
    private final ServerRole role;
    private final ServerClock clock;
    private final OutstandingProposals proposals;
    private final boolean digest;
    private final RecordRing records;
    private final Statistics statistics;
    private final JuteWriter record = new JuteWriter(RECORD_BYTES, SHARED_BYTES_MIN);

    private Consumer<Txn> listener = _ -> {};

    /**
     * Creates the stage.
     *
     * @param digest whether the tree digest is logged with each transaction
     * @param records buffers the records that the log thread has not yet appended
     */
    public ProposeStage(
            ServerContext server,
            Consensus consensus,
            OutstandingProposals proposals,
            boolean digest,
            RecordRing records) {
        this.state = server.state();
        this.role = server.role();
        this.clock = server.clock();
        this.statistics = server.statistics();
        this.consensus = consensus;
        this.proposals = proposals;
        this.digest = digest;
        this.records = records;
    }

    /** Sets the listener that sees each transaction before the consensus does. Call before the first proposal. */
    public void beforeEachProposal(Consumer<Txn> observer) {
        listener = observer;
    }

    /** Returns the header for the next transaction. Its zxid is not consumed until the transaction is proposed. */
    public TxnHeader nextHeader(long sessionId, int cxid) {
        long lastZxid = proposals.lastZxid();
        long next = Zxid.counter(lastZxid) == Zxid.COUNTER_MAX ? Zxid.of(Zxid.epoch(lastZxid) + 1, 1) : lastZxid + 1;
        // A restore may require a later epoch. A standalone server simply continues in that epoch; an ensemble holds an
        // election.
        next = Math.max(next, Zxid.of(state.pending().requiredEpoch(), 1));
        return new TxnHeader(sessionId, cxid, next, clock.wallMillis());
    }

    /**
     * Proposes a transaction for which no client of this server waits.
     *
     * @param header the result of {@link #nextHeader}
     */
    public void propose(TxnHeader header, Txn txn) {
        propose(header, txn, null, null);
    }

    /**
     * Proposes a transaction.
     *
     * @param header the result of {@link #nextHeader}
     * @param connection the connection that gets the response, or {@code null} for none
     * @param request the request to respond to, or {@code null} if there is none or the transaction creates a
     *     session
     */
    public void propose(TxnHeader header, Txn txn, @Nullable ClientConnection connection, @Nullable Request request) {
        Check.state(role.leads(), "only a leader proposes transactions");
        listener.accept(txn);
        PendingTree pending = state.pending();
        pending.add(header, txn);

        // The format has no digest for a session close without a list.
        boolean hasDigest = digest && !(txn instanceof Txn.Rejected) && !pending.hasDeferredClose();
        TxnCodec.write(record, header, txn, hasDigest ? pending.digest() : null);
        if (connection == null) {
            proposals.addProposed(new PendingTxn(header, txn), record.size());
        } else {
            InFlight.Write write = new InFlight.Write(connection, request, header.cxid());
            proposals.addProposed(write.decide(header, txn), record.size());
            connection.waiting().add(write);
        }
        statistics.countProposal(record.size());
        passToConsensus(header.zxid());
    }

    private void passToConsensus(long zxid) {
        int length = record.size();
        int offset = records.allocate(length);
        if (offset < 0) {
            byte[] encoded = record.toByteArray();
            record.clear();
            consensus.propose(zxid, encoded);
        } else {
            record.copyTo(records.bytes(), offset);
            record.clear();
            consensus.propose(zxid, records.bytes(), offset, length);
        }
    }
}
