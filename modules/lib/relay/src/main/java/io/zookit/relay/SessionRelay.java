package io.zookit.relay;

import io.zookit.relay.MemberSearch.Step;
import io.zookit.wire.ChangesRequest;
import io.zookit.wire.ConnectRequest;
import io.zookit.wire.JuteReader;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.RelayConnect.ForwardedClient;
import io.zookit.wire.RelayNotice;
import io.zookit.wire.RetainedCredentials;
import io.zookit.wire.WireFormatException;
import io.zookit.wire.Xid;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Relays one client connection to a member, and moves the session to another member when that one fails or leaves. If the client could notice a
 * move, the relay closes the client's connection instead. Every frame that the client receives comes from a member, including ping responses.
 *
 * <p>The relay keeps its member connection until a candidate has accepted the session, and never closes the client's connection while it has one. A
 * client therefore keeps its connection as it would without the relay; the package documentation lists exceptions.
 *
 * <p>The <em>member</em> is the server that has the session, and a <em>candidate</em> is a server that is requested to take it. Two states change
 * independently: {@link Phase} describes the member connection, and {@link MemberSearch.Step} the search for a candidate. A move connects to a
 * candidate and performs the handshake, during which the member's frames are deferred. It then promotes the candidate to member, and replays the
 * credentials, the watches and the requests in flight. The first connection takes the same steps, but needs no replay.
 *
 * <p>Frames include their length prefix. Times are milliseconds of one monotonic clock. Not thread-safe.
 *
 * @param <M> identifies a member
 */
public final class SessionRelay<M> {
    /** The phase of the member connection. */
    private enum Phase {
        /** Waiting for the client's connect request. */
        NEW,
        /** There is no member connection. */
        DETACHED,
        /** Receiving the events and responses that the previous connection has missed. */
        REPLAYING,
        SERVING,
        CLOSED
    }

    private final RelayOptions options;
    private final RelayEffects<M> effects;
    private final @Nullable ForwardedClient client;
    private final SessionStream stream;
    private final MemberSearch<M> search;
    private final SilenceDetector silence;
    private final DeferredInput deferred = new DeferredInput();

    private @Nullable SessionHandshake handshake;
    private long lastClientMillis;
    private boolean adopted;
    private String closeDetail = "";

    /** When the attempts to renew the session end, after its client has disconnected. */
    private long renewalEndMillis = MemberSearch.NEVER;

    /** The body of the auth packet that precedes the client's next request, or {@code null}. */
    private byte @Nullable [] nextToken;

    // The member connection.
    private Phase phase = Phase.NEW;
    private @Nullable M member;

    /** How much the candidate's heartbeat interval exceeds that of the options. */
    private int candidateSlackMillis;

    /** Whether the member has sent LEAVE, so that its CLOSE is no reason to give up. */
    private boolean expectsClose;

    /** @param client the client for which a gateway connects, or {@code null} if the caller is the client */
    public SessionRelay(RelayOptions options, RelayEffects<M> effects, @Nullable ForwardedClient client) {
        this.options = options;
        this.effects = effects;
        this.client = client;
        this.stream = new SessionStream(effects, options.retainedBytesMax());
        this.search = new MemberSearch<>(options, effects);
        this.silence = new SilenceDetector(options.silenceMillis());
    }

    // ---- the client

    /**
     * Takes over, as the candidate, a connection on which the caller has sent a connect request with {@link RelayConnect#ABILITY}. The next call
     * must pass the response to {@link #candidateFrame}. The options must allow for the default heartbeat interval.
     */
    public void adopt(ConnectRequest sent, M connected, long now) {
        begin(sent, now);
        lastClientMillis = now;
        adopted = true;
        search.adopt(connected);
    }

    /** Handles a frame from the client. The first one is its connect request. */
    public void clientFrame(byte[] frame, long now) {
        lastClientMillis = now;
        try {
            if (phase == Phase.NEW) {
                open(ConnectRequest.read(Frames.payload(frame)), now);
            } else if (phase != Phase.CLOSED) {
                Request request = Request.of(frame, now);
                // An auth packet would abort a SASL exchange.
                if (request.kind() != Request.Kind.SASL) {
                    queueToken(now);
                }
                stream.requests().add(request, handshake().timeoutMillis());
                sendRequests();
            }
        } catch (WireFormatException malformed) {
            close(CloseCause.PROTOCOL_ERROR, "invalid frame from the client: " + malformed.getMessage());
        }
    }

    /**
     * Authenticates the session on the client's behalf, in place of the previous token. The client sees no response. The token is sent after the
     * connect request, or else before the client's next request or ping, so that renewals do not keep the session of a frozen client alive.
     *
     * @param body a {@linkplain RetainedCredentials#body body}, which must not be modified afterwards
     */
    public void useToken(byte[] body) {
        nextToken = body;
    }

    private void queueToken(long now) {
        if (nextToken != null) {
            stream.requests().add(Request.token(nextToken, now), handshake().timeoutMillis());
            nextToken = null;
        }
    }

    /** Renews the session for a client that has sent bytes or read output, but whose pings cannot arrive. */
    public void clientActive(long now) {
        lastClientMillis = now;
        if (isServing()) {
            stream.requests().keepAlive(now, handshake().timeoutMillis());
            sendRequests();
        }
    }

    /**
     * Reports that the client has disconnected. If it has given up on an unresponsive member, the relay renews the session through another one, even
     * if the session cannot move. A client with only one address waits longer before it reconnects, and could otherwise lose its session.
     *
     * @return whether a renewal has started; the caller then keeps driving the relay until {@link RelayEffects#close}
     */
    public boolean clientClosed(long now) {
        boolean isUnserved = phase == Phase.DETACHED || (hasMember() && silence.isSilent(now));
        if (!isUnserved
                || sessionId() == 0
                || isClientSilent(now)
                || !stream.requests().awaitsService()) {
            return false;
        }
        renewalEndMillis = now + moveTimeoutMillis();
        startMove(MoveCause.UNRESPONSIVE, now);
        if (!search.hasCandidate()) {
            attemptMove(now);
        }
        return isRenewing();
    }

    /** Returns whether the renewal of {@link #clientClosed} is in progress. */
    public boolean isRenewing() {
        return renewalEndMillis != MemberSearch.NEVER;
    }

    private void open(ConnectRequest request, long now) {
        if (RelayConnect.isPrefix(request)) {
            throw new WireFormatException("the client is itself a relay");
        }
        begin(request, now);
        queueToken(now);
        attemptMove(now);
    }

    private void begin(ConnectRequest request, long now) {
        handshake = new SessionHandshake(request, client);
        phase = Phase.DETACHED;
        stream.requests().connecting(now);
        stream.passesRenewalKeys((request.protocolVersion() & ChangesRequest.ABILITY) != 0);
        // A client's own reconnect is unconditional, so it must not be repeated when the client may have gone
        // elsewhere.
        long limitMillis = handshake().isClientResuming() ? options.silenceMillis() : moveTimeoutMillis();
        search.begin(MoveCause.CONNECTION_LOST, now, limitMillis);
    }

    private void sendRequests() {
        if (usesMemberDuringMove()) {
            // The leader would reject a write, because it follows the move.
            stream.sendRequests(true);
        } else if (hasMember() && !search.holdsRequests()) {
            stream.sendRequests(false);
        }
    }

    /** Returns whether the member still serves reads while the candidate waits for the disks of a quorum. */
    private boolean usesMemberDuringMove() {
        return search.isConfirmed() && phase == Phase.SERVING && deferred.isEmpty();
    }

    // ---- the member

    /** Handles a frame from the member. */
    public void memberFrame(byte[] frame, long now) {
        if (!hasMember()) {
            return;
        }
        try {
            int xid = Frames.xid(frame);
            RelayNotice notice = xid == Xid.RELAY_NOTICE ? RelayNotice.read(Frames.payload(frame)) : null;
            if (notice == null
                    || (notice.kind() == RelayNotice.Kind.HEARTBEAT && !notice.has(RelayNotice.UNCONFIRMED))) {
                memberReceiving(now);
            } else if (notice.has(RelayNotice.UNCONFIRMED)) {
                silence.unconfirmed(now);
            }
            if (mustDefer(notice)) {
                defer(frame, now);
            } else if (notice != null) {
                onMemberNotice(notice, now);
            } else {
                onProgress(stream.received(frame, xid), now);
            }
        } catch (WireFormatException malformed) {
            close(CloseCause.PROTOCOL_ERROR, "invalid frame from the member: " + malformed.getMessage());
        }
    }

    /** Returns whether a frame from the member must wait for the end of a handshake, because it could invalidate the requested move. */
    private boolean mustDefer(@Nullable RelayNotice notice) {
        return search.is(Step.HANDSHAKING)
                && !(usesMemberDuringMove() && stream.state().staysMovable(notice));
    }

    /**
     * Returns whether {@link #memberFrame} needs only the header of the member's next frame, which has this xid. The relay then does not keep that
     * header, and passes it to {@link RelayEffects#sendToClient} in place of the frame.
     */
    public boolean needsOnlyHeader(int xid) {
        return isServing() && !search.is(Step.HANDSHAKING) && stream.ignoresBody(xid);
    }

    /** Handles the header of a long frame, if possible. The caller then sends the rest to the client itself, and calls {@link #partialFrameEnded}. */
    public boolean partialFrame(byte[] header, long now) {
        boolean begun = isServing() && !search.is(Step.HANDSHAKING) && stream.beginPartial(header);
        if (begun) {
            memberFrame(header, now);
        }
        return begun;
    }

    public void partialFrameEnded() {
        stream.endPartial();
    }

    /** Reports a sign of life, such as a part of a long frame. A member that was unresponsive keeps the session. */
    public void memberReceiving(long now) {
        silence.alive(now);
        memberRecovered(now);
    }

    private void memberRecovered(long now) {
        if (!search.isActive() || !hasMember() || move().cause() != MoveCause.UNRESPONSIVE) {
            return;
        } else if (search.is(Step.HANDSHAKING)) {
            search.memberRecovered(now);
        } else {
            stayWithMember();
        }
    }

    private void defer(byte[] frame, long now) {
        if (!deferred.add(frame)) {
            attemptFailed(MoveCause.REQUESTED, now);
        }
    }

    private void onMemberNotice(RelayNotice notice, long now) {
        stream.state().notice(notice);
        if (notice.kind() == RelayNotice.Kind.CLOSE && expectsClose) {
            memberClosed(now);
        } else if (notice.kind() == RelayNotice.Kind.CLOSE) {
            onNotServed(CloseCause.CLOSED_BY_MEMBER, notice.reason(), now);
        } else if (notice.kind() == RelayNotice.Kind.LEAVE && phase == Phase.REPLAYING) {
            onReplayRefused(notice.reason(), notice.has(RelayNotice.PERMANENT), now);
        } else if (notice.kind() == RelayNotice.Kind.LEAVE) {
            expectsClose = true;
            stayWithMember();
            startMove(MoveCause.MEMBER_LEAVING, now);
            drain(now);
        }
    }

    /** Closes the client's connection, unless a requested move has led to this member. The previous one may then take the session back. */
    private void onNotServed(CloseCause cause, String reason, long now) {
        if (phase == Phase.REPLAYING && move().cause() == MoveCause.REQUESTED) {
            onReplayRefused(reason, true, now);
        } else {
            close(cause, reason);
        }
    }

    private void onReplayRefused(String reason, boolean permanently, long now) {
        M refusing = Objects.requireNonNull(member);
        detach(MoveCause.REFUSED, now);
        move().refused(refusing, reason, permanently, now);
        if (!search.is(Step.CONNECTING)) {
            retry(MoveCause.REFUSED, now);
        }
    }

    private void onProgress(SessionStream.Progress progress, long now) {
        if (progress == SessionStream.Progress.NOT_RESTORED) {
            onNotServed(CloseCause.NOT_MOVABLE, "the member has rejected the session's credentials or watches", now);
        } else if (progress == SessionStream.Progress.TOKEN_REJECTED) {
            // Passing AuthFailed on would make the client give up its session, although the next token may be valid.
            close(CloseCause.CLOSED_BY_MEMBER, "the member has rejected the shared token; its log gives the reason");
        } else if (progress == SessionStream.Progress.SESSION_CLOSED) {
            close(CloseCause.SESSION_ENDED, "the client has closed its session");
        } else if (progress == SessionStream.Progress.REPLAYED && phase == Phase.REPLAYING) {
            effects.moved(move().cause(), now - move().startMillis());
            phase = Phase.SERVING;
            stayWithMember();
        } else if (search.is(Step.DRAINING) && stream.requests().oldest() == null) {
            attemptMove(now);
        } else {
            sendRequests();
        }
    }

    /** Reports that the member connection has closed. */
    public void memberClosed(long now) {
        if (!hasMember()) {
            return;
        }
        search.memberClosed();
        if (search.is(Step.HANDSHAKING)) {
            // The candidate's move closes this connection too.
            deferred.markClosed();
            return;
        }
        boolean wasReplaying = phase == Phase.REPLAYING;
        if (!search.hasMove()) {
            startMove(MoveCause.CONNECTION_LOST, now);
        }
        detach(MoveCause.CONNECTION_LOST, now);
        if (search.is(Step.CONNECTING)) {
            return;
        } else if (wasReplaying) {
            retry(MoveCause.CONNECTION_LOST, now);
        } else {
            attemptMove(now);
        }
    }

    private void detach(MoveCause reason, long now) {
        if (phase == Phase.SERVING) {
            move().connectionLost(now);
        } else {
            move().replayFailed(now);
        }
        phase = Phase.DETACHED;
        member = null;
        effects.disconnect(reason);
    }

    /** Reports whether the caller has stopped reading from the member. Missing heartbeats mean nothing during that time. */
    public void memberReadPaused(boolean paused, long now) {
        silence.readPaused(paused, now);
    }

    // ---- moves

    /**
     * Moves the session once the outstanding responses have arrived. Does nothing if it cannot be moved, or if they take too long.
     *
     * @param target the only member to try unless the current one fails, or {@code null} for any member
     */
    public void move(@Nullable M target, long now) {
        if (phase == Phase.SERVING && !search.isActive()) {
            startMove(MoveCause.REQUESTED, now);
            move().target(target);
            drain(now);
        }
    }

    private void startMove(MoveCause cause, long startMillis) {
        search.begin(cause, startMillis, moveTimeoutMillis());
    }

    private void drain(long now) {
        search.drain(handshake().timeoutMillis(), now);
        if (stream.requests().oldest() == null) {
            attemptMove(now);
        }
    }

    /** Ends the search, and continues with the member. */
    private void stayWithMember() {
        if (search.is(Step.CONNECTING)) {
            effects.cancel(MoveCause.REQUESTED);
        }
        search.stop();
        if (phase != Phase.REPLAYING) {
            search.endMove();
        }
        sendRequests();
    }

    /** Connects to the next candidate. If there is none, closes the client's connection, gives up the move or postpones it. */
    private void attemptMove(long now) {
        if (!mayAttempt(now) || search.connect(member, now)) {
            return;
        } else if (!hasMember()) {
            close(CloseCause.NO_MEMBER, move().failure(now));
        } else if (move().cause() == MoveCause.REQUESTED) {
            stayWithMember();
        } else {
            search.postpone(now);
            sendRequests();
        }
    }

    /** Returns whether the client cannot notice a move now. Otherwise ends the search. */
    private boolean mayAttempt(long now) {
        String obstacle = sessionId() == 0 ? null : obstacle(now);
        boolean isBusy = silence.isReadPaused() || stream.requests().oldest() != null;
        // A requested move is optional, so it is also abandoned while reads are paused or responses are outstanding.
        if (hasMember()
                && (obstacle != null || (isBusy && phase == Phase.SERVING && move().cause() == MoveCause.REQUESTED))) {
            stayWithMember();
            return false;
        } else if (obstacle != null) {
            close(CloseCause.NOT_MOVABLE, obstacle);
        }
        return obstacle == null;
    }

    private @Nullable String obstacle(long now) {
        if (isRenewing() && handshake().attempts() < RelayConnect.Move.ATTEMPT_MAX) {
            return null;
        }
        return isClientSilent(now)
                ? "the client has stopped sending pings"
                : stream.obstacle(handshake().attempts());
    }

    /**
     * Returns whether the client has been silent for three quarters of its session timeout. A move restarts the session timeout. A live client gives
     * up after two thirds of it without a response.
     */
    private boolean isClientSilent(long now) {
        return now - lastClientMillis > handshake().timeoutMillis() * 3L / 4;
    }

    /** Reports that the candidate connection was delayed by others until a time. That delay does not count toward its timeout. */
    public void candidateDelayed(long untilMillis) {
        search.restartTimeout(untilMillis, sessionId() != 0);
    }

    /** Reports that the connection requested by {@link RelayEffects#connect} is open. */
    public void candidateConnected(long now) {
        candidateConnected(options.heartbeatMillis(), now);
    }

    /** Like {@link #candidateConnected(long)}, with a longer heartbeat interval than that of the options. The member may be silent for as much longer. */
    public void candidateConnected(int heartbeatMillis, long now) {
        if (!search.is(Step.CONNECTING) || !mayAttempt(now)) {
            return;
        }
        candidateSlackMillis = heartbeatMillis - options.heartbeatMillis();
        byte[] frame = isRenewing()
                ? handshake().renewalFrame(stream.state(), heartbeatMillis)
                : handshake().nextFrame(stream.state(), hasMember() ? move().flags() : 0, heartbeatMillis);
        long timeoutMillis = handshake().isClientResuming() ? moveTimeoutMillis() : move().attemptTimeoutMillis();
        search.handshake(frame, now + timeoutMillis);
    }

    /** Handles a frame from the candidate. If it accepts the session, its further frames belong to {@link #memberFrame}. */
    public void candidateFrame(byte[] frame, long now) {
        if (!search.is(Step.HANDSHAKING)) {
            return;
        }
        try {
            JuteReader reader = Frames.payload(frame);
            if (reader.readInt() == Xid.RELAY_NOTICE) {
                onCandidateNotice(RelayNotice.read(Frames.payload(frame)), now);
            } else {
                onConnectResponse(frame, reader, now);
            }
        } catch (WireFormatException malformed) {
            onRejected(CloseCause.PROTOCOL_ERROR, "invalid frame from the member: " + malformed.getMessage(), now);
        }
    }

    private void onCandidateNotice(RelayNotice notice, long now) {
        boolean leave = notice.kind() == RelayNotice.Kind.LEAVE;
        if (notice.kind() == RelayNotice.Kind.CLOSE || (leave && adopted && sessionId() == 0)) {
            onRejected(CloseCause.CLOSED_BY_MEMBER, notice.reason(), now);
        } else if (leave) {
            move().refused(search.candidate(), notice.reason(), notice.has(RelayNotice.PERMANENT), now);
            attemptFailed(MoveCause.REFUSED, now);
        } else {
            search.confirm(now + candidateSlackMillis);
            if (phase == Phase.SERVING && !deferred.isClosed()) {
                handleDeferredFrames(now);
                sendRequests();
            }
        }
    }

    private void handleDeferredFrames(long now) {
        deferred.takeFrames().forEach(frame -> memberFrame(frame, now));
    }

    /** Handles the candidate's connect response, which completes a renewal, the first connection or the handshake of a move. */
    private void onConnectResponse(byte[] frame, JuteReader response, long now) {
        int timeoutMillis = response.readInt();
        long id = response.readLong();
        byte[] password = response.readBuffer();
        if (sessionId() == 0) {
            effects.sendToClient(adopted ? frame : SessionHandshake.withoutRelayAbility(frame));
        }
        if (isRenewing()) {
            endRenewal();
        } else if (timeoutMillis <= 0 || password == null) {
            onRejected(CloseCause.SESSION_ENDED, "the session has expired or was closed", now);
        } else if (sessionId() == 0) {
            handshake().established(id, timeoutMillis, password);
            promote(Phase.SERVING, now);
            stayWithMember();
        } else if (!handshake().matches(timeoutMillis, password)) {
            close(CloseCause.NOT_MOVABLE, "the member grants a shorter session timeout or another password");
        } else if (stream.state().obstacle() != null) {
            close(CloseCause.NOT_MOVABLE, "the session has become unmovable during its move");
        } else {
            promote(Phase.REPLAYING, now);
            stream.replay();
            sendRequests();
        }
    }

    /** Makes the candidate the member, and closes the connection to the previous one. */
    private void promote(Phase next, long now) {
        if (hasMember()) {
            effects.disconnect(move().cause());
        }
        deferred.clear();
        member = search.candidate();
        silence.connected(candidateSlackMillis);
        phase = next;
        expectsClose = false;
        search.stop();
        memberReceiving(now);
        effects.promote();
    }

    /** Reports that the candidate connection has closed or could not be opened. */
    public void candidateClosed(long now) {
        if (search.hasCandidate()) {
            attemptFailed(MoveCause.CONNECTION_LOST, now);
        }
    }

    /** Handles a response that ends the session's connection, unless the member still has the session or may take it back. */
    private void onRejected(CloseCause cause, String reason, long now) {
        boolean mayReturn = cause == CloseCause.CLOSED_BY_MEMBER
                && move().cause() == MoveCause.REQUESTED
                && move().hasPermanentRefusal();
        if (mayReturn || (hasMember() && !deferred.isClosed())) {
            move().refused(search.candidate(), reason, true, now);
            attemptFailed(MoveCause.REFUSED, now);
        } else {
            close(cause, reason);
        }
    }

    /** Schedules the next attempt, and then catches up with the member, which may make that attempt unnecessary. */
    private void attemptFailed(MoveCause reason, long now) {
        effects.cancel(reason);
        boolean recovered =
                usesMemberDuringMove() && move().cause() == MoveCause.UNRESPONSIVE && silence.wasAliveRecently(now);
        search.backOff(reason, now);
        if (recovered || (phase == Phase.SERVING && move().cause() == MoveCause.REQUESTED)) {
            stayWithMember();
        }
        boolean closed = deferred.takeClosed();
        handleDeferredFrames(now);
        if (closed) {
            memberClosed(now);
        }
        sendRequests();
        if (search.isAttemptDue(now)) {
            attemptMove(now);
        }
    }

    private void retry(MoveCause reason, long now) {
        search.backOff(reason, now);
        if (search.isAttemptDue(now)) {
            attemptMove(now);
        }
    }

    // ---- timers

    /** Handles timeouts. Call this regularly or at {@link #deadlineMillis}, after passing on the frames that have arrived. */
    public void tick(long now) {
        if (now >= renewalEndMillis) {
            endRenewal();
        }
        if (now >= silenceDeadline()) {
            onMemberSilent(now);
        }
        MoveCause timeout = search.timeout(now);
        if (timeout != null) {
            attemptFailed(timeout, now);
        } else if (search.isAttemptDue(now)) {
            attemptMove(now);
        }
    }

    private void onMemberSilent(long now) {
        silence.timedOut(now);
        effects.memberUnresponsive(silence.isUnconfirmed());
        if (!search.isActive()) {
            if (!search.hasMove()) {
                startMove(MoveCause.UNRESPONSIVE, silence.silenceStartMillis(now));
            }
            attemptMove(now);
        }
    }

    /** Reports that the member has fallen silent on all connections, or is back. A long heartbeat interval does not excuse that silence. */
    public void sharedSilence(boolean silent, long now) {
        if (hasMember() && silence.sharedSilence(silent, now)) {
            memberRecovered(now);
        }
    }

    private long silenceDeadline() {
        return hasMember() ? silence.deadlineMillis() : MemberSearch.NEVER;
    }

    /** Returns when {@link #tick} has work, or {@link Long#MAX_VALUE}. Any other call may change the result. */
    public long deadlineMillis() {
        return Math.min(renewalEndMillis, Math.min(silenceDeadline(), search.deadlineMillis()));
    }

    private void endRenewal() {
        close(CloseCause.SESSION_ENDED, "the client has disconnected");
    }

    private void close(CloseCause reason, String detail) {
        phase = Phase.CLOSED;
        renewalEndMillis = MemberSearch.NEVER;
        search.stop();
        deferred.clear();
        closeDetail = detail;
        effects.close(reason);
    }

    // ---- state

    private boolean hasMember() {
        return phase == Phase.SERVING || phase == Phase.REPLAYING;
    }

    private long moveTimeoutMillis() {
        return Math.max(options.silenceMillis(), handshake().timeoutMillis() / 3);
    }

    private SessionHandshake handshake() {
        return Objects.requireNonNull(handshake);
    }

    private Move<M> move() {
        return search.move();
    }

    /** Returns the session id, or 0 until a member has accepted the session. */
    public long sessionId() {
        return handshake == null ? 0 : handshake.sessionId();
    }

    /** Returns the session timeout, which is the requested one until a member has accepted the session. */
    public int timeoutMillis() {
        return handshake().timeoutMillis();
    }

    /** Returns whether a member serves the session, and has no replay to finish. */
    public boolean isServing() {
        return phase == Phase.SERVING;
    }

    /** Returns whether a planned move could start now. */
    public boolean isMovable() {
        return phase == Phase.SERVING && !search.isActive() && stream.state().obstacle() == null;
    }

    /** Returns whether the failure of the member would disconnect the client. */
    public boolean isBoundToMember() {
        return phase == Phase.SERVING && stream.state().obstacle() != null;
    }

    /** Returns for how long the session has been waiting for a move, or 0. */
    public long pauseMillis(long now) {
        return !search.hasMove() || sessionId() == 0 || phase == Phase.CLOSED ? 0 : now - move().startMillis();
    }

    /** Returns whether some requests have not been sent to a member yet. */
    public boolean hasHeldRequests() {
        return stream.requests().hasHeld();
    }

    /** Returns the memory of the frames that wait for the member or the client. The caller bounds it by not reading from the client. */
    public long requestBytes() {
        return stream.requests().bytes() + deferred.bytes();
    }

    /** Returns the memory of the watches and credentials, which {@link RelayOptions#retainedBytesMax} bounds. */
    public long retainedBytes() {
        return stream.state().bytes();
    }

    /**
     * Discards the copy of the watches and credentials. The session is then served, but no longer moved.
     *
     * @return false, without a change, during a move
     */
    public boolean releaseRetained(String reason) {
        if (phase != Phase.SERVING || search.is(Step.HANDSHAKING)) {
            return false;
        }
        stream.state().pin(reason);
        stayWithMember();
        return true;
    }

    /** Describes the cause of {@link RelayEffects#close} for log messages. */
    public String closeDetail() {
        return closeDetail;
    }
}
