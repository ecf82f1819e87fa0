package io.zookit.pipeline.session;

import io.zookit.model.OpCode;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.stage.propose.OutstandingProposals;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.stage.reply.ResponseSequencer;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.session.Session;
import io.zookit.session.SessionPasswords;
import io.zookit.wire.ConnectRequest;
import io.zookit.wire.ConnectResponse;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks session passwords, and writes the responses to connect requests.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class ConnectResponder {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectResponder.class);

    private final ServerContext server;
    private final SessionPasswords passwords;
    private final SessionTracker tracker;
    private final OutstandingProposals proposals;
    private final ResponseSequencer responses;
    private final ReplyStage replies;

    public ConnectResponder(
            ServerContext server,
            SessionPasswords passwords,
            SessionTracker tracker,
            OutstandingProposals proposals,
            ResponseSequencer responses,
            ReplyStage replies) {
        this.server = server;
        this.passwords = passwords;
        this.tracker = tracker;
        this.proposals = proposals;
        this.responses = responses;
        this.replies = replies;
    }

    public boolean hasValidPassword(ConnectRequest request) {
        return passwords.matches(request.sessionId(), request.password());
    }

    /** Returns whether a client already has the password that this server issues. */
    public boolean hasCurrentPassword(ConnectRequest request) {
        return Arrays.equals(passwords.password(request.sessionId()), request.password());
    }

    /** Sends the connect response for a session that has just attached the connection, and starts reading requests. */
    public void accept(ClientConnection connection, Session<ClientConnection> session) {
        connection.session(session);
        tracker.touch(connection, server.clock().monotonicNanos());
        byte[] password = passwords.password(session.id());
        replies.connected(
                connection,
                new ConnectResponse(
                        session.timeoutMillis(),
                        session.id(),
                        password,
                        server.role().readsOnly()));
        connection.acceptRequests();
        connection.protocol().attached();
    }

    /** Records that an accepted connection has created its session. */
    public void countCreation(ClientConnection connection, Session<ClientConnection> session) {
        session.created(server.clock().wallMillis());
        server.statistics().countOperation(OpCode.CREATE_SESSION);
        long lastZxid = server.state().tree().lastZxid();
        connection
                .statistics()
                .answered(OpCode.CREATE_SESSION, 0, lastZxid, server.clock().monotonicNanos(), 0);
    }

    /** Delays the responses of an accepted connection until the proposed writes of its session have been applied. */
    public void awaitEarlierWrites(ClientConnection connection) {
        long inFlightZxid = proposals.newestInFlight(connection.sessionId());
        if (inFlightZxid != 0) {
            responses.awaitApplied(connection, inFlightZxid);
        }
    }

    /** Rejects an attempt to resume a session that has ended or whose password is wrong, and closes the connection. */
    public void refuse(ClientConnection connection, long sessionId) {
        LOG.info(
                "Refusing the request from {} to resume session 0x{}: the session has ended or the password is"
                        + " wrong",
                connection.peer().remoteAddress(),
                Long.toHexString(sessionId));
        replies.connected(connection, ConnectResponse.refused());
        replies.close(connection);
    }

    /** Removes and rejects the waiting requests of a session that has ended. */
    public void refuseAll(PendingConnects waiting, long sessionId) {
        PendingConnects.Connect late;
        while ((late = waiting.poll(sessionId)) != null) {
            if (!late.connection().isClosed()) {
                refuse(late.connection(), sessionId);
            }
        }
    }
}
