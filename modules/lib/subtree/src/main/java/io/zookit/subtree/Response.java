package io.zookit.subtree;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.wire.JuteReader;
import java.util.Arrays;

/**
 * A response to a {@link ZnodeRequest}.
 *
 * @param error the error code, or 0 on success
 * @param zxid the last transaction that the server had applied
 * @param body the bytes after the header
 */
public record Response(int error, long zxid, JuteReader body) {
    /** The error of a response that exceeded its budget and was discarded. */
    static final int TOO_LARGE = Integer.MIN_VALUE;

    /** Returns the error of the header. */
    public ErrorCode code() {
        return codeOf(error);
    }

    /** Reads the response to a multi, and returns the error of the operation that aborted it, or {@code OK}. */
    public ErrorCode readMultiError() {
        int first = error;
        // In an aborted multi, every result has the type ERROR.
        while (first == ErrorCode.OK.code() && body.readInt() == OpCode.ERROR.code() && !body.readBoolean()) {
            body.readInt();
            first = body.readInt();
        }
        return codeOf(first);
    }

    private static ErrorCode codeOf(int error) {
        return Arrays.stream(ErrorCode.values())
                .filter(code -> code.code() == error)
                .findFirst()
                .orElse(ErrorCode.SYSTEM_ERROR);
    }
}
