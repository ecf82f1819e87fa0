package io.zookit.gateway;

/**
 * Chooses the heartbeat intervals of the connections to one member, so that their total rate hardly grows with their number. Some connections
 * get the shortest interval, and detect a frozen member for all. The others need heartbeats only to advance their cursors, and for failures that
 * leave other connections working, as behind a load balancer.
 *
 * <p>Not thread-safe; used only on the event loop.
 */
final class MemberHeartbeats {
    /** The interval of a new connection grows by the shortest one for each this many connections. */
    static final int STEP_CONNECTIONS = 64;

    private static final int FREQUENT_MIN = 16;

    /** Leaves a connection that detects a failure by itself enough time to move before its client gives up. */
    private static final int HEARTBEATS_PER_TIMEOUT_MIN = 10;

    private int connections;
    private long added;

    /** The connections with the shortest interval. */
    private int frequent;

    /** A session timeout that the member is known to grant. */
    private int grantedMillis;

    private long receivedMillis;
    private boolean silenceReported;

    /** Adds a connection, and returns its interval as a multiple of the shortest one. */
    int add(int shortestMillis, int requestedTimeoutMillis) {
        int factorMax = Math.min(requestedTimeoutMillis, grantedMillis) / HEARTBEATS_PER_TIMEOUT_MIN / shortestMillis;
        // Some later connections are frequent too, because the first ones may all end together.
        int factor = (added++ % STEP_CONNECTIONS == 0 || frequent < FREQUENT_MIN)
                ? 1
                : Math.max(1, Math.min(factorMax, 1 + connections / STEP_CONNECTIONS));
        connections++;
        frequent += factor == 1 ? 1 : 0;
        return factor;
    }

    /** @param factor the result of {@link #add} */
    void remove(int factor) {
        connections--;
        frequent -= factor == 1 ? 1 : 0;
    }

    /** Records the timeout that the member has granted to a session. */
    void granted(int requestedMillis, int timeoutMillis) {
        grantedMillis = timeoutMillis < requestedMillis ? timeoutMillis : Math.max(grantedMillis, timeoutMillis);
    }

    /** Records that the member has sent something on any connection, and returns whether that ends a reported silence. */
    boolean received(long now) {
        boolean ends = silenceReported;
        receivedMillis = now;
        silenceReported = false;
        return ends;
    }

    long receivedMillis() {
        return receivedMillis;
    }

    /** Returns true, once for each silence, if no connection has received anything after a time, although several expect frequent heartbeats. */
    boolean reportSilence(long sinceMillis) {
        boolean silent = !silenceReported && frequent > 1 && receivedMillis <= sinceMillis;
        silenceReported |= silent;
        return silent;
    }
}
