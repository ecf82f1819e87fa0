package io.zookit.snapshotting;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;

/**
 * Applies the recovered snapshot and transactions to the data tree, in order. The first changes run on the calling
 * thread. If there are many, a second thread applies the rest while the caller reads and decodes ahead. The caller may
 * access the tree only after {@link #finish}.
 */
final class RecoveryApplier implements AutoCloseable {
    /** The number of changes that run on the calling thread. A second thread does not pay off for fewer. */
    static final int CHANGES_AT_ONCE = 50_000;

    private static final int BATCH_CHANGES_MAX = 1 << 10;
    private static final int BATCH_BYTES_MAX = 256 << 10;
    /** The number of batches that the caller may be ahead of the second thread. */
    private final int batchesMax;

    /** Creates its thread when the first batch is submitted. */
    private final ExecutorService thread;
    /** The submitted batches, oldest first. Each runs only if all earlier ones succeeded. */
    private final ArrayDeque<CompletableFuture<Void>> given = new ArrayDeque<>();

    private CompletableFuture<Void> newest = CompletableFuture.completedFuture(null);

    private List<Runnable> batch = new ArrayList<>();
    private long batchBytes;
    private int doneAtOnce;

    RecoveryApplier(ThreadFactory threads) {
        this(threads, 8 * BATCH_BYTES_MAX);
    }

    /** @param aheadBytes how far the caller may be ahead of the second thread */
    RecoveryApplier(ThreadFactory threads, int aheadBytes) {
        this.batchesMax = aheadBytes / BATCH_BYTES_MAX;
        this.thread = Executors.newFixedThreadPool(1, threads);
    }

    /**
     * Adds a change. Rethrows any exception from this change or an earlier one.
     *
     * @param count the number of znodes or transactions in the change
     * @param bytes the estimated memory that the change retains until it is applied
     */
    void add(Runnable change, int count, int bytes) {
        if (doneAtOnce < CHANGES_AT_ONCE) {
            doneAtOnce += count;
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
        if (given.size() > batchesMax) {
            await(given.remove());
        }
    }

    private void execute(Runnable work) {
        try {
            thread.execute(work);
        } catch (OutOfMemoryError noThread) {
            // No thread can be created. The second thread is only an optimization, so run the batch on this one.
            work.run();
        }
    }

    /** Waits until all changes are applied, and rethrows any exception from them. */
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

    /** Stops the second thread. It no longer accesses the tree once this method returns. */
    @Override
    public void close() {
        if (!newest.isDone()) {
            // Ignore further failures, because the caller is already discarding the tree after a failure of its own.
            newest.exceptionally(further -> null).join();
        }
        thread.shutdown();
    }
}
