package io.zookit.benchmarks;

import io.zookit.benchmarks.ClientWorkloadProvider.ClientWorkload;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;

/**
 * Runs a {@link ClientWorkload} for one window. The window ends when each thread has completed its last operation.
 *
 * @param opening selects the workload
 * @param leadIn the time for which the workload runs before the window
 */
record ClientLoad(Opening opening, Duration leadIn) implements MeasuredLoad.Window {
    /** Opens a workload on the servers with the given addresses. */
    @FunctionalInterface
    interface Opening {
        ClientWorkload open(ClientWorkloadProvider provider, List<String> servers) throws Exception;
    }

    @Override
    public LoadResult run(LoadTarget target, Duration measured) throws IOException {
        ClientWorkloadProvider provider = ServiceLoader.load(ClientWorkloadProvider.class)
                .findFirst()
                .orElseThrow(() -> new IOException("Apache's client is not on the class path: start with compare.sh"));
        List<String> servers = target.addresses().stream().map(ServerSite::text).toList();
        try {
            ClientWorkload workload = opening.open(provider, servers);
            try {
                operate(workload, leadIn);
                LoadMark begin = LoadMark.now(target.processes());
                LatencyHistogram latencies = operate(workload, measured);
                return LoadMark.now(target.processes())
                        .since(begin, latencies.total())
                        .result(latencies);
            } finally {
                workload.end();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException(interrupted);
        } catch (Exception failure) {
            throw new IOException(failure);
        }
    }

    private static LatencyHistogram operate(ClientWorkload workload, Duration duration)
            throws IOException, InterruptedException {
        long end = System.nanoTime() + duration.toNanos();
        List<Background<LatencyHistogram>> threads = new ArrayList<>();
        for (int number = 0; number < workload.threads(); number++) {
            int thread = number;
            threads.add(Background.start(() -> {
                LatencyHistogram latencies = new LatencyHistogram();
                for (long began = System.nanoTime(); began - end < 0; began = System.nanoTime()) {
                    workload.operate(thread);
                    latencies.add(System.nanoTime() - began);
                }
                return latencies;
            }));
        }
        LatencyHistogram all = new LatencyHistogram();
        for (Background<LatencyHistogram> thread : threads) {
            all.addAll(thread.result());
        }
        return all;
    }
}
