package io.zookit.benchmarks;

import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Work that runs on a daemon thread of its own. */
record BackgroundThread<T>(FutureTask<T> task) {
    static <T> BackgroundThread<T> start(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        Thread thread = new Thread(task, "background");
        thread.setDaemon(true);
        thread.start();
        return new BackgroundThread<>(task);
    }

    boolean isDone() {
        return task.isDone();
    }

    /** Waits for the result, and throws if the work failed. */
    T result() throws IOException, InterruptedException {
        try {
            return task.get();
        } catch (ExecutionException failure) {
            throw new IOException(failure.getCause());
        }
    }
}
