package io.zookit.kernel.stall;

import io.zookit.jobs.JobRunner;
import io.zookit.jobs.RunningTask;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A job that periodically samples running tasks and logs the plugin that blocks one. It does not interrupt the
 * blocked call. Used for startup, the running server and shutdown.
 */
public final class StallWatchdog implements JobRunner.Job {
    /** The interval between samples in a server. A normal startup ends before the first sample. */
    public static final long INTERVAL_MILLIS = 1_000;

    /** The time that a plugin may block a thread before it is reported in the log. */
    public static final long THRESHOLD_MILLIS = StallDetector.THRESHOLD_SAMPLES * INTERVAL_MILLIS;

    private final long intervalMillis;
    private final Supplier<Collection<RunningTask>> tasks;
    private final StallDetector detector;
    private final Consumer<String> log;
    private boolean hasWaited;

    /**
     * Creates a watchdog.
     *
     * @param tasks supplies the running tasks; called on the watchdog's thread
     * @param blockingPlugin returns the plugin that a thread is executing and the code location, if there is one
     * @param log receives the messages
     */
    public StallWatchdog(
            long intervalMillis,
            Supplier<Collection<RunningTask>> tasks,
            Function<Thread, Optional<String>> blockingPlugin,
            Consumer<String> log) {
        this.intervalMillis = intervalMillis;
        this.tasks = tasks;
        this.detector = new StallDetector(intervalMillis, blockingPlugin);
        this.log = log;
    }

    @Override
    public long work() {
        if (hasWaited) {
            // With forEach, the log would name the list's class as the location.
            for (String warning : detector.sample(tasks.get())) {
                log.accept(warning);
            }
        }
        hasWaited = true;
        return intervalMillis;
    }
}
