package io.zookit.member.write;

import io.zookit.member.forward.RequestForwarder;
import io.zookit.member.session.ConnectionRetention;
import io.zookit.member.session.MemberSessions;
import io.zookit.member.state.MemberRole;
import io.zookit.model.ErrorCode;
import io.zookit.operation.Request;
import io.zookit.operation.RequestBody;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.InFlight;
import io.zookit.pipeline.stage.prepare.WriteProposer;
import io.zookit.pipeline.stage.prepare.WriteRoute;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.stage.reply.ResponseSequencer;
import java.util.function.BooleanSupplier;

/**
 * Starts the writes and syncs of a member's clients. The leader proposes a write, and a learner forwards it.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class MemberWriteRoute implements WriteRoute {
    private final MemberRole role;
    private final MemberSessions sessions;
    private final ConnectionRetention retention;
    private final WriteProposer proposer;
    private final RequestForwarder forwarder;
    private final ResponseSequencer responses;
    private final ReplyStage replies;
    private final BooleanSupplier leaderHasExtensions;
    private final BooleanSupplier holdsConnects;

    public MemberWriteRoute(
            MemberRole role,
            MemberSessions sessions,
            ConnectionRetention retention,
            WriteProposer proposer,
            RequestForwarder forwarder,
            ResponseSequencer responses,
            ReplyStage replies,
            BooleanSupplier leaderHasExtensions,
            BooleanSupplier holdsConnects) {
        this.role = role;
        this.sessions = sessions;
        this.retention = retention;
        this.proposer = proposer;
        this.forwarder = forwarder;
        this.responses = responses;
        this.replies = replies;
        this.leaderHasExtensions = leaderHasExtensions;
        this.holdsConnects = holdsConnects;
    }

    @Override
    public void write(ClientConnection connection, WriteRequest<?> request) {
        Request filtered = sessions.filter(connection, request);
        RequestBody body = request.body();
        if (!filtered.needsLeader()) {
            respondHere(connection, filtered);
        } else if (role.readsOnly()) {
            respondHere(connection, request.refused(ErrorCode.NOT_READ_ONLY));
        } else if (!role.forwards()) {
            proposer.write(connection, request, connection.protocol().cxid(request.xid()));
        } else if (body == null) {
            // An Apache ZooKeeper leader would respond to a malformed write with a transaction that has no new zxid.
            respondHere(connection, request.refused(ErrorCode.MARSHALLING_ERROR));
        } else if (body.usesExtension() && !leaderHasExtensions.getAsBoolean()) {
            replies.disconnect(connection);
            responses.done(connection, request);
        } else {
            forwarder.forward(connection, request);
        }
    }

    /** Even the leader waits, until a quorum has confirmed its leadership. A shadow sends nothing to the leader. */
    @Override
    public void sync(ClientConnection connection, Request request) {
        if (sessions.isShadow()) {
            respondHere(connection, request);
        } else if (role.readsOnly()) {
            respondHere(connection, request.refused(ErrorCode.NOT_READ_ONLY));
        } else {
            forwarder.sync(connection, request);
        }
    }

    private void respondHere(ClientConnection connection, Request request) {
        responses.respondOrQueue(connection, request, InFlight.AT_FRONT);
    }

    @Override
    public boolean holdsRequests(ClientConnection connection) {
        return retention.waitsForLeader(connection) || (connection.session() == null && holdsConnects.getAsBoolean());
    }

    @Override
    public boolean pollInterruption() {
        return retention.pollElection();
    }
}
