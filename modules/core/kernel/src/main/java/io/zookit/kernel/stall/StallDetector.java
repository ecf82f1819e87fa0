package io.zookit.kernel.stall;

import io.zookit.jobs.RunningTask;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Compares successive samples of threads to find those that make no progress, and the plugin that blocks each. It
 * counts samples instead of measuring time, so a pause of the whole process is not reported as a stall. Not
 * thread-safe.
 */
final class StallDetector {
    /** The number of samples after which a stall is first reported. The report repeats whenever the count doubles. */
    static final int THRESHOLD_SAMPLES = 5;

    private final long intervalMillis;
    private final Function<Thread, Optional<String>> blockingPlugin;
    private Map<RunningTask, Stall> stalls = Map.of();

    /**
     * @param samples the number of consecutive samples in which the thread was still in the same task
     * @param reportedAt the sample count at the last report, or 0 if the stall was never reported
     */
    private record Stall(int samples, int reportedAt) {}

    /**
     * @param intervalMillis the interval between samples
     * @param blockingPlugin returns the plugin that a thread is executing and the code location, if there is one
     */
    StallDetector(long intervalMillis, Function<Thread, Optional<String>> blockingPlugin) {
        this.intervalMillis = intervalMillis;
        this.blockingPlugin = blockingPlugin;
    }

    /** Processes one sample of the running tasks, and returns the messages to log. */
    List<String> sample(Collection<RunningTask> tasks) {
        if (tasks.isEmpty() && stalls.isEmpty()) {
            return List.of();
        }
        List<String> messages = new ArrayList<>();
        Map<RunningTask, Stall> current = new HashMap<>();
        for (RunningTask task : tasks) {
            Stall previous = stalls.get(task);
            current.put(task, previous == null ? new Stall(0, 0) : extend(task, previous, messages));
        }
        stalls.forEach((task, stall) -> {
            if (stall.reportedAt > 0 && !current.containsKey(task)) {
                messages.add(subject(task) + " resumed after " + stall.samples * intervalMillis + " ms");
            }
        });
        stalls = current;
        return messages;
    }

    private Stall extend(RunningTask task, Stall previous, List<String> messages) {
        int samples = previous.samples + 1;
        if (samples >= Math.max(THRESHOLD_SAMPLES, 2 * previous.reportedAt)) {
            Optional<String> plugin = blockingPlugin.apply(task.thread());
            if (plugin.isPresent()) {
                messages.add(subject(task) + " has waited " + samples * intervalMillis + " ms for the plugin "
                        + plugin.get());
                return new Stall(samples, samples);
            }
        }
        return new Stall(samples, previous.reportedAt);
    }

    private static String subject(RunningTask task) {
        return "Thread " + task.thread().getName() + " (" + task.work() + ")";
    }
}
