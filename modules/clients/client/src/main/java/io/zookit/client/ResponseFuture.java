package io.zookit.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * The future of a response. Blocking on it from a thread that delivers it would deadlock, so such a call throws instead.
 *
 * @param <T> the type of the result
 */
final class ResponseFuture<T> extends CompletableFuture<T> {
    private final BooleanSupplier delivers;
    private final boolean read;

    /**
     * @param delivers returns whether the current thread is needed to complete this future
     * @param read whether the request is known to change nothing
     */
    ResponseFuture(BooleanSupplier delivers, boolean read) {
        this.delivers = delivers;
        this.read = read;
    }

    boolean isRead() {
        return read;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        // A dependent stage may send a write, so its future is not marked as a read.
        return new ResponseFuture<>(delivers, false);
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        checkThread();
        return super.get();
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        checkThread();
        return super.get(timeout, unit);
    }

    @Override
    public T join() {
        checkThread();
        return super.join();
    }

    private void checkThread() {
        if (!isDone() && delivers.getAsBoolean()) {
            throw new IllegalStateException(
                    "A callback is waiting for a future that its own thread has to complete, which would deadlock."
                            + " Use thenCompose or thenAccept, or Client.blocking() on the callback thread.");
        }
    }
}
