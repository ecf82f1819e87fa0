package io.zookit.benchmarks;

/** What a latency of the {@link LatencyTrial} measures. Each starts at the time that a request was due. */
enum LatencyKind {
    READ("read"),
    WRITE("write"),
    /** Until the event of a write has arrived. */
    EVENT("watch event"),
    /**
     * Until the driver has passed a scheduled request to the operating system. The other kinds include this time, and
     * also the receiving thread's wait for a core, which cannot be measured.
     */
    DRIVER("driver's lateness");

    private final String label;

    LatencyKind(String label) {
        this.label = label;
    }

    String label() {
        return label;
    }
}
