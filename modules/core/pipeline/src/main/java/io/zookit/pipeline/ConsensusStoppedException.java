package io.zookit.pipeline;

/** Signals that the consensus has stopped permanently. The message gives the reason. */
final class ConsensusStoppedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Omits the stack trace, which would show only where the stop was reported and not its cause. */
    ConsensusStoppedException(String reason) {
        super(reason, null, false, false);
    }
}
