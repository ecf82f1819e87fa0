package io.zookit.recipes;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.SessionState;
import io.zookit.client.WatchEvent;
import io.zookit.model.ErrorCode;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads a value, and reads it again after each change, until the subscription is closed or the client ends. The
 * last change is never missed; intermediate values may be skipped.
 *
 * <p>Only one read is in flight at a time, so a later read cannot overtake one that needs several requests. Reads run on
 * the client's I/O thread, so {@link #current} stays up to date while a callback blocks.
 *
 * @param <T> the type of the value
 */
final class Subscription<T> implements AutoCloseable {
    /** Reads the value through a {@link Client#direct} view. Called on the I/O thread, and must not block. */
    interface Reader<T> {
        /** Reads the value, and ensures that the watcher is notified of the next change. */
        CompletableFuture<T> read(Consumer<WatchEvent> watcher);

        /** Records an event, and returns whether the value must be read again. */
        default boolean changed(WatchEvent event) {
            return true;
        }

        /** Records a reconnect, and returns whether the value must be read again. */
        default boolean reconnected() {
            return false;
        }

        /** Returns whether the listener needs no call for a value that was read again. */
        default boolean isRepeated(T previous, T next) {
            return false;
        }
    }

    private final Client client;
    private final String path;
    private final Reader<T> reader;
    private final ListenerCalls<T> listeners;
    /** One watcher instance for all reads, so that the client registers the watcher only once. */
    private final Consumer<WatchEvent> watcher = this::changed;

    private final Consumer<SessionState> sessionListener = this::sessionChanged;
    private final CompletableFuture<T> firstValue = new CompletableFuture<>();
    private volatile @Nullable T newest;
    private volatile boolean stopped;

    // Confined to the I/O thread.
    private final RetryLimit firstReadLimit = new RetryLimit(() -> false);
    private final Backoff backoff;
    private boolean reading;
    /** Whether a change was reported that no read has started to cover, or the last read has failed. */
    private boolean stale;

    private Subscription(
            Client client,
            String path,
            Reader<T> reader,
            @Nullable Consumer<T> listener,
            Consumer<ClientException> failed) {
        this.client = client.direct();
        this.path = path;
        this.reader = reader;
        this.listeners = new ListenerCalls<>(client, listener, failed);
        this.backoff = new Backoff(client);
    }

    /**
     * Subscribes, and returns after the listener has received the first value.
     *
     * @param path the watched znode
     * @param listener receives the values, unless it is null; see {@link ListenerCalls}. If it throws, the client logs the exception and the subscription continues
     * @param failed receives the failure that ends the subscription, once
     * @throws ClientException if the first read fails
     */
    static <T> Subscription<T> start(
            Client client,
            String path,
            Reader<T> reader,
            @Nullable Consumer<T> listener,
            Consumer<ClientException> failed) {
        Subscription<T> subscription = new Subscription<>(client, path, reader, listener, failed);
        subscription.client.addStateListener(subscription.sessionListener);
        subscription.client.later(subscription::read);
        try {
            subscription.listeners.first(Requests.of(client).await(subscription.firstValue));
            return subscription;
        } catch (RuntimeException | Error failure) {
            subscription.close();
            throw failure;
        }
    }

    /** Returns the newest value, which the listener may not have received yet. */
    T current() {
        return Objects.requireNonNull(newest);
    }

    private void changed(WatchEvent event) {
        if (reader.changed(event)) {
            read();
        }
    }

    /** Also detects the end of the client by sending a read, which then fails. No watch fires when a client ends. */
    private void sessionChanged(SessionState state) {
        boolean isConnected = !state.isFinal() && state != SessionState.CONNECTING;
        if (client.state().isFinal() || (isConnected && (reader.reconnected() || stale))) {
            read();
        }
    }

    private void readIfStale() {
        if (stale) {
            read();
        }
    }

    private void read() {
        stale = true;
        // A reconnect starts the read. Only the first read of a client with one session is queued, so that it can time
        // out.
        boolean waits = firstValue.isDone() || client.isLongLived();
        if (stopped || reading || (waits && client.state() == SessionState.CONNECTING)) {
            return;
        }
        reading = true;
        stale = false;
        // A reader may use its cache without a request. The sync fails with the reason why the session has ended.
        CompletableFuture<T> value = client.state().isFinal()
                ? client.sync(path).thenCompose(synced -> reader.read(watcher))
                : reader.read(watcher);
        var _ = value.whenComplete(this::onReadCompleted);
    }

    private void onReadCompleted(T value, @Nullable Throwable failure) {
        reading = false;
        if (stopped) {
            // This read may have set its watch after close() removed the previous one.
            client.unwatch(path, watcher);
        } else if (failure != null) {
            readFailed(failure);
        } else {
            backoff.reset();
            T previous = newest;
            newest = value;
            if (!firstValue.complete(value) && !reader.isRepeated(Objects.requireNonNull(previous), value)) {
                listeners.next(value);
            }
            readIfStale();
        }
    }

    private void readFailed(Throwable failure) {
        ClientException cause = Backoff.cause(failure);
        // The first read has a retry limit, because start() waits for it. Later reads retry every transient failure.
        boolean isLimited = !firstValue.isDone() && !Backoff.hasCode(failure, ErrorCode.SESSION_EXPIRED);
        if (isLimited ? cause != null && firstReadLimit.allows(cause) : Backoff.isTransient(client, failure)) {
            stale = true;
            backoff.retry(failure, this::readIfStale);
            return;
        }
        // A failure of the first read goes to the caller of start(), and a later one to the listener.
        boolean started = !firstValue.completeExceptionally(cause == null ? failure : cause);
        if (started && cause != null) {
            listeners.fail(cause);
        }
        stopReading();
    }

    @Override
    public void close() {
        listeners.close();
        stopReading();
    }

    private void stopReading() {
        stopped = true;
        client.removeStateListener(sessionListener);
        client.unwatch(path, watcher);
    }
}
