package io.zookit.pipeline;

import io.zookit.monitoring.audit.AuditedWrites;
import io.zookit.pipeline.limits.Limits;
import io.zookit.pipeline.stage.authenticate.AuthenticateStage;
import io.zookit.pipeline.stage.reply.ReadExecutor;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.stage.reply.ResponseRecorder;
import io.zookit.pipeline.stage.reply.ResponseSequencer;
import io.zookit.pipeline.state.ServerContext;

/** Builds the REPLY stage, and the components that execute reads and order the responses. */
final class OutputComponents {
    final ReplyStage replies;
    final AuditedWrites audit;
    final ReadExecutor reads;
    final ResponseSequencer responses;

    OutputComponents(StateComponents state, LimitComponents limits) {
        ServerContext server = state.server;
        Limits configured = state.options.limits();
        replies = new ReplyStage(
                server.statistics(),
                limits.memory,
                limits.violations,
                configured.credentials().schemes().contains(AuthenticateStage.SASL));
        audit = new AuditedWrites(state.parts.audit(), state.access.control());
        ResponseRecorder recorder = new ResponseRecorder(server, state.cycleClock, state.diagnostics);
        reads = new ReadExecutor(
                server, state.access.control(), replies, recorder, limits.memory, limits.requests(configured));
        responses =
                new ResponseSequencer(server.state(), reads, replies, recorder, limits.memory, state.runQueue, audit);
    }
}
