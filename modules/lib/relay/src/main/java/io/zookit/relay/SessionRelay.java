package io.zookit.relay;

import io.zookit.model.OpCode;
import io.zookit.wire.ConnectRequest;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.RelayConnect.ForwardedClient;
import io.zookit.wire.RelayNotice;
import io.zookit.wire.WireFormatException;
import io.zookit.wire.Xid;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Relays one client connection to a member, and moves the session to another member when that one fails or leaves. If the client could notice a
 * move, the relay closes the client's connection instead. Every frame that the client receives comes from a member, including ping responses.
 *
 * <p>Frames include their length prefix. Times are milliseconds of one monotonic clock. Not thread-safe.
 */
public final class SessionRelay {
    private static final long NEVER = Long.MAX_VALUE;
    /** How long a planned move waits for outstanding responses. A leaving member waits twice as long. */
    private static final int DRAIN_MILLIS = 500;

    private static final int BACKOFF_STEP_MILLIS = 10;
    private static final int BACKOFF_MILLIS_MAX = 200;
    /** Stops a request that makes each member reset the connection. */
    private static final int RESENDS_MAX = 8;

    private enum Phase {
        /** Waiting for the client's connect request. */
        NEW,
        /** Waiting for the next connection attempt. */
        BACKOFF,
        CONNECTING,
        /** Waiting for the connect response. */
        HANDSHAKING,
        /** Receiving the events and responses that the previous connection has missed. */
        REPLAYING,
        SERVING,
        /** Waiting for outstanding responses before a planned move. */
        DRAINING,
        CLOSED
    }

    private final RelayOptions options;
    private final RelayEffects effects;
    private final @Nullable ForwardedClient client;
    private final RequestQueue requests = new RequestQueue();
    private final ConnectionState state;

    private Phase phase = Phase.NEW;
    /** The client's request until the session is established, and then the request that resumes it. */
    private @Nullable ConnectRequest connect;

    private long sessionId;
    private long phaseDeadline = NEVER;
    private long lastClientMillis;
    private long lastMemberMillis;
    private boolean readPaused;
    private boolean adopted;
    private int attemptNumber;
    private int resends;
    private String closeDetail = "";

    // The current move, or the first connection.
    private MoveCause cause = MoveCause.CONNECTION_LOST;
    private long startMillis;
    private int failures;
    private int timeouts;
    private int pendingCredentials;

    /** @param client the client for which a gateway connects, or {@code null} if the caller is the client */
    public SessionRelay(RelayOptions options, RelayEffects effects, @Nullable ForwardedClient client) {
        this.options = options;
        this.effects = effects;
        this.client = client;
        this.state = new ConnectionState(options.retainedBytesMax(), requests);
    }

    /**
     * Takes over a connection on which the caller has sent a connect request with {@link RelayConnect#ABILITY}. The next call must pass the
     * response to {@link #memberFrame}. The options must allow for the default heartbeat interval.
     */
    public void adopt(ConnectRequest sent, long now) {
        connect = sent;
        lastClientMillis = now;
        adopted = true;
        enter(Phase.HANDSHAKING, NEVER);
    }

    /** Handles a frame from the client. The first one is its connect request. */
    public void clientFrame(byte[] frame, long now) {
        lastClientMillis = now;
        try {
            if (phase == Phase.NEW) {
                open(ConnectRequest.read(Frames.payload(frame)), now);
            } else if (phase != Phase.CLOSED) {
                requests.add(Request.of(frame, now), connect().timeoutMillis());
                sendRequests();
            }
        } catch (WireFormatException malformed) {
            close(CloseCause.PROTOCOL_ERROR, "invalid frame from the client: " + malformed.getMessage());
        }
    }

    private void open(ConnectRequest request, long now) {
        if (RelayConnect.isPrefix(request)) {
            throw new WireFormatException("the client is itself a relay");
        }
        // The notices end here, so the client must not expect any.
        connect = new ConnectRequest(
                request.protocolVersion() & ~RelayConnect.ABILITY,
                request.lastZxidSeen(),
                request.timeoutMillis(),
                request.sessionId(),
                request.password(),
                request.readOnly(),
                request.hasReadOnly());
        startMillis = now;
        attempt(now);
    }

    /** Reports that the connection requested by {@link RelayEffects#connect} is open. */
    public void memberConnected(long now) {
        if (phase != Phase.CONNECTING) {
            return;
        }
        RelayConnect.Move move = sessionId == 0 ? null : state.condition(++attemptNumber);
        JuteWriter writer = new JuteWriter(128);
        new RelayConnect(connect(), options.heartbeatMillis(), client, state.ticket(), move).write(writer);
        enter(Phase.HANDSHAKING, now + (isClientResuming() ? moveTimeoutMillis() : attemptTimeoutMillis()));
        effects.sendToMember(writer.toByteArray());
    }

    /** Handles a frame from the member. */
    public void memberFrame(byte[] frame, long now) {
        if (phase == Phase.CLOSED) {
            return;
        }
        lastMemberMillis = now;
        try {
            JuteReader reader = Frames.payload(frame);
            int xid = reader.readInt();
            if (xid == Xid.RELAY_NOTICE) {
                notice(RelayNotice.read(Frames.payload(frame)), now);
            } else if (phase == Phase.HANDSHAKING) {
                connectResponse(frame, reader);
            } else {
                reply(frame, xid, reader, now);
            }
        } catch (WireFormatException malformed) {
            close(CloseCause.PROTOCOL_ERROR, "invalid frame from the member: " + malformed.getMessage());
        }
    }

    private void notice(RelayNotice notice, long now) {
        if (phase != Phase.HANDSHAKING) {
            state.notice(notice);
        }
        if (notice.kind() == RelayNotice.Kind.CLOSE
                || (notice.kind() == RelayNotice.Kind.LEAVE && adopted && sessionId == 0)) {
            close(CloseCause.CLOSED_BY_MEMBER, notice.reason());
        } else if (notice.kind() == RelayNotice.Kind.LEAVE && isServing()) {
            drain(MoveCause.MEMBER_LEAVING, now);
        } else if (notice.kind() == RelayNotice.Kind.LEAVE) {
            closeDetail = notice.reason();
            leave(MoveCause.REFUSED, now);
        }
    }

    private void connectResponse(byte[] frame, JuteReader response) {
        int timeoutMillis = response.readInt();
        long id = response.readLong();
        byte[] password = response.readBuffer();
        if (sessionId == 0) {
            effects.sendToClient(frame);
        }
        if (timeoutMillis <= 0 || password == null) {
            close(CloseCause.SESSION_ENDED, "the session has expired or was closed");
        } else if (sessionId == 0) {
            sessionId = id;
            connect = new ConnectRequest(
                    connect().protocolVersion(), connect().lastZxidSeen(), timeoutMillis, id, password, false, true);
            serve();
        } else if (timeoutMillis < connect().timeoutMillis()) {
            close(CloseCause.NOT_MOVABLE, "the member grants a shorter session timeout");
        } else {
            enter(Phase.REPLAYING, NEVER);
            resends += requests.oldest() == null ? 0 : 1;
            pendingCredentials = state.replay(effects::sendToMember);
            sendRequests();
        }
    }

    private void reply(byte[] frame, int xid, JuteReader reader, long now) {
        long zxid = reader.readLong();
        int error = reader.readInt();
        if (xid == Xid.NOTIFICATION) {
            if (state.event(zxid, reader)) {
                effects.sendToClient(frame);
            }
            return;
        }
        state.advance(zxid);
        if (pendingCredentials > 0 || xid == Xid.RELAY_WATCHES || xid == Xid.RELAY_RESUME) {
            restored(xid, error, now);
            return;
        }
        Request request = requests.complete(xid);
        state.completed(request, error, reader);
        resends = 0;
        effects.sendToClient(frame);
        if (request.is(OpCode.CLOSE_SESSION) && error == 0) {
            close(CloseCause.SESSION_ENDED, "the client has closed its session");
        } else if (phase == Phase.DRAINING && requests.oldest() == null) {
            endDrain(now);
        } else {
            sendRequests();
        }
    }

    /** Handles the response to one of the relay's own requests. */
    private void restored(int xid, int error, long now) {
        if (error != 0) {
            close(CloseCause.NOT_MOVABLE, "restoring the credentials and watches failed with error " + error);
        } else if (pendingCredentials > 0) {
            pendingCredentials--;
        } else if (xid == Xid.RELAY_RESUME) {
            effects.moved(cause, now - startMillis);
            serve();
        }
    }

    private void serve() {
        enter(Phase.SERVING, NEVER);
        failures = 0;
        timeouts = 0;
        closeDetail = "";
        sendRequests();
    }

    private void sendRequests() {
        Request next;
        while ((phase == Phase.SERVING || phase == Phase.REPLAYING) && (next = requests.nextToSend()) != null) {
            state.sent(next);
            effects.sendToMember(next.frame());
        }
    }

    /** Reports that the member connection has closed or could not be opened. */
    public void memberClosed(long now) {
        if (phase != Phase.CLOSED) {
            leave(MoveCause.CONNECTION_LOST, now);
        }
    }

    /** Reports whether the caller has stopped reading from the member. Missing heartbeats mean nothing during that time. */
    public void memberReadPaused(boolean paused, long now) {
        if (readPaused != paused) {
            readPaused = paused;
            lastMemberMillis = now;
        }
    }

    /** Moves the session once the outstanding responses have arrived. Does nothing if it cannot be moved, or if they take too long. */
    public void move(long now) {
        if (phase == Phase.SERVING) {
            drain(MoveCause.REQUESTED, now);
        }
    }

    private void drain(MoveCause reason, long now) {
        cause = reason;
        if (phase == Phase.SERVING) {
            startMillis = now;
            enter(Phase.DRAINING, now + DRAIN_MILLIS);
        }
        if (requests.oldest() == null) {
            endDrain(now);
        }
    }

    private void endDrain(long now) {
        if (obstacle(now) != null || (cause == MoveCause.REQUESTED && (readPaused || requests.oldest() != null))) {
            serve();
        } else {
            leave(cause, now);
        }
    }

    /** Handles timeouts. Call this regularly or at {@link #deadlineMillis}, after passing on the frames that have arrived. */
    public void tick(long now) {
        if (now < deadlineMillis()) {
            return;
        } else if (phase == Phase.BACKOFF) {
            attempt(now);
        } else if (phase == Phase.DRAINING && now >= phaseDeadline) {
            endDrain(now);
        } else if (isServing() && obstacle(now) != null) {
            // The member may recover before the client's own timeout.
            lastMemberMillis = now;
        } else {
            timeouts += isServing() ? 0 : 1;
            leave(MoveCause.UNRESPONSIVE, now);
        }
    }

    /** Returns when {@link #tick} has work, or {@link Long#MAX_VALUE}. Any other call may change the result. */
    public long deadlineMillis() {
        boolean expectsHeartbeats = !readPaused && (isServing() || phase == Phase.REPLAYING);
        return expectsHeartbeats ? Math.min(phaseDeadline, lastMemberMillis + options.silenceMillis()) : phaseDeadline;
    }

    /** Gives up the member connection or the attempt, and tries the next member if the client cannot notice that. */
    private void leave(MoveCause reason, long now) {
        effects.disconnect(reason);
        if (phase == Phase.SERVING) {
            cause = reason;
            startMillis = now;
        }
        String obstacle = sessionId == 0 ? null : obstacle(now);
        if (obstacle != null) {
            close(CloseCause.NOT_MOVABLE, obstacle);
        } else if (isServing() || failures++ == 0) {
            attempt(now);
        } else {
            enter(Phase.BACKOFF, now + Math.min(BACKOFF_MILLIS_MAX, (long) failures * BACKOFF_STEP_MILLIS));
        }
    }

    private @Nullable String obstacle(long now) {
        if (requests.bytes() == 0 && now - lastClientMillis > connect().timeoutMillis() * 3L / 4) {
            // A move restarts the session timeout.
            return "the client has stopped sending pings";
        }
        return resends >= RESENDS_MAX || attemptNumber == RelayConnect.Move.ATTEMPT_MAX
                ? "the session has moved too often"
                : state.obstacle();
    }

    private void attempt(long now) {
        // A client's own reconnect is unconditional, so it must not be repeated when the client may have gone
        // elsewhere.
        if (now - startMillis >= (isClientResuming() ? options.silenceMillis() : moveTimeoutMillis())) {
            close(
                    CloseCause.NO_MEMBER,
                    "no member has accepted the session within " + (now - startMillis) + " ms"
                            + (closeDetail.isEmpty() ? "" : "; last refusal: " + closeDetail));
        } else {
            enter(Phase.CONNECTING, now + attemptTimeoutMillis());
            effects.connect();
        }
    }

    private boolean isClientResuming() {
        return sessionId == 0 && connect().sessionId() != 0;
    }

    private long moveTimeoutMillis() {
        return Math.max(options.silenceMillis(), connect().timeoutMillis() / 3);
    }

    /** Grows with each timeout, because a move waits for the disks of a quorum. */
    private long attemptTimeoutMillis() {
        return options.silenceMillis() * (1L + timeouts);
    }

    private void close(CloseCause reason, String detail) {
        enter(Phase.CLOSED, NEVER);
        closeDetail = detail;
        effects.close(reason);
    }

    private void enter(Phase next, long deadline) {
        phase = next;
        phaseDeadline = deadline;
    }

    private ConnectRequest connect() {
        return Objects.requireNonNull(connect);
    }

    /** Returns the session id, or 0 until a member has accepted the session. */
    public long sessionId() {
        return sessionId;
    }

    /** Returns whether a member serves the session. */
    public boolean isServing() {
        return phase == Phase.SERVING || phase == Phase.DRAINING;
    }

    /** Returns whether a move could start now. */
    public boolean isMovable() {
        return phase == Phase.SERVING && state.obstacle() == null;
    }

    /** Returns whether some requests have not been sent to a member yet. */
    public boolean hasHeldRequests() {
        return requests.hasHeld();
    }

    /** Returns the memory of the requests without a response. The caller bounds it by not reading from the client. */
    public long requestBytes() {
        return requests.bytes();
    }

    /** Returns the memory of the watches and credentials, which {@link RelayOptions#retainedBytesMax} bounds. */
    public long retainedBytes() {
        return state.bytes();
    }

    /** Describes the cause of {@link RelayEffects#close} for log messages. */
    public String closeDetail() {
        return closeDetail;
    }
}
