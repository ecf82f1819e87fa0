package io.zookit.transport.netty;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HandshakePoolTest {
    private final AtomicLong nanos = new AtomicLong();
    private final HandshakePool pool = new HandshakePool(1, Thread::new, nanos::get);
    private final Semaphore busy = new Semaphore(0);
    private final BlockingQueue<String> ran = new LinkedBlockingQueue<>();
    private final Runnable oldest = () -> ran.add("oldest");

    @BeforeEach
    void queueBehindABusyThread() {
        pool.execute(busy::acquireUninterruptibly);
        pool.begin(oldest);
        pool.begin(() -> ran.add("newest"));
        pool.execute(() -> ran.add("begun"));
    }

    @AfterEach
    void stop() throws InterruptedException {
        pool.end(0);
    }

    @Test
    void aHandshakeThatHasBegunPrecedesNewOnes() throws InterruptedException {
        assertOrder("begun", "oldest", "newest");
        assertFalse(pool.cancel(oldest));
    }

    @Test
    void underOverloadTheNewestIsFirst() throws InterruptedException {
        nanos.set(HandshakePool.OVERLOAD_NANOS);
        assertOrder("begun", "newest", "oldest");
    }

    @Test
    void anAbandonedHandshakeCostsNothing() throws InterruptedException {
        assertTrue(pool.cancel(oldest));
        assertOrder("begun", "newest");
    }

    private void assertOrder(String... tasks) throws InterruptedException {
        busy.release();
        for (String task : tasks) {
            assertEquals(task, ran.take());
        }
    }
}
