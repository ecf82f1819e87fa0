package io.zookit.cli.rollout;

/** The output and the clock of a rollout. */
interface Terminal {
    /** Prints a message for the operator. */
    void print(String text);

    /** Returns the time of a monotonic clock. */
    long nowMillis();

    /** Waits before the members are polled again. */
    void pause();
}
