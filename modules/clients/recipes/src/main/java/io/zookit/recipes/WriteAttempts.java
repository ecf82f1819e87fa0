package io.zookit.recipes;

import io.zookit.client.ClientException;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the retries of one persistent write and selects the exception to report. If the response to any attempt was
 * lost, the write may have been executed. The caller then receives that connection loss instead of a later error, such
 * as session expiry, that would suggest that nothing changed. Not thread-safe.
 */
final class WriteAttempts {
    private final RetryLimit limit;
    private @Nullable ClientException uncertain;

    WriteAttempts(RetryLimit limit) {
        this.limit = limit;
    }

    /**
     * Records a failed attempt, and returns normally if the write may be retried.
     *
     * @throws ClientException if the write may not be retried; {@link ClientException#mayHaveHappened} is true if any
     *     attempt may have been executed
     */
    void failed(ClientException failure) {
        if (uncertain == null && failure.mayHaveHappened()) {
            uncertain = failure;
        }
        if (!limit.allows(failure)) {
            throw uncertain == null || failure.mayHaveHappened() ? failure : outcomeUnknown(uncertain, failure);
        }
    }

    /**
     * Returns the exception for a write whose outcome cannot be determined.
     *
     * @param lost the failure of the write
     * @param later the failure that prevented determining the outcome
     */
    static ClientException outcomeUnknown(ClientException lost, ClientException later) {
        if (later != lost) {
            lost.addSuppressed(later);
        }
        return lost;
    }
}
