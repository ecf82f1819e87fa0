package io.zookit.session;

import io.zookit.model.Check;
import io.zookit.session.SessionTransitions.Transition;
import org.jspecify.annotations.Nullable;

/**
 * A client session at one server: a state machine that executes the table in {@code SessionTransitions}. A session
 * outlives its connections: without one, it stays alive until its timeout elapses.
 *
 * <p>A <em>term</em> is the period between two changes of the server's role. Times are on the monotonic clock.
 *
 * <p>Not thread-safe.
 *
 * @param <C> the connection type; connections are compared by identity
 */
public final class Session<C> {
    /** A lease lasts 5/16 of the timeout: one third, less a margin for clocks that run at different rates. */
    private static final long LEASE_NANOS_PER_TIMEOUT_MILLI = 1_000_000 * 5 / 16;

    private static final long REVOKED = Long.MIN_VALUE;
    private static final long WAIVED = Long.MAX_VALUE;

    private final long id;
    private int timeoutMillis;
    private int loggedTimeoutMillis;
    private long createdMillis;

    // Only apply() changes these.
    private SessionState state;
    private @Nullable C connection;
    private int generation;
    private int term;
    private long leaseEndNanos = WAIVED;

    Session(long id, int timeoutMillis, SessionState state) {
        Check.state(id != 0, "0 is the id of no session");
        this.id = id;
        this.timeoutMillis = timeoutMillis;
        this.loggedTimeoutMillis = timeoutMillis;
        this.state = state;
    }

    /** Creates a local session. {@link SessionTable#add(long, int)} creates a global one. */
    public static <C> Session<C> local(long id, int timeoutMillis) {
        return new Session<>(id, timeoutMillis, SessionState.LOCAL);
    }

    // ---- events

    /**
     * Handles an event that has no method of its own below.
     *
     * @return the connection that has lost the session and must be closed, or {@code null}
     */
    public @Nullable C on(SessionEvent event) {
        C before = connection;
        apply(event, null, term, REVOKED);
        return before == connection ? null : before;
    }

    /**
     * Attaches a new connection, whose password the caller has verified.
     *
     * @param fencing whether the leader uses session fencing
     * @param connectNanos when the connect request was processed
     * @return the connection that has lost the session and must be closed, or {@code null}
     */
    public @Nullable C onAttached(C newer, int currentTerm, boolean fencing, long connectNanos) {
        C before = connection;
        apply(fencing ? SessionEvent.ATTACHED : SessionEvent.ATTACHED_UNFENCED, newer, currentTerm, connectNanos);
        return before == connection ? null : before;
    }

    /** Detaches a closed connection, and returns whether it was the attached one. */
    public boolean onDisconnected(C closed) {
        if (closed != connection) {
            return false;
        }
        apply(SessionEvent.DISCONNECTED, null, term, REVOKED);
        return true;
    }

    /** Renews the lease from the time of a connection's activity. Returns false if the renewal is obsolete. */
    public boolean onLeaseRenewed(C active, long activeNanos) {
        return active == connection && apply(SessionEvent.LEASE_RENEWED, null, term, activeNanos);
    }

    /** Lets a connection continue in a new term. Returns false if the caller must close it instead. */
    public boolean onRoleStarted(C kept, int newTerm, boolean knowsAllMoves) {
        SessionEvent event = knowsAllMoves ? SessionEvent.ROLE_STARTED : SessionEvent.ROLE_STARTED_AFTER_GAP;
        return kept == connection && apply(event, null, newTerm, REVOKED);
    }

    private boolean apply(SessionEvent event, @Nullable C newer, int newTerm, long leaseStartNanos) {
        Transition transition = SessionTransitions.find(state, event);
        if (transition == null) {
            return false;
        }
        state = transition.to();
        connection = switch (transition.connection()) {
            case UNCHANGED -> connection;
            case FENCE, ATTACH -> {
                generation++;
                term = newTerm;
                yield newer;
            }
            case DETACH -> null;
            case RETAIN -> {
                term = newTerm;
                yield connection;
            }
        };
        leaseEndNanos = switch (transition.lease()) {
            case UNCHANGED -> leaseEndNanos;
            case GRANT -> leaseStartNanos + timeoutMillis * LEASE_NANOS_PER_TIMEOUT_MILLI;
            case REVOKE -> REVOKED;
            case WAIVE -> WAIVED;
        };
        return true;
    }

    // ---- queries

    /** Returns whether the connection that was attached in the given {@link #generation} may start a request. */
    public boolean accepts(int connectionGeneration, int currentTerm) {
        return connectionGeneration == generation && currentTerm == term && state != SessionState.LOCAL_CLOSED;
    }

    /** Returns whether the server may respond to a request that it received at the given time. */
    public boolean hasLeaseAt(long receivedNanos) {
        return receivedNanos <= leaseEndNanos;
    }

    /** Returns whether responses depend on a lease. */
    public boolean needsLease() {
        return leaseEndNanos != WAIVED;
    }

    /** Returns the fencing token of the latest connection. It changes whenever the connections are fenced. */
    public int generation() {
        return generation;
    }

    /** Returns the attached connection, or {@code null} if the client is disconnected or at another server. */
    public @Nullable C connection() {
        return connection;
    }

    public SessionState state() {
        return state;
    }

    public boolean isLocal() {
        return state == SessionState.LOCAL || state == SessionState.LOCAL_CLOSED;
    }

    public boolean isUpgrading() {
        return state == SessionState.UPGRADING || state == SessionState.UPGRADING_CLOSING;
    }

    /** Returns whether the session is closing or closed, so that its writes fail with {@code SESSION_EXPIRED}. */
    public boolean isClosing() {
        return state == SessionState.CLOSING
                || state == SessionState.UPGRADING_CLOSING
                || state == SessionState.LOCAL_CLOSED;
    }

    /** Returns the session id, which is never 0. */
    public long id() {
        return id;
    }

    /** Returns the session timeout: how long the session may be inactive before it expires. */
    public int timeoutMillis() {
        return timeoutMillis;
    }

    /** Sets the timeout, which is renegotiated on every connect. */
    public void timeoutMillis(int negotiated) {
        timeoutMillis = negotiated;
    }

    /** Returns the timeout that the log records, which is the same on every server and survives a restart. */
    public int loggedTimeoutMillis() {
        return loggedTimeoutMillis;
    }

    /** Records the timeout of an applied createSession transaction. */
    public void loggedTimeoutMillis(int logged) {
        loggedTimeoutMillis = logged;
    }

    /** Returns when the session was created, in milliseconds since 1970, or 0 if this server has loaded it from storage. */
    public long createdMillis() {
        return createdMillis;
    }

    /** Records the time of the creation. The first call counts, so that an upgraded session keeps its age. */
    public void created(long wallMillis) {
        createdMillis = createdMillis == 0 ? wallMillis : createdMillis;
    }

    @Override
    public String toString() {
        return "session 0x" + Long.toHexString(id) + " (" + timeoutMillis + " ms" + (isClosing() ? ", closing)" : ")");
    }
}
