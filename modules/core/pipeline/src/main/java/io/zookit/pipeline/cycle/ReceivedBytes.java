package io.zookit.pipeline.cycle;

import io.zookit.monitoring.metrics.Measurements;
import io.zookit.monitoring.metrics.MetricRegistry;
import java.util.function.LongSupplier;

/** Sums the bytes received from all connections, which each count their own. Used only by the state thread. */
final class ReceivedBytes implements MetricRegistry.Source {
    private final LongSupplier ofOpenConnections;
    private long ofClosedConnections;
    private long total;
    private long totalAtReset;

    ReceivedBytes(LongSupplier ofOpenConnections) {
        this.ofOpenConnections = ofOpenConnections;
    }

    void connectionClosed(long bytes) {
        ofClosedConnections += bytes;
    }

    /**
     * Returns the bytes received on all connections. Never decreases, although a closing connection is briefly counted as neither open nor closed.
     */
    private long total() {
        total = Math.max(total, ofClosedConnections + ofOpenConnections.getAsLong());
        return total;
    }

    @Override
    public void writeTo(Measurements measurements) {
        measurements.put("bytes_received_count", total() - totalAtReset);
    }

    @Override
    public void reset() {
        totalAtReset = total();
    }
}
