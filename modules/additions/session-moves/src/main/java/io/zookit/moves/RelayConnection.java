package io.zookit.moves;

import io.zookit.monitoring.metrics.Counter;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.Closure;
import io.zookit.pipeline.connection.ConnectionProtocol;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.session.Session;
import io.zookit.wire.ChangesRequest;
import io.zookit.wire.ConnectRequest;
import io.zookit.wire.ControlRequest;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.RelayNotice;
import io.zookit.wire.RelayNotice.Kind;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The protocol of a relay's connection: it adds notices to the responses, so that the relay knows when and how it can move. */
sealed class RelayConnection implements ConnectionProtocol permits MovingConnection {
    final ClientConnection connection;
    final RelayState state = new RelayState();

    private final ReplyStage replies;
    private final MemoryAccount memory;
    private final Counter refusedMoves;
    private final RelayHeartbeats heartbeats;
    private final RelayTickets tickets;
    private final int heartbeatMillis;
    private final boolean hasAbility;
    private final boolean explicit;
    private byte[] ticket;
    private long chargedReplayBytes;

    /** A peer receives no notice before its connect request has been handled. */
    private boolean negotiated;

    /** The objects that all relay connections of a server use. */
    record Shared(
            ReplyStage replies,
            MemoryAccount memory,
            RelayHeartbeats heartbeats,
            RelayTickets tickets,
            Counter refusedMoves) {}

    /**
     * The first frame is not charged, so only its small parts are kept.
     *
     * @param explicit whether the peer has sent a {@link RelayConnect}. Any other peer expects the connect response as its first frame
     */
    RelayConnection(ClientConnection connection, RelayConnect first, boolean explicit, Shared shared) {
        this.connection = connection;
        this.replies = shared.replies();
        this.memory = shared.memory();
        this.refusedMoves = shared.refusedMoves();
        this.heartbeats = shared.heartbeats();
        this.tickets = shared.tickets();
        this.heartbeatMillis =
                first.heartbeatMillis() <= 0 ? RelayConnect.DEFAULT_HEARTBEAT_MILLIS : first.heartbeatMillis();
        this.hasAbility = (first.connect().protocolVersion() & RelayConnect.ABILITY) != 0;
        this.explicit = explicit;
        this.ticket = first.ticket();
    }

    /** Servers accept any protocol version, and a client that sends an arbitrary one would not understand notices. */
    static boolean wantsNotices(ConnectRequest request) {
        return (request.protocolVersion() & ~(ChangesRequest.ABILITY | ControlRequest.ADMINISTRATIVE))
                == RelayConnect.ABILITY;
    }

    /** Returns the interval at which the relay wants heartbeats. */
    int heartbeatMillis() {
        return heartbeatMillis;
    }

    // ---- called by the pipeline

    @Override
    public boolean negotiate(ClientConnection self, ConnectRequest request) {
        MoveRefusal refusal = ticket.length == 0 ? null : tickets.redeem(connection, request.sessionId(), ticket);
        ticket = new byte[0];
        if (refusal == null && !replies.chargeIdentities(connection, 0)) {
            return false;
        }
        connection.negotiate(request, wantsNotices(request) ? RelayConnect.ABILITY : 0);
        negotiated = true;
        if (refusal != null) {
            refuseMove(refusal);
        } else if (explicit) {
            heartbeats.connecting.add(this);
        }
        return refusal == null;
    }

    /** A gateway takes a close without a notice for the refusal of one client, and keeps using the member. */
    @Override
    public void notAccepted() {
        if (explicit) {
            notice(Kind.LEAVE, 0, "the member accepts no clients".getBytes(StandardCharsets.UTF_8));
        }
    }

    @Override
    public void attached() {
        state.attach();
        heartbeats.add(this);
    }

    @Override
    public void authenticated() {
        tickets.authenticated(this);
    }

    @Override
    public void optionsChanged() {
        notice(Kind.HEARTBEAT, 0, new byte[0]);
    }

    /** A gateway without the ability would pass the key to its client as a zxid. */
    @Override
    public boolean acceptsRenewalKeys() {
        return hasAbility;
    }

    /** The cxid makes the members retain the outcome of the write. */
    @Override
    public int cxid(int xid) {
        return RelayConnect.cxid(xid);
    }

    @Override
    public boolean defersClose(String reason) {
        if (negotiated) {
            state.rejectInput(reason);
        }
        return negotiated;
    }

    @Override
    public byte @Nullable [] end(Closure closure, String reason) {
        return lastNotice(closure == Closure.FINAL ? Kind.CLOSE : Kind.LEAVE, 0, reason);
    }

    @Override
    public void detached() {
        heartbeats.remove(this);
    }

    /** Charges the current size of the replay's watches, and returns whether they fit. The caller must otherwise end the replay. */
    boolean chargeReplay() {
        long bytes = state.replayBytes();
        if (bytes != chargedReplayBytes) {
            // The total is charged again, because a small increase would always be admitted.
            memory.chargePlugin(-chargedReplayBytes);
            chargedReplayBytes = memory.tryChargePlugin(bytes) ? bytes : 0;
        }
        return chargedReplayBytes == bytes;
    }

    // ---- notices

    /** Returns whether the relay waits for its connect response. */
    boolean isConnecting() {
        return state.phase() == RelayState.Phase.CONNECTING && !connection.isClosed();
    }

    /** Returns whether the relay has moved here and has not yet received all that it missed. */
    boolean isReplaying() {
        return state.phase() == RelayState.Phase.REPLAYING;
    }

    /** Returns whether another member could continue this connection. */
    boolean isMovable() {
        Session<ClientConnection> session = connection.session();
        return state.allowsMove()
                && session != null
                && !session.isLocal()
                && !session.isUpgrading()
                && !connection.holdsEvents();
    }

    /** Writes a notice. All events and responses to writes up to the zxid must have been written; 0 leaves the relay's cursor as it is. */
    void notice(Kind kind, long zxid, byte[] data) {
        if (acceptsNotices()) {
            new RelayNotice(kind, zxid, flags(), data).write(replies.protocolOutput(connection));
        }
    }

    /** Counts and refuses the relay's attempt to move its session here. */
    void refuseMove(MoveRefusal refusal) {
        refusedMoves.increment();
        byte[] frame = lastNotice(refusal.kind(), refusal.flags(), refusal.reason());
        if (frame != null) {
            replies.protocolOutput(connection).writeRaw(frame, 0, frame.length);
        }
        replies.disconnect(connection);
    }

    /** Closes the relay protocol, and returns its final notice, or {@code null} if the peer accepts none. */
    private byte @Nullable [] lastNotice(Kind kind, int moreFlags, String reason) {
        byte[] frame = null;
        if (acceptsNotices()) {
            JuteWriter writer = new JuteWriter(256);
            new RelayNotice(kind, 0, flags() | moreFlags, reason.getBytes(StandardCharsets.UTF_8)).write(writer);
            frame = writer.toByteArray();
        }
        if (negotiated && state.close()) {
            // The queued requests of an unfinished replay may have been executed elsewhere.
            connection.abandon();
            chargeReplay();
        }
        return frame;
    }

    private boolean acceptsNotices() {
        return negotiated && state.phase() != RelayState.Phase.CLOSED && !connection.isClosed();
    }

    private int flags() {
        return (isMovable() ? RelayNotice.MOVABLE : 0)
                | state.memberFlags()
                | (connection.input().usesExtendedMultiRead() ? RelayNotice.EXTENDED_MULTI_READ : 0);
    }
}
