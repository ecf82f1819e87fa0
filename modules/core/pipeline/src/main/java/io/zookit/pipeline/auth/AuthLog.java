package io.zookit.pipeline.auth;

import io.zookit.model.Escapes;
import io.zookit.spi.ServerClock;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs authentication denials and plugin failures. Clients can trigger these messages at will, so each kind is limited
 * to a number of lines per minute, and the next line reports how many lines were suppressed. Thread-safe.
 *
 * <p>An exception is logged with its class and code location but without its message. Plugins often include the input
 * they were parsing in a message, and that input is often a secret.
 */
public final class AuthLog {
    private static final Logger LOG = LoggerFactory.getLogger(AuthLog.class);
    private static final int FAILURES_A_MINUTE = 1;
    private static final int DENIALS_A_MINUTE = 30;
    private static final long MINUTE_MILLIS = 60_000;
    private static final int DENIAL_LENGTH_MAX = 1_000;
    private static final int CAUSES_MAX = 5;

    private final ServerClock clock;
    private final Consumer<String> lines;
    /** The rate limit for each kind of message. The number of schemes and their methods bounds the size of this map. */
    private final Map<String, Budget> budgets = new ConcurrentHashMap<>();

    /** Creates an instance that writes warnings to the server log. */
    public AuthLog(ServerClock clock) {
        this(clock, LOG::warn);
    }

    /**
     * Creates an instance with a custom log.
     *
     * @param lines receives the log lines
     */
    public AuthLog(ServerClock clock, Consumer<String> lines) {
        this.clock = clock;
        this.lines = lines;
    }

    /**
     * Logs an exception thrown by a plugin.
     *
     * @param plugin the plugin, such as {@code scheme digest}
     * @param method the name of the method that failed
     * @param consequence the effect on the request
     */
    public void failed(String plugin, String method, Throwable failure, String consequence) {
        log(
                plugin + "." + method,
                FAILURES_A_MINUTE,
                plugin + " failed in " + method + ": " + text(failure) + "; " + consequence);
    }

    /**
     * Logs that a client was denied.
     *
     * @param subject the key for rate limiting, such as {@code scheme digest}; must not be text chosen by a client
     * @param line the message, which names the client, the scheme and the reason. A plugin's reason may quote the client, so the message is
     *     truncated and its control characters are escaped.
     */
    public void denied(String subject, String line) {
        log(
                subject,
                DENIALS_A_MINUTE,
                Escapes.unprintable(
                        line.length() > DENIAL_LENGTH_MAX ? line.substring(0, DENIAL_LENGTH_MAX) + "..." : line));
    }

    private void log(String kind, int linesAMinute, String line) {
        long left = budgets.computeIfAbsent(kind, _ -> new Budget(linesAMinute)).take(clock.monotonicMillis());
        if (left >= 0) {
            lines.accept(left == 0 ? line : line + " (" + left + " similar messages were suppressed)");
        }
    }

    /** Describes an exception and its causes by class and code location, without their messages. */
    public static String text(Throwable failure) {
        StringBuilder text = new StringBuilder();
        Throwable next = failure;
        for (int depth = 0; next != null && depth < CAUSES_MAX; depth++) {
            text.append(depth == 0 ? "" : ", caused by ").append(next.getClass().getName());
            StackTraceElement[] trace = next.getStackTrace();
            if (trace.length > 0) {
                text.append(" at ").append(trace[0]);
            }
            next = next.getCause();
        }
        return text.toString();
    }

    /** The per-minute limit for one kind of message. */
    private static final class Budget {
        private final int linesMax;
        private long beganMillis;
        private int lines;
        private long left;

        Budget(int linesMax) {
            this.linesMax = linesMax;
        }

        /** Returns the number of lines suppressed since the last logged one, or -1 if this line must be suppressed. */
        synchronized long take(long nowMillis) {
            if (lines == 0 || nowMillis - beganMillis >= MINUTE_MILLIS) {
                beganMillis = nowMillis;
                lines = 0;
            }
            if (lines == linesMax) {
                left++;
                return -1;
            }
            lines++;
            long before = left;
            left = 0;
            return before;
        }
    }
}
