package io.zookit.pipeline.stage.prepare;

import io.zookit.model.ErrorCode;
import io.zookit.operation.Request;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.InFlight;
import io.zookit.pipeline.session.SessionLifecycle;
import io.zookit.pipeline.stage.reply.ResponseSequencer;
import io.zookit.pipeline.state.ServerRole;

/**
 * Routes a request. A read gets its response here, and a write or a sync takes the {@link WritePath}.
 * Before that, the request passes once through a series of checks, any of which may reject it.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class RequestRouter {
    private final ServerRole role;
    private final SessionLifecycle sessions;
    private final AdmissionControl admission;
    private final WriteAuthorization authorization;
    private final WritePath writes;
    private final ResponseSequencer responses;

    public RequestRouter(
            ServerRole role,
            SessionLifecycle sessions,
            AdmissionControl admission,
            WriteAuthorization authorization,
            WritePath writes,
            ResponseSequencer responses) {
        this.role = role;
        this.sessions = sessions;
        this.admission = admission;
        this.authorization = authorization;
        this.writes = writes;
        this.responses = responses;
    }

    /** Executes a request. For a write, the caller has checked that a proposal credit is available. */
    public void route(ClientConnection connection, Request received) {
        // If another connection has taken over the session, the request is dropped without a response.
        Request request = connection.ownsSession(role.term())
                ? admission.admit(connection, received, responses.cycleNanos())
                : null;
        if (request == null || (connection.isReplaying() && responses.replay(connection, received))) {
            responses.done(connection, received);
            return;
        }
        request = authorization.filter(connection, request);
        request = sessions.filter(connection, request);
        request.started(responses.cycleNanos());
        // On a shadow, the filter has refused all writes, and a sync completes without the leader.
        if (!request.needsLeader() || sessions.isShadow()) {
            responses.respondOrQueue(connection, request, InFlight.AT_FRONT);
        } else if (role.readsOnly()) {
            responses.respondOrQueue(connection, request.refused(ErrorCode.NOT_READ_ONLY), InFlight.AT_FRONT);
        } else if (request instanceof WriteRequest<?> write) {
            writes.write(connection, write);
        } else {
            writes.sync(connection, request);
        }
    }
}
