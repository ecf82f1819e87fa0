package io.zookit.subtree;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.wire.JuteReader;

/**
 * A response to a {@link ZnodeRequest}.
 *
 * @param error the error code, or 0 on success
 * @param zxid the last transaction that the server had applied
 * @param bytes the bytes after the header
 */
public record Response(int error, long zxid, ResponseBytes bytes) {
    /** The error of a response that exceeded its budget and was discarded. */
    static final int TOO_LARGE = Integer.MIN_VALUE;

    /** Returns a reader for the unread bytes. Read a list of children from {@link #bytes} instead, which needs no copy. */
    public JuteReader body() {
        return bytes.reader();
    }

    /** Returns the error of the header. */
    public ErrorCode code() {
        return ErrorCode.ofCode(error);
    }

    /** Reads the response to a multi, and returns the error of the operation that aborted it, or {@code OK}. */
    public ErrorCode readMultiError() {
        JuteReader body = body();
        int first = error;
        // In an aborted multi, every result has the type ERROR.
        while (first == ErrorCode.OK.code() && body.readInt() == OpCode.ERROR.code() && !body.readBoolean()) {
            body.readInt();
            first = body.readInt();
        }
        return ErrorCode.ofCode(first);
    }
}
