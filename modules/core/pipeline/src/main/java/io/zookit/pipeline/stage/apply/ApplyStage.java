package io.zookit.pipeline.stage.apply;

import io.zookit.model.Acl;
import io.zookit.model.Permissions;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.monitoring.audit.AuditLog;
import io.zookit.monitoring.metrics.MetricRegistry;
import io.zookit.monitoring.metrics.NamespaceCounters;
import io.zookit.monitoring.metrics.Summary;
import io.zookit.operation.Caller;
import io.zookit.operation.EventAccess;
import io.zookit.pipeline.connection.PendingTxn;
import io.zookit.pipeline.stage.propose.OutstandingProposals;
import io.zookit.pipeline.stage.reply.ResponseSequencer;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ZxidOrder;
import io.zookit.spi.ServerClock;
import io.zookit.tree.TreeListener;
import io.zookit.watch.WatchEventType;
import io.zookit.watch.WatchTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The APPLY stage. Applies committed transactions to the state in zxid order. Watch events are written before any
 * response that could reveal the change.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class ApplyStage {
    /** The number of transactions on single znodes after which the clock is read. */
    private static final int CLOCK_INTERVAL = 16;

    private final ReplicaState state;
    private final ServerClock clock;
    private final NamespaceCounters writtenBytes;
    private final OutstandingProposals proposals;
    private final ResponseSequencer responses;
    private final Listener listener;
    private final WatchTrigger trigger;
    private final DigestLog digests;
    private final AuditLog audit;

    /** Receives each transaction after it has changed the tree, and before its response is written. */
    @FunctionalInterface
    public interface Listener {
        /** @param wallMillis when the server began to apply the batch of this transaction */
        void applied(PendingTxn write, long wallMillis);
    }

    public ApplyStage(
            ServerContext server,
            OutstandingProposals proposals,
            ResponseSequencer responses,
            Listener listener,
            EventAccess access,
            DigestLog digests,
            AuditLog audit) {
        this.state = server.state();

        this.clock = server.clock();
        this.writtenBytes = server.metrics().register(new NamespaceCounters("write_per_namespace"));
        this.proposals = proposals;
        this.responses = responses;
        this.listener = listener;
        this.trigger = new WatchTrigger(state.watches(), access, server.metrics());
        this.digests = digests;
        this.audit = audit;
    }

    /** Applies all proposed transactions up to and including the given zxid. */
    public void applyUpTo(long committed) {
        applyUpTo(committed, Long.MAX_VALUE);
    }

    /**
     * Applies proposed transactions up to and including the given zxid, but stops soon after a deadline if the
     * remaining ones fit into memory.
     *
     * @param endNanos the deadline on the monotonic clock
     * @return whether the deadline has stopped the work
     */
    public boolean applyUpTo(long committed, long endNanos) {
        if (committed <= state.tree().lastZxid()) {
            return false;
        }
        long wallMillis = clock.wallMillis();
        boolean stopped = false;
        PendingTxn next;
        for (int count = 1; !stopped && (next = proposals.pollCommitted(committed)) != null; count++) {
            apply(next, wallMillis);
            boolean mayBeLarge = next.txn() instanceof Txn.Multi || next.txn() instanceof Txn.CloseSession;
            stopped = (mayBeLarge || count % CLOCK_INTERVAL == 0)
                    && clock.monotonicNanos() >= endNanos
                    && !proposals.exceedMemory();
        }
        state.pending().applied(state.tree().lastZxid());
        responses.releaseBarriers();
        return stopped;
    }

    private void apply(PendingTxn write, long wallMillis) {
        TxnHeader header = write.header();
        Txn txn = write.txn();
        // The tree itself accepts any zxid, because recovery replays transactions over a fuzzy snapshot.
        ZxidOrder.checkFollows("apply", header.zxid(), state.tree().lastZxid());
        responses.respondAheadOf(write);
        trigger.begin(header.zxid());
        if (txn instanceof Txn.CloseSession && audit.isOn()) {
            audit.sessionEnds(header.sessionId(), state.tree().ephemerals(header.sessionId()));
        }
        state.history().applying(header);
        write.outcome(state.pending().apply(header, txn, trigger));
        state.history().applied(header, txn, write.recordBytes(), write.outcome());
        countWritten(txn);
        digests.applied(header.zxid(), state.tree());
        listener.applied(write, wallMillis);
        if (write.connection() != null) {
            responses.release(write.connection());
        }
    }

    private void countWritten(Txn txn) {
        switch (txn) {
            case Txn.Create create -> countWritten(create.path(), create.data());
            case Txn.SetData set -> countWritten(set.path(), set.data());
            case Txn.Delete delete -> countWritten(delete.path(), null);
            case Txn.Multi multi when !multi.isRejected() -> multi.parts().forEach(this::countWritten);
            case Txn.Multi _, Txn.SetAcl _, Txn.Check _, Txn.CreateSession _, Txn.CloseSession _, Txn.Rejected _ -> {}
        }
    }

    private void countWritten(String path, byte @Nullable [] data) {
        writtenBytes.add(path, path.length() + (data == null ? 0 : data.length));
    }

    /** Turns tree changes into watch events for the watchers that have read permission. */
    private static final class WatchTrigger implements TreeListener {
        private final WatchTable<Caller> watches;
        private final EventAccess access;
        private final Summary createdWatches;
        private final Summary deletedWatches;
        private final Summary changedWatches;
        private final Summary childrenWatches;
        private long zxid;
        private int triggered;
        private int triggeredOnChildren;

        WatchTrigger(WatchTable<Caller> watches, EventAccess access, MetricRegistry metrics) {
            this.watches = watches;
            this.access = access;
            this.createdWatches = metrics.summary("node_created_watch_count");
            this.deletedWatches = metrics.summary("node_deleted_watch_count");
            this.changedWatches = metrics.summary("node_changed_watch_count");
            this.childrenWatches = metrics.summary("node_children_watch_count");
        }

        void begin(long changeZxid) {
            zxid = changeZxid;
            access.reset();
        }

        @Override
        public void created(String path, List<Acl> acl, String parentPath, List<Acl> parentAcl) {
            if (watches.watchCount() > 0) {
                watches.fireCreated(
                        path,
                        parentPath,
                        (who, type, at, ofParent) -> deliver(who, type, at, ofParent ? parentAcl : acl));
                recordWatchCounts(createdWatches);
            }
        }

        @Override
        public void deleted(String path, List<Acl> acl, String parentPath, List<Acl> parentAcl) {
            if (watches.watchCount() > 0) {
                watches.fireDeleted(
                        path,
                        parentPath,
                        (who, type, at, ofParent) -> deliver(who, type, at, ofParent ? parentAcl : acl));
                recordWatchCounts(deletedWatches);
            }
        }

        @Override
        public void dataChanged(String path, List<Acl> acl) {
            if (watches.watchCount() > 0) {
                watches.fireDataChanged(path, (who, type, at, ofParent) -> deliver(who, type, at, acl));
                recordWatchCounts(changedWatches);
            }
        }

        /** Records in the metrics how many watches one change has triggered. */
        private void recordWatchCounts(Summary summary) {
            if (triggered > 0) {
                summary.add(triggered);
                triggered = 0;
            }
            if (triggeredOnChildren > 0) {
                childrenWatches.add(triggeredOnChildren);
                triggeredOnChildren = 0;
            }
        }

        private void deliver(Caller who, WatchEventType type, String path, List<Acl> acl) {
            if (type == WatchEventType.NODE_CHILDREN_CHANGED) {
                triggeredOnChildren++;
            } else {
                triggered++;
            }
            if (access.allows(path, acl, Permissions.READ, who.identities())) {
                who.event(type, path, zxid);
            } else {
                access.denied(who, type, path, acl);
            }
        }
    }
}
