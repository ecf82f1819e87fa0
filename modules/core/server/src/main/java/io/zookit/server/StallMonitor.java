package io.zookit.server;

import io.zookit.jobs.RunningTask;
import io.zookit.kernel.stall.StallWatchdog;
import io.zookit.pipeline.thread.ConcurrentTaskTracker;
import io.zookit.spi.metrics.PageAnswer;
import io.zookit.spi.metrics.PageRequest;
import io.zookit.spi.metrics.PluginPages;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Supplies the tasks of a running server to a {@link StallWatchdog}, which logs any plugin that blocks one. Server
 * threads only publish their current task; the watchdog's thread samples them once per second. Thread-safe.
 */
final class StallMonitor {
    private final ConcurrentTaskTracker pages = new ConcurrentTaskTracker("pages");
    private final ConcurrentTaskTracker metrics = new ConcurrentTaskTracker("metrics");

    /** Wraps the pages so that their request handlers are monitored for stalls. */
    List<PluginPages> track(List<PluginPages> all) {
        return all.stream()
                .<PluginPages>map(each -> new TrackedPages(each, pages))
                .toList();
    }

    private record TrackedPages(PluginPages given, ConcurrentTaskTracker tracker) implements PluginPages {
        @Override
        public String path() {
            return given.path();
        }

        @Override
        public PageAnswer answer(PageRequest request) {
            return tracker.during(() -> given.answer(request));
        }
    }

    /** Wraps a supplier of plugin metrics or readiness so that its calls are monitored for stalls. */
    <T> Supplier<T> track(Supplier<T> measured) {
        return () -> metrics.during(measured);
    }

    /**
     * Returns the job that samples the tasks.
     *
     * @param tasks supplies the current tasks of the other server threads
     * @param blockingPlugin returns the plugin that a thread is executing, if there is one
     * @param progress returns a number that changes while a thread makes progress within one task
     * @param log receives the log messages
     */
    StallWatchdog watchdog(
            Supplier<Collection<RunningTask>> tasks,
            Function<Thread, Optional<String>> blockingPlugin,
            ToLongFunction<Thread> progress,
            Consumer<String> log) {
        return new StallWatchdog(
                StallWatchdog.INTERVAL_MILLIS, () -> sample(tasks.get(), progress), blockingPlugin, log);
    }

    private List<RunningTask> sample(Collection<RunningTask> others, ToLongFunction<Thread> progress) {
        List<RunningTask> tasks = new ArrayList<>(others);
        tasks.addAll(pages.runningTasks());
        tasks.addAll(metrics.runningTasks());
        List<RunningTask> samples = new ArrayList<>();
        for (RunningTask task : tasks) {
            samples.add(new RunningTask(
                    task.work(), task.thread(), List.of(task.progress(), progress.applyAsLong(task.thread()))));
        }
        return samples;
    }
}
