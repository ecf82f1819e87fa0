package io.zookit.pipeline;

import com.lmax.disruptor.EventPoller;
import com.lmax.disruptor.ExceptionHandler;
import io.zookit.jobs.RunningTask;
import io.zookit.operation.Operations;
import io.zookit.operation.Request;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.auth.AuthInfo;
import io.zookit.pipeline.auth.AuthVerdict;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.ProtocolSelector;
import io.zookit.pipeline.connection.RequestEvent;
import io.zookit.pipeline.connection.RequestQueue;
import io.zookit.pipeline.connection.RequestQueue.Authentication;
import io.zookit.pipeline.cycle.ClosedConnections;
import io.zookit.pipeline.cycle.SlowClients;
import io.zookit.pipeline.limits.RateLimits;
import io.zookit.pipeline.limits.RateReport;
import io.zookit.pipeline.memory.monitor.MemoryShedder;
import io.zookit.pipeline.memory.monitor.PoolDemand;
import io.zookit.pipeline.memory.monitor.StoredDemand;
import io.zookit.pipeline.session.SessionTracker;
import io.zookit.pipeline.setup.ClientAddresses;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.stage.accept.AcceptStage;
import io.zookit.pipeline.stage.accept.HandshakeTimeouts;
import io.zookit.pipeline.stage.apply.ApplyStage;
import io.zookit.pipeline.stage.authenticate.AuthenticateStage;
import io.zookit.pipeline.stage.commit.CommitStage;
import io.zookit.pipeline.stage.decode.CommandHandler;
import io.zookit.pipeline.stage.decode.DecodeStage;
import io.zookit.pipeline.stage.decode.PendingCommand;
import io.zookit.pipeline.stage.log.LogEvent;
import io.zookit.pipeline.stage.log.LogQueue;
import io.zookit.pipeline.stage.log.LogStage;
import io.zookit.pipeline.stage.prepare.AdmissionControl;
import io.zookit.pipeline.stage.prepare.ConnectHandler;
import io.zookit.pipeline.stage.prepare.PrepareStage;
import io.zookit.pipeline.stage.prepare.RequestScheduler;
import io.zookit.pipeline.stage.prepare.StartConditions;
import io.zookit.pipeline.stage.prepare.WriteAuthorization;
import io.zookit.pipeline.stage.propose.OutstandingProposals;
import io.zookit.pipeline.stage.propose.ProposeStage;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.stage.reply.ResponseSequencer;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.thread.CycleTimer;
import io.zookit.pipeline.thread.StateExecutor;
import io.zookit.pipeline.thread.Workers;
import io.zookit.spi.ServerClock;
import io.zookit.wire.ConnectRequest;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The request processor chain. A request passes these stages in order:
 *
 * <pre>
 *   transport thread    ACCEPT, DECODE, and AUTHENTICATE for credentials
 *                           | request ring, a Disruptor ring whose handler is {@link #onEvent}
 *   state thread        PREPARE, PROPOSE                  a read skips to REPLY
 *                           | the consensus, and then the log ring, whose handler is {@link LogStage#onEvent}
 *   log thread          LOG, COMMIT
 *                           | the committed zxid
 *   state thread        APPLY, REPLY
 * </pre>
 *
 * <p>Only the <em>state thread</em> accesses the tree, the watches and the sessions, so they need no locks. It is a role that one thread
 * holds at a time (see {@link StateExecutor}), and each pass through its work is a {@linkplain #runCycle cycle}. The stages between
 * the two rings share that thread, because a hand-off between them would wake a thread for each request.
 *
 * <p>Neither a transport thread nor the state thread blocks on a ring. A transport stops reading when the request ring is full, and
 * {@linkplain OutstandingProposals proposal credits} limit the outstanding writes to the capacity of the log ring.
 *
 * <p>What differs between a standalone server and an ensemble member is in the {@link Replication}: {@link Standalone} or {@link
 * io.zookit.member.MemberPipeline}.
 */
public final class RequestPipeline
        implements EventPoller.Handler<RequestEvent>, RequestScheduler.Starter, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RequestPipeline.class);

    /** The time for applying transactions in one cycle. */
    private static final long APPLY_NANOS = 4_000_000;

    // The stages and the rings, in the order in which a write passes them.
    private final AcceptStage accept;
    private final DecodeStage decode;
    private final AuthenticateStage authenticate;
    private final EventPoller<RequestEvent> requestRing;
    private final AdmissionControl admission;
    private final WriteAuthorization authorization;
    /** Passes a write to {@link PrepareStage#prepare} on the leader, and from there to {@link ProposeStage}. */
    private final Replication replication;

    private final LogQueue logRing;
    private final Workers.RingReader logThread;
    private final CommitStage commit;
    private final ApplyStage apply;
    private final ResponseSequencer responses;
    private final ReplyStage replies;

    // The other components that a cycle calls.
    private final PipelineCore core;
    private final ServerClock clock;
    private final RequestScheduler scheduler;
    private final ConnectHandler connects;
    private final CommandHandler commands;
    private final ProtocolSelector protocols;
    private final SessionTracker sessions;
    private final ClosedConnections closed;
    private final SlowClients slowClients;
    private final HandshakeTimeouts handshakes;
    private final PoolDemand poolDemand;
    private final MemoryShedder shedder;
    private final CycleTimer timer;

    // ---- the cycle of the state thread

    /**
     * Runs one cycle. Correctness depends on the order of these calls.
     *
     * @return whether work is left because the time for one cycle was used up
     */
    private boolean runCycle() {
        long nowMillis = clock.monotonicMillis();
        core.cycleClock.begin(clock.monotonicNanos());
        core.diskSpace.update();

        // The events of the consensus precede the read of the committed zxid. Every transaction that was committed
        // before an event
        // queued a request is therefore applied before that request is prepared.
        core.tasks.drain();
        boolean unapplied = applyCommitted();

        // Earlier requests continue before new ones start.
        replication.continueRequests(nowMillis);
        slowClients.run(nowMillis);

        // New requests, which arrive in onEvent and then in startNext.
        takeCommands();
        pollRequestRing();
        scheduler.run(closed::removeIfClosing);
        closed.poll();
        sessions.touchActive();

        // Timers run after all requests have counted as the activity of their sessions.
        replication.runTimers(nowMillis);
        handshakes.run(nowMillis);
        authenticate.checkPending(nowMillis, replies);
        protocols.run(nowMillis);
        commands.run(nowMillis);
        core.heap.run(nowMillis);
        poolDemand.run(nowMillis);
        shedder.run(nowMillis);

        // The proposals of a cycle go to the log as one batch, and the output for each connection is sent together.
        logRing.publish();
        replies.flush();
        decode.paused().resume();
        core.snapshots.endCycle(nowMillis);
        core.proposals.pause(core.snapshots.delaysRequests());

        timer.at(nextDeadlineMillis(nowMillis));
        replication.cycleEnded();
        return unapplied || scheduler.hasWork() || replies.unread().hasSendableBacklogs();
    }

    /** Returns when a duty needs the next cycle, even if nothing arrives. */
    private long nextDeadlineMillis(long nowMillis) {
        long next = replication.nextDeadlineMillis(nowMillis);
        next = Math.min(next, slowClients.nextDeadlineMillis(nowMillis));
        next = Math.min(next, handshakes.nextDeadlineMillis(nowMillis));
        next = Math.min(next, authenticate.nextDeadlineMillis());
        next = Math.min(next, protocols.nextDeadlineMillis(nowMillis));
        next = Math.min(next, commands.nextDeadlineMillis(nowMillis));
        next = Math.min(next, core.heap.nextDeadlineMillis(nowMillis));
        next = Math.min(next, poolDemand.nextDeadlineMillis(nowMillis));
        next = Math.min(next, shedder.nextDeadlineMillis(nowMillis));
        return Math.min(next, core.snapshots.nextDeadlineMillis(nowMillis));
    }

    // ---- from DECODE to the queue of the connection

    /** Starts four-letter commands. They create no transactions, so they need neither the ring, nor credits, nor a leader. */
    private void takeCommands() {
        PendingCommand next;
        while ((next = decode.pendingCommands().poll()) != null) {
            countReceived(next.connection());
            commands.submit(next.connection(), next.command());
        }
    }

    private void pollRequestRing() {
        try {
            requestRing.poll(this);
        } catch (RuntimeException bug) {
            throw bug;
        } catch (Exception impossible) {
            throw new IllegalStateException("unexpected checked exception", impossible);
        }
    }

    /**
     * Moves an event from the request ring to the queue of its connection. The ring is emptied in every cycle, so a request that has to
     * wait delays no other connection. The scheduler calls {@link #startNext} when it is that connection's turn.
     */
    @Override
    public boolean onEvent(RequestEvent event, long sequence, boolean endOfBatch) {
        ClientConnection connection = event.connection();
        // A login is counted with its result.
        if (event.kind() != RequestEvent.Kind.LOGIN) {
            countReceived(connection);
        }
        sessions.markActive(connection);
        RequestQueue queue = connection.queue();
        switch (event.kind()) {
            case REQUEST -> connection.enqueue(event.request());
            case CONNECT -> queue.add(event.connectRequest());
            case LOGIN -> connection.enqueueLogin(event.login());
            case AUTHENTICATED ->
                queue.add(new Authentication(
                        event.xid(),
                        event.saslRequest(),
                        event.verdict(),
                        connection.input().readNanos()));
        }
        core.runQueue.wake(connection);
        event.clear();
        return true;
    }

    private void countReceived(ClientConnection connection) {
        core.server.statistics().countReceived();
        connection.statistics().countReceived();
    }

    // ---- from the queue of the connection to PREPARE, or to REPLY

    /** Starts the oldest entry of a connection's queue, which has met the {@link StartConditions}. */
    @Override
    public void startNext(ClientConnection connection) {
        RequestQueue queue = connection.queue();
        Request request = queue.first();
        ConnectRequest connect = request == null ? queue.takeConnect() : null;
        if (request != null && mustReauthenticate(connection)) {
            // The protocol cannot request credentials, but every client resends them after a reconnect.
            LOG.info(
                    "Closing the connection from {}: its credentials must be verified again",
                    connection.peer().remoteAddress());
            replies.unread().abort(connection);
        } else if (request != null) {
            startRequest(connection, request);
        } else if (connect != null) {
            connects.connect(connection, connect);
        } else {
            Authentication result = queue.takeAuthentication();
            if (!connection.isClosed() && !connection.isAbandoned()) {
                authenticated(connection, result);
            }
        }
    }

    private static boolean mustReauthenticate(ClientConnection connection) {
        AuthInfo authInfo = connection.authInfo();
        return authInfo != null && !connection.isClosed() && authInfo.takeReauthentication();
    }

    private void startRequest(ClientConnection connection, Request request) {
        RequestQueue queue = connection.queue();
        long responseBytes = queue.responseBytes();
        queue.removeFirst();
        // Track the largest pending write, which bounds how much a znode can grow before a later read is executed.
        int earlierBytes = connection.waitingCount() == 0 ? 0 : queue.largestWriteBytes();
        queue.largestWriteBytes(request.needsLeader() ? Math.max(earlierBytes, request.frameBytes()) : earlierBytes);
        route(connection, request);
        if (responseBytes > 0) {
            responses.reserve(connection, request, responseBytes);
        }
    }

    /** Passes a request through the checks, any of which may reject it. A read then gets its response, and a write continues on the leader. */
    private void route(ClientConnection connection, Request received) {
        long cycleNanos = core.cycleClock.nanos();
        // If another connection has taken over the session, the request is dropped without a response.
        Request request = connection.ownsSession(core.server.role().term())
                ? admission.admit(connection, received, cycleNanos)
                : null;
        if (request == null || connection.protocol().intercept(received)) {
            responses.done(connection, received);
            return;
        }
        request = authorization.filter(connection, request);
        request.started(cycleNanos);
        if (!request.needsLeader()) {
            responses.respondOrQueue(connection, request);
        } else if (request instanceof WriteRequest<?> write) {
            replication.write(connection, write);
        } else {
            replication.sync(connection, request);
        }
    }

    /**
     * Applies an authentication result, sends the response, and resumes reading unless the client is denied. The
     * response to an auth packet carries no zxid; the response to a SASL request does. Peers that support it get the
     * {@linkplain AuthVerdict#renewalKey renewal key} in that field.
     */
    private void authenticated(ClientConnection connection, Authentication result) {
        AuthVerdict verdict = result.verdict();
        if (!connection.authenticate(verdict)) {
            replies.deny(connection, result.xid(), result.saslRequest());
            return;
        }
        if (!replies.chargeIdentities(connection, 0)) {
            return;
        }
        connection.protocol().authenticated();
        if (result.saslRequest()) {
            Request request = Request.sasl(
                    result.xid(), verdict.token(), connection.input().readNanos());
            responses.respondOrQueue(connection, request);
        } else if (!connection.isClosed()) {
            long renewalKey = connection.acceptsRenewalKeys() ? verdict.renewalKey() : 0;
            replies.end(connection, verdict.writeToken(replies.begin(connection, result.xid(), renewalKey)));
        }
        connection.acceptRequests();
    }

    // ---- LOG, on the log thread

    /** Attaches the handlers of the log ring. {@link LogStage} appends and syncs each batch, and the consensus then commits it. */
    private Workers.RingReader readLogRing() {
        return core.parts.workers().read("log", core.logRing, core.log, new StopOnLogFailure());
    }

    /** Stops the server after a disk error or a bug on the log thread, so that nothing later is acknowledged. */
    private final class StopOnLogFailure implements ExceptionHandler<LogEvent> {
        @Override
        public void handleEventException(Throwable cause, long sequence, LogEvent event) {
            logThread.halt();
            core.stateThread.fail("the transaction log", cause);
        }

        @Override
        public void handleOnStartException(Throwable cause) {
            core.stateThread.fail("the log thread", cause);
        }

        @Override
        public void handleOnShutdownException(Throwable cause) {
            core.stateThread.fail("the log thread", cause);
        }
    }

    // ---- from COMMIT to APPLY and REPLY

    /**
     * Applies the committed transactions. APPLY releases the response of each write to REPLY.
     *
     * @return whether committed transactions are left for the next cycle
     */
    private boolean applyCommitted() {
        long endNanos = replication.mustApplyAll() ? Long.MAX_VALUE : core.cycleClock.nanos() + APPLY_NANOS;
        return apply.applyUpTo(commit.committedZxid(), endNanos);
    }

    // ---- construction, startup and shutdown

    /**
     * Builds the stages that take requests from clients, and connects them to those of the core. Starts no thread.
     *
     * @param operations the operations that clients can request
     */
    public RequestPipeline(
            PipelineCore core,
            Replication replication,
            Operations operations,
            CommandHandler commands,
            ProtocolSelector protocols) {
        this.core = core;
        this.replication = replication;
        this.commands = commands;
        this.protocols = protocols;
        ServerContext server = core.server;
        PipelineOptions options = core.options;
        clock = server.clock();
        sessions = replication.sessions().tracker();
        authenticate = core.authenticate;
        requestRing = core.requestRing.newPoller();
        core.requestRing.addGatingSequences(requestRing.getSequence());
        logRing = core.logQueue;
        logThread = readLogRing();
        commit = core.commit;
        apply = replication.apply();
        responses = core.responses;
        replies = core.replies;

        replication.dataBudget().own(options.limits().sizes().heap());
        decode = new DecodeStage(
                core.requestRing,
                operations,
                commands.commands(),
                protocols,
                replication.largeWrites(),
                authenticate,
                server.role(),
                clock,
                options.frameBytesMax(),
                core.memory,
                core.violations);
        accept = new AcceptStage(
                server,
                decode,
                replies,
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
                options.limits(), core.diskSpace, !server.role().isStandalone(), core.violations, rates, replies);
        authorization = new WriteAuthorization(core.access.control(), core.violations, core.audit);
        StartConditions conditions = new StartConditions(
                core.runQueue,
                core.proposals,
                sessions,
                core.reads,
                replies,
                core.memory,
                clock,
                core.violations,
                replication);
        scheduler = new RequestScheduler(core.runQueue, conditions, this, clock);

        handshakes = new HandshakeTimeouts(
                accept.accepted(), options.handshakeTimeoutMillis(), commands::isResponding, server.metrics());
        closed = new ClosedConnections(
                server,
                accept,
                handshakes,
                core.runQueue,
                conditions,
                replication.sessions(),
                replies.unread(),
                core.memory,
                responses,
                replication,
                core.observer);
        connects =
                new ConnectHandler(server, replication.sessions(), replies, core.connectRate, core.dataLimit, options);
        slowClients = new SlowClients(
                replies.unread(), decode.paused(), core.runQueue, conditions, sessions, core.violations);
        StoredDemand stored = new StoredDemand(core.parts.storage().values(), core.bookkeeping::add);
        poolDemand = new PoolDemand(server, core.memory, stored, options.sessionTimeoutMillisMax(), bytes -> {
            core.heap.demand(bytes);
            replication.dataBudget().demand(bytes);
        });
        shedder = new MemoryShedder(
                core.memory,
                server.connections(),
                server.state().watches(),
                replies.unread(),
                core.heap::usedBytes,
                options.runtime()::nearlyFullHeapBytes,
                core.violations);
        timer = new CycleTimer(clock, core.executor::schedule, core.parts.workers());
        core.stateThread.cycle(this::runCycle);
    }

    /**
     * Starts the threads and the consensus, then accepts clients.
     *
     * @throws io.zookit.spi.transport.TransportException if an address cannot be bound
     */
    public void start(ClientAddresses addresses) {
        logThread.start();
        core.diskSpace.start(
                core.parts.workers(),
                core.executor::schedule,
                failure -> core.stateThread.fail("the check of the free disk space", failure));
        core.snapshots.start();
        timer.start();
        core.parts.consensus().start(replication.replica(), commit.committedZxid());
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
        authenticate.close();
        core.parts.consensus().close();
        logThread.close();
        core.snapshots.close();
        core.diskSpace.close();
        core.bookkeeping.close();
    }
}
