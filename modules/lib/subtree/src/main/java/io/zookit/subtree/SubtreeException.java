package io.zookit.subtree;

import io.zookit.model.ErrorCode;

/** Thrown if the server rejects a request for a reason that ends the whole operation. Earlier writes remain. */
public final class SubtreeException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ErrorCode code;
    private final String path;

    SubtreeException(ErrorCode code, String path) {
        super(path + ": " + code + " (" + code.code() + ")."
                + (code == ErrorCode.API_ERROR ? " The data limit is reached, or disk space is low." : ""));
        this.code = code;
        this.path = path;
    }

    public ErrorCode code() {
        return code;
    }

    public String path() {
        return path;
    }
}
