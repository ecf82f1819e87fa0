package io.zookit.recipes;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.SessionState;
import io.zookit.client.WatchEvent;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads a value, and reads it again after each change, until the subscription is closed or the session ends. Each read
 * sets the next watch, so the last change is never missed; intermediate values may be skipped.
 *
 * <p>The listener is called serially and in order. Only one read is in flight at a time, so a later read cannot
 * overtake one that needs several requests. Every read is started from the client's callback thread. This ensures that
 * the listener always runs on that thread, even if the response arrives immediately.
 *
 * @param <T> the type of the value
 */
final class Subscription<T> implements AutoCloseable {
    private final Client client;
    private final String path;
    private final Function<Consumer<WatchEvent>, CompletableFuture<T>> reader;
    private final Consumer<T> listener;
    private final Consumer<ClientException> failed;
    /** One watcher instance for all reads, so that the client registers the watcher only once. */
    private final Consumer<WatchEvent> watcher = this::changed;

    private final Consumer<SessionState> sessionListener = this::sessionChanged;
    private final CompletableFuture<Boolean> first = new CompletableFuture<>();
    private volatile boolean closed;

    // Confined to the callback thread.
    private final RetryLimit firstReadLimit = new RetryLimit(() -> false);
    private final Backoff backoff;
    private boolean reading;
    private boolean stale;

    private Subscription(
            Client client,
            String path,
            Function<Consumer<WatchEvent>, CompletableFuture<T>> reader,
            Consumer<T> listener,
            Consumer<ClientException> failed) {
        this.client = client;
        this.path = path;
        this.reader = reader;
        this.listener = listener;
        this.failed = failed;
        this.backoff = new Backoff(client);
    }

    /**
     * Subscribes, and returns after the listener has received the first value. Must not be called on the callback thread.
     *
     * @param path the watched znode
     * @param reader reads the value and sets the given watcher, without blocking
     * @param listener receives each value on the callback thread. If it throws, the client logs the exception and the subscription continues
     * @param failed receives the failure that ends the subscription, once
     * @throws ClientException if the first read fails
     */
    static <T> Subscription<T> start(
            Client client,
            String path,
            Function<Consumer<WatchEvent>, CompletableFuture<T>> reader,
            Consumer<T> listener,
            Consumer<ClientException> failed) {
        Subscription<T> subscription = new Subscription<>(client, path, reader, listener, failed);
        client.addStateListener(subscription.sessionListener);
        client.later(subscription::read);
        try {
            Requests.of(client).await(subscription.first);
            return subscription;
        } catch (RuntimeException failure) {
            subscription.close();
            throw failure;
        }
    }

    private void changed(WatchEvent event) {
        read();
    }

    /** Detects the end of the session by sending a read, which then fails. No watch fires when a session ends. */
    private void sessionChanged(SessionState state) {
        if (state.isFinal()) {
            read();
        }
    }

    private void read() {
        stale = true;
        if (closed || reading) {
            return;
        }
        reading = true;
        stale = false;
        var unused = reader.apply(watcher).whenComplete(this::completed);
    }

    private void completed(T value, @Nullable Throwable failure) {
        reading = false;
        if (closed) {
            // This read may have set its watch after close() removed the previous one.
            client.unwatch(path, watcher);
        } else if (failure != null) {
            readFailed(failure);
        } else {
            backoff.reset();
            deliver(() -> listener.accept(value));
            first.complete(true);
            if (stale) {
                read();
            }
        }
    }

    private void readFailed(Throwable failure) {
        ClientException cause = Backoff.cause(failure);
        if (first.isDone() ? Backoff.isTransient(failure) : cause != null && firstReadLimit.allows(cause)) {
            backoff.retry(failure, this::read);
            return;
        }
        boolean started = !first.completeExceptionally(cause == null ? failure : cause);
        if (started && cause != null) {
            deliver(() -> failed.accept(cause));
        }
        close();
    }

    /**
     * Calls a listener. If it throws, the exception is rethrown in a separate task on the callback thread, where the
     * client logs it. Thrown directly, the exception would be swallowed by a future.
     */
    private void deliver(Runnable call) {
        if (closed) {
            return;
        }
        try {
            call.run();
        } catch (RuntimeException | Error thrown) {
            client.later(() -> {
                throw thrown;
            });
        }
    }

    @Override
    public void close() {
        closed = true;
        client.removeStateListener(sessionListener);
        client.unwatch(path, watcher);
    }
}
