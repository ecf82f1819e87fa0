package io.zookit.recipes;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.model.ErrorCode;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Schedules the retries of background work at growing intervals. Retries continue until the session ends, because no
 * caller could handle a failure, and giving up would leave a lock held or a listener out of date. Used by one thread at
 * a time.
 */
final class Backoff {
    private static final long FIRST_DELAY_MILLIS = 200;
    private static final long DELAY_MILLIS_MAX = 30_000;

    private final Client client;
    private int immediateRetries;
    private long delayMillis = FIRST_DELAY_MILLIS;

    Backoff(Client client) {
        this.client = client.direct();
    }

    /** Returns the exception behind a failed future, or null if it is not a failed request. */
    static @Nullable ClientException cause(@Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException wrapped ? wrapped.getCause() : failure;
        return cause instanceof ClientException known ? known : null;
    }

    /** Returns whether a future failed with the given code. */
    static boolean hasCode(@Nullable Throwable failure, ErrorCode code) {
        ClientException cause = cause(failure);
        return cause != null && cause.code() == code;
    }

    /** Returns whether the same request can succeed later: the connection was lost, the server was overloaded, or a new session follows. */
    static boolean isTransient(Client client, @Nullable Throwable failure) {
        ClientException cause = cause(failure);
        return cause != null
                && switch (cause.code()) {
                    case CONNECTION_LOSS, THROTTLED_OP, OPERATION_TIMEOUT, REQUEST_TIMEOUT -> true;
                    case SESSION_EXPIRED ->
                        client.isLongLived() && !client.state().isFinal();
                    default -> false;
                };
    }

    /**
     * Retries a request after a failure. The first few retries after a connection loss are submitted without
     * a delay, because the client queues requests until it reconnects.
     */
    void retry(@Nullable Throwable failure, Runnable request) {
        if (hasCode(failure, ErrorCode.CONNECTION_LOSS) && immediateRetries < RetryLimit.ATTEMPTS_MAX) {
            immediateRetries++;
            request.run();
        } else {
            client.environment().schedule(() -> client.later(request), nextDelayMillis());
        }
    }

    long nextDelayMillis() {
        long delay = delayMillis;
        delayMillis = Math.min(DELAY_MILLIS_MAX, 2 * delay);
        return delay;
    }

    /** Resets the delay and the retry count after a successful request. */
    void reset() {
        immediateRetries = 0;
        delayMillis = FIRST_DELAY_MILLIS;
    }
}
