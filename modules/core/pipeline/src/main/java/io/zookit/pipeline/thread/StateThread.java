package io.zookit.pipeline.thread;

import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/** Runs the cycles of a server until it stops or fails. Any exception in a cycle is fatal. Thread-safe. */
public final class StateThread {
    private final StateExecutor executor;
    private final StateTaskQueue tasks;
    private final Workers workers;
    private final BiConsumer<String, Throwable> fatal;
    private BooleanSupplier cycle = () -> false;
    private volatile boolean stopped;

    /** @param fallback runs the cycles that should not run on the caller's thread */
    public StateThread(Executor fallback, Workers workers, BiConsumer<String, Throwable> fatal) {
        this.executor = new StateExecutor(this::runCycle, fallback);
        this.tasks = new StateTaskQueue(executor::schedule);
        this.workers = workers;
        this.fatal = fatal;
    }

    public StateExecutor executor() {
        return executor;
    }

    public StateTaskQueue tasks() {
        return tasks;
    }

    /**
     * Sets the work of a cycle, which returns whether it has left some for the next. It is {@link io.zookit.pipeline.RequestPipeline#runCycle}. Call before any thread starts.
     */
    public void cycle(BooleanSupplier work) {
        cycle = work;
    }

    private void runCycle() {
        try {
            if (!stopped && cycle.getAsBoolean()) {
                executor.continueLater();
            }
        } catch (RuntimeException | Error bug) {
            fail("the request pipeline", bug);
        }
    }

    /** Waits until queued tasks have made a condition true, or the server stops. The state thread runs them itself. */
    public void await(BooleanSupplier done) {
        while (!done.getAsBoolean() && !stopped) {
            if (executor.isStateThread()) {
                tasks.drain();
            } else {
                workers.pause();
            }
        }
    }

    /** Stops the cycles, and reports an error that the server cannot survive. */
    public void fail(String where, Throwable cause) {
        stop();
        fatal.accept(where, cause);
    }

    public void stop() {
        stopped = true;
    }

    public boolean isStopped() {
        return stopped;
    }
}
