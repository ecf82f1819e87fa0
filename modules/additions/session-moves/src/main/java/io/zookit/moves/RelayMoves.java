package io.zookit.moves;

import io.zookit.model.Txn;
import io.zookit.operation.WatchReplay;
import io.zookit.pipeline.MemberPipeline;
import io.zookit.pipeline.RelayParts;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.member.state.MemberRole;
import io.zookit.pipeline.member.state.MoveRecords;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.session.PendingConnects.Connect;
import io.zookit.pipeline.stage.reply.ReadExecutor;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.tree.RecentChanges;
import io.zookit.tree.RecentVersions;
import io.zookit.wire.ConnectRequest;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.RelayConnect.Move;
import org.jspecify.annotations.Nullable;

/**
 * Admits or refuses the conditional move of a relay. An admitted move is logged like any reconnect, and {@link MoveReplay} then continues the old connection's output from the relay's cursor. The client cannot notice this:
 *
 * <ol>
 *   <li><b>A write executes once.</b> A write of the old connection executes before the move, or never (see {@code
 *       SessionTransitions}). When the move has been applied here, the {@link MoveHistory} therefore lists every write
 *       after the cursor that will ever execute. The replay responds to those from the history, and executes a resent
 *       write only after the last of them. If the history is incomplete, or the replay does not finish, nothing is
 *       executed.
 *   <li><b>A read keeps its position.</b> One that precedes an executed write sees the state before that write. Any
 *       other read follows all executed writes, and sees the current state.
 *   <li><b>No event is lost or reordered.</b> The watches are restored as they were at the cursor, and the recent changes
 *       are fired against them in zxid order, interleaved with the responses. A relay that has kept reading on its old connection starts the
 *       replay with its later cursor. That precedes the move, which fences the old connection.
 *   <li><b>A move never displaces a newer connection.</b> This member checks the moves that it has applied since the
 *       cursor, and the leader checks the rest.
 *   <li><b>A refusal leaves the old connection usable.</b> Only a move that the leader accepts fences connections on
 *       other members. Everything that the replay needs is therefore checked first, and the memory for its watches is reserved.
 *       If the replay fails nevertheless, the relay can move again.
 * </ol>
 *
 * <p>Not thread-safe; used only by the state thread.
 */
final class RelayMoves {
    private final ReplicaState state;
    private final MemberPipeline member;
    private final MemberRole role;
    private final MoveHistory history;
    private final MemoryAccount memory;
    private final ReadExecutor reads;
    private final MoveReplay replay;

    RelayMoves(RelayParts parts, MemberPipeline member, MoveHistory history) {
        this.state = parts.server().state();
        this.member = member;
        this.role = member.role;
        this.history = history;
        this.memory = parts.memory();
        this.reads = parts.reads();
        this.replay = new MoveReplay(parts, history);
    }

    /** Returns the protocol for a connection whose first frame has a move. */
    RelayConnection newConnection(ClientConnection connection, RelayConnect first, RelayConnection.Shared shared) {
        return new MovingConnection(connection, first, shared, this, replay);
    }

    /** Prepares the replay and returns true, or refuses the move. The session's password must be valid. */
    boolean admit(MovingConnection relay, ConnectRequest request, Connect connect) {
        Move move = relay.move;
        Txn rejection = member.leaderChecksMoves()
                ? history.refusal(request.sessionId(), move.cursor(), connect.token())
                : MoveRecords.UNSUPPORTED;
        if (rejection != null) {
            refuse(relay, request.sessionId(), rejection);
            return false;
        }
        MoveRefusal refusal = refusal(request, connect, move);
        if (refusal != null) {
            relay.refuseMove(refusal);
            return false;
        }
        return beginReplay(relay);
    }

    /** Reserves the memory of the replay and returns true, or refuses the move. */
    private boolean beginReplay(MovingConnection relay) {
        long bytes = WatchReplay.expectedBytes(relay.move.watches());
        relay.state.beginMove(
                new WatchReplay(relay.move.cursor(), state.tree().options().hashSalt()), bytes);
        if (relay.chargeReplay()) {
            return true;
        }
        relay.refuseMove(
                bytes > memory.pluginBytesMax()
                        ? MoveReplay.NO_MEMORY
                        : MoveRefusal.temporary("other moves are using the member's free memory"));
        return false;
    }

    /** Leaves room for the moves in progress, which are charged like plugins, and for the session's watches to double. */
    private boolean hasRoomForWatches(Move move, ClientConnection connection) {
        long spareBytes = memory.pluginBytes() + WatchReplay.expectedBytes(move.watches());
        return WatchReplay.fits(move.watches(), spareBytes, reads.context(connection));
    }

    /** Returns why this member cannot continue a relay's connection, or {@code null} if it can. */
    private @Nullable MoveRefusal refusal(ConnectRequest request, Connect connect, Move move) {
        long sessionId = request.sessionId();
        if (state.localSessions().find(sessionId) != null) {
            return MoveRefusal.temporary("the reconnects of this session are not logged");
        } else if (move.cursor() > Math.max(state.tree().lastZxid(), role.epochZxid())) {
            return MoveRefusal.temporary("the member is behind");
        } else if (move.has(Move.OPTIONAL) && member.leases.isOverdue()) {
            return MoveRefusal.temporary("the member's leader does not respond");
        } else if (connect.timeoutMillis() != request.timeoutMillis()) {
            return MoveRefusal.permanent("the member does not allow the session's timeout");
        } else if (!member.responder.hasCurrentPassword(request)) {
            // The client must reconnect to get the new one, before the members stop accepting the old one.
            return MoveRefusal.permanent("the member issues another session password");
        } else if (connect.connection().input().usesExtendedMultiRead()
                && !member.extensions().extendsMultiRead()) {
            return MoveRefusal.permanent("the member lacks a protocol extension that the session uses");
        } else if (move.has(Move.VOLUNTARY) && !hasRoomForWatches(move, connect.connection())) {
            return MoveRefusal.permanent("the member's limits leave too little memory for the watches");
        } else if (move.hasWatches() && !hasEvents(move)) {
            return MoveRefusal.permanent("the member does not have the missed events");
        } else if (move.hasWrites() && !history.writes().isCompleteAfter(sessionId, move.cursor())) {
            return MoveRefusal.permanent("the member does not have the outcomes of the writes");
        } else if (move.has(Move.READS_BEFORE_WRITES) && !hasVersions(sessionId, move)) {
            return MoveRefusal.permanent("the member does not have the state before the writes");
        }
        boolean contested = member.sessions().isContested(sessionId, connect.token());
        return contested ? MoveRefusal.temporary("another connection is resuming the session") : null;
    }

    /**
     * Returns whether the recent changes reach back to the cursor of a move, with a margin if the move is optional. The margin covers the changes
     * that are applied until the replay, after which the old connection is lost.
     */
    private boolean hasEvents(Move move) {
        RecentChanges changes = state.tree().recentChanges();
        return move.has(Move.OPTIONAL)
                ? changes.isKnownWithMargin(move.cursor())
                : move.cursor() >= changes.knownAfter();
    }

    /** Returns whether this member still has the state before the session's first write after the cursor, if any. */
    private boolean hasVersions(long sessionId, Move move) {
        MoveHistory.Write first = history.writes().next(sessionId, move.cursor());
        RecentVersions versions = state.tree().recentVersions();
        return first == null
                || (move.has(Move.OPTIONAL) ? versions.coversWithMargin(first.zxid()) : versions.covers(first.zxid()));
    }

    /** Responds to a conditional move that this member or the leader has rejected with one of the {@link MoveRecords}. */
    void refuse(MovingConnection relay, long sessionId, Txn rejection) {
        if (rejection.equals(MoveRecords.EXPIRED)) {
            member.responder.refuse(relay.connection, sessionId);
        } else if (rejection.equals(MoveRecords.SUPERSEDED)) {
            relay.refuseMove(MoveRefusal.ofAllMembers("the session has a newer connection"));
        } else if (rejection.equals(MoveRecords.UNSUPPORTED)) {
            // Other members have the same leader, so further attempts would only delay the client's own reconnect.
            relay.refuseMove(MoveRefusal.ofAllMembers("the leader does not support moves"));
        } else {
            relay.refuseMove(MoveRefusal.permanent("the member or its leader cannot rule out a newer connection"));
        }
    }
}
