package io.zookit.kernel;

import io.zookit.jobs.RunningTask;
import io.zookit.jobs.Worker;
import io.zookit.kernel.diagnostics.StackAttribution;
import io.zookit.kernel.stall.StallWatchdog;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Uses a {@link StallWatchdog} to log any plugin that blocks the startup or shutdown of a server. */
final class LifecycleStalls {
    private static final Logger LOG = LoggerFactory.getLogger(LifecycleStalls.class);

    private LifecycleStalls() {}

    /**
     * Runs a task on the calling thread and logs any plugin that blocks it for a long time.
     *
     * @param activity the activity for log messages, such as "start"
     * @param progress see {@link Plugins#progress}
     */
    static void during(
            String activity,
            StackAttribution blame,
            ToLongFunction<Thread> progress,
            String serverName,
            Runnable work) {
        Worker watchdog = new Worker();
        try {
            watchdog.start(
                    new NamedThreads(serverName, activity + "-watch"),
                    watchCurrentThread(activity, blame, progress, StallWatchdog.INTERVAL_MILLIS, LOG::warn));
        } catch (OutOfMemoryError noThread) {
            // A server that is stopping because it cannot create threads must still be able to stop.
            LOG.warn("Continuing the {} without monitoring plugins for stalls: {}", activity, noThread.toString());
        }
        try {
            work.run();
        } finally {
            watchdog.stop();
        }
    }

    /**
     * Creates a watchdog for the current thread. Moving on to another plugin counts as progress, so several moderately
     * slow plugins are not reported.
     */
    static StallWatchdog watchCurrentThread(
            String activity,
            StackAttribution blame,
            ToLongFunction<Thread> progress,
            long intervalMillis,
            Consumer<String> log) {
        Thread watched = Thread.currentThread();
        return new StallWatchdog(
                intervalMillis,
                () -> List.of(new RunningTask(
                        "server " + activity,
                        watched,
                        List.of(blame.of(watched.getStackTrace()), progress.applyAsLong(watched)))),
                thread -> blame.holding(thread.getStackTrace()),
                log);
    }
}
