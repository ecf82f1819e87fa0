package io.zookit.benchmarks;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Kills an ensemble as soon as a member crashes or exhausts its heap, or the load stalls. This also ends any call in which
 * the driver is blocked. Thread-safe.
 *
 * <p>A member has crashed if it exits or reports an {@code OutOfMemoryError}. A load has stalled after three minutes
 * without progress.
 */
final class CapacityWatchdog {
    private static final Duration STALL = Duration.ofMinutes(3);
    private static final long POLL_MILLIS = 100;

    private final ServerGroup group;
    private final List<HeapLog> logs;
    private final BackgroundThread<Boolean> polling;
    private volatile long progressNanos = System.nanoTime();
    private volatile boolean stopped;
    private @Nullable String fault;

    CapacityWatchdog(ServerGroup group) {
        this.group = group;
        logs = IntStream.range(0, group.servers().size())
                .mapToObj(member -> new HeapLog(group.resources(member).output()))
                .toList();
        polling = BackgroundThread.start(this::poll);
    }

    void reportProgress() {
        progressNanos = System.nanoTime();
    }

    /** Returns the first fault, or {@code null} if there has been none. */
    synchronized @Nullable String fault() throws IOException {
        if (fault == null) {
            fault = detect();
        }
        return fault;
    }

    void stop() throws IOException, InterruptedException {
        stopped = true;
        polling.result();
    }

    private @Nullable String detect() throws IOException {
        // Checked first, so that the output of a crashed process is complete when it is read.
        boolean crashed = group.servers().stream().anyMatch(ServerProcess::hasCrashed);
        for (HeapLog log : logs) {
            String logged = log.poll();
            if (logged != null) {
                return logged;
            }
        }
        if (crashed) {
            return "crashed";
        }
        return System.nanoTime() - progressNanos > STALL.toNanos() ? "stalled" : null;
    }

    private boolean poll() throws IOException, InterruptedException {
        while (!stopped) {
            if (fault() != null) {
                group.killAll();
            }
            Thread.sleep(POLL_MILLIS);
        }
        return true;
    }
}
