package io.zookit.recipes;

import io.zookit.client.Client;
import io.zookit.client.SessionState;
import io.zookit.client.WatchEvent;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Wakes one waiting thread when a watch fires, when the session state changes, or when another thread closes the recipe. The woken thread has to
 * read the state again. Thread-safe.
 */
final class ChangeSignal implements Consumer<WatchEvent>, AutoCloseable {
    private final Client client;
    private final Consumer<SessionState> listener;
    private final Deadline deadline;
    private final Set<ChangeSignal> registry;
    private final Set<String> watched = ConcurrentHashMap.newKeySet();

    private volatile CompletableFuture<Boolean> signalled = new CompletableFuture<>();

    ChangeSignal(Client client, Deadline deadline) {
        this(client, deadline, ConcurrentHashMap.newKeySet());
    }

    /**
     * @param registry a thread-safe set that contains this signal until it is closed
     */
    ChangeSignal(Client client, Deadline deadline, Set<ChangeSignal> registry) {
        this.client = client.direct();
        this.deadline = deadline;
        this.registry = registry;
        this.listener = state -> signal();
        this.client.addStateListener(listener);
        registry.add(this);
    }

    /** Returns the watcher for a read of a znode. {@link #close} removes the watch, because the znode may never change. */
    Consumer<WatchEvent> watcher(String path) {
        watched.add(path);
        return this;
    }

    @Override
    public void accept(WatchEvent event) {
        if (event.type() == WatchEvent.Type.DELETED) {
            watched.remove(event.path());
        }
        signal();
    }

    void signal() {
        signalled.complete(true);
    }

    /**
     * Waits for a signal. Does not block if a signal has arrived since the last call.
     *
     * @return false if the deadline has passed
     */
    boolean await() throws InterruptedException {
        return await(Long.MAX_VALUE);
    }

    /** Like {@link #await()}, but also returns true after an interval without a signal. */
    boolean await(long intervalNanos) throws InterruptedException {
        long remaining = deadline.remainingNanos();
        if (remaining <= 0) {
            return false;
        }
        if (!client.environment().await(signalled, Math.min(remaining, intervalNanos))) {
            return intervalNanos < remaining;
        }
        // A signal just before this assignment is dropped. That is harmless, because the caller reads the state next.
        signalled = new CompletableFuture<>();
        return true;
    }

    @Override
    public void close() {
        registry.remove(this);
        client.removeStateListener(listener);
        watched.forEach(path -> client.unwatch(path, this));
    }
}
