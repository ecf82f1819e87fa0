package io.zookit.client;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The single thread that runs watchers and the callbacks attached to response futures, in the order of the server's
 * messages. The I/O thread collects callbacks and hands them over in batches. If this thread falls behind, the I/O
 * thread stops reading until it has caught up (backpressure).
 *
 * <p>A callback may be waiting for a thread that in turn waits for input, in a blocking call or a recipe. The I/O thread
 * then reads ahead, up to a higher limit.
 */
final class CallbackThread implements ClientSession.Callbacks, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CallbackThread.class);

    /** The limit on bytes that have been read but not yet delivered. */
    private static final long BACKLOG_BYTES_MAX = 8 * 1024 * 1024;

    /** The same limit while input is awaited. */
    private static final long READ_AHEAD_BYTES_MAX = 64 * 1024 * 1024;

    private static final int CLOSE_TIMEOUT_SECONDS = 5;

    private final ExecutorService executor;
    private final AtomicLong behind = new AtomicLong();
    private volatile @Nullable Thread thread;
    private volatile Runnable caughtUp = () -> {};
    private volatile BooleanSupplier inputAwaited = () -> false;
    private volatile BooleanSupplier threadWaits = () -> false;
    private final AtomicBoolean advanced = new AtomicBoolean();
    private List<Runnable> gathered = new ArrayList<>();

    CallbackThread(String name) {
        this.executor = Executors.newSingleThreadExecutor(task -> {
            Thread made = new Thread(task, name + "-callbacks");
            made.setDaemon(true);
            thread = made;
            return made;
        });
    }

    /** Sets the listener that is called when reading may be able to resume. */
    void onCaughtUp(Runnable listener) {
        caughtUp = listener;
    }

    /** Returns whether the caller runs on the callback thread. */
    boolean isCurrent() {
        return Thread.currentThread() == thread;
    }

    /** Sets the condition under which a blocking call or a recipe waits for input. */
    void readAheadWhile(BooleanSupplier condition) {
        inputAwaited = condition;
    }

    /** Sets the condition under which a thread is blocked until input arrives. An open subscription blocks none. */
    void suspectDeadlockWhile(BooleanSupplier condition) {
        threadWaits = condition;
    }

    /** Returns whether the I/O thread must stop reading. */
    boolean isBehind() {
        long bytes = behind.get();
        return bytes > READ_AHEAD_BYTES_MAX || (bytes > BACKLOG_BYTES_MAX && !inputAwaited.getAsBoolean());
    }

    /** Returns whether a thread waits for input, and no callback has returned since the last call of this method. */
    boolean mayBeDeadlocked() {
        return !advanced.getAndSet(false) && threadWaits.getAsBoolean();
    }

    @Override
    public void direct(Runnable step) {
        runAndLogFailure(step);
    }

    @Override
    public synchronized void later(Runnable step) {
        gathered.add(step);
    }

    /**
     * Submits the collected callbacks to the thread.
     *
     * @param bytes the total size of the responses and events that produced these callbacks, including bytes received
     *     in earlier socket reads
     */
    void dispatch(int bytes) {
        List<Runnable> steps = takeGathered();
        if (steps.isEmpty()) {
            return;
        }
        behind.addAndGet(bytes);
        try {
            executor.execute(() -> run(steps, bytes));
        } catch (RejectedExecutionException closed) {
            // The client is closed and the callback thread has ended, so complete the remaining futures here.
            run(steps, bytes);
        }
    }

    private synchronized List<Runnable> takeGathered() {
        if (gathered.isEmpty()) {
            return List.of();
        }
        List<Runnable> steps = gathered;
        gathered = new ArrayList<>();
        return steps;
    }

    private void run(List<Runnable> steps, int bytes) {
        for (Runnable step : steps) {
            runAndLogFailure(step);
            advanced.lazySet(true);
            if (isCurrent()) {
                // An interrupt that one callback leaves behind would fail the blocking calls of the next.
                Thread.interrupted();
            }
        }
        if (behind.getAndAdd(-bytes) > BACKLOG_BYTES_MAX) {
            caughtUp.run();
        }
    }

    private static void runAndLogFailure(Runnable step) {
        try {
            step.run();
        } catch (Throwable failure) {
            LOG.error("A watcher or listener threw an exception", failure);
        }
    }

    @Override
    public void warn(String problem) {
        LOG.warn(problem);
    }

    /** Waits for the submitted callbacks, with a timeout in case a watcher hangs. */
    @Override
    public void close() {
        executor.shutdown();
        try {
            if (!isCurrent() && !executor.awaitTermination(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                LOG.warn("The client was closed while a watcher or listener is still running");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
