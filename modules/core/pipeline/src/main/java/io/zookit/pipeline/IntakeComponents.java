package io.zookit.pipeline;

import com.lmax.disruptor.RingBuffer;
import com.lmax.disruptor.YieldingWaitStrategy;
import io.zookit.monitoring.LimitViolations;
import io.zookit.operation.Operations;
import io.zookit.pipeline.auth.AccessPlugins;
import io.zookit.pipeline.connection.RequestEvent;
import io.zookit.pipeline.limits.RateLimits;
import io.zookit.pipeline.limits.RateReport;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.stage.accept.AcceptStage;
import io.zookit.pipeline.stage.authenticate.AuthenticateStage;
import io.zookit.pipeline.stage.decode.DecodeStage;
import io.zookit.pipeline.stage.log.DiskSpaceMonitor;
import io.zookit.pipeline.stage.prepare.AdmissionControl;
import io.zookit.pipeline.stage.prepare.ConnectHandler;
import io.zookit.pipeline.stage.prepare.StartConditions;
import io.zookit.pipeline.stage.prepare.WriteAuthorization;
import io.zookit.pipeline.stage.propose.OutstandingProposals;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.state.ServerContext;

/** Builds the stages ACCEPT, DECODE and AUTHENTICATE, the request ring, and the checks before a request starts. */
final class IntakeComponents {
    final RingBuffer<RequestEvent> requestRing;
    final AuthenticateStage authenticate;
    final DecodeStage decode;
    final AcceptStage accept;
    final AdmissionControl admission;
    final WriteAuthorization authorization;
    final StartConditions conditions;
    final ConnectHandler connects;

    IntakeComponents(
            StateComponents state,
            DiskSpaceMonitor diskSpace,
            LimitComponents limits,
            OutputComponents output,
            OutstandingProposals proposals,
            Replication replication,
            Relays relays,
            OperatorComponents operators) {
        ServerContext server = state.server;
        PipelineOptions options = state.options;
        AccessPlugins access = state.access;
        MemoryAccount memory = limits.memory;
        LimitViolations violations = limits.violations;
        ReplyStage replies = output.replies;

        // The default wait strategy would acquire a monitor for each request.
        requestRing = RingBuffer.createMultiProducer(
                RequestEvent::new, options.requestRingSize(), new YieldingWaitStrategy());
        authenticate = new AuthenticateStage(
                requestRing,
                state.executor,
                access.schemes(),
                access.grants(),
                state.parts.clock(),
                options.authTimeoutMillis(),
                state.parts.threads().apply("auth"));
        server.metrics().register(authenticate);
        decode = new DecodeStage(
                requestRing,
                new Operations(operators.control, operators.reloads, operators.queries, replication.extensions()),
                operators.commands,
                relays,
                replication.largeWrites(),
                authenticate,
                server.role(),
                server.clock(),
                options.frameBytesMax(),
                memory,
                violations);
        accept = new AcceptStage(
                server,
                decode,
                replies,
                state.executor,
                access,
                relays,
                operators.openConnections,
                options,
                memory,
                violations);

        RateLimits rates = new RateLimits(options.limits().rates(), access.users(), new RateReport(violations));
        admission = new AdmissionControl(
                options.limits(), diskSpace, !server.role().isStandalone(), violations, rates, replies);
        authorization = new WriteAuthorization(access.control(), violations, output.audit);
        conditions = new StartConditions(
                state.runQueue,
                proposals,
                replication.sessions().tracker(),
                output.reads,
                replies,
                memory,
                server.clock(),
                violations,
                replication);
        connects =
                new ConnectHandler(server, replication.sessions(), replies, limits.connectRate, limits.data, options);
    }
}
