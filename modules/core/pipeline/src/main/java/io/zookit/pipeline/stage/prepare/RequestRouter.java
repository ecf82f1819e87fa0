package io.zookit.pipeline.stage.prepare;

import io.zookit.operation.Request;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.InFlight;
import io.zookit.pipeline.stage.reply.ResponseSequencer;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.pipeline.thread.CycleClock;

/**
 * Routes a request. A read gets its response here, and a write or a sync takes the {@link WriteRoute}.
 * Before that, the request passes once through a series of checks, any of which may reject it.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class RequestRouter {
    private final ServerRole role;
    private final CycleClock cycle;
    private final AdmissionControl admission;
    private final WriteAuthorization authorization;
    private final WriteRoute writes;
    private final ResponseSequencer responses;

    public RequestRouter(
            ServerRole role,
            CycleClock cycle,
            AdmissionControl admission,
            WriteAuthorization authorization,
            WriteRoute writes,
            ResponseSequencer responses) {
        this.role = role;
        this.cycle = cycle;
        this.admission = admission;
        this.authorization = authorization;
        this.writes = writes;
        this.responses = responses;
    }

    /** Executes a request. For a write, the caller has checked that a proposal credit is available. */
    public void route(ClientConnection connection, Request received) {
        // If another connection has taken over the session, the request is dropped without a response.
        Request request =
                connection.ownsSession(role.term()) ? admission.admit(connection, received, cycle.nanos()) : null;
        if (request == null || connection.protocol().intercept(received)) {
            responses.done(connection, received);
            return;
        }
        request = authorization.filter(connection, request);

        request.started(cycle.nanos());
        if (!request.needsLeader()) {
            responses.respondOrQueue(connection, request, InFlight.AT_FRONT);

        } else if (request instanceof WriteRequest<?> write) {
            writes.write(connection, write);
        } else {
            writes.sync(connection, request);
        }
    }
}
