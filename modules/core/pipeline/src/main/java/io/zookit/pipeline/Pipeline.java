package io.zookit.pipeline;

import io.zookit.jobs.RunningTask;
import io.zookit.operation.Operations;
import io.zookit.pipeline.connection.ProtocolSelector;
import io.zookit.pipeline.cycle.ClosedConnections;
import io.zookit.pipeline.cycle.CycleOutput;
import io.zookit.pipeline.cycle.DutyCycle;
import io.zookit.pipeline.cycle.RequestIntake;
import io.zookit.pipeline.cycle.SlowClients;
import io.zookit.pipeline.limits.RateLimits;
import io.zookit.pipeline.limits.RateReport;
import io.zookit.pipeline.memory.monitor.MemoryShedder;
import io.zookit.pipeline.memory.monitor.PoolDemand;
import io.zookit.pipeline.memory.monitor.StoredDemand;
import io.zookit.pipeline.schedule.RequestScheduler;
import io.zookit.pipeline.session.SessionTracker;
import io.zookit.pipeline.setup.ClientAddresses;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.stage.accept.AcceptStage;
import io.zookit.pipeline.stage.accept.HandshakeTimeouts;
import io.zookit.pipeline.stage.decode.CommandHandler;
import io.zookit.pipeline.stage.decode.DecodeStage;
import io.zookit.pipeline.stage.prepare.AdmissionControl;
import io.zookit.pipeline.stage.prepare.ConnectHandler;
import io.zookit.pipeline.stage.prepare.PrepareStage;
import io.zookit.pipeline.stage.prepare.RequestRouter;
import io.zookit.pipeline.stage.prepare.StartConditions;
import io.zookit.pipeline.stage.prepare.WriteAuthorization;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.thread.CycleTimer;
import io.zookit.pipeline.thread.TimedTask;
import java.util.ArrayList;
import java.util.List;

/** Builds the stages that take requests from clients, from ACCEPT to PREPARE, and runs all stages in a {@link DutyCycle}. */
public final class Pipeline implements AutoCloseable {
    private final PipelineCore core;
    private final Replication replication;
    private final DecodeStage decode;
    private final AcceptStage accept;
    private final AdmissionControl admission;
    private final CycleTimer timer;

    /**
     * Builds the stages without starting them.
     *
     * @param operations the operations that clients can request
     * @param moreTimers further tasks for each cycle
     */
    public Pipeline(
            PipelineCore core,
            Replication replication,
            Operations operations,
            CommandHandler commands,
            ProtocolSelector protocols,
            List<TimedTask> moreTimers) {
        this.core = core;
        this.replication = replication;
        ServerContext server = core.server;
        PipelineOptions options = core.options;
        replication.dataBudget().own(options.limits().sizes().heap());
        decode = new DecodeStage(
                core.ring.ring(),
                operations,
                commands.commands(),
                protocols,
                replication.largeWrites(),
                core.authenticate,
                server.role(),
                server.clock(),
                options.frameBytesMax(),
                core.memory,
                core.violations);
        accept = new AcceptStage(
                server,
                decode,
                core.replies,
                core.executor,
                core.access,
                protocols,
                core.openConnections,
                options,
                core.memory,
                core.violations);
        RateLimits rates =
                new RateLimits(options.limits().rates(), core.access.users(), new RateReport(core.violations));
        admission = new AdmissionControl(
                options.limits(), core.diskSpace, !server.role().isStandalone(), core.violations, rates, core.replies);
        timer = new CycleTimer(server.clock(), core.executor::schedule, core.parts.workers());
        core.stateThread.cycle(dutyCycle(commands, moreTimers)::run);
    }

    private DutyCycle dutyCycle(CommandHandler commands, List<TimedTask> moreTimers) {
        ServerContext server = core.server;
        SessionTracker tracker = replication.sessions().tracker();
        StartConditions conditions = new StartConditions(
                core.runQueue,
                core.proposals,
                tracker,
                core.reads,
                core.replies.unread(),
                core.memory,
                server.clock(),
                core.violations,
                replication.writes());
        HandshakeTimeouts handshakes = new HandshakeTimeouts(
                accept.accepted(), core.options.handshakeTimeoutMillis(), commands::isResponding, server.metrics());
        ClosedConnections closed = new ClosedConnections(
                server,
                accept,
                handshakes,
                core.runQueue,
                conditions,
                replication.sessions(),
                core.replies.unread(),
                core.memory,
                core.responses,
                replication.writes(),
                core.observer);
        RequestScheduler scheduler = new RequestScheduler(core.runQueue, prepareStage(conditions), server.clock());
        List<TimedTask> backlog = new ArrayList<>(replication.backlog());
        backlog.add(new SlowClients(
                core.replies.unread(), decode.paused(), core.runQueue, conditions, tracker, core.violations));
        return new DutyCycle(
                server.clock(),
                replication.intake(),
                backlog,
                new RequestIntake(server, core.ring, decode, core.runQueue, scheduler, commands, tracker, closed),
                timers(handshakes, moreTimers),
                core.cycleClock,
                core.diskSpace,
                new CycleOutput(core.log.queue(), core.replies, decode.paused(), core.snapshots, core.proposals),
                timer,
                replication::cycleEnded);
    }

    private PrepareStage prepareStage(StartConditions conditions) {
        ConnectHandler connects = new ConnectHandler(
                core.server, replication.sessions(), core.replies, core.connectRate, core.dataLimit, core.options);
        WriteAuthorization authorization = new WriteAuthorization(core.access.control(), core.violations, core.audit);
        RequestRouter router = new RequestRouter(
                core.server.role(), core.cycleClock, admission, authorization, replication.writes(), core.responses);
        return new PrepareStage(conditions, connects, router, core.responses, core.replies);
    }

    /** Returns the timed tasks. The tasks run in this order in each cycle. */
    private List<TimedTask> timers(HandshakeTimeouts handshakes, List<TimedTask> more) {
        ServerContext server = core.server;
        List<TimedTask> timers = new ArrayList<>(replication.timers());
        timers.add(handshakes);
        timers.add(TimedTask.of(
                now -> core.authenticate.checkPending(now, core.replies),
                now -> core.authenticate.nextDeadlineMillis()));
        timers.addAll(more);
        timers.add(core.heap);
        StoredDemand stored = new StoredDemand(core.parts.storage().values(), core.bookkeeping::add);
        timers.add(new PoolDemand(server, core.memory, stored, core.options.sessionTimeoutMillisMax(), bytes -> {
            core.heap.demand(bytes);
            replication.dataBudget().demand(bytes);
        }));
        timers.add(new MemoryShedder(
                core.memory,
                server.connections(),
                server.state().watches(),
                core.replies.unread(),
                core.heap::usedBytes,
                core.options.runtime()::nearlyFullHeapBytes,
                core.violations));
        return timers;
    }

    /**
     * Starts the threads and the consensus, then accepts clients.
     *
     * @throws io.zookit.spi.transport.TransportException if an address cannot be bound
     */
    public void start(ClientAddresses addresses) {
        core.log.start();
        core.diskSpace.start(
                core.parts.workers(),
                core.executor::schedule,
                failure -> core.stateThread.fail("the check of the free disk space", failure));
        core.snapshots.start();
        timer.start();
        core.parts.consensus().start(replication.replica(), core.commit.committedZxid());
        core.port.start(addresses, accept);
    }

    /** Replaces the limits. Call only on the state thread. */
    public void reload(PipelineOptions changed) {
        accept.reload(changed);
        core.reload(changed);
        replication.dataBudget().own(changed.limits().sizes().heap());
        admission.reload(changed.limits());
    }

    /** Returns the running tasks of the threads that serve clients, excluding workers. Thread-safe. */
    public List<RunningTask> runningTasks() {
        List<RunningTask> tasks = new ArrayList<>(accept.runningPluginCalls());
        core.executor.runningTask().ifPresent(tasks::add);
        return tasks;
    }

    /** Stops the pipeline. Unacknowledged writes may be lost. The transport must already be closed. Idempotent. */
    @Override
    public void close() {
        core.stateThread.stop();
        core.port.close();
        timer.close();
        core.authenticate.close();
        core.parts.consensus().close();
        core.log.close();
        core.snapshots.close();
        core.diskSpace.close();
        core.bookkeeping.close();
    }
}
