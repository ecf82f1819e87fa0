package io.zookit.pipeline.snapshot;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The changes that a recovery makes to its tree, done in order. The first ones are done at once. With much data a second thread does the rest,
 * while the caller reads and decodes what follows. The caller may look at the tree only after {@link #finish}.
 */
final class TreeWork implements AutoCloseable {
    /** For fewer changes a thread does not pay. */
    static final int CHANGES_AT_ONCE = 50_000;

    private static final int BATCH_CHANGES_MAX = 1 << 10;
    private static final int BATCH_BYTES_MAX = 256 << 10;
    /** How far the caller may be ahead. */
    private static final int BATCHES_MAX = 8;

    /** Makes its thread for the first batch. */
    private final ExecutorService thread;
    /** Oldest first. Each one runs only if those before it have succeeded. */
    private final ArrayDeque<CompletableFuture<Void>> given = new ArrayDeque<>();

    private CompletableFuture<Void> newest = CompletableFuture.completedFuture(null);

    private List<Runnable> batch = new ArrayList<>();
    private long batchBytes;
    private int doneAtOnce;

    TreeWork(ThreadFactory threads) {
        this.thread = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads);
    }

    /**
     * Adds a change. Throws what this one or an earlier one has thrown.
     *
     * @param bytes about what it keeps in memory until it is done
     */
    void add(Runnable change, int bytes) {
        if (doneAtOnce < CHANGES_AT_ONCE) {
            doneAtOnce++;
            change.run();
            return;
        }
        batch.add(change);
        batchBytes += bytes;
        if (batch.size() >= BATCH_CHANGES_MAX || batchBytes >= BATCH_BYTES_MAX) {
            giveBatch();
        }
    }

    private void giveBatch() {
        List<Runnable> full = batch;
        batch = new ArrayList<>(BATCH_CHANGES_MAX);
        batchBytes = 0;
        newest = newest.thenRunAsync(() -> full.forEach(Runnable::run), this::execute);
        given.add(newest);
        if (given.size() > BATCHES_MAX) {
            await(given.remove());
        }
    }

    private void execute(Runnable work) {
        try {
            thread.execute(work);
        } catch (OutOfMemoryError noThread) {
            // The second thread only makes it faster.
            work.run();
        }
    }

    /** Waits until all changes are done. Throws what one of them has thrown. */
    void finish() {
        await(newest);
        batch.forEach(Runnable::run);
        batch.clear();
    }

    private static void await(CompletableFuture<Void> batch) {
        try {
            batch.join();
        } catch (CompletionException wrapped) {
            if (wrapped.getCause() instanceof Error error) {
                throw error;
            }
            throw wrapped.getCause() instanceof RuntimeException failure ? failure : wrapped;
        }
    }

    /** Ends the second thread. It touches the tree no more when this returns. */
    @Override
    public void close() {
        if (!newest.isDone()) {
            // The caller gives the tree up for a failure of its own.
            newest.exceptionally(further -> null).join();
        }
        thread.shutdown();
    }
}
