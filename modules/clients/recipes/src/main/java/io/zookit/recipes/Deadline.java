package io.zookit.recipes;

import io.zookit.client.ClientEnvironment;
import java.time.Duration;

/** The time limit of one recipe call. Immutable. */
final class Deadline {
    /** Longer than any program runs. */
    static final Duration NO_LIMIT = Duration.ofDays(10_000);

    private final ClientEnvironment environment;
    private final long endNanos;

    /**
     * @param timeout measured from now; values are clamped to the range from zero to {@link #NO_LIMIT}
     */
    Deadline(ClientEnvironment environment, Duration timeout) {
        Duration capped = timeout.compareTo(NO_LIMIT) < 0 ? timeout : NO_LIMIT;
        this.environment = environment;
        this.endNanos = environment.nanoTime() + (capped.isNegative() ? 0 : capped.toNanos());
    }

    /** Returns the remaining time, which is zero or negative once the deadline has passed. */
    long remainingNanos() {
        return endNanos - environment.nanoTime();
    }

    Duration remaining() {
        return Duration.ofNanos(remainingNanos());
    }

    /** Thrown when a response does not arrive in time. Never leaves this package. */
    static final class ExceededException extends RuntimeException {
        private static final long serialVersionUID = 1;

        ExceededException() {
            super("Deadline exceeded", null, false, false);
        }
    }
}
