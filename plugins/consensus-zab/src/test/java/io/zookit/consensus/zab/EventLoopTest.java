package io.zookit.consensus.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.ServerClock;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class EventLoopTest implements EventLoop.Handler {
    private final ServerClock clock = ServerClock.system();
    private final LinkedBlockingQueue<Thread> took = new LinkedBlockingQueue<>();
    private final LinkedBlockingQueue<Throwable> bugs = new LinkedBlockingQueue<>();
    private final EventLoop loop = new EventLoop(clock, this, bugs::add);
    private final Thread own = new Thread(loop::run, "loop");

    /** The deadline of the driven node. Only the loop uses it. */
    private long deadlineMillis = Long.MAX_VALUE;

    private boolean due;
    /** Runs on a thread after it has released the loop. */
    private volatile Runnable atRelease = () -> {};

    @Override
    public void tick(long nowMillis) {
        if (nowMillis >= deadlineMillis) {
            deadlineMillis = Long.MAX_VALUE;
            due = true;
        }
    }

    @Override
    public void endCycle() {
        if (due) {
            due = false;
            took.add(Thread.currentThread());
        }
    }

    @Override
    public long nextDeadlineMillis() {
        return deadlineMillis;
    }

    @Override
    public void afterCycle() {
        atRelease.run();
    }

    @BeforeEach
    void start() throws InterruptedException {
        loop.submit(this::note);
        own.start();
        assertSame(own, took.take());
    }

    @AfterEach
    void stop() throws InterruptedException {
        loop.stop();
        own.join();
    }

    private void note() {
        took.add(Thread.currentThread());
    }

    @Test
    void aThreadRunsTheEventsThatItSubmits() throws Exception {
        // The dedicated thread may still be finishing its first cycle, and would then run these events.
        do {
            loop.enqueue(this::note);
            loop.runCycles();
        } while (took.take() == own);
        loop.submit(this::note);
        assertNotSame(Thread.currentThread(), took.take());
    }

    @Test
    void theThreadThatHoldsTheLoopRunsTheEventsOfOthers() throws Exception {
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch goOn = new CountDownLatch(1);
        loop.submit(() -> {
            begun.countDown();
            await(goOn);
        });
        begun.await();
        loop.enqueue(this::note);
        loop.runCycles();
        loop.runOrSubmit(this::note, () -> true);
        assertTrue(took.isEmpty());
        goOn.countDown();
        assertSame(own, took.take());
        assertSame(own, took.take());
    }

    @Test
    void aThreadThatMayNotRunItsEventLeavesItToTheLoop() throws Exception {
        loop.runOrSubmit(this::note, () -> false);
        assertSame(own, took.take());
    }

    /** The log thread would deadlock if an event appended to a full log. */
    @Test
    void aThreadThatHasRunItsOwnEventRunsNoNestedOnes() throws Exception {
        Thread here = Thread.currentThread();
        AtomicBoolean requested = new AtomicBoolean();
        atRelease = () -> {
            if (Thread.currentThread() == here && !requested.getAndSet(true)) {
                loop.enqueueRequest(this::note);
                loop.runRequests();
            }
        };
        // The dedicated thread may still be finishing its first cycle, and would then run the event.
        while (!requested.get()) {
            CountDownLatch taken = new CountDownLatch(1);
            loop.runOrSubmit(taken::countDown, () -> true);
            // Otherwise that thread would stay busy for as long as events arrive.
            taken.await();
        }
        assertSame(own, took.take());
    }

    /** A transaction from a link blocks while the log is full, and would block the clients too. */
    @Test
    void threadServingClientsRunsOnlyServerRequests() throws Exception {
        do {
            loop.enqueueRequest(this::note);
            loop.runRequests();
        } while (took.take() == own);
        loop.enqueue(this::note);
        loop.enqueueRequest(this::note);
        loop.runRequests();
        assertSame(own, took.take());
        assertSame(own, took.take());
    }

    @Test
    void aDeadlineSetByAnotherThreadIsMet() throws Exception {
        loop.enqueue(() -> deadlineMillis = clock.monotonicMillis() + 20);
        loop.runCycles();
        assertSame(own, took.take());
    }

    @Test
    void aBugOnAnyThreadEndsTheLoop() throws Exception {
        IllegalStateException bug = new IllegalStateException("of the test");
        loop.enqueue(() -> {
            throw bug;
        });
        loop.runCycles();
        assertSame(bug, bugs.take());
        own.join();
        loop.enqueue(this::note);
        loop.runCycles();
        loop.runOrSubmit(this::note, () -> true);
        assertEquals(0, took.size());
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
