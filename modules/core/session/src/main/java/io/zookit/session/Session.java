package io.zookit.session;

import io.zookit.model.Check;
import org.jspecify.annotations.Nullable;

/**
 * A client session. A session outlives its connections: without one, it stays alive until its timeout elapses.
 *
 * <p>Not thread-safe.
 *
 * @param <C> the connection type; connections are compared by identity
 */
public final class Session<C> {
    private final long id;
    private int timeoutMillis;
    private int loggedTimeoutMillis;
    private boolean local;
    private boolean closing;
    private @Nullable C connection;
    private int generation;

    private Session(long id, int timeoutMillis, boolean local) {
        Check.state(id != 0, "0 is the id of no session");
        this.id = id;
        this.timeoutMillis = timeoutMillis;
        this.loggedTimeoutMillis = timeoutMillis;
        this.local = local;
    }

    /**
     * Creates a global session, which is replicated to all servers of an ensemble.
     *
     * @param id the session id, not 0
     * @param timeoutMillis the negotiated timeout
     */
    static <C> Session<C> global(long id, int timeoutMillis) {
        return new Session<>(id, timeoutMillis, false);
    }

    /**
     * Creates a local session, which exists on one server only.
     *
     * @param id the session id, not 0
     * @param timeoutMillis the negotiated timeout
     */
    public static <C> Session<C> local(long id, int timeoutMillis) {
        return new Session<>(id, timeoutMillis, true);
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

    /**
     * Returns whether this is a local session. A local session exists on one server only, is created and closed without
     * a transaction, and owns no ephemeral znodes.
     */
    public boolean isLocal() {
        return local;
    }

    /** Upgrades this session to a global one, once its creation has been proposed. */
    public void becomeGlobal() {
        local = false;
    }

    /** Reverts an upgrade whose transaction will never be committed. */
    public void becomeLocal() {
        local = true;
    }

    /**
     * Returns whether the session is being closed. Further requests of a closing session fail with
     * {@code SESSION_EXPIRED}.
     */
    public boolean isClosing() {
        return closing;
    }

    /**
     * Marks the session as closing, because its close has been proposed or, for a local session, because it has ended.
     */
    public void markClosing() {
        closing = true;
    }

    /**
     * Clears the closing mark because the proposed close will not be applied. Either the next leader proposes the close
     * again, or the client continues to use the session.
     */
    public void stayOpen() {
        closing = false;
    }

    /** Returns the current connection, or {@code null} if the client is disconnected or connected to another server. */
    public @Nullable C connection() {
        return connection;
    }

    /**
     * Attaches a new connection to the session. The caller must have verified the client's password.
     *
     * @return the previous connection, which the caller must close; {@code null} if there was none
     */
    public @Nullable C attach(C newer) {
        C before = revoke();
        connection = newer;
        return before;
    }

    /**
     * Revokes the session from every connection that has served it so far, including closed ones whose requests are
     * still queued.
     *
     * @return the current connection, which the caller must close; {@code null} if there is none
     */
    public @Nullable C revoke() {
        C before = connection;
        connection = null;
        generation++;
        return before;
    }

    /**
     * Returns a number that changes with every {@link #attach} and {@link #revoke}. Only a connection that was attached
     * in the current generation may act for the session.
     */
    public int generation() {
        return generation;
    }

    /**
     * Detaches a closed connection. Does nothing if the session has already moved to another connection.
     *
     * @return whether the given connection was the current one
     */
    public boolean detach(C gone) {
        if (connection != gone) {
            return false;
        }
        connection = null;
        return true;
    }

    /** Returns the id in hexadecimal and the timeout, for log messages. */
    @Override
    public String toString() {
        return "session 0x" + Long.toHexString(id) + " (" + timeoutMillis + " ms" + (closing ? ", closing)" : ")");
    }
}
