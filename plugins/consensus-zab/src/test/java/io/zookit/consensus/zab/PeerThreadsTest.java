package io.zookit.consensus.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

// Uses a separate thread, because a close that hangs ignores interrupts.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PeerThreadsTest {
    @Test
    void shutdownWaitsForRunningThreads() {
        PeerThreads threads = new PeerThreads(role -> Thread::new);
        CountDownLatch done = new CountDownLatch(2);
        threads.start("first", () -> {
            threads.start("second", done::countDown);
            done.countDown();
        });
        threads.join();
        assertEquals(0, done.getCount());
    }

    @Test
    void shutdownDoesNotWaitForAThreadThatNeverStarted() {
        PeerThreads threads = new PeerThreads(role -> work -> new UnstartableThread());
        assertThrows(OutOfMemoryError.class, () -> threads.start("reader", () -> {}));
        assertThrows(OutOfMemoryError.class, () -> threads.startLoose("dial", () -> {}));
        threads.join();
    }

    @Test
    void shutdownWaitsForAThreadThatIsAliveAfterItsWork() {
        Thread ending = Thread.currentThread();
        AtomicBoolean done = new AtomicBoolean();
        PeerThreads threads = new PeerThreads(role -> work -> new Thread(() -> {
            work.run();
            done.set(true);
            while (ending.isAlive() && ending.getState() != Thread.State.WAITING) {
                Thread.yield();
            }
        }));
        Thread late = threads.start("dial", () -> {});
        while (!done.get()) {
            Thread.yield();
        }
        threads.join();
        assertFalse(late.isAlive());
    }
}
