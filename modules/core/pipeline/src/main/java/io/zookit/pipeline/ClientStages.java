package io.zookit.pipeline;

import io.zookit.monitoring.FourLetterCommandRunner;
import io.zookit.monitoring.LimitViolations;
import io.zookit.monitoring.words.FourLetterCommands;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.cycle.ClosedConnections;
import io.zookit.pipeline.cycle.RequestIntake;
import io.zookit.pipeline.cycle.SlowClients;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.query.OperatorSubsystem;
import io.zookit.pipeline.reload.LiveSettings;
import io.zookit.pipeline.schedule.RequestRing;
import io.zookit.pipeline.schedule.RequestScheduler;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.stage.accept.AcceptStage;
import io.zookit.pipeline.stage.accept.HandshakeTimeouts;
import io.zookit.pipeline.stage.authenticate.AuthenticateStage;
import io.zookit.pipeline.stage.decode.DecodeStage;
import io.zookit.pipeline.stage.decode.LargeWritePermit;
import io.zookit.pipeline.stage.prepare.PrepareSubsystem;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.thread.TimedTask;
import io.zookit.spi.ServerClock;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.IdentityGrant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Connects the stages that take requests from clients, from ACCEPT to PREPARE, and lists their timeouts. */
final class ClientStages {
    final OperatorSubsystem operators;
    final AuthenticateStage authenticate;
    final DecodeStage decode;
    final AcceptStage accept;
    final PrepareSubsystem prepare;
    final RequestIntake intake;
    final SlowClients slowClients;
    final List<TimedTask> timers = new ArrayList<>();
    final LiveSettings live;

    ClientStages(StateStages state) {
        PipelineParts parts = state.parts;
        PipelineOptions options = state.options;
        ServerContext server = state.server;
        ServerClock clock = server.clock();
        MemoryAccount memory = state.limits.memory();
        LimitViolations violations = state.limits.violations();
        ReplyStage replies = state.reply.stage();
        List<IdentityGrant> grants = state.access.grants();
        operators = new OperatorSubsystem(
                server,
                parts,
                options,
                state.executor,
                state.tasks,
                state.members,
                state.sessions.relays(),
                state.reply.audit(),
                this::connections);

        RequestRing ring = new RequestRing(options.requestRingSize());
        authenticate = new AuthenticateStage(
                ring.ring(),
                state.executor,
                state.access.schemes(),
                grants,
                clock,
                options.authTimeoutMillis(),
                parts.threads().apply("auth"));
        decode = new DecodeStage(
                ring.ring(),
                operators.operations(state.members.extensions().extensions()),
                new FourLetterCommands(options.words()),
                authenticate,
                server.role(),
                clock,
                options.frameBytesMax(),
                memory,
                violations);
        List<AuthScheme> schemes = List.copyOf(state.access.schemes().values());
        accept = new AcceptStage(decode, replies, state.executor, schemes, grants, clock, options, memory, violations);
        PrepareSubsystem.Downstream downstream = new PrepareSubsystem.Downstream(
                state.writes.local(),
                state.propose.outstanding(),
                state.members.forwarder(),
                state.log.diskSpace(),
                state.sessions,
                state.reply);
        prepare = new PrepareSubsystem(
                server, parts, options, state.access, state.limits, state.runQueue, connections(), downstream);

        HandshakeTimeouts handshakes = new HandshakeTimeouts(
                accept.accepted(),
                options.handshakeTimeoutMillis(),
                operators.commands()::isResponding,
                server.statistics());
        intake = intake(state, ring, handshakes);
        slowClients = new SlowClients(
                replies.unread(),
                decode.paused(),
                state.runQueue,
                prepare.conditions(),
                state.sessions.tracker(),
                violations);
        addTimers(state, handshakes);

        live = new LiveSettings(grants, connections(), replies);
        live.onReload(changed -> {
            accept.reload(changed);
            state.reload(changed);
            prepare.reload(changed.limits());
        });
    }

    private RequestIntake intake(StateStages state, RequestRing ring, HandshakeTimeouts handshakes) {
        RequestScheduler scheduler = new RequestScheduler(state.runQueue, prepare.stage(), state.server.clock());
        ClosedConnections closed = new ClosedConnections(
                state.server,
                accept,
                handshakes,
                state.runQueue,
                prepare.conditions(),
                state.sessions.lifecycle(),
                state.reply.stage().unread(),
                state.limits.memory(),
                state.reply.responses(),
                prepare.retention()::isWaiting);
        return new RequestIntake(
                state.server,
                ring,
                decode,
                state.runQueue,
                scheduler,
                operators.commands(),
                state.sessions.tracker(),
                closed);
    }

    /** The tasks run in this order in each cycle. */
    private void addTimers(StateStages state, HandshakeTimeouts handshakes) {
        ReplyStage replies = state.reply.stage();
        FourLetterCommandRunner commands = operators.commands();
        var machine = state.options.description().machine();
        timers.add(handshakes);
        timers.add(
                TimedTask.of(now -> authenticate.denyTimedOut(now, replies), now -> authenticate.nextDeadlineMillis()));
        timers.add(TimedTask.of(now -> commands.continueResponses(), commands::nextDeadlineMillis));
        timers.add(state.sessions.relays());
        timers.add(prepare.tickets());
        timers.addAll(operators.queryTimers());
        timers.add(state.heap.monitor());
        timers.add(new LargeWritePermit(
                state.server, state.members.channel(), decode.paused(), state.limits.memory(), machine.serverId()));
        timers.addAll(state.heap.reliefTasks(connections(), replies.unread(), machine::nearlyFullHeapBytes));
    }

    private Set<ClientConnection> connections() {
        return accept.connections();
    }
}
