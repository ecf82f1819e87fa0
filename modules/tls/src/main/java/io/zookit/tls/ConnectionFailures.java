package io.zookit.tls;

import java.net.SocketAddress;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the operator of connections that do not come about: because one side refuses the other, or because this server cannot take them. The
 * other side tries for ever, so each reason is told once in a while, a few of them at a time, and the others are counted. Any thread.
 *
 * <p>It is here, and not only about TLS, because each plugin with a port brings this module along.
 */
public final class ConnectionFailures {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionFailures.class);
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final int REASONS_MAX = 8;
    private static final int REASON_CHARS_MAX = 2000;
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    private final LongSupplier clockNanos;
    private final Set<String> told = new HashSet<>();
    private long firstNanos;
    private long untold;

    /**
     * @param clockNanos a monotonic clock
     */
    public ConnectionFailures(LongSupplier clockNanos) {
        this.clockNanos = clockNanos;
    }

    /**
     * One side has refused the other.
     *
     * @param other where the other side is
     * @param reason what is wrong, as a clause
     * @return whether the operator was told
     */
    public boolean tell(SocketAddress other, String reason) {
        return tell("TLS", other, reason);
    }

    /**
     * The same for another protection than TLS.
     *
     * @param what does not come about
     */
    public boolean tell(String what, SocketAddress other, String reason) {
        return tellOf("No " + what + " with " + other, reason);
    }

    /**
     * This server cannot take the connections that wait at one of its ports, as when it has too many open files.
     *
     * @param port where it listens
     * @param reason what is wrong, as a clause
     * @return whether the operator was told
     */
    public boolean tellOfPort(SocketAddress port, String reason) {
        return tellOf("No connection is taken at " + port, reason);
    }

    /** Makes text from a peer, such as a name in its certificate, safe for the log: one line of limited length. */
    static String oneLine(String text) {
        String kept = text.length() > REASON_CHARS_MAX ? text.substring(0, REASON_CHARS_MAX) + "..." : text;
        return UNPRINTABLE.matcher(kept).replaceAll("?");
    }

    private synchronized boolean tellOf(String what, String text) {
        String reason = oneLine(text);
        long now = clockNanos.getAsLong();
        if (now - firstNanos >= PAUSE_NANOS) {
            told.clear();
        }
        if (told.size() >= REASONS_MAX || told.contains(reason)) {
            untold++;
            LOG.debug("{}: {}", what, reason);
            return false;
        }
        String more = untold == 0 ? "" : " (and " + untold + " others since the last such line)";
        LOG.warn("{}: {}{}", what, reason, more);
        if (told.isEmpty()) {
            firstNanos = now;
        }
        told.add(reason);
        untold = 0;
        return true;
    }
}
