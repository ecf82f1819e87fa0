package io.zookit.pipeline.stage.prepare;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.monitoring.audit.AuditedWrites;
import io.zookit.operation.AccessCheck;
import io.zookit.operation.AccessControl;
import io.zookit.operation.LimitListener;
import io.zookit.operation.Refusal;
import io.zookit.operation.Request;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.tree.Outcome;
import java.util.List;

/**
 * Applies this server's authorization plugins to the writes of its own clients. A denied write is neither forwarded nor
 * proposed, so the denial holds even if the leader lacks the plugins.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class WriteAuthorization {
    private static final Outcome DENIED = new Outcome(OpCode.ERROR, ErrorCode.NO_AUTH, null, null, List.of());

    private final AccessControl access;
    private final LimitListener listener;
    private final AuditedWrites audit;

    public WriteAuthorization(AccessControl access, LimitListener listener, AuditedWrites audit) {
        this.access = access;
        this.listener = listener;
        this.audit = audit;
    }

    /** Returns the request, or a replacement that responds with the denial. */
    public Request filter(ClientConnection connection, Request request) {
        if (!access.hasAuthorizers() || !(request instanceof WriteRequest<?> write)) {
            return request;
        }
        Refusal denial = write.denial(new AccessCheck(access, listener), connection.identities());
        if (denial == null) {
            return request;
        }
        audit.decided(connection, connection.peer(), write.code(), write.body(), DENIED);
        return write.refused(denial);
    }
}
