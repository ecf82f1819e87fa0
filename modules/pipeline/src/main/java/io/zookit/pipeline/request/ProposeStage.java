package io.zookit.pipeline.request;

import io.zookit.model.Check;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.model.Zxid;
import io.zookit.monitoring.Statistics;
import io.zookit.operation.Request;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.InFlight;
import io.zookit.pipeline.log.Logged;
import io.zookit.pipeline.log.RecordRing;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.spi.ServerClock;
import io.zookit.spi.consensus.Consensus;
import io.zookit.tree.PendingTree;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.TxnCodec;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * PROPOSE: gives a transaction its zxid, writes it down once and hands these bytes to the consensus; they go to the log and to
 * learners as they are. Runs on the owner of the state.
 */
public final class ProposeStage {
    private static final int RECORD_BYTES = 1 << 10;
    /** The part of all credits that requests leave to the removal of what has had its time. */
    private static final int REMOVALS_SHARE = 32;

    private final Consensus consensus;
    private final ReplicaState state;
    private final ServerRole role;
    private final ServerClock clock;
    private final int creditsMax;
    private final int requestCreditsMax;
    private final boolean digest;
    private final Logged logged;
    private final RecordRing records;
    private final Statistics statistics;
    private final JuteWriter record = new JuteWriter(RECORD_BYTES);
    private final ArrayDeque<InFlight> proposed = new ArrayDeque<>();
    private int away;
    private long lastZxid;

    /**
     * @param creditsMax transactions that may be proposed, or asked for elsewhere, and not applied
     * @param digest whether the tree's digest is logged
     * @param logged counts what goes to the log
     * @param records where records lie that the log thread has not taken yet
     * @param lastZxid the newest zxid in the recovered log
     */
    public ProposeStage(
            ServerContext server,
            Consensus consensus,
            int creditsMax,
            boolean digest,
            Logged logged,
            RecordRing records,
            long lastZxid) {
        this.state = server.state();
        this.role = server.role();
        this.clock = server.clock();
        this.statistics = server.statistics();
        this.consensus = consensus;
        this.creditsMax = creditsMax;
        this.requestCreditsMax = creditsMax - creditsMax / REMOVALS_SHARE;
        this.digest = digest;
        this.logged = logged;
        this.records = records;
        this.lastZxid = lastZxid;
    }

    /**
     * Whether a request may become another transaction. Checked before each, so that the log ring always has room. Without a role
     * none does, while what the last one has left may wait in the log for long.
     */
    public boolean hasCredit() {
        return proposed.size() + away < requestCreditsMax || !role.serves();
    }

    /**
     * The same for the end of a session that was silent for too long, and of a container or TTL znode. Requests leave some credits to them:
     * otherwise clients that always have more to write would keep the locks of dead ones.
     */
    public boolean hasCreditForRemoval() {
        return proposed.size() + away < creditsMax;
    }

    /**
     * Counts requests that another server is to make transactions of.
     *
     * @param more how many have left; negative when they have come back, or no client waits for them any more
     */
    public void away(int more) {
        away += more;
    }

    /** The zxid of the newest proposal. */
    public long lastZxid() {
        return lastZxid;
    }

    /** Transactions proposed and not applied yet, in zxid order. */
    public Queue<InFlight> proposed() {
        return proposed;
    }

    /** Whether a transaction was proposed and not applied yet. */
    public boolean isInFlight(long zxid) {
        for (InFlight write : proposed) {
            if (write.header().zxid() == zxid) {
                return true;
            }
        }
        return false;
    }

    /** Returns the zxid of the newest transaction of a session that is proposed and not yet applied, or 0 if there is none. */
    public long newestInFlight(long sessionId) {
        for (Iterator<InFlight> writes = proposed.descendingIterator(); writes.hasNext(); ) {
            TxnHeader header = writes.next().header();
            if (header.sessionId() == sessionId) {
                return header.zxid();
            }
        }
        return 0;
    }

    /** The header of the next transaction. Nothing is used up until it is proposed. */
    public TxnHeader nextHeader(long sessionId, int cxid) {
        long next = Zxid.counter(lastZxid) == Zxid.COUNTER_MAX ? Zxid.of(Zxid.epoch(lastZxid) + 1, 1) : lastZxid + 1;
        // A restore may require a later epoch. A standalone server simply continues there; an ensemble holds an
        // election.
        next = Math.max(next, Zxid.of(state.pending().requiredEpoch(), 1));
        return new TxnHeader(sessionId, cxid, next, clock.wallMillis());
    }

    /**
     * Proposes a transaction that no client here waits for.
     *
     * @param header from {@link #nextHeader}
     */
    public void propose(TxnHeader header, Txn txn) {
        propose(header, txn, null, null);
    }

    /**
     * Proposes a transaction.
     *
     * @param header from {@link #nextHeader}
     * @param connection who gets the reply; {@code null} for none
     * @param request what is answered; {@code null} for none, and for the beginning of a session
     */
    public void propose(TxnHeader header, Txn txn, @Nullable ClientConnection connection, @Nullable Request request) {
        PendingTree pending = state.pending();
        pending.add(header, txn);
        lastZxid = header.zxid();
        record.clear();
        TxnCodec.write(record, header, txn, digest && !(txn instanceof Txn.Rejected) ? pending.digest() : null);
        InFlight write = InFlight.write(connection, request, header, txn);
        proposed.add(write);
        if (connection != null) {
            connection.waiting().add(write);
        }
        logged.add(record.size());
        statistics.countProposal(record.size());
        hand(header.zxid());
    }

    private void hand(long zxid) {
        int offset = records.room(record.size());
        if (offset < 0) {
            consensus.propose(zxid, record.toByteArray());
        } else {
            record.copyTo(records.bytes(), offset);
            consensus.propose(zxid, records.bytes(), offset, record.size());
        }
    }

    /**
     * Takes in a transaction that another server has proposed, on its way to the log.
     *
     * @param recordBytes what it takes there
     */
    public void proposedElsewhere(InFlight write, int recordBytes) {
        lastZxid = write.header().zxid();
        proposed.add(write);
        logged.add(recordBytes);
    }

    /** This server begins to lead: its transactions are those of a new epoch. */
    public void beginEpoch(long epoch) {
        Check.state(proposed.isEmpty(), "an epoch begins with everything before it applied");
        lastZxid = Zxid.of(epoch, 0);
    }

    /**
     * A role ends. What has gone to the log may still be committed. No server has the rest.
     *
     * @param loggedZxid the newest zxid that went to the log
     */
    public void endEpoch(long loggedZxid) {
        for (Iterator<InFlight> writes = proposed.iterator(); writes.hasNext(); ) {
            InFlight write = writes.next();
            if (write.readyZxid() > loggedZxid) {
                writes.remove();
                lose(write);
            }
        }
        lastZxid = loggedZxid;
        state.pending().clear();
    }

    /** From now on it is like one that another server is to decide, and has not. */
    private void lose(InFlight write) {
        write.lost();
        ClientConnection connection = write.connection();
        if (connection != null) {
            connection.away().add(write);
            away++;
        }
    }

    /** The state was built anew, and nothing is in flight. */
    public void restart(long recoveredZxid) {
        proposed.clear();
        lastZxid = recoveredZxid;
    }
}
