package io.zookit.tls;

import io.zookit.model.Escapes;
import java.net.SocketAddress;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs failed connection attempts, such as rejected handshakes and failures to accept a socket. Peers retry
 * indefinitely, so logging is rate-limited: each cause produces at most one warning a minute, and the number of
 * distinct causes is limited. Failures beyond these limits are only counted. Thread-safe.
 *
 * <p>The class is not specific to TLS. It is in this module because the plugins that listen on a port already depend on
 * the module.
 */
public final class ConnectionFailures {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionFailures.class);
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final int REASONS_MAX = 8;
    private static final int REASON_CHARS_MAX = 2000;

    private final LongSupplier clockNanos;
    private final Set<String> loggedReasons = new HashSet<>();
    private long firstNanos;
    private long suppressed;

    /**
     * Creates a failure log.
     *
     * @param clockNanos a monotonic clock
     */
    public ConnectionFailures(LongSupplier clockNanos) {
        this.clockNanos = clockNanos;
    }

    /**
     * Reports a failed TLS handshake.
     *
     * @param other the address of the peer
     * @param reason the cause, as a clause
     * @return whether a warning was logged
     */
    public boolean report(SocketAddress other, String reason) {
        return report("TLS", other, reason);
    }

    /**
     * Reports a failed handshake of any protocol. Returns whether a warning was logged.
     *
     * @param what the name of the protocol
     */
    public boolean report(String what, SocketAddress other, String reason) {
        return logRateLimited("No " + what + " with " + other, reason);
    }

    /**
     * Reports that the server cannot accept connections on a port, for example because of too many open files.
     *
     * @param port the listening address
     * @param reason the cause, as a clause
     * @return whether a warning was logged
     */
    public boolean reportPortFailure(SocketAddress port, String reason) {
        return logRateLimited("Cannot accept connections at " + port, reason);
    }

    /** Makes text from a peer, such as a name in its certificate, safe for the log: one line of limited length. */
    static String oneLine(String text) {
        return Escapes.mask(text, REASON_CHARS_MAX);
    }

    private synchronized boolean logRateLimited(String what, String text) {
        String reason = oneLine(text);
        long now = clockNanos.getAsLong();
        if (now - firstNanos >= PAUSE_NANOS) {
            loggedReasons.clear();
        }
        if (loggedReasons.size() >= REASONS_MAX || loggedReasons.contains(reason)) {
            suppressed++;
            LOG.debug("{}: {}", what, reason);
            return false;
        }
        String more =
                suppressed == 0 ? "" : " (" + suppressed + " more connection failures since the previous warning)";
        LOG.warn("{}: {}{}", what, reason, more);
        if (loggedReasons.isEmpty()) {
            firstNanos = now;
        }
        loggedReasons.add(reason);
        suppressed = 0;
        return true;
    }
}
