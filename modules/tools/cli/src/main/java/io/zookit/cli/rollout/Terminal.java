package io.zookit.cli.rollout;

/** The output, the clock and the interruptions of a rollout. */
interface Terminal {
    /** Prints a message for the operator. */
    void print(String text);

    /** Returns the time of a monotonic clock. */
    long nowMillis();

    /** Waits before the members are polled again. */
    void pause();

    /** Returns how often the operator has pressed Ctrl-C. */
    int interruptions();

    /**
     * Ends the rollout after Ctrl-C. While a member may be down, only a second one ends it.
     *
     * @throws Interruption if the rollout must end
     */
    default void checkInterruption(boolean memberMayBeDown) {
        if (interruptions() > (memberMayBeDown ? 1 : 0)) {
            throw new Interruption();
        }
    }
}
