package io.zookit.pipeline;

import io.zookit.model.ErrorCode;
import io.zookit.operation.Extensions;
import io.zookit.operation.MemberChange;
import io.zookit.operation.Request;
import io.zookit.operation.RequestBody;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.member.peer.StatusAttributes;
import io.zookit.pipeline.member.session.MemberSessions;
import io.zookit.pipeline.member.session.SessionLeases;
import io.zookit.pipeline.member.state.EnsembleOptions;
import io.zookit.pipeline.member.state.MemberContext;
import io.zookit.pipeline.member.state.MemberRole;
import io.zookit.pipeline.member.state.MoveLog;
import io.zookit.pipeline.memory.monitor.DataBudget;
import io.zookit.pipeline.operator.EnsembleMemberFacts;
import io.zookit.pipeline.operator.MemberController;
import io.zookit.pipeline.session.ConnectResponder;
import io.zookit.pipeline.snapshot.Snapshots;
import io.zookit.pipeline.snapshot.StateLoader;
import io.zookit.pipeline.stage.accept.ClientPort;
import io.zookit.pipeline.stage.apply.ApplyStage;
import io.zookit.pipeline.stage.decode.LargeWriteGate;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.snapshotting.Recovery;
import io.zookit.spi.consensus.Consensus;
import io.zookit.spi.consensus.ConsensusEvent;
import io.zookit.spi.consensus.EnsembleConsensus;
import io.zookit.spi.consensus.EnsembleReplica;
import io.zookit.spi.consensus.MembershipAnswer;
import io.zookit.spi.consensus.MembershipRequest;
import io.zookit.spi.consensus.ReplicaEvent.Forwarded;
import io.zookit.spi.consensus.ReplicaEvent.Proposed;
import java.util.function.Consumer;

/**
 * The part of the {@link RequestPipeline} that only an ensemble member has. A write at a learner takes these steps:
 *
 * <ol>
 *   <li>On the learner, {@link #write} forwards it to the leader.
 *   <li>On the leader, {@link MemberEventHandler#onEvent} receives it as {@link Forwarded}. {@link #continueRequests} prepares and proposes it.
 *   <li>On every member, the consensus passes the transaction to {@link MemberReplica#log}. On the learner, {@link MemberEventHandler#onEvent} also
 *       receives it as {@link Proposed}, and matches it to the waiting request.
 *   <li>When a quorum has logged it, the consensus calls {@link MemberReplica#committed}. The next cycle applies it, and the learner responds.
 * </ol>
 *
 * <p>Between these steps, the write is in the consensus plugin, which this module cannot link to. Every call to {@link #consensus} continues in
 * {@code io.zookit.replication.EnsembleMember}.
 *
 * <p>Not thread-safe; used while the pipeline is built, and then only by the state thread. The consensus calls the {@link MemberReplica} instead.
 */
public final class MemberPipeline implements Replication {
    // What session moves use.
    public final MemberRole role;
    public final SessionLeases leases;
    public final ConnectResponder responder;

    final PeerComponents peers;
    final ForwardingComponents forwarding;
    final RoleComponents roles;
    private final MemberContext server;
    private final EnsembleConsensus consensus;
    private final MemberReplica replica;
    private final OutputComponents output;
    private final WriteComponents writes;

    // ---- the requests of this server's clients

    @Override
    public void write(ClientConnection connection, WriteRequest<?> request) {
        Request filtered = forwarding.sessions.filter(connection, request);
        RequestBody body = request.body();
        if (!filtered.needsLeader()) {
            respondHere(connection, filtered);
        } else if (role.readsOnly()) {
            respondHere(connection, request.refused(ErrorCode.NOT_READ_ONLY));
        } else if (!role.forwards()) {
            writes.prepare.prepare(connection, request, connection.protocol().cxid(request.xid()));
        } else if (body == null) {
            // An Apache ZooKeeper leader would respond to a malformed write with a transaction that has no new zxid.
            respondHere(connection, request.refused(ErrorCode.MARSHALLING_ERROR));
        } else if (body.usesExtension() && !peers.extensions.isLeaderCapable()) {
            output.replies.disconnect(connection);
            output.responses.done(connection, request);
        } else {
            forwarding.forwarder.forward(connection, request);
        }
    }

    /** Even the leader waits, until a quorum has confirmed its leadership. A shadow sends nothing to the leader. */
    @Override
    public void sync(ClientConnection connection, Request request) {
        if (forwarding.sessions.isShadow()) {
            respondHere(connection, request);
        } else if (role.readsOnly()) {
            respondHere(connection, request.refused(ErrorCode.NOT_READ_ONLY));
        } else {
            forwarding.forwarder.sync(connection, request);
        }
    }

    private void respondHere(ClientConnection connection, Request request) {
        output.responses.respondOrQueue(connection, request);
    }

    @Override
    public boolean holdsRequests(ClientConnection connection) {
        return forwarding.retention.waitsForLeader(connection)
                || (connection.session() == null && peers.secret != null && peers.secret.holdsConnects());
    }

    @Override
    public boolean pollInterruption() {
        return forwarding.retention.pollElection();
    }

    // ---- the duties of each cycle

    /** A learner's request must see every transaction that was committed before it was sent. */
    @Override
    public boolean mustApplyAll() {
        return forwarding.leader.hasQueued();
    }

    @Override
    public void continueRequests(long nowMillis) {
        forwarding.leader.processQueued();
        forwarding.retention.run(nowMillis);
        if (peers.secret != null) {
            peers.secret.run(nowMillis);
        }
    }

    @Override
    public void runTimers(long nowMillis) {
        leases.run(nowMillis);
        forwarding.sessions.tracker().run(nowMillis);
        writes.reaper.run(nowMillis);
        roles.readOnly.run(nowMillis);
        peers.voters.run(nowMillis);
        if (roles.divergence != null) {
            roles.divergence.run(nowMillis);
        }
        peers.mailbox.run(nowMillis);
        peers.largeWrites.run(nowMillis);
    }

    @Override
    public long nextDeadlineMillis(long nowMillis) {
        long next = forwarding.leader.nextDeadlineMillis(nowMillis);
        next = Math.min(next, forwarding.retention.nextDeadlineMillis(nowMillis));
        if (peers.secret != null) {
            next = Math.min(next, peers.secret.nextDeadlineMillis(nowMillis));
        }
        next = Math.min(next, leases.nextDeadlineMillis(nowMillis));
        next = Math.min(next, forwarding.sessions.tracker().nextDeadlineMillis(nowMillis));
        next = Math.min(next, writes.reaper.nextDeadlineMillis(nowMillis));
        next = Math.min(next, roles.readOnly.nextDeadlineMillis(nowMillis));
        if (roles.divergence != null) {
            next = Math.min(next, roles.divergence.nextDeadlineMillis(nowMillis));
        }
        next = Math.min(next, peers.mailbox.nextDeadlineMillis(nowMillis));
        return Math.min(next, peers.largeWrites.nextDeadlineMillis(nowMillis));
    }

    @Override
    public void cycleEnded() {
        consensus.roundEnded();
    }

    // ---- the components that the rest of the pipeline uses

    @Override
    public EnsembleReplica replica() {
        return replica;
    }

    @Override
    public ApplyStage apply() {
        return roles.apply;
    }

    @Override
    public MemberSessions sessions() {
        return forwarding.sessions;
    }

    @Override
    public Extensions extensions() {
        return peers.extensions.extensions();
    }

    @Override
    public DataBudget dataBudget() {
        return peers.voters;
    }

    @Override
    public LargeWriteGate largeWrites() {
        return peers.largeWrites.gate();
    }

    /** Returns whether the leader logs reconnects and checks conditional moves. */
    public boolean leaderChecksMoves() {
        return role.fencesSessions() && !StatusAttributes.leaderRefusesMoves(peers.attributes.reports(), role);
    }

    // ---- construction

    /** Creates a member's role. The return type keeps a standalone server from loading {@link MemberRole}. */
    static ServerRole createRole() {
        return new MemberRole();
    }

    /** Returns the task that reports a completed snapshot to the consensus, on any thread. */
    static Runnable snapshotListener(Consensus consensus) {
        return () -> ((EnsembleConsensus) consensus).handle(new ConsensusEvent.SnapshotTaken());
    }

    static MemberChange memberChange(Consensus consensus) {
        EnsembleConsensus ensemble = (EnsembleConsensus) consensus;
        return new MemberChange() {
            @Override
            public MembershipAnswer respond(MembershipRequest request, long zxid) {
                return ensemble.changeMembers(request, zxid);
            }

            @Override
            public void refusedDespitePermission(MembershipRequest request) {
                ensemble.handle(new ConsensusEvent.ServersNamed(request.joining() + "," + request.members()));
            }
        };
    }

    /** @param moves the history of the recovered state */
    MemberPipeline(
            EnsembleOptions options,
            StateComponents state,
            LogComponents log,
            Snapshots snapshots,
            LimitComponents limits,
            OutputComponents output,
            WriteComponents writes,
            ClientPort port,
            StateLoader loader,
            Recovery.Recovered<?> recovered,
            MoveLog moves) {
        this.output = output;
        this.writes = writes;
        role = (MemberRole) state.server.role();
        consensus = (EnsembleConsensus) state.parts.consensus();
        server = new MemberContext(state.server.state(), role, state.parts.clock(), state.server.metrics(), consensus);
        peers = new PeerComponents(server, options, state, limits, output.replies, writes, moves);
        forwarding = new ForwardingComponents(server, options, state, limits, output, writes, peers, moves);
        roles = new RoleComponents(server, options, state, snapshots, writes, peers, forwarding, loader, recovered);
        MemberEventHandler events = new MemberEventHandler(writes, snapshots, peers, forwarding, roles);
        replica = new MemberReplica(
                state, log, writes.commit, events, snapshots, loader.preloader(), limits.memory, port, peers, roles);
        leases = forwarding.leases;
        responder = forwarding.responder;
    }

    /** Builds what operators see of this member, and the controller with which they drain it. */
    EnsembleMemberFacts newFacts(StateComponents state, Relays relays) {
        Consumer<ClientConnection> dismiss = connection -> {
            if (!relays.dismiss(connection)) {
                output.replies.disconnect(connection);
            }
        };
        long serverId = state.options.runtime().serverId();
        return new EnsembleMemberFacts(
                new MemberController(
                        server, serverId, peers.attributes, state.server.connections(), state.tasks, dismiss),
                role,
                peers.attributes,
                peers.configNode,
                peers.sharedSettings,
                forwarding.sessions,
                peers.secret,
                peers.voters,
                peers.mailbox,
                roles.elections,
                roles.waitReport,
                roles::digestStatus);
    }
}
