package io.zookit.session;

import io.zookit.model.Check;

/** Negotiates session timeouts by clamping the requested timeout to the server's bounds. */
public final class SessionTimeouts {
    private SessionTimeouts() {}

    /**
     * Returns the timeout to grant in response to a connect request.
     *
     * @param requestedMillis the requested timeout; any value is allowed, including a negative one
     * @param minMillis the minimum timeout, greater than 0
     * @param maxMillis the maximum timeout
     * @return the value within the bounds that is closest to the requested one
     */
    public static int negotiate(int requestedMillis, int minMillis, int maxMillis) {
        Check.state(0 < minMillis && minMillis <= maxMillis, "session timeouts need 0 < shortest <= longest");
        return Math.clamp(requestedMillis, minMillis, maxMillis);
    }
}
