package io.zookit.moves;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.monitoring.audit.AuditedWrites;
import io.zookit.monitoring.metrics.Counter;
import io.zookit.operation.ReadContext;
import io.zookit.operation.ReadRequest;
import io.zookit.operation.Request;
import io.zookit.operation.WatchReplay;
import io.zookit.operation.WriteRequest;
import io.zookit.pipeline.RelayParts;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.stage.reply.ReadExecutor;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.stage.reply.ResponseSequencer;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.Xid;

/**
 * Handles the first requests of a relay after a move. Sends the events and the responses that follow the relay's
 * cursor, in the order in which the old connection would have sent them.
 *
 * <p>Each event is checked against the ACL at the time of its change. Headers carry the zxid that the replay has reached, so another move
 * can start at any point.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
final class MoveReplay {
    static final MoveRefusal NO_MEMORY =
            MoveRefusal.permanent("the member has too little free memory to move the watches");

    private static final MoveRefusal UNKNOWN_OUTCOME = MoveRefusal.ofAllMembers("the outcome of a write is unknown");

    private final ReplyStage replies;
    private final ReadExecutor reads;
    private final MoveHistory history;
    private final AuditedWrites audit;
    private final Counter completedMoves;
    private final Counter recoveredWrites;

    MoveReplay(RelayParts parts, MoveHistory history) {
        this.replies = parts.replies();
        this.reads = parts.reads();
        this.audit = parts.audit();
        this.history = history;
        this.completedMoves = parts.server().metrics().counter("session_moves");
        this.recoveredWrites = parts.server().metrics().counter("session_move_recovered_writes");
    }

    /** Returns true if the request has been handled, and false if it has ended the replay and must be executed. */
    boolean handle(MovingConnection relay, Request request) {
        ClientConnection connection = relay.connection;
        WatchReplay replay = relay.state.replay();
        ReadContext context = reads.context(connection);
        if (connection.isClosed()) {
            return true;
        } else if (request.code() == OpCode.PING) {
            replies.reply(connection, request.xid(), replay.zxid(), ErrorCode.OK);
        } else if (request.xid() != Xid.RELAY_WATCHES) {
            return continueReplay(relay, replay, request, context);
        } else {
            // The request holds watches to restore.
            replay.skipTo(request);
            if (!replay.add(request, context)) {
                relay.refuseMove(MoveRefusal.permanent("the watches are malformed or exceed a limit"));
            } else if (!relay.chargeReplay()) {
                relay.refuseMove(NO_MEMORY);
            } else {
                replies.reply(connection, request.xid(), replay.zxid(), ErrorCode.OK);
            }
        }
        return true;
    }

    /**
     * Sends the events up to the session's next executed write, then responds to the request from the history. If no
     * such write remains, activates the watches and ends the replay. Returns like {@link #handle}.
     */
    private boolean continueReplay(MovingConnection relay, WatchReplay replay, Request request, ReadContext context) {
        ClientConnection connection = relay.connection;
        SessionTxnWindow<MoveHistory.Write> writes = history.writes();
        if (relay.move.hasWrites() && !writes.isCompleteAfter(connection.sessionId(), replay.zxid())) {
            relay.refuseMove(UNKNOWN_OUTCOME);
            return true;
        }
        MoveHistory.Write executed = writes.next(connection.sessionId(), replay.zxid());
        boolean precedesWrite =
                executed != null && request instanceof ReadRequest<?> && RelayConnect.isRepeatable(request.code());
        long targetZxid = context.tree().lastZxid();
        if (executed != null) {
            targetZxid = precedesWrite ? executed.previousZxid() : executed.zxid();
        }
        if (!replay.advance(targetZxid, context)) {
            relay.refuseMove(MoveRefusal.permanent("the member no longer has the missed events"));
        } else if (executed != null && precedesWrite) {
            repeatRead(relay, replay, (ReadRequest<?>) request, executed.zxid(), context);
        } else if (executed != null) {
            respondFromHistory(relay, request, executed);
        } else if (!replay.activate(context)) {
            relay.refuseMove(MoveRefusal.permanent("the watches exceed a limit"));
        } else if (relay.state.finishReplay()) {
            relay.chargeReplay();
            completedMoves.increment();
            return false;
        }
        return true;
    }

    /**
     * Responds to a read whose client has sent a later write that was executed. A sync need not wait, because the state before that write includes
     * everything that was committed when the sync was sent.
     */
    private void repeatRead(
            MovingConnection relay, WatchReplay replay, ReadRequest<?> read, long writeZxid, ReadContext context) {
        if (context.tree().recentVersions().covers(writeZxid)) {
            ReadContext earlier = replay.context(context, new EarlierTree(context.tree(), writeZxid));
            ErrorCode sizeError = reads.checkSize(relay.connection, read, earlier);
            JuteWriter body = replies.begin(relay.connection, read.xid(), replay.zxid());
            replies.end(relay.connection, sizeError == ErrorCode.OK ? read.respond(earlier, body) : sizeError);
        } else {
            relay.refuseMove(MoveRefusal.permanent("the member no longer has the state before a write"));
        }
    }

    private void respondFromHistory(MovingConnection relay, Request request, MoveHistory.Write executed) {
        ClientConnection connection = relay.connection;
        if (!(request instanceof WriteRequest<?> write) || RelayConnect.cxid(write.xid()) != executed.cxid()) {
            // The old member refused this request without a transaction. It must not execute after a later write.
            relay.refuseMove(UNKNOWN_OUTCOME);
            return;
        }
        JuteWriter body = new JuteWriter(256);
        ErrorCode error;
        try {
            error = ResponseSequencer.writeResponse(write, executed.txn(), executed.outcome(), body);
            // The old member may have failed before it audited the write. A repeated line is better than none.
            audit.decided(connection, connection.peer(), write.code(), write.body(), executed.outcome());
        } catch (RuntimeException mismatch) {
            // Operations assume that a transaction stems from their request, but a peer can resend anything.
            String cause = mismatch.getClass().getSimpleName();
            relay.refuseMove(MoveRefusal.ofAllMembers("a resent write differs from the original: " + cause));
            return;
        }
        JuteWriter writer = replies.begin(connection, write.xid(), executed.zxid());
        writer.insert(writer.size(), body);
        replies.end(connection, error);
        recoveredWrites.increment();
    }
}
