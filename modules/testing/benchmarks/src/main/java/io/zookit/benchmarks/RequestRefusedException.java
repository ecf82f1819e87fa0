package io.zookit.benchmarks;

import java.net.ProtocolException;

/** Thrown when the server responds to a request with an error code. */
final class RequestRefusedException extends ProtocolException {
    private static final long serialVersionUID = 1;

    private final int error;

    RequestRefusedException(int error) {
        super("a request failed with error " + error);
        this.error = error;
    }

    int error() {
        return error;
    }
}
