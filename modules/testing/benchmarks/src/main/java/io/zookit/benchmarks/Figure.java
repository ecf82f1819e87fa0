package io.zookit.benchmarks;

/** A quantity that the summary table reports for a workload. */
enum Figure {
    THROUGHPUT("op/s"),
    CPU("CPU us/op"),
    CPU_MILLIS("CPU ms/op"),
    P50("p50 us"),
    P99("p99 us"),
    MILLIS("ms");

    private final String label;

    Figure(String label) {
        this.label = label;
    }

    String label() {
        return label;
    }

    /** Returns whether the figure depends on the speed of the driver. */
    boolean includesDriver() {
        return this != CPU && this != CPU_MILLIS;
    }

    double of(LoadResult result) {
        return switch (this) {
            case THROUGHPUT -> result.throughput();
            case CPU -> result.serverCpuMicros();
            case CPU_MILLIS -> result.serverCpuMicros() / 1_000;
            case P50 -> result.p50Micros();
            case P99 -> result.p99Micros();
            case MILLIS -> result.p50Micros() / 1_000;
        };
    }
}
