package io.zookit.pipeline;

import io.zookit.model.ReloadReport;
import io.zookit.monitoring.LimitViolations;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.auth.AccessPlugins;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.RunQueue;
import io.zookit.pipeline.member.forward.RequestForwarder;
import io.zookit.pipeline.member.role.RoleTransitions;
import io.zookit.pipeline.member.session.SessionOwners;
import io.zookit.pipeline.member.state.EnsembleOptions;
import io.zookit.pipeline.member.state.MemberChannel;
import io.zookit.pipeline.member.write.LeaderRequestHandler;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.operator.HistoryJobs;
import io.zookit.pipeline.operator.OperatorParts;
import io.zookit.pipeline.session.SessionRoute;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.snapshot.Snapshots;
import io.zookit.pipeline.stage.apply.ApplyStage;
import io.zookit.pipeline.stage.authenticate.AuthenticateStage;
import io.zookit.pipeline.stage.commit.CommitStage;
import io.zookit.pipeline.stage.prepare.ConnectHandler;
import io.zookit.pipeline.stage.prepare.PrepareStage;
import io.zookit.pipeline.stage.prepare.RequestScheduler;
import io.zookit.pipeline.stage.propose.ContainerReaper;
import io.zookit.pipeline.stage.propose.OutstandingProposals;
import io.zookit.pipeline.stage.propose.ProposeStage;
import io.zookit.pipeline.stage.reply.ReadExecutor;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.stage.reply.ResponseSequencer;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.thread.StateExecutor;
import io.zookit.pipeline.thread.StateTaskQueue;
import io.zookit.pipeline.thread.StateThread;
import io.zookit.spi.consensus.Replica;
import java.util.Optional;

/** A node whose components a test drives directly. It is in this package because they are not public. */
public final class NodeInternals {
    public final Node node;
    public final PipelineParts parts;
    public final PipelineOptions options;
    public final ServerContext server;
    public final AccessPlugins access;
    public final StateThread stateThread;
    public final StateExecutor executor;
    public final StateTaskQueue tasks;
    public final RunQueue runQueue;
    public final LimitViolations violations;
    public final MemoryAccount memory;
    public final AuthenticateStage authenticate;
    public final ConnectHandler connects;
    public final PrepareStage prepare;
    public final ProposeStage propose;
    public final OutstandingProposals proposals;
    public final CommitStage commit;
    public final ContainerReaper reaper;
    public final Snapshots snapshots;
    public final ReplyStage replies;
    public final ReadExecutor reads;
    public final ResponseSequencer responses;
    public final MemberPipeline member;

    public NodeInternals(PipelineParts plugins, PipelineOptions configured, EnsembleOptions ensemble) {
        OperatorParts operators = new OperatorParts(
                "test", "srvr"::equals, (dryRun, sessionId) -> ReloadReport.failed("no file"), HistoryJobs.OMITTED);
        Additions additions = new Additions(Optional.empty(), Optional.empty(), Optional.empty());
        node = new Node(plugins, operators, additions, new NodeOptions(configured, ensemble, false, GatewayTrust.NONE));
        parts = node.state.parts;
        options = node.state.options;
        server = node.state.server;
        access = node.state.access;
        stateThread = node.state.thread;
        executor = node.state.executor;
        tasks = node.state.tasks;
        runQueue = node.state.runQueue;
        violations = node.limits.violations;
        memory = node.limits.memory;
        authenticate = node.intake.authenticate;
        connects = node.intake.connects;
        prepare = node.writes.prepare;
        propose = node.writes.propose;
        proposals = node.writes.proposals;
        commit = node.writes.commit;
        reaper = node.writes.reaper;
        snapshots = node.storage.snapshots;
        replies = node.output.replies;
        reads = node.output.reads;
        responses = node.output.responses;
        member = node.member;
    }

    public MemberChannel channel() {
        return node.member.peers.channel;
    }

    public RequestForwarder forwarder() {
        return node.member.forwarding.forwarder;
    }

    public LeaderRequestHandler leader() {
        return node.member.forwarding.leader;
    }

    public SessionOwners owners() {
        return node.member.forwarding.owners;
    }

    public RoleTransitions roles() {
        return node.member.roles.transitions;
    }

    public Replica replica() {
        return node.replication.replica();
    }

    public RequestScheduler.Starter pipeline() {
        return node.pipeline;
    }

    public ApplyStage apply() {
        return node.replication.apply();
    }

    public SessionRoute sessions() {
        return node.replication.sessions();
    }

    public void write(ClientConnection connection, WriteRequest<?> request) {
        node.replication.write(connection, request);
    }
}
