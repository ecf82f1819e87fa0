package io.zookit.pipeline.cycle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.monitoring.metrics.MetricRegistry;
import org.junit.jupiter.api.Test;

class ReceivedBytesTest {
    private final MetricRegistry metrics = new MetricRegistry();
    private long openBytes = 100;
    private final ReceivedBytes bytes = metrics.register(new ReceivedBytes(() -> openBytes));

    private Number reported() {
        return metrics.measure().number("bytes_received_count");
    }

    @Test
    void onlyAResetLowersTheCount() {
        bytes.connectionClosed(10);
        assertEquals(110L, reported());
        openBytes = 0;
        assertEquals(110L, reported(), "the connection is neither open nor closed");
        bytes.connectionClosed(100);
        assertEquals(110L, reported());

        metrics.reset();
        openBytes = 5;
        assertEquals(5L, reported());
    }
}
