package io.zookit.benchmarks;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * What an idle process uses.
 *
 * @param cpuMillis the CPU time per second
 * @param wakeups the voluntary context switches per second
 * @param megabytes the resident memory at the end of the measurement
 */
record IdleUsage(double cpuMillis, double wakeups, double megabytes) {
    /** The interval of the request with which each client keeps its session, as a real client's ping does. */
    private static final long REQUEST_INTERVAL_MILLIS = 10_000;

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

    /** Waits while the clients only keep their sessions. */
    static void idle(List<ClientSocket> clients, Duration duration) throws IOException, InterruptedException {
        for (long left = duration.toMillis(); left > 0; left -= REQUEST_INTERVAL_MILLIS) {
            for (ClientSocket client : clients) {
                client.exists("/");
            }
            Thread.sleep(Math.min(left, REQUEST_INTERVAL_MILLIS));
        }
    }
}
