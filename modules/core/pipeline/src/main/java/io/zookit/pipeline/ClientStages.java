package io.zookit.pipeline;

import io.zookit.monitoring.FourLetterCommandRunner;
import io.zookit.monitoring.LimitViolations;
import io.zookit.monitoring.words.FourLetterCommands;
import io.zookit.operation.MemberControl;
import io.zookit.operation.Operations;
import io.zookit.pipeline.arrival.AcceptStage;
import io.zookit.pipeline.arrival.AuthenticateStage;
import io.zookit.pipeline.arrival.DecodeStage;
import io.zookit.pipeline.arrival.HandshakeTimeouts;
import io.zookit.pipeline.arrival.LargeWritePermit;
import io.zookit.pipeline.arrival.RequestRing;
import io.zookit.pipeline.auth.IdentityTickets;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.ReplyStage;
import io.zookit.pipeline.connection.RunQueue;
import io.zookit.pipeline.cycle.ClosedConnections;
import io.zookit.pipeline.cycle.RequestIntake;
import io.zookit.pipeline.cycle.RequestScheduler;
import io.zookit.pipeline.cycle.SlowClients;
import io.zookit.pipeline.limits.ConnectRateLimiter;
import io.zookit.pipeline.limits.MemoryAccount;
import io.zookit.pipeline.limits.RateLimits;
import io.zookit.pipeline.limits.RateReport;
import io.zookit.pipeline.limits.TokenBucket;
import io.zookit.pipeline.memory.MemoryShedder;
import io.zookit.pipeline.memory.PoolDemand;
import io.zookit.pipeline.prepare.AdmissionControl;
import io.zookit.pipeline.prepare.ConnectHandler;
import io.zookit.pipeline.prepare.PrepareStage;
import io.zookit.pipeline.prepare.RelayTickets;
import io.zookit.pipeline.prepare.RequestRouter;
import io.zookit.pipeline.prepare.StartConditions;
import io.zookit.pipeline.prepare.WriteAuthorization;
import io.zookit.pipeline.query.MemberJobs;
import io.zookit.pipeline.query.MemberMailbox;
import io.zookit.pipeline.query.MemberQueries;
import io.zookit.pipeline.reload.LiveSettings;
import io.zookit.pipeline.reload.ReloadRequests;
import io.zookit.pipeline.role.MemberController;
import io.zookit.pipeline.schedule.StateExecutor;
import io.zookit.pipeline.schedule.TimedTask;
import io.zookit.pipeline.session.ConnectionRetention;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.spi.ServerClock;
import io.zookit.spi.auth.AuthScheme;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/** Builds the components that take requests from clients: the stages from ACCEPT to PREPARE, and their timeouts. */
final class ClientStages {
    final FourLetterCommandRunner commandRunner;
    final @Nullable MemberController controller;
    final ReloadRequests reloads;
    final MemberQueries queries;
    final MemberJobs jobs;
    final AuthenticateStage authenticate;
    final DecodeStage decode;
    final AcceptStage accept;
    final ConnectRateLimiter connectRate;
    final ConnectionRetention retention;
    final RequestIntake intake;
    final SlowClients slowClients;
    final List<TimedTask> timers;
    final LiveSettings live;

    ClientStages(StateStages state) {
        PipelineParts parts = state.parts;
        PipelineOptions options = state.options;
        ServerContext server = state.server;
        ServerClock clock = server.clock();
        ServerRole role = server.role();
        StateExecutor executor = state.executor;
        MemoryAccount memory = state.memory;
        LimitViolations violations = state.violations;
        ReplyStage replies = state.replies;
        RunQueue runQueue = state.runQueue;

        // Commands of operators.
        long serverId = options.description().machine().serverId();
        commandRunner = new FourLetterCommandRunner(
                options.description().machine(),
                role.isStandalone() ? callback -> callback.accept(null) : server.ensemble()::facts,
                executor::schedule,
                clock,
                parts.threads().apply("words"));
        controller = role.isStandalone()
                ? null
                : new MemberController(
                        serverId,
                        role,
                        server.ensemble(),
                        this::connections,
                        state.relays,
                        state.tasks,
                        state.attributes);
        reloads = new ReloadRequests(parts.threads().apply("reload"), parts.random());
        MemberMailbox mailbox = new MemberMailbox(server, state.channel, state.attributes, serverId);
        queries = new MemberQueries(clock, serverId, mailbox, state.tasks, state.audit);
        jobs = new MemberJobs(clock, parts.threads().apply("job"));

        // ACCEPT, DECODE and AUTHENTICATE.
        RequestRing ring = new RequestRing(options.requestRingSize());
        ThreadFactory authThreads = parts.threads().apply("auth");
        authenticate = new AuthenticateStage(
                ring.ring(), executor, state.schemes, state.grants, clock, options.authTimeoutMillis(), authThreads);
        Operations operations = new Operations(
                controller == null ? MemberControl.NONE : controller, reloads, queries, state.extensions.extensions());
        decode = new DecodeStage(
                ring.ring(),
                operations,
                new FourLetterCommands(options.words()),
                authenticate,
                role,
                clock,
                options.frameBytesMax(),
                memory,
                violations);
        List<AuthScheme> schemes = List.copyOf(state.schemes.values());
        accept = new AcceptStage(decode, replies, executor, schemes, state.grants, clock, options, memory, violations);

        // PREPARE.
        connectRate =
                new ConnectRateLimiter(new TokenBucket(options.limits().connections(), parts.random()), violations);
        ConnectHandler connects =
                new ConnectHandler(server, state.sessions, replies, connectRate, state.dataLimit, options);
        RateLimits rates = new RateLimits(options.limits().rates(), state.users, new RateReport(violations));
        AdmissionControl admission = new AdmissionControl(
                options.limits(), state.diskSpace, !role.isStandalone(), violations, rates, replies);
        WriteAuthorization authorization = new WriteAuthorization(state.access, violations, state.audit);
        RequestRouter router =
                new RequestRouter(role, state.sessions, admission, authorization, state.writes, state.responses);
        retention = new ConnectionRetention(
                server,
                options.ensemble(),
                accept.connections(),
                state.sessions,
                state.forwarder,
                state.proposals,
                state.responses,
                runQueue,
                replies);
        StartConditions conditions = new StartConditions(
                runQueue,
                state.proposals,
                state.tracker,
                state.responses,
                replies.unread(),
                memory,
                clock,
                violations,
                retention::waitsForLeader);
        RelayTickets tickets = new RelayTickets(
                new IdentityTickets(parts.passwords(), clock, state.grants), accept.connections(), replies, clock);
        PrepareStage prepare =
                new PrepareStage(conditions, connects, tickets, router, state.responses, replies, memory, violations);
        RequestScheduler scheduler = new RequestScheduler(runQueue, conditions, prepare, clock);
        HandshakeTimeouts handshakes = new HandshakeTimeouts(
                accept.accepted(), options.handshakeTimeoutMillis(), commandRunner::isResponding, server.statistics());
        ClosedConnections closed = new ClosedConnections(
                server,
                accept,
                handshakes,
                runQueue,
                conditions,
                state.sessions,
                replies.unread(),
                memory,
                state.responses,
                retention::isWaiting);
        intake = new RequestIntake(server, ring, decode, runQueue, scheduler, commandRunner, state.tracker, closed);

        slowClients =
                new SlowClients(replies.unread(), decode.paused(), runQueue, conditions, state.tracker, violations);
        timers = List.of(
                handshakes,
                TimedTask.of(now -> authenticate.denyTimedOut(now, replies), now -> authenticate.nextDeadlineMillis()),
                TimedTask.of(now -> commandRunner.continueResponses(), commandRunner::nextDeadlineMillis),
                state.relays,
                tickets,
                mailbox,
                queries,
                jobs,
                state.heap,
                new LargeWritePermit(server, state.channel, decode.paused(), memory, serverId),
                new PoolDemand(server.state(), memory, accept.connections(), state.voterBudgets::withhold),
                new MemoryShedder(
                        memory,
                        accept.connections(),
                        server.state().watches(),
                        replies.unread(),
                        options.description().machine()::nearlyFullHeapBytes,
                        violations));

        live = new LiveSettings(state.grants, accept.connections(), replies);
        live.onReload(changed -> {
            accept.reload(changed);
            state.reload(changed);
            connectRate.rate(changed.limits().connections());
            admission.reload(changed.limits());
        });
    }

    private Collection<ClientConnection> connections() {
        return accept.connections();
    }
}
