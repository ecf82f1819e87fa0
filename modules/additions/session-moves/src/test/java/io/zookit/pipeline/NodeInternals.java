package io.zookit.pipeline;

import io.zookit.model.ReloadReport;
import io.zookit.monitoring.LimitViolations;
import io.zookit.moves.SessionMovesProvider;
import io.zookit.pipeline.member.session.SessionOwners;
import io.zookit.pipeline.member.state.EnsembleOptions;
import io.zookit.pipeline.member.state.MemberAttributes;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.operator.HistoryJobs;
import io.zookit.pipeline.operator.OperatorParts;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.stage.apply.ApplyStage;
import io.zookit.pipeline.stage.prepare.ConnectHandler;
import io.zookit.pipeline.stage.propose.OutstandingProposals;
import io.zookit.pipeline.stage.propose.ProposeStage;
import io.zookit.pipeline.stage.reply.ReadExecutor;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.thread.StateTaskQueue;
import java.util.Optional;

/** A node whose components a test drives directly. It is in this package because they are not public. */
public final class NodeInternals {
    public final Node node;
    public final PipelineParts parts;
    public final ServerContext server;
    public final StateTaskQueue tasks;
    public final LimitViolations violations;
    public final MemoryAccount memory;
    public final ConnectHandler connects;
    public final ProposeStage propose;
    public final OutstandingProposals proposals;
    public final ReplyStage replies;
    public final ReadExecutor reads;
    public final MemberPipeline member;
    public final Relays relays;

    public NodeInternals(PipelineParts plugins, PipelineOptions configured, EnsembleOptions ensemble) {
        OperatorParts operators = new OperatorParts(
                "test", "srvr"::equals, (dryRun, sessionId) -> ReloadReport.failed("no file"), HistoryJobs.OMITTED);
        Additions additions =
                new Additions(Optional.of(new SessionMovesProvider()), Optional.empty(), Optional.empty());
        node = new Node(plugins, operators, additions, new NodeOptions(configured, ensemble, false, GatewayTrust.NONE));
        parts = node.state.parts;
        server = node.state.server;
        tasks = node.state.tasks;
        violations = node.limits.violations;
        memory = node.limits.memory;
        connects = node.intake.connects;
        propose = node.writes.propose;
        proposals = node.writes.proposals;
        replies = node.output.replies;
        reads = node.output.reads;
        member = node.member;
        relays = node.relays;
    }

    public SessionOwners owners() {
        return node.member.forwarding.owners;
    }

    public MemberAttributes attributes() {
        return node.member.peers.attributes;
    }

    public ApplyStage apply() {
        return node.member.apply();
    }
}
