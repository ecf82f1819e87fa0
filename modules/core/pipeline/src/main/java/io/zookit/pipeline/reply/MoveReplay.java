package io.zookit.pipeline.reply;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.monitoring.audit.AuditedWrites;
import io.zookit.operation.ReadContext;
import io.zookit.operation.Request;
import io.zookit.operation.WatchReplay;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.ReplyStage;
import io.zookit.pipeline.limits.MemoryAccount;
import io.zookit.pipeline.state.MoveHistory;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.SessionTxnWindow;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.RelayNotice.Kind;
import io.zookit.wire.Xid;
import java.util.Objects;

/**
 * Handles the first requests of a relay after a move. Sends the events and the responses to writes that follow the
 * relay's cursor, in the order in which the old connection would have sent them.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
final class MoveReplay {
    private static final String UNKNOWN_OUTCOME = "the outcome of a write is unknown";

    private final ServerContext server;
    private final ReplyStage replies;
    private final MemoryAccount memory;
    private final AuditedWrites audit;

    MoveReplay(ServerContext server, ReplyStage replies, MemoryAccount memory, AuditedWrites audit) {
        this.server = server;
        this.replies = replies;
        this.memory = memory;
        this.audit = audit;
    }

    /** Returns true if the request has been handled, and false if it has ended the replay and must be executed. */
    boolean handle(ClientConnection connection, Request request, ReadContext context) {
        WatchReplay replay = Objects.requireNonNull(connection.relay().replay, "replay");
        if (connection.isClosed()) {
            return true;
        } else if (request.code() == OpCode.PING) {
            replies.reply(connection, request.xid(), replay.zxid(), ErrorCode.OK);
        } else if (request.xid() != Xid.RELAY_WATCHES) {
            return continueReplay(connection, replay, request, context);
        } else if (replay.add(request, context) && charge(connection)) {
            replies.reply(connection, request.xid(), replay.zxid(), ErrorCode.OK);
        } else {
            fail(connection, Kind.CLOSE, "the watches are malformed or exceed a limit");
        }
        return true;
    }

    private boolean continueReplay(
            ClientConnection connection, WatchReplay replay, Request request, ReadContext context) {
        SessionTxnWindow<MoveHistory.Write> writes = server.state().history().writes();
        if (Objects.requireNonNull(connection.move(), "move").hasWrites()
                && !writes.isCompleteAfter(connection.sessionId(), replay.zxid())) {
            fail(connection, Kind.CLOSE, UNKNOWN_OUTCOME);
            return true;
        }
        MoveHistory.Write executed = writes.next(connection.sessionId(), replay.zxid());
        if (!replay.advance(executed == null ? context.tree().lastZxid() : executed.zxid(), context)) {
            fail(connection, Kind.LEAVE, "the member no longer has the missed events");
        } else if (executed != null) {
            respond(connection, request, executed);
        } else if (!replay.activate(context)) {
            fail(connection, Kind.CLOSE, "the watches exceed a limit");
        } else {
            connection.relay().replay = null;
            charge(connection);
            server.statistics().countRelayMove();
            return false;
        }
        return true;
    }

    private void respond(ClientConnection connection, Request request, MoveHistory.Write executed) {
        if (!(request instanceof WriteRequest<?> write) || RelayConnect.cxid(write.xid()) != executed.cxid()) {
            // The old member refused this request without a transaction. It must not execute after a later write.
            fail(connection, Kind.CLOSE, UNKNOWN_OUTCOME);
            return;
        }
        JuteWriter body = new JuteWriter(256);
        ErrorCode error;
        try {
            error = ResponseSequencer.writeResponse(connection, write, executed.txn(), executed.outcome(), body);
            // The old member may have failed before it audited the write. A repeated line is better than none.
            audit.decided(connection, connection.peer(), write.code(), write.body(), executed.outcome());
        } catch (RuntimeException mismatch) {
            // Operations assume that a transaction stems from their request, but a peer can resend anything.
            fail(
                    connection,
                    Kind.CLOSE,
                    "a resent write differs from the original: "
                            + mismatch.getClass().getSimpleName());
            return;
        }
        replies.reply(connection, write.xid(), executed.zxid(), writer -> {
            writer.insert(writer.size(), body);
            return error;
        });
        server.statistics().countRecoveredWrite();
    }

    private boolean charge(ClientConnection connection) {
        return memory.chargeIdentities(connection.memory(), connection.authenticatedBytes());
    }

    private void fail(ClientConnection connection, Kind kind, String reason) {
        connection.relay().replay = null;
        replies.refuseMove(connection, kind, reason);
    }
}
