package io.zookit.client;

import io.zookit.client.security.Login;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.wire.ConnectRequest;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.RequestEncoder;
import io.zookit.wire.WireFormatException;
import io.zookit.wire.Xid;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The client-side state machine of a session. It has no thread, clock or socket: the caller passes in the time and the
 * received frames, and writes the session's output to the server. All times are milliseconds of one monotonic clock.
 *
 * <p>This class handles the lifecycle of a connection: handshake, SASL authentication, timeouts and disconnection.
 * {@link RequestDispatcher} handles the application's requests.
 *
 * <p>The session's <em>lease</em> is the period in which the session cannot have expired; see {@link SessionTimers}.
 */
final class ClientSession {
    /** Receives the session's callbacks and warnings. */
    interface Callbacks {
        /** Runs a step on the callback thread, after all earlier ones. */
        void later(Runnable step);

        /** Runs a step that never blocks on the session's own thread. The default suits a session with only one thread. */
        default void direct(Runnable step) {
            later(step);
        }

        /** Completes a request on the thread that its caller has selected. */
        default void complete(Call.Completion completion) {
            if (completion.direct()) {
                direct(completion.step());
            } else {
                later(completion.step());
            }
        }

        /** Logs a warning. */
        void warn(String problem);
    }

    private enum Link {
        DOWN,
        /** Waiting for the connect response. */
        HANDSHAKING,
        /** Waiting for the response to an expiry check; see {@link ClientSession#needsExpiryCheck}. */
        CHECKING_EXPIRY,
        /** Waiting for the response that shows whether the server is ClickHouse Keeper. */
        IDENTIFYING,
        /** SASL authentication is in progress. */
        AUTHENTICATING,
        UP,
        /** The session continues, but the next tick closes this connection. */
        UNUSABLE
    }

    private static final long NEVER = Long.MAX_VALUE;
    private static final Duration TIMEOUT_MIN = Duration.ofMillis(1);
    private static final Duration TIMEOUT_MAX = Duration.ofMillis(Integer.MAX_VALUE);

    private final SessionSeries series;
    private final int requestedTimeout;
    private final boolean readOnlyAccepted;
    private final ServerList servers;
    private final Callbacks callbacks;
    private final Consumer<String> troubleListener;

    private final SessionStateHolder stateHolder;
    private final SessionTimers timers;
    private final OutputBuffer frames = new OutputBuffer();
    private final Heartbeats heartbeats;
    private final WatcherDispatcher watchers;
    private final RequestDispatcher requests;
    private final Credentials credentials;
    private final SessionCredentials sessionCredentials;
    private final ConnectFailures connectFailures;
    private final HistoryPosition position = new HistoryPosition();
    private final KeeperProtocol keeper;
    private final Map<Class<?>, Object> attachments = new ConcurrentHashMap<>();

    private Link link = Link.DOWN;
    /** Why the link is {@link Link#UNUSABLE}. */
    private String linkProblem = "";
    /** Whether {@link ClientOptions#FAIL_IF_REFUSED} is set, and no server has accepted a connection yet. */
    private boolean failsIfRefused;

    private boolean checksExpiryNext;
    private long connectSentAt;
    private long closeDeadline = NEVER;
    private @Nullable SaslHandshake sasl;

    /** Creates the next session of a series. */
    ClientSession(SessionSeries series, ServerList servers, Callbacks callbacks) {
        ClientOptions options = series.options;
        this.series = series;
        this.credentials = series.credentials;
        this.connectFailures = series.connectFailures;
        this.keeper = series.keeper;
        this.requestedTimeout = timeoutMillis(options.sessionTimeout());
        this.readOnlyAccepted = options.readOnly();
        this.failsIfRefused =
                series.isEmpty() && Boolean.parseBoolean(options.properties().get(ClientOptions.FAIL_IF_REFUSED));
        this.servers = servers;
        this.sessionCredentials = new SessionCredentials(options);
        this.callbacks = callbacks;
        this.troubleListener = options.troubleListener();
        this.stateHolder = new SessionStateHolder(callbacks, options.stateListener(), series);
        this.timers = new SessionTimers(requestedTimeout);
        this.heartbeats = new Heartbeats(frames, timers);
        this.watchers = new WatcherDispatcher(servers, callbacks);
        this.requests =
                new RequestDispatcher(watchers, sessionCredentials, frames, heartbeats, timers, stateHolder, callbacks);
        if (!series.isEmpty()) {
            requests.syncFirst();
        }
        series.add(this);
    }

    /** Validates the timeout. With zero, every request would time out before the client has connected. */
    private static int timeoutMillis(Duration timeout) {
        if (timeout.compareTo(TIMEOUT_MIN) < 0 || timeout.compareTo(TIMEOUT_MAX) > 0) {
            throw new IllegalArgumentException(
                    "The session timeout must be from 1 to " + Integer.MAX_VALUE + " ms, but is " + timeout);
        }
        return (int) timeout.toMillis();
    }

    SessionSeries series() {
        return series;
    }

    /** See {@link Client#attachment}. Thread-safe. */
    Map<Class<?>, Object> attachments() {
        return attachments;
    }

    /** Enables the fallback to a handshake that ClickHouse Keeper accepts. Call before the first connection. */
    void allowKeeper() {
        keeper.allow();
    }

    /** Returns the feature flags of the current connection. Thread-safe. */
    KeeperFeatures features() {
        return requests.features();
    }

    boolean supportsIndependentWatches() {
        return requests.supportsIndependentWatches();
    }

    /** Returns the output buffer, which the driver sends and clears. */
    JuteWriter out() {
        return frames.out();
    }

    /** Thread-safe. */
    SessionState state() {
        return stateHolder.state();
    }

    /** See {@link SessionTimers#shortestTimeoutMillis}. Thread-safe. */
    int shortestTimeoutMillis() {
        return timers.shortestTimeoutMillis();
    }

    /** See {@link SessionTimers#timeoutMillis}. */
    int timeoutMillis() {
        return timers.timeoutMillis();
    }

    /** Whether the session is connected to a quorum and its lease is valid. Thread-safe. */
    boolean isCertain(long now) {
        return certainMillis(now) > 0;
    }

    /** Returns how long {@link #isCertain} stays true without a further response. Thread-safe. */
    long certainMillis(long now) {
        // Read the lease before the state. Otherwise a lease renewed by a read-only server could be combined with an
        // earlier CONNECTED state.
        long millis = timers.leaseMillis(now);
        return stateHolder.state() == SessionState.CONNECTED ? millis : 0;
    }

    /** Makes {@link #isCertain} false permanently. Thread-safe. */
    void releaseLease() {
        timers.releaseLease();
    }

    /** Returns 0 before the session is established. Thread-safe. */
    long sessionId() {
        return sessionCredentials.id();
    }

    /** Accepts a request, or fails it if the session has ended. */
    void submit(Call<?> call, long now) {
        if (stateHolder.isOver()) {
            stateHolder.fail(call, false);
        } else {
            requests.submit(call, now);
        }
    }

    /** Removes one watcher, and the server's watch if no other watcher needs it. */
    void unwatch(Call.WatcherRemoval watcherRemoval, long now) {
        if (!stateHolder.isOver()) {
            requests.unwatch(watcherRemoval, now);
        }
    }

    /** Adds credentials for this connection and all later ones. */
    void authenticate(String scheme, byte[] secret, Call<Boolean> call, long now) {
        if (stateHolder.isOver()) {
            stateHolder.fail(call, false);
            return;
        }
        call.connectionDeadline = now + timers.timeoutMillis();
        credentials.add(scheme, secret, call);
        if (link == Link.UP) {
            frames.write(Xid.AUTH, OpCode.AUTH, credentials.sendLast());
        }
    }

    /** Sends a token on this connection and all later ones, in place of the previous token. */
    void useToken(String scheme, byte[] token) {
        credentials.token(scheme, token);
        // Nothing may follow a close request.
        if (link == Link.UP && !stateHolder.isOver() && closeDeadline == NEVER) {
            frames.write(Xid.AUTH, OpCode.AUTH, credentials.sendToken());
        }
    }

    /**
     * Closes the session, which deletes its ephemeral znodes.
     *
     * @param timeoutMillis how long to try to deliver the close request to a server
     */
    void close(Call<Boolean> call, long timeoutMillis, long now) {
        releaseLease();
        if (!stateHolder.isOver() && sessionCredentials.id() == 0) {
            end(SessionState.CLOSED);
        } else {
            closeDeadline = now + timeoutMillis;
            submit(call, now);
        }
    }

    /**
     * Sends the connect request on a new connection.
     *
     * @param login the authentication exchange that precedes all other requests, or {@code null} for none
     */
    void connected(long now, @Nullable Login login) {
        link = checksExpiryNext ? Link.CHECKING_EXPIRY : Link.HANDSHAKING;
        sasl = login == null ? null : new SaslHandshake(login);
        timers.connected(now);
        heartbeats.restart();
        frames.out().clear();
        sessionCredentials.plain(keeper.beginHandshake());
        int frame = out().beginFrame();
        (checksExpiryNext ? sessionCredentials.expiryCheck(requestedTimeout) : connectRequest()).writePayload(out());
        out().endFrame(frame);
        connectSentAt = now;
    }

    ConnectRequest connectRequest() {
        return sessionCredentials.request(position.seen(), requestedTimeout, readOnlyAccepted);
    }

    /** Returns whether a frame starts the relay protocol. The bit is set in such a connect response, and in the xid of a refusal notice. */
    boolean startsRelay(ByteBuffer frame) {
        return link == Link.HANDSHAKING
                && (new JuteReader(frame.duplicate()).readInt()
                                & connectRequest().protocolVersion()
                                & RelayConnect.ABILITY)
                        != 0;
    }

    /** Returns whether the handshake and authentication are complete. */
    boolean isServed() {
        return link == Link.UP;
    }

    /**
     * Returns whether to {@linkplain #checkExpiry check for an expiry} if the server closes the current connection.
     *
     * <p>A server closes a new connection in the same way if it lacks a quorum, and if it has an older zxid than the client has seen. In the first
     * case the session survives. In the second, the server may never accept the client, and so would never report the expiry.
     */
    boolean needsExpiryCheck(long now) {
        return link == Link.HANDSHAKING && sessionCredentials.isKnownToAll() && timers.isExpiryCheckDue(now);
    }

    /** Makes the next connection an expiry check. */
    void checkExpiry() {
        checksExpiryNext = true;
    }

    /** Records a failed connection attempt. */
    void unreachable(String reason) {
        connectFailures.add(reason);
    }

    /** Records that a server has accepted a TCP connection. It may be starting or electing a leader, which is worth waiting for. */
    void accepted() {
        failsIfRefused = false;
    }

    /** Handles the end of a pass over all addresses. */
    void roundFailed() {
        if (failsIfRefused) {
            failWaitingCalls(NEVER);
        }
    }

    /** Fails the requests whose deadline for getting a connection is before the given time. */
    private void failWaitingCalls(long time) {
        List<Call<?>> timedOut = requests.takeTimedOut(time);
        timedOut.addAll(credentials.takeTimedOut(time));
        for (Call<?> call : timedOut) {
            callbacks.complete(call.failed(ErrorCode.CONNECTION_LOSS, false, connectFailures.text(servers)));
        }
    }

    /**
     * Reports, once per outage, that all servers have been tried without success. A long-lived client also logs the reasons at intervals, because
     * its recipes wait instead of throwing them.
     */
    void unserved(long now) {
        if (series.isLongLived && !stateHolder.isOver() && connectFailures.markLogged(now)) {
            callbacks.warn(connectFailures.text(servers) + ". Retrying");
        }
        if (!failsIfRefused && connectFailures.markReported() && !stateHolder.isOver()) {
            String reason = connectFailures.text(servers);
            callbacks.later(() -> troubleListener.accept(reason));
        }
    }

    /** Handles a connection loss. */
    void disconnected(String reason, long now) {
        link = Link.DOWN;
        checksExpiryNext = false;
        connectFailures.add(reason);
        frames.out().clear();
        long settledZxid = position.settled();
        callbacks.later(() -> series.lossListener.accept(settledZxid));
        if (requests.lost(reason, now)) {
            end(SessionState.CLOSED);
        }
        if (!stateHolder.isOver()) {
            stateHolder.transitionTo(SessionState.CONNECTING);
        }
    }

    /**
     * Handles a complete frame.
     *
     * @throws WireFormatException if it is malformed; the connection must then be closed
     */
    void received(JuteReader frame, long now) {
        timers.received(now);
        if (link == Link.HANDSHAKING || link == Link.CHECKING_EXPIRY) {
            handleConnectResponse(frame, now);
            return;
        }
        if (link == Link.UNUSABLE) {
            return;
        }
        if (link == Link.IDENTIFYING) {
            keeper.identify(frame);
            authenticateOrServe(now);
            return;
        }
        if (link == Link.AUTHENTICATING && sasl != null) {
            continueSasl(sasl, sasl.next(frame), now);
            return;
        }
        int xid = frame.readInt();
        long zxid = frame.readLong();
        int error = frame.readInt();
        position.answered(xid, zxid);
        if (error == ErrorCode.SESSION_EXPIRED.code() || error == ErrorCode.SESSION_MOVED.code()) {
            timers.suspendLease();
        }
        switch (xid) {
            case Xid.PING -> requests.pinged(error == 0, now);
            case Xid.SET_WATCHES -> {
                if (error != 0) {
                    callbacks.warn("The server did not restore all watches after a reconnect: " + codeOf(error));
                }
            }
            case Xid.NOTIFICATION -> requests.event(zxid, frame);
            case Xid.AUTH -> handleAuthResponse(zxid, error);
            default -> {
                ErrorCode code = keeper.isTimeout(error) ? ErrorCode.OPERATION_TIMEOUT : codeOf(error);
                if (requests.answered(xid, zxid, code, frame, now)) {
                    end(SessionState.CLOSED);
                }
            }
        }
    }

    /** Restarts the read timeout while reading is suspended because the callback thread is behind. */
    void readingSuspended(long now) {
        timers.received(now);
    }

    /**
     * Sends a ping if one is due, and handles timeouts.
     *
     * @return the reason to close the connection, or {@code null} to keep it
     */
    @Nullable
    String tick(long now) {
        if (now > closeDeadline) {
            end(SessionState.CLOSED);
            return "the session is closed";
        }
        if (link == Link.DOWN) {
            failWaitingCalls(now);
            if (sessionCredentials.isKnownToAll() && now >= timers.expiryDeadline()) {
                expire();
            }
            return null;
        }
        if (link == Link.UNUSABLE) {
            return linkProblem;
        }
        if (now >= timers.readDeadline()) {
            return "no data received from the server for " + timers.silence(now) + " ms";
        }
        if (link == Link.UP && now >= timers.nextPing()) {
            heartbeats.send(now);
        }
        return null;
    }

    /** Returns the time at which to call {@link #tick} next. */
    long nextTick() {
        long next = closeDeadline == NEVER ? NEVER : closeDeadline + 1;
        if (link == Link.DOWN) {
            next = Math.min(next, Math.min(requests.nextTimeout(), credentials.nextTimeout()));
            return sessionCredentials.isKnownToAll() ? Math.min(next, timers.expiryDeadline()) : next;
        }
        next = Math.min(next, timers.readDeadline());
        return link == Link.UP ? Math.min(next, timers.nextPing()) : next;
    }

    private void handleConnectResponse(JuteReader frame, long now) {
        int grantedTimeout = sessionCredentials.read(frame);
        if (grantedTimeout == 0) {
            // The session no longer exists. If the client was closing it, report CLOSED: the close request may have
            // succeeded, and its response may have been lost with the previous connection.
            if (closeDeadline == NEVER) {
                expire();
            } else {
                end(SessionState.CLOSED);
            }
            return;
        }
        if (link == Link.CHECKING_EXPIRY) {
            dropConnection(
                    "the server has refused the session, which has not expired; it may have an older zxid than this client has seen");
            timers.expiryCheckRenewedSession();
            return;
        }
        timers.granted(grantedTimeout);
        timers.acknowledged(connectSentAt);
        if (keeper.handshakeAccepted()) {
            link = Link.IDENTIFYING;
            frames.write(
                    KeeperProtocol.IDENTIFY_XID,
                    OpCode.GET_DATA,
                    RequestEncoder.pathWithoutWatch(KeeperProtocol.VERSION_PATH));
        } else {
            authenticateOrServe(now);
        }
    }

    private void authenticateOrServe(long now) {
        if (sasl == null) {
            serve(now);
        } else {
            link = Link.AUTHENTICATING;
            continueSasl(sasl, sasl.first(), now);
        }
    }

    private void continueSasl(SaslHandshake handshake, byte @Nullable [] body, long now) {
        if (!handshake.failure().isEmpty()) {
            failAuthentication(handshake.failure(), handshake.isRejected());
        } else if (body == null) {
            serve(now);
        } else {
            requests.continueSasl(body);
        }
    }

    /** Ends the client. A long-lived one reconnects instead, unless a server has rejected its credentials. */
    private void failAuthentication(String reason, boolean isRejected) {
        if (series.isLongLived && !isRejected) {
            dropConnection(reason);
        } else {
            stateHolder.refused(reason);
            end(SessionState.AUTH_FAILED);
        }
    }

    private void dropConnection(String reason) {
        link = Link.UNUSABLE;
        linkProblem = reason;
    }

    /** Starts normal operation: sends the credentials, then the watches, then the queued requests. */
    private void serve(long now) {
        link = Link.UP;
        connectFailures.end();
        credentials.sendAll().forEach(body -> frames.write(Xid.AUTH, OpCode.AUTH, body));
        position.begin(requests.begin(position.settled(), now));
        stateHolder.transitionTo(
                sessionCredentials.isReadOnly() ? SessionState.CONNECTED_READ_ONLY : SessionState.CONNECTED);
    }

    private void handleAuthResponse(long renewalKey, int error) {
        if (error != 0) {
            failAuthentication("the server rejected the credentials", true);
            return;
        }
        Call.Completion completion = credentials.accepted(renewalKey);
        if (completion != null) {
            callbacks.complete(completion);
        }
    }

    /** Ends the session locally, without notifying the server. */
    void abandon() {
        end(SessionState.CLOSED);
    }

    /** Ends the session because it has expired. A long-lived client continues with a new session, unless it is being closed. */
    private void expire() {
        if (!series.isLongLived || stateHolder.isOver()) {
            end(SessionState.EXPIRED);
        } else if (closeDeadline != NEVER) {
            end(SessionState.CLOSED);
        } else {
            // The successor comes first, so that no callback sees the client in a final state.
            ClientSession successor = new ClientSession(series, servers, callbacks);
            end(SessionState.EXPIRED);
            watchers.removeAll();
            successor.stateHolder.publish(SessionState.CONNECTING);
        }
    }

    private void end(SessionState finalState) {
        if (!stateHolder.isOver()) {
            stateHolder.transitionTo(finalState);
            requests.end();
            credentials.takeOpen().forEach(call -> stateHolder.fail(call, false));
        }
    }

    /**
     * Converts an error number. A refused write becomes API_ERROR, as for every other client library. A server sends
     * OPERATION_TIMEOUT instead if it runs 1.4.0, or has {@code limits.refuseWithOperationTimeout} set.
     */
    static ErrorCode codeOf(int number) {
        return number == ErrorCode.OPERATION_TIMEOUT.code() ? ErrorCode.API_ERROR : ErrorCode.ofCode(number);
    }
}
