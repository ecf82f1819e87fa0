package io.zookit.health;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * Runs blocking tasks in parallel, each on its own thread, so that the timeouts for unreachable servers overlap. A task
 * that exceeds the time limit is interrupted and abandoned. Only host name resolution can take that long, because it
 * has no timeout of its own.
 */
record Tasks(ThreadFactory threads, long limitMillis) {
    /**
     * Applies a function to each input and returns the results in order.
     *
     * @param late computes the result of a task that exceeds the time limit
     */
    <I, R> List<R> map(List<I> inputs, Function<I, R> task, Function<I, R> late) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(limitMillis);
        List<FutureTask<R>> running = new ArrayList<>();
        try {
            for (I input : inputs) {
                FutureTask<R> future = new FutureTask<>(() -> task.apply(input));
                running.add(future);
                threads.newThread(future).start();
            }
            List<R> results = new ArrayList<>();
            for (int i = 0; i < inputs.size(); i++) {
                try {
                    results.add(running.get(i).get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS));
                } catch (TimeoutException expired) {
                    results.add(late.apply(inputs.get(i)));
                } catch (ExecutionException bug) {
                    throw new IllegalStateException("The status query for " + inputs.get(i) + " failed", bug);
                }
            }
            return results;
        } finally {
            running.forEach(future -> future.cancel(true));
        }
    }

    /** Like {@link #map}, but returns a modifiable map from each input to its result. */
    <I, R> Map<I, R> byInput(List<I> inputs, Function<I, R> task, Function<I, R> late) throws InterruptedException {
        List<R> results = map(inputs, task, late);
        Map<I, R> byInput = new HashMap<>();
        for (int i = 0; i < inputs.size(); i++) {
            byInput.put(inputs.get(i), results.get(i));
        }
        return byInput;
    }
}
