package io.zookit.status;

/** Signals that a query has no result. The message is for users. */
public final class QueryException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private static final String OMITTED = "its distribution omits the module ";

    QueryException(String message) {
        super(message, null, false, false);
    }

    /** Returns whether the server's distribution omits the module that the query needs, so that a retry cannot succeed. */
    public boolean isModuleOmitted() {
        return isModuleOmitted(String.valueOf(getMessage()));
    }

    /** Returns the reason, as a clause about the server, why a query fails that needs an omitted module. */
    public static String omitted(String module) {
        return OMITTED + module + " (the line -" + module + " of its plugin list)";
    }

    static boolean isModuleOmitted(String reason) {
        return reason.startsWith(OMITTED);
    }
}
