package io.zookit.health;

import io.zookit.wire.MemberQuery;

/** Signals that a query has no result. The message is for users. */
public final class QueryException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean moduleOmitted;

    QueryException(String message) {
        this(message, false);
    }

    private QueryException(String message, boolean moduleOmitted) {
        super(message, null, false, false);
        this.moduleOmitted = moduleOmitted;
    }

    /** Converts the {@code error} field of a member's response. */
    static QueryException ofResponse(String error) {
        return new QueryException(error, error.startsWith(MemberQuery.OMITTED));
    }

    /** Returns whether the server's distribution omits the module that the query needs, so that a retry cannot succeed. */
    public boolean isModuleOmitted() {
        return moduleOmitted;
    }
}
