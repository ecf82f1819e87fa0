package io.zookit.kernel.stall;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.jobs.RunningTask;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Detection of threads that make no progress between samples. */
class StallDetectorTest {
    private final Thread thread = new Thread("zookit-1-io");
    private Optional<String> plugin = Optional.of("auth/slow in plugins/auth-slow, which is at Slow.matches");
    private final StallDetector detector = new StallDetector(1_000, blocked -> plugin);

    private List<String> sample(int times, long task) {
        List<String> lines = new ArrayList<>();
        for (int time = 0; time < times; time++) {
            lines.addAll(detector.sample(List.of(new RunningTask("requests", thread, task))));
        }
        return lines;
    }

    private static String waited(int millis) {
        return "Thread zookit-1-io (requests) has waited " + millis
                + " ms for the plugin auth/slow in plugins/auth-slow, which is at Slow.matches";
    }

    @Test
    void reportsAfterFiveSamplesAndThenAtDoublingIntervals() {
        assertEquals(List.of(), sample(5, 1));
        assertEquals(List.of(waited(5_000)), sample(1, 1));
        assertEquals(List.of(waited(10_000), waited(20_000)), sample(34, 1));
        assertEquals(List.of("Thread zookit-1-io (requests) resumed after 39000 ms"), sample(5, 2));
    }

    @Test
    void doesNotReportAThreadThatMakesProgress() {
        for (int task = 0; task < 20; task++) {
            assertEquals(List.of(), sample(5, task));
        }
        assertEquals(List.of(), detector.sample(List.of()));
    }

    /** The server's own work may take long as well; the plugin is reported when a sample finds the thread in it. */
    @Test
    void reportsOnlyWhileTheThreadIsInAPlugin() {
        Optional<String> slow = plugin;
        plugin = Optional.empty();
        assertEquals(List.of(), sample(8, 1));
        plugin = slow;
        assertEquals(List.of(waited(8_000)), sample(1, 1));
        plugin = Optional.empty();
        assertEquals(List.of(), sample(20, 1));
    }
}
