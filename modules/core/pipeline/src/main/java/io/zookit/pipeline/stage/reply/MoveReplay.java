package io.zookit.pipeline.stage.reply;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.monitoring.audit.AuditedWrites;
import io.zookit.operation.ReadContext;
import io.zookit.operation.ReadRequest;
import io.zookit.operation.Request;
import io.zookit.operation.WatchReplay;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.MoveRefusal;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.state.MoveHistory;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.SessionTxnWindow;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.Xid;
import java.util.Objects;

/**
 * Handles the first requests of a relay after a move. Sends the events and the responses that follow the relay's
 * cursor, in the order in which the old connection would have sent them.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
final class MoveReplay {
    private static final MoveRefusal UNKNOWN_OUTCOME = MoveRefusal.ofAllMembers("the outcome of a write is unknown");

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
        WatchReplay replay = connection.relay().replay();
        if (connection.isClosed()) {
            return true;
        } else if (request.code() == OpCode.PING) {
            replies.reply(connection, request.xid(), replay.zxid(), ErrorCode.OK);
        } else if (request.xid() != Xid.RELAY_WATCHES) {
            return continueReplay(connection, replay, request, context);
        } else if (replay.add(request, context) && charge(connection)) {
            replies.reply(connection, request.xid(), replay.zxid(), ErrorCode.OK);
        } else {
            replies.refuseMove(connection, MoveRefusal.ofAllMembers("the watches are malformed or exceed a limit"));
        }
        return true;
    }

    private boolean continueReplay(
            ClientConnection connection, WatchReplay replay, Request request, ReadContext context) {
        SessionTxnWindow<MoveHistory.Write> writes = server.state().history().writes();
        if (Objects.requireNonNull(connection.move(), "move").hasWrites()
                && !writes.isCompleteAfter(connection.sessionId(), replay.zxid())) {
            replies.refuseMove(connection, UNKNOWN_OUTCOME);
            return true;
        }
        MoveHistory.Write executed = writes.next(connection.sessionId(), replay.zxid());
        boolean precedesWrite = executed != null && WatchReplay.isRepeatable(request);
        long target = context.tree().lastZxid();
        if (executed != null) {
            target = precedesWrite ? executed.previousZxid() : executed.zxid();
        }
        if (!replay.advance(target, context)) {
            replies.refuseMove(connection, MoveRefusal.permanent("the member no longer has the missed events"));
        } else if (executed != null && precedesWrite) {
            repeatRead(connection, replay, (ReadRequest<?>) request, executed.zxid(), context);
        } else if (executed != null) {
            respond(connection, request, executed);
        } else if (!replay.activate(context)) {
            replies.refuseMove(connection, MoveRefusal.ofAllMembers("the watches exceed a limit"));
        } else if (connection.relay().finishReplay()) {
            charge(connection);
            server.statistics().countRelayMove();
            return false;
        }
        return true;
    }

    /** Responds to a read whose client has sent a later write that was executed. */
    private void repeatRead(
            ClientConnection connection, WatchReplay replay, ReadRequest<?> read, long writeZxid, ReadContext context) {
        if (context.tree().recentVersions().covers(writeZxid)) {
            replies.reply(
                    connection,
                    read.xid(),
                    replay.zxid(),
                    writer -> replay.answerBefore(writeZxid, read, context, writer));
        } else {
            replies.refuseMove(connection, MoveRefusal.permanent("the member no longer has the state before a write"));
        }
    }

    private void respond(ClientConnection connection, Request request, MoveHistory.Write executed) {
        if (!(request instanceof WriteRequest<?> write) || RelayConnect.cxid(write.xid()) != executed.cxid()) {
            // The old member refused this request without a transaction. It must not execute after a later write.
            replies.refuseMove(connection, UNKNOWN_OUTCOME);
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
            String cause = mismatch.getClass().getSimpleName();
            replies.refuseMove(
                    connection, MoveRefusal.ofAllMembers("a resent write differs from the original: " + cause));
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
}
