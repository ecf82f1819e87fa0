package io.zookit.member;

import io.zookit.integrity.DataRepair;
import io.zookit.member.digest.ComparisonRequests;
import io.zookit.member.digest.DivergenceMonitor;
import io.zookit.member.digest.LeaderDigests;
import io.zookit.member.forward.RequestForwarder;
import io.zookit.member.largewrite.LargeWritePermit;
import io.zookit.member.peer.AuthorizationSupport;
import io.zookit.member.peer.ConfigNodeUpdater;
import io.zookit.member.peer.DigestReports;
import io.zookit.member.peer.ExtensionSupport;
import io.zookit.member.peer.MemberMailbox;
import io.zookit.member.peer.SharedSettings;
import io.zookit.member.peer.StatusAttributes;
import io.zookit.member.peer.StoredVoterLimits;
import io.zookit.member.peer.VoterBudgets;
import io.zookit.member.role.ElectionHistory;
import io.zookit.member.role.ReadOnlyMode;
import io.zookit.member.role.RoleTransitions;
import io.zookit.member.role.StateReloader;
import io.zookit.member.role.WaitReport;
import io.zookit.member.secret.PasswordRollback;
import io.zookit.member.secret.SecretDistribution;
import io.zookit.member.secret.StoredSecret;
import io.zookit.member.session.ConnectionRetention;
import io.zookit.member.session.MemberSessions;
import io.zookit.member.session.SessionLeases;
import io.zookit.member.session.SessionOwners;
import io.zookit.member.state.EnsembleOptions;
import io.zookit.member.state.MemberAttributes;
import io.zookit.member.state.MemberChannel;
import io.zookit.member.state.MemberContext;
import io.zookit.member.state.MemberRole;
import io.zookit.member.state.MoveLog;
import io.zookit.member.write.LeaderRequestHandler;
import io.zookit.member.write.LearnerRequestQueue;
import io.zookit.monitoring.ConsensusMetrics;
import io.zookit.operation.Extensions;
import io.zookit.operation.MemberControl;
import io.zookit.operation.Operations;
import io.zookit.pipeline.PipelineCore;
import io.zookit.pipeline.connection.PendingTxn;
import io.zookit.pipeline.session.ConnectResponder;
import io.zookit.pipeline.session.SessionTracker;
import io.zookit.pipeline.setup.ConsensusHooks;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.snapshot.SessionRecovery;
import io.zookit.pipeline.snapshot.StateLoader;
import io.zookit.pipeline.stage.apply.ApplyStage;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.pipeline.thread.TimedTask;
import io.zookit.session.EnsemblePasswords;
import io.zookit.session.SessionIds;
import io.zookit.snapshotting.Recovery;
import io.zookit.spi.consensus.ConsensusEvent;
import io.zookit.spi.consensus.EnsembleConsensus;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Builds the components of an ensemble member on a {@link PipelineCore}, each after those that it calls. {@link MemberPipeline} runs them. */
public final class Member {
    public final MemberPipeline pipeline;
    public final MemberRole role;
    public final EnsembleConsensus consensus;
    public final MemberAttributes attributes;
    public final ConfigNodeUpdater configNode;
    public final MemberMailbox mailbox;
    public final VoterBudgets voters;
    public final SharedSettings sharedSettings;
    public final SessionOwners owners;
    public final SessionLeases leases;
    public final ConnectResponder responder;
    public final LeaderDigests digests;
    public final RoleTransitions roles;
    public final ElectionHistory elections;
    public final WaitReport waitReport;

    /** Absent on a shadow, whose sessions are its own. */
    public final @Nullable SecretDistribution secret;

    final MemberChannel channel;
    final RequestForwarder forwarder;
    final LeaderRequestHandler leader;
    final ApplyStage apply;
    final ReadOnlyMode readOnly;
    final StateReloader reloader;
    final ConsensusMetrics consensusMetrics;

    private final PipelineCore core;
    final ExtensionSupport extensions;
    private final MemberSessions sessions;
    final ConnectionRetention retention;

    final LargeWritePermit largeWrites;
    private final CommitLatency commitLatency;
    final TimedTask divergence;

    /**
     * Builds the components without starting them.
     *
     * @param core has a {@link #newRole}, an {@link EnsembleConsensus}, and the {@link #hooks} of that consensus
     * @param moves the history of the core's state
     */
    public Member(
            PipelineCore core,
            EnsembleOptions options,
            StateLoader loader,
            Recovery.Recovered<SessionRecovery> recovered,
            MoveLog moves) {
        this.core = core;
        PipelineParts parts = core.parts;
        role = (MemberRole) core.server.role();
        consensus = (EnsembleConsensus) parts.consensus();
        MemberContext server =
                new MemberContext(core.server.state(), role, parts.clock(), core.server.metrics(), consensus);
        long serverId = core.options.runtime().serverId();

        channel = new MemberChannel(server);
        attributes = new MemberAttributes(consensus::publishAttributes);
        if (!moves.checksMoves()) {
            StatusAttributes.publishRefusesMoves(attributes);
        }
        AuthorizationSupport authorization =
                new AuthorizationSupport(parts.authorizers().keySet(), attributes);
        sharedSettings = new SharedSettings(options.sharedSettings(), attributes);
        extensions = new ExtensionSupport(core::newExtensions, role, attributes, authorization);
        configNode = new ConfigNodeUpdater(server.state(), core.proposals, server.clock());
        voters = new VoterBudgets(
                server,
                serverId,
                attributes,
                core.dataLimit,
                configNode::text,
                new StoredVoterLimits(parts.storage().values(), core.bookkeeping::add));
        mailbox = new MemberMailbox(server, channel, attributes, serverId);
        largeWrites = new LargeWritePermit(server, channel, core.memory, serverId);
        secret = parts.passwords() instanceof EnsemblePasswords passwords
                ? new SecretDistribution(
                        server,
                        serverId,
                        channel,
                        attributes,
                        configNode,
                        passwords,
                        new StoredSecret(parts.storage(), core.bookkeeping, core.tasks, server.clock()),
                        new PasswordRollback(server, passwords, core.server.connections(), core.replies))
                : null;

        SessionIds ids = parts.sessionIds();
        forwarder = new RequestForwarder(server, core.proposals, core.responses, ids);
        owners = new SessionOwners(
                server, options.sessionScope(), ids, parts.expiry(), core.proposals, core.propose, core.replies, moves);
        leases = new SessionLeases(server, channel, owners, core.runQueue);
        SessionTracker tracker = core.newTracker(leases);
        responder = core.newResponder(tracker);
        sessions = new MemberSessions(
                server, options, ids, parts.passwords(), responder, tracker, owners, forwarder, leases, core.replies);
        retention = new ConnectionRetention(
                server,
                options,
                core.server.connections(),
                sessions,
                forwarder,
                core.proposals,
                core.responses,
                core.runQueue,
                core.replies,
                moves);

        leader = new LeaderRequestHandler(
                server,
                core.proposals,
                core.propose,
                core.prepare,
                owners,
                new Operations(MemberControl.NONE, extensions.extensions()),
                new LearnerRequestQueue(core.memory, core.violations));
        digests = new LeaderDigests(
                core.options.digest(), recovered.inStep(), difference -> DigestReports.publish(attributes, difference));
        digests.comparison().restart(recovered.inStep(), recovered.mismatchZxid());
        server.metrics().gauge("digest_mismatches_count", digests.comparison()::mismatches);
        server.metrics().gauge("digest_differs", () -> LeaderDigests.MISMATCH.equals(digestStatus()) ? 1 : 0);
        commitLatency = new CommitLatency(server.metrics());
        apply = core.newApplyStage(this::applied);

        readOnly = new ReadOnlyMode(role, options.readOnlyAfterMillis());
        roles = new RoleTransitions(
                server, apply, core.proposals, forwarder, leader, channel, sessions, retention, core.reaper, readOnly);
        reloader = new StateReloader(
                server,
                forwarder,
                roles,
                digests,
                core.proposals,
                core.commit,
                configNode,
                core.snapshots,
                loader::load);
        elections = new ElectionHistory(serverId, server.clock());
        waitReport = new WaitReport(parts.repair(), server.clock());
        DataRepair repair = parts.repair();
        if (!repair.state().isTrusted()) {
            roles.dataIncomplete();
        }
        divergence = core.options.digest() && repair.options().isMember()
                ? new DivergenceMonitor(
                        server,
                        serverId,
                        attributes,
                        digests,
                        repair,
                        configNode,
                        roles::dataIncomplete,
                        new ComparisonRequests(server, channel))
                : nowMillis -> {};
        consensusMetrics = server.metrics().register(new ConsensusMetrics());
        pipeline = new MemberPipeline(core, this, loader.preloader());
    }

    /** Returns the role for the context of a member. */
    public static ServerRole newRole() {
        return new MemberRole();
    }

    /** Returns what the pipeline core of a member needs from its consensus. */
    public static ConsensusHooks hooks(EnsembleConsensus consensus, EnsembleOptions options) {
        return new ConsensusHooks(
                consensus::changeMembers,
                () -> consensus.handle(new ConsensusEvent.SnapshotTaken()),
                options.logSlotsMin());
    }

    private void applied(PendingTxn write, long wallMillis) {
        commitLatency.add(wallMillis - write.header().timeMillis(), role.leads());
        digests.applied(write, core.server.state().tree());
        sessions.applied(write.header(), write.txn(), write.connection());
    }

    /** Publishes the bound client addresses to the other members. Call once the pipeline has started. */
    public void publishClientAddresses(Optional<String> secureHost) {
        core.tasks.addAndSchedule(() -> {
            InetSocketAddress secure = core.port.secure().orElse(null);
            InetSocketAddress plain = core.port.bound().equals(secure) ? null : core.port.bound();
            StatusAttributes.publish(attributes, plain, secure, secureHost);
        });
    }

    /** Returns whether the leader logs reconnects and checks conditional moves. Call only on the state thread. */
    public boolean leaderChecksMoves() {
        return role.fencesSessions() && !StatusAttributes.leaderRefusesMoves(attributes.reports(), role);
    }

    /** Returns the number of clients that wait for a response from the leader. */
    public int waitingClients() {
        return forwarder.waiting() + sessions.pendingConnects();
    }

    /** Returns the {@link LeaderDigests#status}, or {@code null} while the data is not trusted. Call only on the state thread. */
    public @Nullable String digestStatus() {
        return core.parts.repair().state().whileServing(role.serves()).isTrusted()
                ? digests.status(role.leads())
                : null;
    }

    public MemberSessions sessions() {
        return sessions;
    }

    /** Returns the operations that plugins add. */
    public Extensions extensions() {
        return extensions.extensions();
    }
}
