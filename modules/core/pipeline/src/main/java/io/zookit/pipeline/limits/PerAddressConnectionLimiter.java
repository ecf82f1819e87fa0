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
    private static final int ENDING_MAX = 256;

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
     * @param ending the connections that the server has closed but the client has not
     */
    private record Count(int open, int ending) {
        static final Count NONE = new Count(0, 0);

        Count plus(int opened, int ended) {
            return new Count(open + opened, ending + ended);
        }
    }

    /** Counts a new connection if it is within the limits, and returns whether it is. */
    public boolean tryAcquire(InetAddress address) {
        Count now = counts.merge(address, new Count(1, 0), (before, one) -> before.plus(1, 0));
        boolean fits = max == 0 || (now.open <= max && now.ending <= Math.max(max, ENDING_MAX));
        if (!fits) {
            gone(address, false);
        }
        return fits;
    }

    /** Records that the server has closed a connection. */
    public void ended(InetAddress address) {
        change(address, -1, 1);
    }

    /**
     * Records that a connection is fully closed.
     *
     * @param ended whether the server had closed it earlier
     */
    public void gone(InetAddress address, boolean ended) {
        change(address, ended ? 0 : -1, ended ? -1 : 0);
    }

    private void change(InetAddress address, int opened, int ended) {
        counts.computeIfPresent(address, (_, count) -> {
            Count now = count.plus(opened, ended);
            return now.equals(Count.NONE) ? null : now;
        });
    }
}
