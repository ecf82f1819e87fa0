package io.zookit.monitoring.metrics;

/** A number that only grows, until the statistics are reset. Not thread-safe; used only by the state thread. */
public final class Counter {
    private long value;

    Counter() {}

    public void increment() {
        value++;
    }

    public void add(long amount) {
        value += amount;
    }

    public long value() {
        return value;
    }

    void reset() {
        value = 0;
    }
}
