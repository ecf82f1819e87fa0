package io.zookit.pipeline.limits;

import java.net.InetAddress;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Limits the number of connections per client address. Thread-safe.
 *
 * <p>A connection that the server closes stops counting against the limit immediately, although the client may keep its
 * side open for several seconds. These closing connections have a limit of their own, so that a client cannot
 * accumulate sockets.
 */
public final class PerAddressConnectionLimiter {
    /** The limit for closing connections per address, unless the limit for open connections is higher. */
    private static final int CLOSING_MAX = 256;

    private final ConcurrentHashMap<InetAddress, Count> counts = new ConcurrentHashMap<>();
    private volatile int max;

    /**
     * Creates a limiter.
     *
     * @param max the maximum number of open connections per address, or 0 for no limit
     */
    public PerAddressConnectionLimiter(int max) {
        this.max = max;
    }

    /** Replaces the limit. Open connections remain open. */
    public void max(int connections) {
        max = connections;
    }

    /**
     * The connection counts of one address.
     *
     * @param open the connections that are being served
     * @param closing the connections that the server has closed but the client has not
     */
    private record Count(int open, int closing) {
        static final Count NONE = new Count(0, 0);

        Count plus(int openDelta, int closingDelta) {
            return new Count(open + openDelta, closing + closingDelta);
        }
    }

    /** Counts a new connection if it is within the limits, and returns whether it is. */
    public boolean tryAcquire(InetAddress address) {
        Count now = counts.merge(address, new Count(1, 0), (before, one) -> before.plus(1, 0));
        boolean fits = max == 0 || (now.open <= max && now.closing <= Math.max(max, CLOSING_MAX));
        if (!fits) {
            release(address);
        }
        return fits;
    }

    /** Stops counting an open connection, which was refused or now counts for another address. */
    public void release(InetAddress address) {
        change(address, -1, 0);
    }

    /** Counts an open connection as closing. */
    public void closing(InetAddress address) {
        change(address, -1, 1);
    }

    /** Stops counting a closing connection, because both sides have closed it. */
    public void closed(InetAddress address) {
        change(address, 0, -1);
    }

    private void change(InetAddress address, int openDelta, int closingDelta) {
        counts.computeIfPresent(address, (_, count) -> {
            Count now = count.plus(openDelta, closingDelta);
            return now.equals(Count.NONE) ? null : now;
        });
    }
}
