package io.zookit.recipes;

import io.zookit.client.ClientException;
import io.zookit.model.ErrorCode;
import java.util.function.BooleanSupplier;

/**
 * Limits how often one request is sent after connection losses. A server closes the connection on a request that is too large, so without a limit
 * such a request would disconnect its client forever. Not thread-safe.
 */
final class RetryLimit {
    static final int ATTEMPTS_MAX = 5;

    private final BooleanSupplier exempt;
    private final Runnable pause;
    private int attempts;

    /**
     * @param exempt returns true while connection losses must not count toward the limit
     */
    RetryLimit(BooleanSupplier exempt) {
        this(exempt, () -> {});
    }

    /** @param pause runs before each retry, and may block */
    RetryLimit(BooleanSupplier exempt, Runnable pause) {
        this.exempt = exempt;
        this.pause = pause;
    }

    /**
     * Counts a failure, and returns normally if the request may be retried.
     *
     * @throws ClientException the given failure, if the request may not be retried
     */
    void check(ClientException failure) {
        if (!allows(failure)) {
            throw failure;
        }
    }

    /** Counts a failure and returns whether the request may be retried. An interrupted thread never retries. */
    boolean allows(ClientException failure) {
        if (failure.code() != ErrorCode.CONNECTION_LOSS
                || Thread.currentThread().isInterrupted()) {
            return false;
        }
        if (exempt.getAsBoolean() || ++attempts < ATTEMPTS_MAX) {
            pause.run();
            return !Thread.currentThread().isInterrupted();
        }
        failure.addSuppressed(new IllegalStateException("Gave up after " + ATTEMPTS_MAX + " attempts. If the servers"
                + " are reachable, check whether the request exceeds their jute.maxbuffer (1 MB by default)."));
        return false;
    }
}
