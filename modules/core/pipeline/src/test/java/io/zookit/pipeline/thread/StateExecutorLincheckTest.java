package io.zookit.pipeline.thread;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Validate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks across thread interleavings that cycles never overlap and that no announced work is left behind. */
@Tag("full")
public class StateExecutorLincheckTest {
    private final Queue<Runnable> fallback = new ConcurrentLinkedQueue<>();
    private final StateExecutor executor = new StateExecutor(this::cycle, fallback::add);
    private final AtomicInteger pending = new AtomicInteger();
    private final AtomicInteger running = new AtomicInteger();
    private volatile boolean overlapped;

    public StateExecutorLincheckTest() {}

    @Test
    void allWorkRunsOnOneThreadAtATime() {
        new ModelCheckingOptions()
                .threads(3)
                .actorsPerThread(2)
                .actorsBefore(0)
                .actorsAfter(0)
                .iterations(10)
                .invocationsPerIteration(300)
                .check(getClass());
    }

    @Operation
    public void runInline() {
        pending.incrementAndGet();
        executor.runInline();
    }

    @Operation
    public void runInlineBriefly() {
        pending.incrementAndGet();
        executor.runInlineBriefly();
    }

    @Operation
    public void schedule() {
        pending.incrementAndGet();
        executor.schedule();
    }

    @Operation
    public void runFallback() {
        Runnable task = fallback.poll();
        if (task != null) {
            task.run();
        }
    }

    @Validate
    public void validate() {
        while (!fallback.isEmpty()) {
            runFallback();
        }
        assertEquals(0, pending.get(), "work was left behind");
        assertFalse(overlapped, "two threads ran a cycle at once");
    }

    /** Processes one unit of work, and leaves the rest to later cycles. */
    private void cycle() {
        if (running.incrementAndGet() > 1 || !executor.isStateThread()) {
            overlapped = true;
        }
        if (pending.get() > 0 && pending.decrementAndGet() > 0) {
            executor.continueLater();
        }
        running.decrementAndGet();
    }
}
