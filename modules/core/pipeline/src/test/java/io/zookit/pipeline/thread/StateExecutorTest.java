package io.zookit.pipeline.thread;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class StateExecutorTest {
    @Test
    void callerRunsWorkInlineWhenTheExecutorIsIdle() {
        AtomicInteger rounds = new AtomicInteger();
        StateExecutor executor = new StateExecutor(rounds::incrementAndGet, task -> {
            throw new AssertionError("no hand-over is needed");
        });
        executor.runInline();
        executor.runInline();
        assertEquals(2, rounds.get());
    }

    @Test
    void workAnnouncedDuringACycleGetsItsOwnCycleWithoutOverlap() {
        List<StateExecutor> self = new ArrayList<>();
        AtomicInteger rounds = new AtomicInteger();
        AtomicBoolean inside = new AtomicBoolean();
        StateExecutor executor = new StateExecutor(
                () -> {
                    assertFalse(inside.getAndSet(true), "two owners");
                    if (rounds.incrementAndGet() == 1) {
                        self.get(0).runInline();
                        self.get(0).schedule();
                    }
                    inside.set(false);
                },
                task -> {
                    throw new AssertionError("the owner is here already");
                });
        self.add(executor);
        executor.runInline();
        assertEquals(2, rounds.get());
    }

    @Test
    void aThreadDoesNotWorkForOthersForEver() {
        ArrayDeque<Runnable> home = new ArrayDeque<>();
        List<StateExecutor> self = new ArrayList<>();
        AtomicInteger left = new AtomicInteger(100);
        StateExecutor executor = new StateExecutor(
                () -> {
                    if (left.decrementAndGet() > 0) {
                        self.get(0).schedule();
                    }
                },
                home::add);
        self.add(executor);
        executor.runInline();
        assertTrue(left.get() > 0, "the turn was handed to the home thread in between");
        int handOvers = 0;
        while (!home.isEmpty()) {
            home.poll().run();
            handOvers++;
        }
        assertEquals(0, left.get());
        assertTrue(handOvers > 1);
    }

    @Test
    void callerLeavesLongWorkToTheHomeThread() {
        ArrayDeque<Runnable> home = new ArrayDeque<>();
        List<StateExecutor> self = new ArrayList<>();
        AtomicInteger rounds = new AtomicInteger();
        StateExecutor executor = new StateExecutor(
                () -> {
                    if (rounds.incrementAndGet() < 10) {
                        self.get(0).schedule();
                    }
                },
                home::add);
        self.add(executor);
        executor.runInlineBriefly();
        assertEquals(2, rounds.get());
        home.remove().run();
        assertEquals(10, rounds.get());
        assertTrue(home.isEmpty());
    }

    @Test
    void onlyTheThreadInACycleIsTheStateThread() {
        List<StateExecutor> self = new ArrayList<>();
        List<Boolean> answers = new CopyOnWriteArrayList<>();
        StateExecutor executor = new StateExecutor(
                () -> {
                    answers.add(self.get(0).isStateThread());
                    Thread other = new Thread(() -> answers.add(self.get(0).isStateThread()));
                    other.start();
                    join(other);
                },
                Runnable::run);
        self.add(executor);
        executor.runInline();
        answers.add(executor.isStateThread());
        assertEquals(List.of(true, false, false), answers);
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void nothingAnnouncedByManyThreadsIsLost() throws InterruptedException {
        ConcurrentLinkedQueue<Integer> brought = new ConcurrentLinkedQueue<>();
        AtomicBoolean inside = new AtomicBoolean();
        AtomicInteger done = new AtomicInteger();
        ExecutorService home = Executors.newSingleThreadExecutor();
        StateExecutor executor = new StateExecutor(
                () -> {
                    assertFalse(inside.getAndSet(true), "two owners");
                    while (brought.poll() != null) {
                        done.incrementAndGet();
                    }
                    inside.set(false);
                },
                home);
        int threads = 4;
        int each = 50_000;
        CountDownLatch ended = new CountDownLatch(threads);
        for (int t = 0; t < threads; t++) {
            boolean inline = t % 2 == 0;
            new Thread(() -> {
                        for (int i = 0; i < each; i++) {
                            brought.add(i);
                            if (inline) {
                                executor.runInline();
                            } else {
                                executor.schedule();
                            }
                        }
                        ended.countDown();
                    })
                    .start();
        }
        assertTrue(ended.await(60, TimeUnit.SECONDS));
        home.shutdown();
        assertTrue(home.awaitTermination(60, TimeUnit.SECONDS));
        assertEquals(threads * each, done.get());
    }
}
