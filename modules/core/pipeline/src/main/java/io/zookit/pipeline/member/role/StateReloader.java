package io.zookit.pipeline.member.role;

import io.zookit.pipeline.member.digest.LeaderDigests;
import io.zookit.pipeline.member.forward.RequestForwarder;
import io.zookit.pipeline.member.peer.ConfigNodeUpdater;
import io.zookit.pipeline.member.state.MemberContext;
import io.zookit.pipeline.snapshot.SessionRecovery;
import io.zookit.pipeline.snapshot.Snapshots;
import io.zookit.pipeline.stage.commit.CommitStage;
import io.zookit.pipeline.stage.propose.OutstandingProposals;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.session.SessionTable;
import io.zookit.snapshotting.Recovery;
import io.zookit.spi.consensus.ConsensusEvent;
import io.zookit.spi.consensus.EnsembleConsensus;
import io.zookit.tree.DataTree;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reloads the state from the storage after synchronization with a leader has truncated the log or installed a snapshot.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class StateReloader {
    private static final Logger LOG = LoggerFactory.getLogger(StateReloader.class);

    private final ReplicaState state;
    private final EnsembleConsensus consensus;
    private final RequestForwarder forwarder;
    private final RoleTransitions roles;
    private final LeaderDigests digests;
    private final OutstandingProposals proposals;
    private final CommitStage commit;
    private final ConfigNodeUpdater configNode;
    private final Snapshots snapshots;
    private final Supplier<Recovery.Recovered<SessionRecovery>> recovery;

    /**
     * Creates the reloader.
     *
     * @param recovery rebuilds the state from the storage
     */
    public StateReloader(
            MemberContext server,
            RequestForwarder forwarder,
            RoleTransitions roles,
            LeaderDigests digests,
            OutstandingProposals proposals,
            CommitStage commit,
            ConfigNodeUpdater configNode,
            Snapshots snapshots,
            Supplier<Recovery.Recovered<SessionRecovery>> recovery) {
        this.state = server.state();
        this.consensus = server.ensemble();
        this.forwarder = forwarder;
        this.roles = roles;
        this.digests = digests;
        this.proposals = proposals;
        this.commit = commit;
        this.configNode = configNode;
        this.snapshots = snapshots;
        this.recovery = recovery;
    }

    /**
     * Removes the transactions after a zxid. The state contains some of them only if it was recovered from the log, so
     * a member that has been serving keeps its state and its clients.
     */
    public void truncated(long lastZxid) {
        if (state.tree().lastZxid() > lastZxid) {
            reload();
        } else {
            forwarder.discardProposalsAfter(lastZxid);
            snapshots.logTruncated();
            consensus.handle(new ConsensusEvent.StateReloaded());
        }
    }

    /** Rebuilds the state from the newest snapshot and the log. */
    public void reload() {
        roles.prepareForReload();
        // Release the old state first, because the heap may not hold both.
        state.replace(new DataTree(state.tree().options()), new SessionTable<>());
        state.history().reset(state.tree());
        Recovery.Recovered<SessionRecovery> recovered = recovery.get();
        state.replace(recovered.tree(), recovered.sessions().table());

        digests.comparison().restart(recovered.inStep(), recovered.mismatchZxid());
        configNode.stateReplaced();
        proposals.restart(recovered.lastZxid());
        commit.restart(recovered.lastZxid());
        snapshots.recoveredBlocks(recovered.fromBlocks());
        snapshots.restart(recovered.replayed(), recovered.replayedBytes());
        LOG.info("Reloaded the state from storage: {}", recovered.text());
        consensus.handle(new ConsensusEvent.StateReloaded());
    }
}
