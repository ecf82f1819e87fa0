package io.zookit.pipeline.ensemble;

import io.zookit.model.ErrorCode;
import io.zookit.operation.Request;
import io.zookit.operation.RequestBody;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.InFlight;
import io.zookit.pipeline.connection.ReplyStage;
import io.zookit.pipeline.propose.WritePath;
import io.zookit.pipeline.reply.ResponseSequencer;
import io.zookit.session.Session;
import java.util.function.BooleanSupplier;

/** The write path of a follower or an observer: forwards each request to the leader. */
public final class ForwardedWrites implements WritePath {
    private final RequestForwarder forwarder;
    private final ResponseSequencer responses;
    private final ReplyStage replies;
    private final BooleanSupplier leaderHasExtensions;

    public ForwardedWrites(
            RequestForwarder forwarder,
            ResponseSequencer responses,
            ReplyStage replies,
            BooleanSupplier leaderHasExtensions) {
        this.leaderHasExtensions = leaderHasExtensions;
        this.forwarder = forwarder;
        this.responses = responses;
        this.replies = replies;
    }

    @Override
    public void write(ClientConnection connection, WriteRequest<?> request) {
        RequestBody body = request.body();
        if (body != null && body.usesExtension() && !leaderHasExtensions.getAsBoolean()) {
            drop(connection, request);
        } else if (body == null) {
            // Reject a malformed write locally. If it were forwarded, an Apache ZooKeeper leader would respond with a
            // transaction that has no new zxid.
            responses.respondOrQueue(connection, request.refused(ErrorCode.MARSHALLING_ERROR), InFlight.AT_FRONT);
        } else {
            forwarder.forward(connection, request);
        }
    }

    @Override
    public void sync(ClientConnection connection, Request request) {
        forwarder.sync(connection, request);
    }

    @Override
    public void createSession(ClientConnection connection, long sessionId, int timeoutMillis) {
        forwarder.open(connection, sessionId, timeoutMillis);
    }

    @Override
    public void upgradeSession(Session<ClientConnection> session) {
        forwarder.create(session.id(), session.timeoutMillis());
    }

    /** Closes the connection of a request that cannot be forwarded, because the leader lacks its protocol extension. */
    private void drop(ClientConnection connection, Request request) {
        replies.disconnect(connection);
        responses.done(connection, request);
    }
}
