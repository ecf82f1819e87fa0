package io.zookit.consensus.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.ServerClock;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class EventLoopTest implements EventLoop.Handler {
    private final ServerClock clock = ServerClock.system();
    /** The thread that ran each {@link #recordThread} event or reached the deadline, in order. */
    private final LinkedBlockingQueue<Thread> eventThreads = new LinkedBlockingQueue<>();

    private final LinkedBlockingQueue<Throwable> fatalErrors = new LinkedBlockingQueue<>();
    private final EventLoop loop = new EventLoop(clock, this, fatalErrors::add);
    private final Thread loopThread = new Thread(loop::run, "loop");

    /** The deadline of the driven node. Only the loop uses it. */
    private long deadlineMillis = Long.MAX_VALUE;

    private boolean deadlineReached;
    /** Runs on a thread after it has released the loop. */
    private volatile Runnable afterRelease = () -> {};

    @Override
    public void tick(long nowMillis) {
        if (nowMillis >= deadlineMillis) {
            deadlineMillis = Long.MAX_VALUE;
            deadlineReached = true;
        }
    }

    @Override
    public void endCycle() {
        if (deadlineReached) {
            deadlineReached = false;
            eventThreads.add(Thread.currentThread());
        }
    }

    @Override
    public long nextDeadlineMillis() {
        return deadlineMillis;
    }

    @Override
    public void afterCycle() {
        afterRelease.run();
    }

    @BeforeEach
    void start() throws InterruptedException {
        loop.submit(this::recordThread);
        loopThread.start();
        assertSame(loopThread, eventThreads.take());
    }

    @AfterEach
    void stop() throws InterruptedException {
        loop.stop();
        loopThread.join();
    }

    private void recordThread() {
        eventThreads.add(Thread.currentThread());
    }

    @Test
    void aThreadRunsTheEventsThatItSubmits() throws Exception {
        // The dedicated thread may still be finishing its first cycle, and would then run these events.
        do {
            loop.enqueue(this::recordThread);
            loop.runCycles();
        } while (eventThreads.take() == loopThread);
        loop.submit(this::recordThread);
        assertNotSame(Thread.currentThread(), eventThreads.take());
    }

    @Test
    void theThreadThatHoldsTheLoopRunsTheEventsOfOthers() throws Exception {
        CountDownLatch started = new CountDownLatch(1);
        Semaphore resume = new Semaphore(0);
        loop.submit(() -> {
            started.countDown();
            resume.acquireUninterruptibly();
        });
        started.await();
        loop.enqueue(this::recordThread);
        loop.runCycles();
        loop.runOrSubmit(this::recordThread, () -> true);
        assertTrue(eventThreads.isEmpty());
        resume.release();
        assertSame(loopThread, eventThreads.take());
        assertSame(loopThread, eventThreads.take());
    }

    @Test
    void aThreadThatMayNotRunItsEventLeavesItToTheLoop() throws Exception {
        loop.runOrSubmit(this::recordThread, () -> false);
        assertSame(loopThread, eventThreads.take());
    }

    /** The log thread would deadlock if an event appended to a full log. */
    @Test
    void aThreadThatHasRunItsOwnEventRunsNoNestedOnes() throws Exception {
        Thread testThread = Thread.currentThread();
        AtomicBoolean nestedQueued = new AtomicBoolean();
        afterRelease = () -> {
            if (Thread.currentThread() == testThread && !nestedQueued.getAndSet(true)) {
                loop.enqueueRequest(this::recordThread);
                loop.runRequests();
            }
        };
        runInlineUntil(nestedQueued);
        assertSame(loopThread, eventThreads.take(), "the thread that ran the nested request");
    }

    /** Retries {@code runOrSubmit}, which runs nothing inline while the dedicated thread is still finishing a cycle. */
    private void runInlineUntil(AtomicBoolean done) throws InterruptedException {
        while (!done.get()) {
            CountDownLatch processed = new CountDownLatch(1);
            loop.runOrSubmit(processed::countDown, () -> true);
            // Without this wait, new events could keep the dedicated thread busy forever.
            processed.await();
        }
    }

    /** A transaction from a link blocks while the log is full, and would block the clients too. */
    @Test
    void threadServingClientsRunsOnlyServerRequests() throws Exception {
        // Retries until this thread, not the dedicated one, has run a request.
        do {
            loop.enqueueRequest(this::recordThread);
            loop.runRequests();
        } while (eventThreads.take() == loopThread);
        loop.enqueue(this::recordThread);
        loop.enqueueRequest(this::recordThread);
        loop.runRequests();
        assertSame(loopThread, eventThreads.take());
        assertSame(loopThread, eventThreads.take());
    }

    @Test
    void aDeadlineSetByAnotherThreadIsMet() throws Exception {
        loop.enqueue(() -> deadlineMillis = clock.monotonicMillis() + 20);
        loop.runCycles();
        assertSame(loopThread, eventThreads.take());
    }

    @Test
    void aBugOnAnyThreadEndsTheLoop() throws Exception {
        IllegalStateException bug = new IllegalStateException("of the test");
        loop.enqueue(() -> {
            throw bug;
        });
        loop.runCycles();
        assertSame(bug, fatalErrors.take());
        loopThread.join();
        loop.enqueue(this::recordThread);
        loop.runCycles();
        loop.runOrSubmit(this::recordThread, () -> true);
        assertEquals(0, eventThreads.size());
    }
}
