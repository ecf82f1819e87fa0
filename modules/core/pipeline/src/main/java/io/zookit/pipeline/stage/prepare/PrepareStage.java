package io.zookit.pipeline.stage.prepare;

import io.zookit.operation.Request;
import io.zookit.pipeline.auth.AuthInfo;
import io.zookit.pipeline.auth.AuthVerdict;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.InFlight;
import io.zookit.pipeline.connection.RequestQueue;
import io.zookit.pipeline.connection.RequestQueue.Authentication;
import io.zookit.pipeline.schedule.RequestScheduler;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.stage.reply.ResponseSequencer;
import io.zookit.wire.ConnectRequest;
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
    private final RequestRouter router;
    private final ResponseSequencer responses;
    private final ReplyStage replies;

    public PrepareStage(
            StartConditions conditions,
            ConnectHandler connects,
            RequestRouter router,
            ResponseSequencer responses,
            ReplyStage replies) {
        this.conditions = conditions;
        this.connects = connects;

        this.router = router;
        this.responses = responses;
        this.replies = replies;
    }

    @Override
    public void wakeHeld() {
        conditions.wakeHeld();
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
            // The identities of a result that has to wait already take memory.
            Authentication waiting = queue.authentication();
            if (waiting != null && !connection.isClosed()) {
                replies.chargeIdentities(connection, waiting.verdict().identityBytes());
            }
            return false;
        }
        Request request = queue.first();
        ConnectRequest connect = request == null ? queue.takeConnect() : null;
        if (request != null && mustReauthenticate(connection)) {
            // The protocol cannot request credentials, but every client resends them after a reconnect.
            LOG.info(
                    "Closing the connection from {}: its credentials must be verified again",
                    connection.peer().remoteAddress());
            replies.unread().abort(connection);
        } else if (request != null) {
            start(connection, request);
        } else if (connect != null) {
            connects.connect(connection, connect);
        } else {
            Authentication result = queue.takeAuthentication();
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
        // Track the largest pending write, which bounds how much a znode can grow before a later read is executed.
        int earlierBytes = connection.waitingCount() == 0 ? 0 : queue.largestWriteBytes();
        queue.largestWriteBytes(request.needsLeader() ? Math.max(earlierBytes, request.frameBytes()) : earlierBytes);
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
        if (!replies.chargeIdentities(connection, 0)) {
            return;
        }
        connection.protocol().authenticated();
        if (result.saslRequest()) {
            Request request = Request.sasl(
                    result.xid(), verdict.token(), connection.input().readNanos());
            responses.respondOrQueue(connection, request, InFlight.AT_FRONT);
        } else if (!connection.isClosed()) {
            long renewalKey = connection.acceptsRenewalKeys() ? verdict.renewalKey() : 0;
            replies.end(connection, verdict.writeToken(replies.begin(connection, result.xid(), renewalKey)));
        }
        connection.acceptRequests();
    }
}
