package io.zookit.console;

import io.zookit.model.ErrorCode;

/** Signals a rejected request. The web console displays the exception's message to the user. */
final class RefusedException extends RuntimeException {
    static final int BAD_REQUEST = 400;
    static final int UNKNOWN = 401;
    static final int FORBIDDEN = 403;
    static final int NOT_FOUND = 404;
    static final int CONFLICT = 409;
    static final int TOO_LARGE = 413;
    static final int TOO_MANY = 429;
    static final int UNAVAILABLE = 503;

    private static final long serialVersionUID = 1L;

    private final int status;

    RefusedException(int status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    static RefusedException loginRequired() {
        return new RefusedException(UNKNOWN, "log in to access znodes and diagnostics");
    }

    /** Converts an error code from the server. */
    static RefusedException of(ErrorCode error, String path) {
        return switch (error) {
            case NO_NODE -> new RefusedException(NOT_FOUND, path + " does not exist");
            case NO_AUTH ->
                new RefusedException(FORBIDDEN, "an ACL or an authorization policy denies access to " + path);
            case SESSION_CLOSED_REQUIRE_SASL_AUTH ->
                new RefusedException(
                        FORBIDDEN,
                        "the server enforces an authentication scheme other than digest, with which the console logs in");
            case BAD_VERSION -> new RefusedException(CONFLICT, path + " was modified by another client");
            case NODE_EXISTS -> new RefusedException(CONFLICT, path + " already exists");
            case NOT_EMPTY -> new RefusedException(CONFLICT, path + " has children");
            case NO_CHILDREN_FOR_EPHEMERALS ->
                new RefusedException(CONFLICT, "an ephemeral znode cannot have children");
            case NOT_READ_ONLY ->
                new RefusedException(UNAVAILABLE, "this server is read-only: it has no quorum, or it is a shadow");
            case BAD_ARGUMENTS -> new RefusedException(BAD_REQUEST, "the server rejected the request for " + path);
            case INVALID_ACL ->
                new RefusedException(BAD_REQUEST, "the ACL for " + path + " is invalid; check its schemes and ids");
            case QUOTA_EXCEEDED -> new RefusedException(CONFLICT, "a quota prevents writing " + path);
            case MARSHALLING_ERROR ->
                new RefusedException(TOO_LARGE, "the request or response for " + path + " is too large for the server");
            case API_ERROR ->
                new RefusedException(UNAVAILABLE, "the data limit or low disk space prevents writing " + path);
            default -> new RefusedException(UNAVAILABLE, "the server returned " + error + " for " + path);
        };
    }

    int status() {
        return status;
    }
}
