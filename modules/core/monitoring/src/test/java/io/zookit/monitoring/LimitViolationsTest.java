package io.zookit.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.monitoring.metrics.Measurements;
import io.zookit.operation.Limit;
import io.zookit.spi.ServerClock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LimitViolationsTest {
    private final LimitViolations violations = new LimitViolations(new Clock());
    private final AtomicInteger messagesBuilt = new AtomicInteger();
    /** A monotonic clock may be negative. */
    private long nowMillis = -500;

    private final class Clock implements ServerClock {
        @Override
        public long wallMillis() {
            return 0;
        }

        @Override
        public long monotonicNanos() {
            return nowMillis * 1_000_000;
        }
    }

    private void violate(Limit limit) {
        violations.exceeded(limit, () -> "violation " + messagesBuilt.incrementAndGet());
    }

    @Test
    void everyViolationIsCountedAndTheFirstPerMinuteIsLogged() {
        for (int i = 0; i < 1_000; i++) {
            violate(Limit.CONNECTIONS);
        }
        assertEquals(1_000, violations.count(Limit.CONNECTIONS));
        assertEquals(1, messagesBuilt.get());
        nowMillis += 59_999;
        violate(Limit.CONNECTIONS);
        assertEquals(1, messagesBuilt.get());
        nowMillis += 1;
        violate(Limit.CONNECTIONS);
        assertEquals(2, messagesBuilt.get());
    }

    /** Another thread may report a violation while the clock is read. */
    @Test
    void onlyOneOfConcurrentViolationsIsLogged() throws Exception {
        int threads = 4;
        CyclicBarrier together = new CyclicBarrier(threads);
        List<Thread> started = new ArrayList<>();
        int rounds = 200;
        for (int i = 0; i < threads; i++) {
            Thread thread = new Thread(() -> {
                for (int round = 0; round < rounds; round++) {
                    try {
                        together.await();
                        violate(Limit.values()[round % Limit.values().length]);
                        if (together.await() == 0) {
                            nowMillis += 60_000;
                        }
                    } catch (InterruptedException | BrokenBarrierException ending) {
                        return;
                    }
                }
            });
            thread.start();
            started.add(thread);
        }
        for (Thread thread : started) {
            thread.join();
        }
        assertEquals(rounds, messagesBuilt.get());
    }

    @Test
    void oneLimitDoesNotSilenceAnother() {
        violate(Limit.CONNECTIONS);
        violate(Limit.QUOTA);
        assertEquals(2, messagesBuilt.get());
    }

    @Test
    void monitoringFindsEachCountByItsName() {
        violate(Limit.WAITING_TIME);
        Measurements measurements = new Measurements();
        violations.writeTo(measurements);
        assertEquals(1L, measurements.number("throttled_ops"));
        assertEquals(
                Limit.values().length,
                Stream.of(Limit.values()).map(Limit::counter).distinct().count());
    }
}
