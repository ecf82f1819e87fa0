package io.zookit.storage.mapdb;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadFactory;

/** Syncs a file on another thread while the caller continues to write. At most one sync runs. Not thread-safe. */
final class BackgroundSync {

    private final Runnable sync;
    private final ThreadFactory threads;
    private CompletableFuture<Void> latest = CompletableFuture.completedFuture(null);

    BackgroundSync(Runnable sync, ThreadFactory threads) {
        this.sync = sync;
        this.threads = threads;
    }

    /** Waits for the previous sync like {@link #await}, and starts the next. */
    void start() {
        await();
        try {
            latest = CompletableFuture.runAsync(
                    sync, task -> threads.newThread(task).start());
        } catch (OutOfMemoryError noThread) {
            sync.run();
        }
    }

    /** Waits for the latest sync and rethrows its failure, which a later sync of the file would not report. */
    void await() {
        try {
            latest.join();
        } catch (CompletionException wrapped) {
            throw wrapped.getCause() instanceof RuntimeException failure ? failure : wrapped;
        }
    }

    /** Waits for the latest sync of a file that is about to be deleted, so that its result does not matter. */
    void abandon() {
        latest.exceptionally(irrelevant -> null).join();
    }
}
