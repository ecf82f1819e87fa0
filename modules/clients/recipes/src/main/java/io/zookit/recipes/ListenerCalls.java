package io.zookit.recipes;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Calls the application's listeners of one {@link Subscription}, one call at a time and in order. Only the newest
 * value is kept for a listener that lags. Thread-safe.
 *
 * @param <T> the type of the value
 */
final class ListenerCalls<T> {
    private static final Duration FIRST_START_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration FIRST_CALL_TIMEOUT = Duration.ofSeconds(2);

    private final Client client;
    private final @Nullable Consumer<T> listener;
    private final Consumer<ClientException> failed;
    private volatile boolean closed;

    // Guarded by this.
    private @Nullable Runnable valueCall;
    private @Nullable Runnable failureCall;
    /** Whether a call is running or scheduled. The first call is due from the start. */
    private boolean busy = true;

    ListenerCalls(Client client, @Nullable Consumer<T> listener, Consumer<ClientException> failed) {
        this.client = client;
        this.listener = listener;
        this.failed = failed;
    }

    /** Calls the listener, if there is one, and waits for it; see {@link AwaitedCallback}. */
    void first(T value) {
        Consumer<T> target = listener;
        if (target == null) {
            finished();
            return;
        }
        new AwaitedCallback(client, () -> run(() -> target.accept(value))).run(FIRST_START_TIMEOUT, FIRST_CALL_TIMEOUT);
    }

    void next(T value) {
        Consumer<T> target = listener;
        if (target == null) {
            return;
        }
        synchronized (this) {
            valueCall = () -> target.accept(value);
        }
        schedule();
    }

    void fail(ClientException failure) {
        synchronized (this) {
            failureCall = () -> failed.accept(failure);
        }
        schedule();
    }

    /** Discards the calls that have not started. */
    void close() {
        closed = true;
    }

    private void schedule() {
        Runnable call = takeCall();
        if (call != null) {
            client.later(() -> run(call));
        }
    }

    private synchronized @Nullable Runnable takeCall() {
        if (busy) {
            return null;
        }
        Runnable call = valueCall;
        valueCall = null;
        if (call == null) {
            call = failureCall;
            failureCall = null;
        }
        busy = call != null;
        return call;
    }

    private void run(Runnable call) {
        try {
            if (!closed) {
                call.run();
            }
        } finally {
            finished();
        }
    }

    private void finished() {
        synchronized (this) {
            busy = false;
        }
        schedule();
    }
}
