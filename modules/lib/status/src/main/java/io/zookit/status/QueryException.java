package io.zookit.status;

/** Signals that a query has no result. The message is for users. */
public final class QueryException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    QueryException(String message) {
        super(message, null, false, false);
    }

    /** Returns whether the server's distribution omits the module that the query needs, so that a retry cannot succeed. */
    public boolean isModuleOmitted() {
        return isModuleOmitted(String.valueOf(getMessage()));
    }

    static boolean isModuleOmitted(String reason) {
        return reason.startsWith("its distribution omits the module ");
    }
}
