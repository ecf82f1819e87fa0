package io.zookit.pipeline.stage.prepare;

import io.zookit.operation.Limit;
import io.zookit.operation.LimitListener;
import io.zookit.operation.Request;
import io.zookit.pipeline.auth.AuthInfo;
import io.zookit.pipeline.auth.AuthVerdict;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.InFlight;
import io.zookit.pipeline.connection.RequestQueue;
import io.zookit.pipeline.connection.RequestQueue.Authentication;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.schedule.RequestScheduler;
import io.zookit.pipeline.session.RelayTickets;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.stage.reply.ResponseSequencer;
import io.zookit.wire.ConnectRequest;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The PREPARE stage. Starts the oldest entry of a connection's {@link RequestQueue}, by passing it to the component
 * that handles its type.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class PrepareStage implements RequestScheduler.Starter {
    private static final Logger LOG = LoggerFactory.getLogger(PrepareStage.class);

    private final StartConditions conditions;
    private final ConnectHandler connects;
    private final RelayTickets tickets;
    private final RequestRouter router;
    private final ResponseSequencer responses;
    private final ReplyStage replies;
    private final MemoryAccount memory;
    private final LimitListener limits;

    public PrepareStage(
            StartConditions conditions,
            ConnectHandler connects,
            RelayTickets tickets,
            RequestRouter router,
            ResponseSequencer responses,
            ReplyStage replies,
            MemoryAccount memory,
            LimitListener limits) {
        this.conditions = conditions;
        this.connects = connects;
        this.tickets = tickets;
        this.router = router;
        this.responses = responses;
        this.replies = replies;
        this.memory = memory;
        this.limits = limits;
    }

    @Override
    public void wakeAfterElection() {
        conditions.wakeAfterElection();
    }

    @Override
    public boolean wakeNext() {
        return conditions.wakeNext();
    }

    /** Starts the oldest entry of a connection. Returns false if there is none, or if it has to wait. */
    @Override
    public boolean startNext(ClientConnection connection) {
        RequestQueue queue = connection.queue();
        if (queue.isEmpty() || !conditions.mayStart(connection)) {
            Authentication waiting = queue.authentication();
            if (waiting != null && !connection.isClosed()) {
                chargeIdentities(connection, waiting.verdict().identityBytes());
            }
            return false;
        }
        Request request = queue.first();
        ConnectRequest connect = queue.connect();
        if (request != null && mustReauthenticate(connection)) {
            // The protocol cannot request credentials, but every client resends them after a reconnect.
            LOG.info(
                    "Closing the connection from {}: its credentials must be verified again",
                    connection.peer().remoteAddress());
            replies.unread().abort(connection);
        } else if (request != null) {
            start(connection, request);
        } else if (connect != null) {
            queue.connect(null);
            if (tickets.redeem(connection) && chargeIdentities(connection, 0)) {
                connects.connect(connection, connect);
            }
        } else {
            Authentication result = Objects.requireNonNull(queue.authentication(), "authentication");
            queue.authentication(null);
            if (!connection.isClosed() && !connection.isAbandoned()) {
                authenticated(connection, result);
            }
        }
        return true;
    }

    private static boolean mustReauthenticate(ClientConnection connection) {
        AuthInfo authInfo = connection.authInfo();
        return authInfo != null && !connection.isClosed() && authInfo.takeReauthentication();
    }

    private void start(ClientConnection connection, Request request) {
        RequestQueue queue = connection.queue();
        long responseBytes = queue.responseBytes();
        queue.removeFirst();
        int earlier = connection.waitingCount() == 0 ? 0 : queue.largestWriteBytes();
        queue.largestWriteBytes(request.needsLeader() ? Math.max(earlier, request.frameBytes()) : earlier);
        router.route(connection, request);
        if (responseBytes > 0) {
            responses.reserve(connection, request, responseBytes);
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
        if (!chargeIdentities(connection, 0)) {
            return;
        }
        tickets.authenticated(connection);
        if (result.saslRequest()) {
            Request request = Request.sasl(
                    result.xid(), verdict.token(), connection.input().readNanos());
            responses.respondOrQueue(connection, request, InFlight.AT_FRONT);
        } else {
            long renewalKey = connection.acceptsRenewalKeys() ? verdict.renewalKey() : 0;
            replies.reply(connection, result.xid(), renewalKey, verdict::writeToken);
        }
        connection.acceptRequests();
    }

    /** Charges the current and the pending identities of a connection. Closes it and returns false if they do not fit. */
    private boolean chargeIdentities(ClientConnection connection, long pendingBytes) {
        if (memory.chargeIdentities(connection.memory(), connection.authenticatedBytes() + pendingBytes)) {
            return true;
        }
        // A denial would make the client end its session, although another server may have the memory.
        limits.exceeded(
                Limit.CLIENT_MEMORY,
                () -> connection.peer().remoteAddress() + " closed: its identities do not fit into memory");
        replies.unread().abort(connection);
        return false;
    }
}
