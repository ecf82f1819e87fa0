package io.zookit.consensus.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.zookit.spi.ServerClock;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ServerRequestsTest implements EventLoop.Handler {
    private final LinkedBlockingQueue<Thread> took = new LinkedBlockingQueue<>();
    private final LinkedBlockingQueue<Throwable> bugs = new LinkedBlockingQueue<>();
    private final EventLoop loop = new EventLoop(ServerClock.system(), this, bugs::add);
    private final Thread own = new Thread(loop::run, "loop");
    private final ServerRequests requests = new ServerRequests(loop);

    @Override
    public void tick(long nowMillis) {}

    @Override
    public void endCycle() {}

    @Override
    public long nextDeadlineMillis() {
        return Long.MAX_VALUE;
    }

    @Override
    public void afterCycle() {}

    @BeforeEach
    void start() throws InterruptedException {
        own.start();
        request();
        assertSame(own, took.take(), "a server that does not tell of its rounds is not waited for");
    }

    @AfterEach
    void stop() throws InterruptedException {
        loop.stop();
        own.join();
        assertEquals(0, bugs.size());
    }

    private void request() {
        requests.execute(() -> took.add(Thread.currentThread()));
    }

    @Test
    void theServersThreadTakesALoneRequestAtTheEndOfItsCycle() throws Exception {
        requests.cycleEnded();
        // The dedicated thread may still be finishing its first cycle, and would then run the request.
        do {
            request();
            requests.cycleEnded();
        } while (took.take() == own);
        assertEquals(0, took.size());
    }

    @Test
    void manyRequestsAreLeftToTheLoop() throws Exception {
        requests.cycleEnded();
        for (int i = 0; i < 10; i++) {
            request();
        }
        requests.cycleEnded();
        for (int i = 0; i < 10; i++) {
            assertNotSame(Thread.currentThread(), took.take());
        }
    }
}
