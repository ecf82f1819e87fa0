package io.zookit.consensus.zab;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.zookit.spi.ServerClock;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.jetbrains.lincheck.Lincheck;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks across thread interleavings that every event runs once, and that cycles never overlap. A lost wakeup appears
 * as a deadlock. A semaphore replaces parking, because Lincheck lets every park return spuriously.
 */
@Tag("full")
class EventLoopLincheckTest {
    private static final int INTERLEAVINGS = 300;

    @Test
    void submittedEventsWakeTheDedicatedThread() {
        check(Driver::submit, Driver::submit);
    }

    @Test
    void aReaderLeavesNoEventBehind() {
        check(Driver::read, Driver::submit);
    }

    @Test
    void theStateThreadLeavesNoEventBehind() {
        check(Driver::request, Driver::read);
    }

    @Test
    void theLogThreadLeavesNoEventBehind() {
        check(Driver::log, Driver::request);
    }

    /** Runs the dedicated thread, and two threads that each contribute one event. */
    private static void check(Consumer<Driver> first, Consumer<Driver> second) {
        Lincheck.runConcurrentTest(INTERLEAVINGS, () -> {
            Driver driver = new Driver();
            Thread one = new Thread(() -> first.accept(driver));
            Thread other = new Thread(() -> second.accept(driver));
            one.start();
            other.start();
            driver.loop.run();
            assertFalse(driver.inCycle, "a cycle is running after the loop has stopped");
            assertDoesNotThrow(() -> one.join());
            assertDoesNotThrow(() -> other.join());
            assertNull(driver.failure);
            assertEquals(2, driver.events);
        });
    }

    /** Stops the loop after the second event. The clock is fixed, so no timer can hide a lost wakeup. */
    private static final class Driver implements EventLoop.Handler, ServerClock {
        private final Semaphore permit = new Semaphore(0);
        private Throwable failure;
        private final EventLoop loop = new EventLoop(this, this, bug -> failure = bug, this::park, this::unpark);
        private boolean inCycle;
        private int events;

        void submit() {
            loop.submit(this::event);
        }

        void read() {
            loop.enqueue(this::event);
            loop.runCycles();
        }

        void request() {
            loop.enqueueRequest(this::event);
            loop.runRequests();
        }

        void log() {
            loop.runOrSubmit(this::event, () -> true);
        }

        private void event() {
            if (++events == 2) {
                loop.stop();
            }
        }

        private void park(Object blocker, long nanos) {
            permit.acquireUninterruptibly();
        }

        private void unpark(Thread thread) {
            if (thread != null) {
                permit.release();
            }
        }

        @Override
        public void tick(long nowMillis) {
            assertFalse(inCycle, "two threads run a cycle at once");
            inCycle = true;
        }

        @Override
        public void endCycle() {
            inCycle = false;
        }

        @Override
        public long nextDeadlineMillis() {
            return Long.MAX_VALUE;
        }

        @Override
        public void afterCycle() {}

        @Override
        public long wallMillis() {
            return 0;
        }

        @Override
        public long monotonicNanos() {
            return 0;
        }
    }
}
