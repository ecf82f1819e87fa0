package io.zookit.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CallbackThreadTest {
    private static final int MUCH = 16 * 1024 * 1024;

    private final BlockingQueue<String> seen = new LinkedBlockingQueue<>();

    @Test
    void readingPausesWhileCallbacksLagAndThenResumes() throws Exception {
        try (CallbackThread callbacks = new CallbackThread("test")) {
            CountDownLatch slow = new CountDownLatch(1);
            callbacks.onCaughtUp(() -> seen.add("caught up"));
            callbacks.later(() -> awaitQuietly(slow));
            callbacks.later(() -> seen.add("after it"));
            callbacks.dispatch(MUCH);
            assertTrue(callbacks.isBehind());
            slow.countDown();
            assertEquals("after it", seen.poll(60, TimeUnit.SECONDS));
            assertEquals("caught up", seen.poll(60, TimeUnit.SECONDS));
            assertFalse(callbacks.isBehind());
        }
    }

    @Test
    void aStepThatFailsDoesNotKeepTheNextFromRunning() throws Exception {
        try (CallbackThread callbacks = new CallbackThread("test")) {
            callbacks.later(() -> {
                throw new AssertionError("as a watcher of a test does");
            });
            callbacks.later(() -> seen.add(callbacks.isCurrent() ? "there" : "elsewhere"));
            callbacks.dispatch(0);
            assertEquals("there", seen.poll(60, TimeUnit.SECONDS));
        }
    }

    @Test
    void callbackSubmittedAfterCloseRunsImmediately() {
        CallbackThread callbacks = new CallbackThread("test");
        callbacks.close();
        callbacks.later(() -> seen.add("told"));
        callbacks.dispatch(0);
        assertEquals(List.of("told"), List.copyOf(seen));
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
