package io.zookit.moves;

import io.zookit.model.Txn;
import io.zookit.operation.Request;
import io.zookit.operation.WatchReplay;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.member.session.ConditionalMove;
import io.zookit.pipeline.session.PendingConnects;
import io.zookit.wire.ConnectRequest;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.RelayNotice;
import java.util.Objects;

/** The protocol of a relay's connection that continues an earlier one. {@link RelayMoves} explains why that is safe. */
final class MovingConnection extends RelayConnection implements ConditionalMove {
    final RelayConnect.Move move;

    private final RelayMoves moves;
    private final MoveReplay replay;

    MovingConnection(
            ClientConnection connection, RelayConnect first, Shared shared, RelayMoves moves, MoveReplay replay) {
        super(connection, first, true, shared);
        this.move = Objects.requireNonNull(first.move(), "move");
        this.moves = moves;
        this.replay = replay;
        if (move.has(RelayNotice.EXTENDED_MULTI_READ)) {
            connection.input().useExtendedMultiRead();
        }
    }

    @Override
    public long cursor() {
        return move.cursor();
    }

    @Override
    public int attempt() {
        return move.attempt();
    }

    @Override
    public boolean admit(ConnectRequest request, PendingConnects.Connect connect) {
        return moves.admit(this, request, connect);
    }

    @Override
    public void rejected(long sessionId, Txn rejection) {
        moves.refuse(this, sessionId, rejection);
    }

    /** A gateway may move a session to the member that a Kerberos login names, and must end that move's replay first. */
    @Override
    public boolean mayPrecedeLogin(Request request) {
        return isReplaying() && WatchReplay.isMarker(request);
    }

    @Override
    public boolean intercept(Request request) {
        return isReplaying() && replay.handle(this, request);
    }
}
