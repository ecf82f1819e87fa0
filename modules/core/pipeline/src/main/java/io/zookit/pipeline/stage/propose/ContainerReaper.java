package io.zookit.pipeline.stage.propose;

import io.zookit.model.EphemeralOwner;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.pipeline.setup.ReaperPolicy;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.spi.ServerClock;
import io.zookit.tree.PendingZnode;
import java.util.ArrayDeque;
import java.util.List;

/**
 * Deletes empty container znodes and expired TTL znodes on the leader. A periodic scan inspects a bounded number of
 * znodes per cycle. Each deletion is a transaction initiated by the server, and deletions are rate-limited so that they
 * do not slow down clients.
 *
 * <p><em>Proposal credits</em> limit the number
 * of outstanding writes: each write holds one credit until it is applied.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class ContainerReaper {
    /** The maximum number of znodes inspected per cycle. */
    private static final int SCANNED_PER_CYCLE = 1_000;
    /** The number of znodes awaiting deletion at which the scan pauses. */
    private static final int CANDIDATES_MAX = 10_000;

    private static final long MICROS_PER_MILLI = 1_000;
    private static final long MICROS_PER_MINUTE = 60_000_000;
    /**
     * If deletions fall behind the allowed rate, later deletions run faster to catch up. This is the most lag that they
     * make up.
     */
    private static final long CATCH_UP_MICROS = 1_000_000;

    private final ReplicaState state;
    private final ServerRole role;
    private final OutstandingProposals proposals;
    private final ProposeStage propose;
    private final ServerClock clock;
    private final ReaperPolicy policy;
    private final ArrayDeque<String> candidates = new ArrayDeque<>();
    private int containersLeft;
    private int ttlZnodesLeft;
    private long nextCheckMillis;
    private long nextRemovalMicros;
    private long nowMillis;

    public ContainerReaper(
            ServerContext server, OutstandingProposals proposals, ProposeStage propose, ReaperPolicy policy) {
        this.state = server.state();
        this.role = server.role();
        this.clock = server.clock();
        this.proposals = proposals;
        this.propose = propose;
        this.policy = policy;
    }

    /** Schedules the first scan for one interval after this server begins to lead. */
    public void begin(long millis) {
        nextCheckMillis = millis + policy.checkIntervalMillis();
    }

    /** Abandons the scan when the role ends. The next leader scans again. */
    public void end() {
        candidates.clear();
        containersLeft = 0;
        ttlZnodesLeft = 0;
    }

    /** Runs the part of the scan and the deletions that are due. */
    public void run(long millis) {
        if (!role.leads()) {
            return;
        }
        nowMillis = millis;
        if (isIdle()) {
            if (nowMillis < nextCheckMillis) {
                return;
            }
            nextCheckMillis = nowMillis + policy.checkIntervalMillis();
            nextRemovalMicros = nowMillis * MICROS_PER_MILLI;
            containersLeft = state.tree().containers().size();
            ttlZnodesLeft = state.tree().ttlZnodes().size();
        }
        scan();
        removeCandidates();
    }

    private boolean isIdle() {
        return !isScanning() && candidates.isEmpty();
    }

    private boolean isScanning() {
        return containersLeft > 0 || ttlZnodesLeft > 0;
    }

    /**
     * Scans the lists of container and TTL znodes backwards, so that no remaining znode is missed if the lists change
     * between cycles.
     */
    private void scan() {
        long wallMillis = clock.wallMillis();
        for (int scanned = 0;
                scanned < SCANNED_PER_CYCLE && isScanning() && candidates.size() < CANDIDATES_MAX;
                scanned++) {
            if (containersLeft > 0) {
                containersLeft--;
                addIfExpired(state.tree().containers(), containersLeft, wallMillis);
            } else {
                ttlZnodesLeft--;
                addIfExpired(state.tree().ttlZnodes(), ttlZnodesLeft, wallMillis);
            }
        }
    }

    private void addIfExpired(List<String> paths, int index, long wallMillis) {
        if (index < paths.size()) {
            String path = paths.get(index);
            PendingZnode node = state.tree().find(path);
            if (node != null && isExpired(node, wallMillis)) {
                candidates.add(path);
            }
        }
    }

    private void removeCandidates() {
        long nowMicros = nowMillis * MICROS_PER_MILLI;
        long intervalMicros = MICROS_PER_MINUTE / policy.removedPerMinuteMax();
        while (!candidates.isEmpty() && nowMicros >= nextRemovalMicros && proposals.hasCreditForRemoval()) {
            if (proposeRemoval(candidates.poll())) {
                nextRemovalMicros = Math.max(nextRemovalMicros, nowMicros - CATCH_UP_MICROS) + intervalMicros;
            }
        }
    }

    /** Proposes a deletion after checking the pending state again, since a client may have used the znode by now. */
    private boolean proposeRemoval(String path) {
        TxnHeader header = propose.nextHeader(0, 0);
        PendingZnode node = state.pending().find(path);
        if (node == null || !isExpired(node, header.timeMillis())) {
            return false;
        }
        propose.propose(header, new Txn.Delete(OpCode.DELETE_CONTAINER, path));
        return true;
    }

    private boolean isExpired(PendingZnode node, long wallMillis) {
        if (node.childCount() > 0 || node.isEphemeral()) {
            return false;
        }
        long owner = node.ephemeralOwner();
        long unchangedMillis = wallMillis - node.mtime();
        if (owner == EphemeralOwner.CONTAINER) {
            boolean everUsed = node.cversion() > 0;
            return everUsed || (policy.neverUsedMillisMax() > 0 && unchangedMillis > policy.neverUsedMillisMax());
        }
        return EphemeralOwner.isTtl(owner) && unchangedMillis > EphemeralOwner.ttlMillis(owner);
    }

    /**
     * Returns when this component next has work, in milliseconds of the monotonic clock, or {@link Long#MAX_VALUE} if
     * it has none. Deletions that wait for credits are not included, because the commit that returns a credit triggers
     * a cycle.
     */
    public long nextDeadlineMillis(long millis) {
        if (!role.leads()) {
            return Long.MAX_VALUE;
        }
        if (isScanning() && candidates.size() < CANDIDATES_MAX) {
            return nowMillis;
        }
        if (!candidates.isEmpty()) {
            return proposals.hasCreditForRemoval()
                    ? (nextRemovalMicros + MICROS_PER_MILLI - 1) / MICROS_PER_MILLI
                    : Long.MAX_VALUE;
        }
        boolean nothingToSweep =
                state.tree().containers().isEmpty() && state.tree().ttlZnodes().isEmpty();
        return nothingToSweep ? Long.MAX_VALUE : nextCheckMillis;
    }
}
