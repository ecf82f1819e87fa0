package io.zookit.client;

/**
 * Computes the ping, read-timeout, expiry and lease deadlines of a session. Only {@link #leaseMillis}, {@link #shortestTimeoutMillis} and
 * {@link #releaseLease} are thread-safe.
 *
 * <p>The <em>lease</em> is the period in which the session cannot have expired. It lasts two thirds of the session
 * timeout; the remaining third gives the server time to report the session's activity to the leader. The lease is
 * counted from the time at which the last acknowledged request was <em>sent</em>. Counting from the arrival of a
 * message would be unsafe: a response may have waited in a socket buffer during a process pause, and watch events can
 * still arrive when requests no longer reach the server.
 */
final class SessionTimers {
    private static final long NONE = Long.MIN_VALUE;

    private volatile int timeout;
    /**
     * The shortest timeout granted so far. Members may grant different timeouts, and a new leader may apply any of
     * those timeouts.
     */
    private volatile int shortestGranted = Integer.MAX_VALUE;
    /** When the latest connection was opened or last delivered a frame. */
    private long lastActivity;

    /** When a server last sent a frame. */
    private long lastFrame;
    /** The number of expiry checks that have found the session alive since it was last connected. */
    private int renewingChecks;

    private long leaseStart = NONE;
    private long lastPing = NONE;
    private volatile long leaseEnd = NONE;
    private volatile boolean released;

    /**
     * @param timeout the requested session timeout in milliseconds, which applies until a server grants one
     */
    SessionTimers(int timeout) {
        this.timeout = timeout;
    }

    /** Records the session timeout of a connect response. */
    void granted(int millis) {
        timeout = millis;
        renewingChecks = 0;
        shortestGranted = Math.min(shortestGranted, millis);
    }

    /** Returns the granted session timeout, or the requested one until a server has granted one. */
    int timeoutMillis() {
        return timeout;
    }

    /** Starts the read timeout of a new connection, and restarts the expiry timer. Does not renew the lease. */
    void connected(long now) {
        lastActivity = now;
    }

    /** Restarts the read timeout: a frame has arrived, or the client has suspended reading. Does not renew the lease. */
    void received(long now) {
        lastActivity = now;
        lastFrame = now;
    }

    /** Renews the lease after a successful response to a request that was sent no earlier than {@code sentAt}. */
    void acknowledged(long sentAt) {
        leaseStart = Math.max(leaseStart, sentAt);
        leaseEnd = leaseStart + twoThirds(shortestGranted);
    }

    /** Ends the lease until the next acknowledgement. */
    void suspendLease() {
        leaseEnd = NONE;
    }

    /** Ends the lease permanently. */
    void releaseLease() {
        released = true;
    }

    /** Returns the remaining time of the lease, or 0 if it has ended. */
    long leaseMillis(long now) {
        long end = leaseEnd;
        return now < end && !released ? end - now : 0;
    }

    /** Returns the timeout from which the lease is computed, or the requested one until a server has granted one. */
    int shortestTimeoutMillis() {
        return Math.min(timeout, shortestGranted);
    }

    void pingSent(long now) {
        lastPing = now;
    }

    /**
     * Returns the time of the next ping, which is halfway through the lease. Requests that fail or are still
     * outstanding do not postpone the ping, because such requests do not renew the lease.
     */
    long nextPing() {
        return Math.max(leaseStart, lastPing) + twoThirds(shortestGranted) / 2;
    }

    long silence(long now) {
        return now - lastActivity;
    }

    /**
     * Returns the time at which to disconnect from a server that has sent nothing. A third of the session timeout then
     * remains for connecting to another server.
     */
    long readDeadline() {
        return lastActivity + twoThirds(timeout) + 1;
    }

    /**
     * Returns the time at which a disconnected client treats the session as expired: a third of the timeout after the
     * servers would expire it. As in Apache ZooKeeper's client, a server that only accepts the connection postpones this.
     * It may be waiting for a quorum, and no session expires without one.
     */
    long expiryDeadline() {
        return lastActivity + expiryMillis();
    }

    /** Returns whether the servers have been silent for so long that they have expired the session, unless they lack a quorum. */
    boolean isExpiryCheckDue(long now) {
        // A check that finds the session alive also renews it. The intervals grow so that the servers can expire it.
        return now - lastFrame >= expiryMillis() * Math.max(1, renewingChecks);
    }

    void expiryCheckRenewedSession() {
        renewingChecks++;
    }

    private long expiryMillis() {
        return timeout * 4L / 3 + 1;
    }

    private static long twoThirds(int millis) {
        return millis * 2L / 3;
    }
}
