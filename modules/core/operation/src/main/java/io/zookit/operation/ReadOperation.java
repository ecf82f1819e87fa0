package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.wire.JuteWriter;

/**
 * An operation that is served from the local state, without a transaction. It changes no znode, but may change the
 * client's watches.
 *
 * @param <R> the type of the decoded request
 */
public non-sealed interface ReadOperation<R extends RequestBody> extends Operation<R> {
    /**
     * Serves a request. Runs on the state thread, after all earlier writes of the same session have been applied.
     *
     * @param response receives the response body, which is discarded unless the result is OK
     * @return OK or the error code
     */
    ErrorCode respond(R request, ReadContext context, JuteWriter response);

    /** Returns whether the operation can be served only by a standalone server or by an ensemble that has a leader. */
    default boolean needsLeader() {
        return false;
    }

    /**
     * Returns the zxid for the response header.
     *
     * @param appliedZxid the zxid of the last applied transaction
     */
    default long responseZxid(long appliedZxid) {
        return appliedZxid;
    }

    /** Returns whether the connection is closed after a response with the given result. */
    default boolean endsConnectionAfter(ErrorCode result) {
        return false;
    }

    /**
     * Returns the approximate size that the response would have now, or 0 if it is always small. Runs on the state
     * thread.
     */
    default long responseBytes(R request, ReadContext context) {
        return 0;
    }

    /**
     * Returns the response size that is checked against the limits. If an operation can be refused because of its
     * response size, the result must exclude the znodes that the caller may not read. Otherwise a refusal would reveal
     * the size of those znodes.
     */
    default long readableBytes(R request, ReadContext context) {
        return responseBytes(request, context);
    }
}
