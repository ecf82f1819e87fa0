package io.zookit.client;

import io.zookit.model.ErrorCode;
import java.util.concurrent.CompletionException;

/** Thrown if the server rejects a request, or if its response does not arrive. */
public final class ClientException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final ErrorCode code;
    private final String path;
    private final boolean mayHaveHappened;
    /**
     * Whether the failed request is a read that would have been resent, except that a later write of the session may
     * already have been executed.
     */
    private final boolean overtaken;

    ClientException(ErrorCode code, String path, boolean mayHaveHappened, String message) {
        this(code, path, mayHaveHappened, false, message);
    }

    ClientException(ErrorCode code, String path, boolean mayHaveHappened, boolean overtaken, String message) {
        super(message);
        this.code = code;
        this.path = path;
        this.mayHaveHappened = mayHaveHappened;
        this.overtaken = overtaken;
    }

    /** Returns the failure of a request whose client has ended with its I/O thread. */
    static ClientException ofIoThread(String path, boolean mayHaveHappened, Throwable cause) {
        ClientException failure = new ClientException(
                ErrorCode.SYSTEM_ERROR, path, mayHaveHappened, "The client's I/O thread has failed: " + cause);
        failure.initCause(cause);
        return failure;
    }

    /** Returns the message for an error code in a response. */
    static String messageOf(ErrorCode code, String path) {
        return code
                + (path.isEmpty() ? "" : ": " + path)
                + (code == ErrorCode.API_ERROR
                        ? ": the server refused the write because of its data limit, or a lack of disk space or memory."
                        : "");
    }

    /** Returns the error code. */
    public ErrorCode code() {
        return code;
    }

    /** Returns the path of the request without the chroot; for a multi, that of the rejected change. Empty if the request has no path. */
    public String path() {
        return path;
    }

    /**
     * Returns whether a write may have been executed although it failed, because its response was lost. If this is false, the request has changed
     * nothing and can be sent again.
     */
    public boolean mayHaveHappened() {
        return mayHaveHappened;
    }

    boolean isOvertaken() {
        return overtaken;
    }

    /** Returns a copy with the stack trace of the waiting thread. */
    ClientException again() {
        ClientException copy =
                new ClientException(code, path, mayHaveHappened, overtaken, String.valueOf(getMessage()));
        copy.initCause(getCause());
        return copy;
    }

    /** Returns whether a future's failure is a {@code ClientException} with the given code. */
    static boolean is(Throwable failure, ErrorCode code) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof ClientException known && known.code == code;
    }
}
