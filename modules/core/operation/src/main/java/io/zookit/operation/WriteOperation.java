package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.Txn;
import io.zookit.tree.Outcome;
import io.zookit.wire.JuteWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An operation that produces a transaction.
 *
 * @param <R> the type of the decoded request
 */
public non-sealed interface WriteOperation<R extends RequestBody> extends Operation<R> {
    /**
     * Validates a request against the state after all transactions proposed so far, and returns its transaction. Runs
     * on the state thread and does not change the tree. The exception is a multi, which tentatively adds its operations
     * one by one to {@link PrepareContext#pending}. Those changes are kept if the next call on the pending tree adds
     * the multi's transaction; any other access rolls the changes back.
     *
     * @return the transaction; a {@link Txn.Rejected} if the request fails
     */
    Txn prepare(R request, PrepareContext context);

    /**
     * Returns whether the authorization plugins allow every permission that {@link #prepare} would check. It needs no
     * znode, so that the client's own server can enforce its plugins whichever server leads.
     */
    boolean isAuthorized(R request, AccessCheck check, List<Id> identities);

    /** Returns the refusal for a request that is not {@linkplain #isAuthorized authorized}, and otherwise {@code null}. */
    default @Nullable Refusal denial(R request, AccessCheck check, List<Id> identities) {
        return isAuthorized(request, check, identities) ? null : new Refusal(code(), ErrorCode.NO_AUTH);
    }

    /**
     * Returns whether the request may increase the amount of data, in which case it is refused while disk space is low.
     * Session closes, deletes and checks return false, because clients need those requests to free space.
     */
    default boolean grows(R request) {
        return true;
    }

    /** Returns whether the request creates an ephemeral znode, which requires its session to be global. */
    default boolean makesEphemeral(R request) {
        return false;
    }

    /**
     * Returns the refusal for a request that is not allowed to create its ephemeral znode.
     *
     * @param reason the error to report
     */
    default Refusal refusal(R request, ErrorCode reason) {
        return new Refusal(code(), reason);
    }

    /** Returns the refusal for a reason that concerns all parts of a request. */
    default Refusal wholeRefusal(R request, ErrorCode reason) {
        return new Refusal(code(), reason);
    }

    /** Returns the refusal for a request that is not allowed to {@linkplain #grows add data}. */
    default Refusal growthRefusal(R request, ErrorCode reason) {
        return new Refusal(code(), reason);
    }

    /**
     * Writes the response body after the transaction has been applied. By default, the response has no body.
     *
     * @param outcome the result of applying the transaction; never an error
     */
    default void writeResponse(Outcome outcome, JuteWriter response) {}

    /** Writes the response body with access to the request and its transaction, for responses that depend on them. */
    default void writeResponse(R request, Txn txn, Outcome outcome, JuteWriter response) {
        writeResponse(outcome, response);
    }

    /**
     * Converts the prepared transaction into the one to propose. Called after the server's limits have been checked,
     * which may have turned the transaction into a rejection.
     */
    default Txn finish(Txn txn) {
        return txn;
    }
}
