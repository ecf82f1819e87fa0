package io.zookit.health;

/** Signals that a query has no result. The message is for users. */
public final class QueryException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The start of the error with which a member reports an omitted module. It is part of the wire format, and must not change. */
    private static final String OMITTED = "its distribution omits the module ";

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
        return new QueryException(error, error.startsWith(OMITTED));
    }

    /** Returns whether the server's distribution omits the module that the query needs, so that a retry cannot succeed. */
    public boolean isModuleOmitted() {
        return moduleOmitted;
    }

    /** Returns the reason, as a clause about the server, why a query fails that needs an omitted module. */
    public static String omitted(String module) {
        return OMITTED + module + " (the line -" + module + " of its plugin list)";
    }
}
