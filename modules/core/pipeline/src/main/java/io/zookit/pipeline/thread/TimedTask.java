package io.zookit.pipeline.thread;

/**
 * A task that the state thread runs in every cycle. The task can also set a deadline, which triggers a cycle even if
 * the server is idle.
 */
@FunctionalInterface
public interface TimedTask {
    /**
     * Does the work that is due.
     *
     * @param nowMillis the start time of the cycle, on the monotonic clock
     */
    void run(long nowMillis);

    /**
     * Returns when this task needs the next cycle, in milliseconds of the monotonic clock, or {@link Long#MAX_VALUE} if
     * it needs none. Called at the end of each cycle.
     */
    default long nextDeadlineMillis(long nowMillis) {
        return Long.MAX_VALUE;
    }
}
