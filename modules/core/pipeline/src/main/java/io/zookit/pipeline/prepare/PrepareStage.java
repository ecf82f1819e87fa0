package io.zookit.pipeline.prepare;

import io.zookit.monitoring.FourLetterCommandRunner;
import io.zookit.monitoring.Statistics;
import io.zookit.operation.Request;
import io.zookit.pipeline.arrival.PendingCommand;
import io.zookit.pipeline.arrival.RequestEvent;
import io.zookit.pipeline.auth.AuthVerdict;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.ClientConnection.Phase;
import io.zookit.pipeline.connection.InFlight;
import io.zookit.pipeline.connection.ReplyStage;
import io.zookit.pipeline.reply.DeferredRequests;
import io.zookit.pipeline.reply.ResponseSequencer;
import io.zookit.pipeline.session.ConnectHandler;
import io.zookit.pipeline.session.SessionLifecycle;
import java.util.ArrayDeque;

/**
 * The PREPARE stage. Dispatches each event from the request ring to the component that handles its type.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class PrepareStage {
    private final Statistics statistics;
    private final SessionLifecycle sessions;
    private final ConnectHandler connects;
    private final DeferredRequests deferredRequests;
    private final RequestRouter router;
    private final FourLetterCommandRunner commandRunner;
    private final ResponseSequencer responses;
    private final ReplyStage replies;

    /**
     * Authentication results that wait for earlier requests to complete. Reading from their connections is paused until
     * then.
     */
    private final ArrayDeque<Authentication> deferred = new ArrayDeque<>();

    private record Authentication(
            ClientConnection connection, int xid, boolean saslRequest, AuthVerdict verdict, long receivedNanos) {}

    public PrepareStage(
            Statistics statistics,
            SessionLifecycle sessions,
            ConnectHandler connects,
            DeferredRequests deferredRequests,
            RequestRouter router,
            FourLetterCommandRunner commandRunner,
            ResponseSequencer responses,
            ReplyStage replies) {
        this.statistics = statistics;
        this.sessions = sessions;
        this.connects = connects;
        this.deferredRequests = deferredRequests;
        this.router = router;
        this.commandRunner = commandRunner;
        this.responses = responses;
        this.replies = replies;
    }

    /** Dispatches one event. The caller has checked that a proposal credit is available. */
    public void dispatch(RequestEvent event) {
        ClientConnection connection = event.connection();
        statistics.countReceived();
        connection.statistics().countReceived();
        sessions.markActive(connection);
        switch (event.kind()) {
            case REQUEST -> request(connection, event.request());
            case CONNECT -> connects.connect(connection, event.connectRequest());
            case AUTHENTICATED ->
                authenticateInOrder(new Authentication(
                        connection, event.xid(), event.saslRequest(), event.verdict(), connection.readNanos()));
        }
    }

    /** Dispatches a four-letter command. */
    public void dispatch(PendingCommand pending) {
        statistics.countReceived();
        pending.connection().statistics().countReceived();
        commandRunner.submit(pending.connection(), pending.command());
    }

    private void request(ClientConnection connection, Request request) {
        if (!deferredRequests.deferIfNeeded(connection, request)) {
            router.route(connection, request);
        }
    }

    /**
     * Applies an authentication result once the client's earlier requests have completed, because those requests must
     * not see the new identities. Like any other response, the authentication response also waits for a valid session
     * lease.
     */
    private void authenticateInOrder(Authentication result) {
        ClientConnection connection = result.connection();
        boolean isNext = connection.waitingCount() == 0
                && connection.deferred() == null
                && connection.hasLeaseAt(result.receivedNanos());
        if (isNext) {
            authenticated(connection, result.xid(), result.saslRequest(), result.verdict());
        } else if (!connection.isClosed() && !connection.isAbandoned()) {
            deferred.add(result);
        }
    }

    /** Completes the authentications whose earlier requests have completed. */
    public void resumeAuthentications() {
        for (int count = deferred.size(); count > 0; count--) {
            authenticateInOrder(deferred.remove());
        }
    }

    /**
     * Applies an authentication result, sends the response, and resumes reading unless the client is denied. The
     * response to an auth packet carries no zxid; the response to a SASL request does.
     */
    private void authenticated(ClientConnection connection, int xid, boolean saslRequest, AuthVerdict verdict) {
        if (!connection.authenticate(verdict)) {
            replies.deny(connection, xid, saslRequest);
            return;
        }
        if (saslRequest) {
            Request request = Request.sasl(xid, verdict.token(), connection.readNanos());
            responses.respondOrQueue(connection, request, InFlight.AT_FRONT);
        } else {
            replies.reply(connection, xid, 0, verdict::writeToken);
        }
        connection.phase(Phase.OPEN);
        connection.transport().resumeReading();
    }
}
