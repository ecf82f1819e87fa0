package io.zookit.pipeline.operator;

import io.zookit.model.Txn;
import io.zookit.monitoring.Inspection;
import io.zookit.monitoring.metrics.Summary;
import io.zookit.operation.CloseSessionOperation;
import io.zookit.operation.SnapshotPermissions;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.memory.monitor.HeapMonitor;
import io.zookit.pipeline.stage.log.DiskSpaceMonitor;
import io.zookit.pipeline.stage.propose.OutstandingProposals;
import io.zookit.pipeline.stage.propose.ProposeStage;
import io.zookit.session.Session;
import io.zookit.session.SessionEvent;
import io.zookit.snapshotting.SnapshotTree;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.tree.DataTree;
import io.zookit.tree.TreeOptions;
import io.zookit.tree.TreeReplacement;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the data of a standalone server, or of the ensemble that this server leads, with the data of a snapshot. The
 * changes are made through ordinary transactions, so they reach every member and are as crash-safe as other writes. The
 * calling thread drives the restore, and the state thread does the work in tasks of bounded length.
 *
 * <p><em>Proposal credits</em> limit the number of outstanding writes: each write holds one credit until it is applied.
 */
public final class SnapshotRestorer {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotRestorer.class);
    /** The maximum number of znode comparisons in one task of the state thread. */
    private static final int COMPARISONS_PER_TASK = 2_000;
    /** The maximum number of passes. One pass restores, one verifies, and the others undo concurrent client writes. */
    private static final int PASSES_MAX = 5;

    private final Inspection inspection;
    private final PipelineFacts facts;
    private final OutstandingProposals proposals;
    private final ProposeStage propose;
    private final HeapMonitor heap;
    private final MemoryAccount memory;
    private final DiskSpaceMonitor diskSpace;
    private final Summary restoreMillis;
    private final AtomicLong failures = new AtomicLong();

    public SnapshotRestorer(
            Inspection inspection,
            PipelineFacts facts,
            OutstandingProposals proposals,
            ProposeStage propose,
            HeapMonitor heap,
            MemoryAccount memory,
            DiskSpaceMonitor diskSpace) {
        this.inspection = inspection;
        this.facts = facts;
        this.proposals = proposals;
        this.propose = propose;
        this.heap = heap;
        this.memory = memory;
        this.diskSpace = diskSpace;
        this.restoreMillis = facts.server().metrics().summary("restore_time");
        facts.server().metrics().gauge("restore_error_count", failures::get);
    }

    long restore(Consumer<SnapshotSink> content, SnapshotPermissions permissions) {
        long beganMillis = facts.server().clock().monotonicMillis();
        try {
            long zxid = replace(content, permissions);
            long tookMillis = facts.server().clock().monotonicMillis() - beganMillis;
            restoreMillis.add(tookMillis);
            LOG.info("Restored the data from the snapshot in {} ms, at zxid 0x{}", tookMillis, Long.toHexString(zxid));
            return zxid;
        } catch (RuntimeException failure) {
            failures.incrementAndGet();
            LOG.warn("Failed to restore the data from a snapshot: {}", failure.getMessage());
            throw failure;
        }
    }

    /**
     * Returns the most heap that a snapshot's tree may use if it is to be restored. The snapshot must stay within the
     * data limit, and must fit into the heap together with the live tree. The live tree has its current size at the
     * start of the restore, and the snapshot's size at the end of the restore.
     */
    private long snapshotBytesMax() {
        long liveBytes = heap.usedBytes();
        long bytesForBothTrees = liveBytes + memory.freeBytes();
        // The first term is the bound at the start of the restore, and the second term is the bound at its end.
        long heapBoundBytes = Math.min(bytesForBothTrees - liveBytes, bytesForBothTrees / 2);
        // Compare the growth of the data, because adding to the headroom overflows if there is no data limit.
        long growthBytesMax = Math.min(heapBoundBytes - liveBytes, heap.headroomBytes());
        return liveBytes + growthBytesMax;
    }

    private long replace(Consumer<SnapshotSink> content, SnapshotPermissions permissions) {
        TreeOptions options = new TreeOptions(false, facts.options().extendedTypes());
        long bytesMax = inspection.callOnStateThread(() -> {
            requireLead();
            return snapshotBytesMax();
        });
        SnapshotTree loading = new SnapshotTree(
                new DataTree(options), facts.options().limits().sizes().heap().layout(), bytesMax);
        LOG.info("Receiving a snapshot to restore");
        content.accept(loading);
        DataTree wanted = loading.finish();
        LOG.info("Restoring {} znodes from a snapshot; closing all sessions", wanted.nodeCount());
        Deque<Long> sessions = new ArrayDeque<>();
        inspection.callOnStateThread(() -> {
            facts.state().sessions().forEach(session -> sessions.add(session.id()));
            return true;
        });
        drive(() -> endSessions(sessions));
        for (int pass = 0; pass < PASSES_MAX; pass++) {
            TreeReplacement replacement = new TreeReplacement(wanted);
            drive(() -> replacement.work(
                    facts.state().tree(),
                    facts.state().pending(),
                    COMPARISONS_PER_TASK,
                    proposals::hasCredit,
                    txn -> proposeIfPermitted(txn, permissions, wanted)));
            long zxid = awaitApplied();
            if (replacement.changes() == 0) {
                return zxid;
            }
        }
        throw new ServerBusyException(
                "clients wrote to this server during the restore, so the data is a mix of their writes and"
                        + " the snapshot. Block client access and restore again");
    }

    /** Runs a step on the state thread repeatedly until it returns false. */
    private void drive(BooleanSupplier step) {
        boolean more = true;
        while (more) {
            more = inspection.callOnStateThread(() -> {
                requireLead();
                return step.getAsBoolean();
            });
            if (more && !inspection.callOnStateThread(() -> proposals.hasCredit())) {
                Inspection.pause();
            }
        }
    }

    private void requireLead() {
        if (!facts.role().leads()) {
            throw new ServerBusyException(
                    "a restore must run on the leader, which replicates the data to every member; the mode"
                            + " of this server is: "
                            + facts.mode());
        }
        if (diskSpace.isLow()) {
            throw new ServerBusyException("not enough free disk space to restore");
        }
    }

    /**
     * Proposes closing sessions as if they had expired, while credits last. Returns whether any sessions remain to be
     * closed.
     */
    private boolean endSessions(Deque<Long> sessions) {
        while (!sessions.isEmpty() && proposals.hasCredit()) {
            long id = sessions.remove();
            Session<ClientConnection> session = facts.state().sessions().find(id);
            if (session != null && !session.isClosing()) {
                session.on(SessionEvent.CLOSE_REQUESTED);
                propose(id, CloseSessionOperation.end(facts.state().pending(), id));
            }
        }
        return !sessions.isEmpty();
    }

    private void proposeIfPermitted(Txn txn, SnapshotPermissions permissions, DataTree wanted) {
        if (!permissions.mayPropose(txn, facts.state().pending(), wanted)) {
            throw new ServerBusyException(
                    "a client has protected a znode during the restore, so the data is only partly restored."
                            + " Block client access and restore again as the superuser");
        }
        propose(0, txn);
    }

    private void propose(long sessionId, Txn txn) {
        try {
            propose.propose(propose.nextHeader(sessionId, 0), txn);
        } catch (RuntimeException bug) {
            // An exception would fail only the query. The pending state may have changed, so the server must stop.
            throw new AssertionError("a restore has violated an invariant of the write path", bug);
        }
    }

    /** Waits until all transactions proposed so far are applied, and returns the zxid of the last one. */
    private long awaitApplied() {
        long last = inspection.callOnStateThread(() -> proposals.lastZxid());
        while (inspection.callOnStateThread(() -> {
            requireLead();
            return proposals.isInFlight(last);
        })) {
            Inspection.pause();
        }
        return last;
    }
}
