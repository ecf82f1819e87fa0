package io.zookit.pipeline;

import com.lmax.disruptor.EventPoller;
import io.zookit.operation.Request;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.auth.AuthInfo;
import io.zookit.pipeline.auth.AuthVerdict;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.RequestEvent;
import io.zookit.pipeline.connection.RequestQueue;
import io.zookit.pipeline.connection.RequestQueue.Authentication;
import io.zookit.pipeline.connection.RunQueue;
import io.zookit.pipeline.session.SessionTracker;
import io.zookit.pipeline.stage.accept.AcceptStage;
import io.zookit.pipeline.stage.apply.ApplyStage;
import io.zookit.pipeline.stage.authenticate.AuthenticateStage;
import io.zookit.pipeline.stage.commit.CommitStage;
import io.zookit.pipeline.stage.decode.DecodeStage;
import io.zookit.pipeline.stage.decode.PendingCommand;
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
import io.zookit.pipeline.thread.CycleClock;
import io.zookit.pipeline.thread.StateExecutor;
import io.zookit.pipeline.thread.StateTaskQueue;
import io.zookit.spi.ServerClock;
import io.zookit.wire.ConnectRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The request processor chain. A request passes these stages in order:
 *
 * <pre>
 *   transport thread    {@linkplain AcceptStage ACCEPT}, DECODE, and AUTHENTICATE for credentials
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
 * <p>What differs between a standalone server and an ensemble member is in the {@link Replication}: {@link StandalonePipeline} or
 * {@link MemberPipeline}.
 */
final class RequestPipeline implements EventPoller.Handler<RequestEvent>, RequestScheduler.Starter {
    private static final Logger LOG = LoggerFactory.getLogger(RequestPipeline.class);

    /** The time for applying transactions in one cycle. */
    private static final long APPLY_NANOS = 4_000_000;

    // The stages and the rings, in the order in which a write passes them after ACCEPT.
    private final DecodeStage decode;
    private final AuthenticateStage authenticate;
    private final EventPoller<RequestEvent> requestRing;
    private final RequestScheduler scheduler;
    private final AdmissionControl admission;
    private final WriteAuthorization authorization;
    /** Passes a write to {@link PrepareStage#prepare} on the leader, and from there to {@link ProposeStage}. */
    private final Replication replication;

    private final LogQueue logRing;
    private final OutstandingProposals proposals;
    private final CommitStage commit;
    private final ApplyStage apply;
    private final ResponseSequencer responses;
    private final ReplyStage replies;

    private final ConnectHandler connects;
    private final CycleDuties duties;
    private final ServerContext server;
    private final StateTaskQueue tasks;
    private final RunQueue runQueue;
    private final CycleClock cycleClock;
    private final ServerClock clock;
    private final SessionTracker sessions;

    // ---- the cycle of the state thread

    /**
     * Runs one cycle. Correctness depends on the order of these calls.
     *
     * @return whether work is left because the time for one cycle was used up
     */
    boolean runCycle() {
        long nowMillis = clock.monotonicMillis();
        cycleClock.begin(clock.monotonicNanos());
        duties.diskSpace.update();

        // The events of the consensus are handled before the committed zxid is read. If an event queues a request,
        // every transaction that was committed before that event is therefore applied before the request is prepared.
        tasks.drain();
        boolean unapplied = applyCommitted();

        // Earlier requests continue before new ones start.
        replication.continueRequests(nowMillis);
        duties.slowClients.run(nowMillis);

        // New requests, which arrive in onEvent and then in startNext.
        takeCommands();
        pollRequestRing();
        replication.requestsReceived();
        scheduler.run(duties.closed::removeIfClosing);
        duties.closed.poll();
        sessions.touchActive();

        // Timers run after all requests have counted as the activity of their sessions.
        replication.runTimers(nowMillis);
        duties.handshakes.run(nowMillis);
        authenticate.checkPending(nowMillis, replies);
        duties.relays.run(nowMillis);
        duties.commands.continueResponses();
        duties.queries.run(nowMillis);
        duties.jobs.run(nowMillis);
        duties.heap.run(nowMillis);
        duties.poolDemand.run(nowMillis);
        duties.shedder.run(nowMillis);

        // The proposals of a cycle go to the log as one batch, and the output for each connection is sent together.
        logRing.publish();
        replies.flush();
        decode.paused().resume();
        duties.snapshots.endCycle(nowMillis);
        proposals.pause(duties.snapshots.delaysRequests());

        duties.timer.at(nextDeadlineMillis(nowMillis));
        replication.cycleEnded();
        return unapplied || scheduler.hasWork() || replies.unread().hasSendableBacklogs();
    }

    /** Returns when a duty needs the next cycle, even if nothing arrives. */
    private long nextDeadlineMillis(long nowMillis) {
        long next = Math.min(replication.nextDeadlineMillis(nowMillis), duties.nextDeadlineMillis(nowMillis));
        return Math.min(next, authenticate.nextDeadlineMillis());
    }

    // ---- from DECODE to the queue of the connection

    /** Starts four-letter commands. They create no transactions, so they need neither the ring, nor credits, nor a leader. */
    private void takeCommands() {
        PendingCommand next;
        while ((next = decode.pendingCommands().poll()) != null) {
            countReceived(next.connection());
            duties.commands.submit(next.connection(), next.command());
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
        runQueue.wake(connection);
        event.clear();
        return true;
    }

    private void countReceived(ClientConnection connection) {
        server.statistics().countReceived();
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
        long cycleNanos = cycleClock.nanos();
        // If another connection has taken over the session, the request is dropped without a response.
        Request request =
                connection.ownsSession(server.role().term()) ? admission.admit(connection, received, cycleNanos) : null;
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

    // ---- from COMMIT to APPLY and REPLY

    /**
     * Applies the committed transactions. APPLY releases the response of each write to REPLY.
     *
     * @return whether committed transactions are left for the next cycle
     */
    private boolean applyCommitted() {
        long endNanos = replication.mustApplyAll() ? Long.MAX_VALUE : cycleClock.nanos() + APPLY_NANOS;
        return apply.applyUpTo(commit.committedZxid(), endNanos);
    }

    /** Attaches the chain to the request ring. The arguments have the stages, in the order in which a write passes them. */
    RequestPipeline(
            StateComponents state,
            IntakeComponents intake,
            WriteComponents writes,
            Replication replication,
            LogQueue logRing,
            OutputComponents output,
            CycleDuties duties) {
        this.replication = replication;
        this.logRing = logRing;
        this.duties = duties;
        server = state.server;
        clock = server.clock();
        tasks = state.tasks;
        runQueue = state.runQueue;
        cycleClock = state.cycleClock;
        decode = intake.decode;
        authenticate = intake.authenticate;
        connects = intake.connects;
        admission = intake.admission;
        authorization = intake.authorization;
        proposals = writes.proposals;
        commit = writes.commit;
        apply = replication.apply();
        sessions = replication.sessions().tracker();
        responses = output.responses;
        replies = output.replies;
        requestRing = intake.requestRing.newPoller();
        intake.requestRing.addGatingSequences(requestRing.getSequence());
        scheduler = new RequestScheduler(runQueue, intake.conditions, this, clock);
    }
}
