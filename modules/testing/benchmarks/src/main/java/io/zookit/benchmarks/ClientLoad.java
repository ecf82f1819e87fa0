package io.zookit.benchmarks;

import io.zookit.benchmarks.ClientWorkloadProvider.ClientWorkload;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;

/**
 * Runs a {@link ClientWorkload} for one window. The window ends when each thread has completed its last operation.
 *
 * @param opening selects the workload
 * @param leadIn the time for which the workload runs before the window
 */
record ClientLoad(Opening opening, Duration leadIn) implements MeasuredLoad.Window {
    /** Opens a workload with the given properties of the client. */
    @FunctionalInterface
    interface Opening {
        ClientWorkload open(ClientWorkloadProvider provider, LoadTarget target, Map<String, String> properties)
                throws Exception;
    }

    @Override
    public LoadResult run(LoadTarget target, Duration measured) throws IOException {
        Map<String, String> properties = target.address(0) instanceof SecureAddress secure
                ? secure.keys().clientProperties()
                : Map.of();
        try {
            ClientWorkload workload = opening.open(provider(), target, properties);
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

    static ClientWorkloadProvider provider() throws IOException {
        return ServiceLoader.load(ClientWorkloadProvider.class)
                .findFirst()
                .orElseThrow(() -> new IOException("Apache's client is not on the class path: start with compare.sh"));
    }

    private static LatencyHistogram operate(ClientWorkload workload, Duration duration)
            throws IOException, InterruptedException {
        long end = System.nanoTime() + duration.toNanos();
        List<BackgroundThread<LatencyHistogram>> threads = new ArrayList<>();
        for (int number = 0; number < workload.threads(); number++) {
            int thread = number;
            threads.add(BackgroundThread.start(() -> {
                LatencyHistogram latencies = new LatencyHistogram();
                for (long began = System.nanoTime(); began - end < 0; began = System.nanoTime()) {
                    workload.operate(thread);
                    latencies.add(System.nanoTime() - began);
                }
                return latencies;
            }));
        }
        LatencyHistogram all = new LatencyHistogram();
        for (BackgroundThread<LatencyHistogram> thread : threads) {
            all.addAll(thread.result());
        }
        return all;
    }
}
