package io.zookit.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ConnectionFailuresTest {
    private static final InetSocketAddress PEER = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);

    private final AtomicLong nanos = new AtomicLong(-5);
    private final ConnectionFailures failures = new ConnectionFailures(nanos::get);

    @Test
    void repeatedFailureIsLoggedOncePerInterval() {
        assertTrue(failures.report(PEER, "one"));
        assertFalse(failures.report(PEER, "one"));
        assertTrue(failures.report(PEER, "other"));
        nanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
        assertTrue(failures.report(PEER, "one"));
        assertFalse(failures.report(PEER, "one"));
    }

    /** With too many open files, accept fails ten times a second, between successful connections. */
    @Test
    void acceptFailureIsLoggedOnceAMinute() {
        int logged = 0;
        for (int i = 0; i < 1800; i++) {
            logged += failures.reportPortFailure(PEER, "Too many open files") ? 1 : 0;
            nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(100));
        }
        assertEquals(3, logged);
    }

    @Test
    void excessDistinctReasonsAreOnlyCounted() {
        assertEquals(
                8,
                IntStream.range(0, 1000)
                        .filter(i -> failures.report(PEER, "reason " + i))
                        .count());
    }
}
