package io.zookit.zab.tracker;

import io.zookit.model.Zxid;
import io.zookit.wire.QuorumMessage;
import io.zookit.zab.driver.ObserverLimits;
import io.zookit.zab.driver.ZabEffects;
import io.zookit.zab.driver.ZabSettings;
import io.zookit.zab.membership.Membership;
import io.zookit.zab.storage.LocalLog;
import io.zookit.zab.storage.RecentLog;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Sends the leader's history to learners according to a {@link SyncPlan}, followed by NEWLEADER. The learner then
 * receives live proposals. No transaction is skipped in between, because the last part of the history is selected, sent
 * and recorded in a single step.
 */
public final class Synchronization {
    private final ZabSettings settings;
    private final ZabEffects effects;
    private final LocalLog log;
    private final MembershipTracker members;
    private final PeerHistories peers;
    private final Learners learners;
    private final BroadcastState broadcast;

    /**
     * The lowest acceptable snapshot zxid, by server id. The value is kept across reconnects, because taking a large
     * snapshot can outlast the learner's timeout. When the learner reconnects, that snapshot is still recent enough,
     * since the learner has acknowledged nothing in between.
     */
    private final Map<Long, Long> minSnapshotZxids = new HashMap<>();

    /** The ids of the servers that need a snapshot because the part of the log that they lack was too large or unreadable. */
    private final Set<Long> needSnapshot = new HashSet<>();

    public Synchronization(
            ZabSettings settings,
            ZabEffects effects,
            LocalLog log,
            MembershipTracker members,
            PeerHistories peers,
            Learners learners,
            BroadcastState broadcast) {
        this.settings = settings;
        this.effects = effects;
        this.log = log;
        this.members = members;
        this.peers = peers;
        this.learners = learners;
        this.broadcast = broadcast;
    }

    /** Starts synchronizing a learner that has accepted the epoch, unless it is an observer that must wait for others. */
    public void begin(Learner learner) {
        long committed = broadcast.committedZxid();
        long logMax = needSnapshot.contains(learner.serverId())
                ? 0
                : settings.limits().logSyncTransactionsMax();
        SyncPlan plan = SyncPlan.of(
                learner.lastZxid(),
                learner.currentEpoch(),
                log.history().upTo(committed),
                log.recent().afterZxid(),
                // Until a quorum has the history, send the log regardless of its length: no newer snapshot can be taken
                // yet, and the quorum may need this learner.
                broadcast.hasBegun() ? logMax : SyncPlan.WHOLE_LOG);
        if (peers.endsInsideUnsharedRun(learner)) {
            if (broadcast.hasBegun()) {
                plan = SyncPlan.snapshot(learner.lastZxid() + 1, log.history().upTo(committed), logMax);
            } else if (!learner.supportsSessionFencing() && offerStoredSnapshot(learner)) {
                return;
            }
        } else if (plan.truncate() && needsSnapshotToRollBack(learner, committed)) {
            if (broadcast.hasBegun() || !members.isVoter(learner.serverId())) {
                plan = SyncPlan.snapshot(learner.lastZxid(), log.history().upTo(committed), logMax);
            } else if (offerStoredSnapshot(learner)) {
                return;
            }
        }
        boolean snapshot = plan.source() == SyncPlan.Source.SNAPSHOT;
        if (snapshot && learner.isNew() && broadcast.hasBegun()) {
            plan = plan.forNewLearner(broadcast.epoch(), log.history().upTo(committed), logMax);
        }
        if (learner.isObserver() && isAtLimit(snapshot)) {
            learner.throttle();
            return;
        }
        learner.startSync(snapshot);
        if (snapshot) {
            learner.step(Learner.Step.STREAMING);
            // The snapshot must include the committed transactions that the learner already has, even though the
            // learner has acknowledged none of them to this leader.
            long shared = Math.min(learner.lastZxid(), committed);
            long minZxid = Math.max(shared, minSnapshotZxids.merge(learner.serverId(), plan.fromZxid(), Math::min));
            effects.sendSnapshot(learner.link(), minZxid, learner.supportsBlockTransfer());
            return;
        }
        learner.send(plan.truncate() ? new QuorumMessage.Trunc(plan.fromZxid()) : new QuorumMessage.Diff(committed));
        continueAfter(learner, plan.fromZxid());
    }

    /**
     * Returns whether a diverged learner gets a snapshot instead of TRUNC. An Apache ZooKeeper member that wins an
     * election writes a snapshot of its uncommitted transactions, and reloads that snapshot after TRUNC. Only a snapshot
     * of a later epoch supersedes it. Such a member offers no protocol extension.
     */
    private boolean needsSnapshotToRollBack(Learner learner, long committedZxid) {
        return !learner.supportsSessionFencing() && Zxid.epoch(committedZxid) > Zxid.epoch(learner.lastZxid());
    }

    /**
     * Sends the stored snapshot, however old, to a diverged voter that the quorum may need. The snapshot may lack
     * transactions that the voter has acknowledged. That is safe, because a quorum without this voter has started a
     * later epoch with them. Apache ZooKeeper applies the snapshot and the log after it in memory, and saves the result
     * at NEWLEADER. A voter that runs Zookit is truncated instead.
     */
    private boolean offerStoredSnapshot(Learner learner) {
        if (!peers.runsApache(learner.serverId())) {
            return false;
        }
        learner.startSync(true);
        learner.step(Learner.Step.STREAMING);
        effects.sendSnapshot(learner.link(), log.history().afterZxid(), learner.supportsBlockTransfer());
        return true;
    }

    private boolean isAtLimit(boolean snapshot) {
        ObserverLimits limits = settings.observerLimits();
        return learners.synchronizing(snapshot) >= (snapshot ? limits.snapshotSyncsMax() : limits.diffSyncsMax());
    }

    /** Starts synchronizing the observers that are waiting for others, in the order in which they connected. */
    public void resumeThrottled() {
        for (Learner learner : learners.copy()) {
            if (learner.isThrottled()) {
                begin(learner);
            }
        }
    }

    /** Continues after a snapshot has been sent. */
    public void snapshotSent(long link, long zxid) {
        Learner learner = learners.get(link);
        if (learner != null && learner.step() == Learner.Step.STREAMING) {
            continueAfter(learner, zxid);
        }
    }

    /** Continues after a part of the on-disk log has been sent. */
    public void logSent(long link) {
        Learner learner = learners.get(link);
        if (learner != null && learner.step() == Learner.Step.STREAMING) {
            continueAfter(learner, learner.streamedThrough());
        }
    }

    /** Handles a transfer of the log that has exceeded what a learner should buffer. */
    public void logIsLong(long link, long zxid) {
        Learner learner = learners.get(link);
        // Once a learner has received a commit of this epoch, it applies transactions instead of buffering them.
        if (learner != null && learner.step() == Learner.Step.STREAMING && Zxid.epoch(zxid) != broadcast.epoch()) {
            retryWithSnapshot(learner, "is too far behind to synchronize from the log");
        }
    }

    /** Handles a transfer that has failed because the log cannot be read. */
    public void logIsUnreadable(long link) {
        Learner learner = learners.get(link);
        if (learner != null && learner.step() == Learner.Step.STREAMING) {
            retryWithSnapshot(learner, "needs a part of the log that cannot be read");
        }
    }

    /** Drops a learner that cannot use the log. It gets a snapshot of the whole history when it reconnects. */
    private void retryWithSnapshot(Learner learner, String reason) {
        if (broadcast.hasBegun()) {
            needSnapshot.add(learner.serverId());
            minSnapshotZxids.remove(learner.serverId());
            learners.drop(learner, reason + "; it gets a snapshot when it reconnects");
        }
    }

    /**
     * Sends the transactions after a zxid and then NEWLEADER. If some of the transactions are no longer in memory,
     * first streams the on-disk log.
     */
    private void continueAfter(Learner learner, long zxid) {
        RecentLog recent = log.recent();
        if (zxid >= recent.afterZxid()) {
            sendFromMemory(learner, recent, zxid);
        } else if (zxid >= log.history().afterZxid()) {
            // Stream only the locally durable part of the log. Later transactions may already be committed by a quorum
            // of other servers without being durable here. Those transactions are sent from memory afterwards.
            long through = Math.min(broadcast.committedZxid(), log.durableZxid());
            learner.stream(through);
            effects.sendLog(learner.link(), zxid, through);
        } else {
            learners.drop(
                    learner,
                    "needs what follows zxid " + Zxid.text(zxid) + ", but those transactions are no longer in the log");
        }
    }

    /**
     * Sends the committed transactions with their COMMITs, the uncommitted ones to followers only, and then NEWLEADER.
     */
    private void sendFromMemory(Learner learner, RecentLog recent, long zxid) {
        long committed = broadcast.committedZxid();
        for (int i = recent.indexAfter(zxid); i < recent.size(); i++) {
            long next = recent.zxid(i);
            if (next > committed && learner.isObserver()) {
                break;
            }
            learner.send(new QuorumMessage.Proposal(next, recent.record(i)), recent.record(i).length);
            if (next <= committed) {
                learner.send(new QuorumMessage.Commit(next));
            }
        }
        // Choose the membership for NEWLEADER. During broadcast, a pending reconfiguration is sent as an ordinary
        // proposal instead. A reconfiguration in the initial history takes effect together with that history.
        Membership membership = broadcast.hasBegun() ? members.active() : members.newest();
        byte[] config = membership.text().getBytes(StandardCharsets.UTF_8);
        learner.send(new QuorumMessage.NewLeader(broadcast.epoch(), config));
        minSnapshotZxids.remove(learner.serverId());
        needSnapshot.remove(learner.serverId());
        learner.sent(Math.max(committed, Zxid.of(broadcast.epoch(), 0)));
        learners.restartTimeout(learner);
    }
}
