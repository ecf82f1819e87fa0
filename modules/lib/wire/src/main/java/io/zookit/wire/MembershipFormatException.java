package io.zookit.wire;

/** Thrown when a text is not a valid membership. It has no stack trace, so rejecting a peer's input is cheap. */
public final class MembershipFormatException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message the offending line, the problem, and the expected form
     */
    public MembershipFormatException(String message) {
        super(message, null, false, false);
    }
}
