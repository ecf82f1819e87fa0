package io.zookit.benchmarks;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * What an idle process uses.
 *
 * @param cpuMillis the CPU time per second
 * @param wakeups the voluntary context switches per second
 * @param megabytes the resident memory at the end of the measurement
 */
record IdleUsage(double cpuMillis, double wakeups, double megabytes) {
    /** The interval of each client's pings, as with a session timeout of 30 s. */
    private static final long PING_INTERVAL_NANOS = 10_000_000_000L;

    IdleUsage plus(IdleUsage other) {
        return new IdleUsage(cpuMillis + other.cpuMillis, wakeups + other.wakeups, megabytes + other.megabytes);
    }

    /** Measures several processes during the same time, and returns the results in their order. */
    static List<IdleUsage> measure(List<Long> processes, List<ClientSocket> clients, Duration duration)
            throws IOException, InterruptedException {
        long began = System.nanoTime();
        long[] cpu = processes.stream().mapToLong(ProcessCpu::liveThreadNanos).toArray();
        long[] waits = processes.stream().mapToLong(ProcessWaits::count).toArray();
        idle(clients, duration);
        double seconds = (System.nanoTime() - began) / 1e9;
        List<IdleUsage> results = new ArrayList<>();
        for (int index = 0; index < processes.size(); index++) {
            long process = processes.get(index);
            // Both totals lose the share of a thread that has ended meanwhile.
            results.add(new IdleUsage(
                    Math.max(0, ProcessCpu.liveThreadNanos(process) - cpu[index]) / 1e6 / seconds,
                    Math.max(0, ProcessWaits.count(process) - waits[index]) / seconds,
                    ProcessMemory.residentMegabytes(process)));
        }
        return results;
    }

    /** Waits while the clients only keep their sessions, with pings that are spread evenly over the interval. */
    static void idle(List<ClientSocket> clients, Duration duration) throws IOException, InterruptedException {
        if (clients.isEmpty()) {
            Thread.sleep(duration.toMillis());
            return;
        }
        long began = System.nanoTime();
        long stepNanos = PING_INTERVAL_NANOS / clients.size();
        for (int step = 0; step * stepNanos < duration.toNanos(); step++) {
            clients.get(step % clients.size()).ping();
            TimeUnit.NANOSECONDS.sleep(
                    began + Math.min((step + 1) * stepNanos, duration.toNanos()) - System.nanoTime());
        }
    }
}
