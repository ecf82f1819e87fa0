package io.zookit.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Jobs on real threads. A lost wakeup makes a test wait until its timeout. */
class JobThreadTest {
    private static final long DAY_MILLIS = 86_400_000;

    private final CompletableFuture<Throwable> uncaught = new CompletableFuture<>();
    private final Semaphore steps = new Semaphore(0);
    private final Worker worker = new Worker();
    private volatile Thread thread;

    private final ThreadFactory threads = work -> {
        thread = new Thread(work);
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((ended, failure) -> uncaught.complete(failure));
        return thread;
    };

    @Test
    void stepsRunUntilTheJobIsOver() {
        Queue<Long> delays = new ArrayDeque<>(List.of(0L, 1L, JobRunner.OVER, 7L));
        JobThread.start(threads, delays::remove).join();
        assertEquals(List.of(7L), List.copyOf(delays));
    }

    @ParameterizedTest
    @ValueSource(longs = {DAY_MILLIS, JobRunner.UNTIL_WOKEN})
    void wakeAndStopEndADelay(long delayMillis) throws InterruptedException {
        worker.start(threads, () -> {
            steps.release();
            return delayMillis;
        });
        for (int step = 0; step < 1_000; step++) {
            assertTrue(steps.tryAcquire(1, TimeUnit.MINUTES));
            worker.wake();
        }
        worker.stop();
        assertFalse(thread.isAlive());
    }

    @Test
    void stopWaitsForABlockedStepWithoutInterruptingIt() {
        CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
        Semaphore cancelled = new Semaphore(0);
        worker.start(threads, new JobRunner.Job() {
            @Override
            public long work() {
                steps.release();
                cancelled.acquireUninterruptibly();
                interrupted.complete(Thread.currentThread().isInterrupted());
                return JobRunner.UNTIL_WOKEN;
            }

            @Override
            public void cancel() {
                cancelled.release();
            }
        });
        steps.acquireUninterruptibly();
        worker.stop();
        assertFalse(interrupted.getNow(true));
    }

    @Test
    void anInterruptedCallerStillWaitsAndKeepsItsStatus() {
        worker.start(threads, () -> JobRunner.UNTIL_WOKEN);
        Thread.currentThread().interrupt();
        worker.stop();
        assertTrue(Thread.interrupted());
        assertFalse(thread.isAlive());
    }

    @Test
    void anInterruptDoesNotOutlastItsStep() {
        Queue<Boolean> interruptedAtStart = new ArrayDeque<>();
        JobThread.start(threads, () -> {
                    interruptedAtStart.add(Thread.currentThread().isInterrupted());
                    Thread.currentThread().interrupt();
                    return interruptedAtStart.size() < 2 ? 1 : JobRunner.OVER;
                })
                .join();
        assertEquals(List.of(false, false), List.copyOf(interruptedAtStart));
    }

    @Test
    void aJobCanStopItsOwnWorker() {
        worker.start(threads, () -> {
            worker.stop();
            steps.release();
            return 0;
        });
        worker.join();
        assertEquals(1, steps.availablePermits());
    }

    @Test
    void anExceptionOfAStepEndsTheThread() {
        RuntimeException failure = new IllegalStateException("failed step");
        JobThread.start(threads, () -> {
                    throw failure;
                })
                .join();
        assertSame(failure, uncaught.getNow(null));
    }
}
