package io.zookit.recipes;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.Data;
import io.zookit.client.WatchEvent;
import io.zookit.model.ErrorCode;
import io.zookit.model.Stat;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A configuration value that is stored in one znode. Clients that subscribe to it are notified when it changes.
 * Thread-safe.
 */
public final class Configuration implements AutoCloseable {
    private final Subscription<Data> subscription;

    /** @param fallback the value while the znode does not exist, or null if that is a failure */
    private record ValueReader(
            Client client, String path, @Nullable Data fallback) implements Subscription.Reader<Data> {
        @Override
        public CompletableFuture<Data> read(Consumer<WatchEvent> watcher) {
            Data absent = fallback;
            return client.get(path, watcher)
                    .exceptionallyCompose(failure -> absent != null && Backoff.hasCode(failure, ErrorCode.NO_NODE)
                            ? awaitCreation(watcher, absent)
                            : CompletableFuture.failedFuture(failure));
        }

        private CompletableFuture<Data> awaitCreation(Consumer<WatchEvent> watcher, Data absent) {
            return client.stat(path, watcher)
                    .thenCompose(created -> read(watcher))
                    .exceptionallyCompose(failure -> Backoff.hasCode(failure, ErrorCode.NO_NODE)
                            ? CompletableFuture.completedFuture(absent)
                            : CompletableFuture.failedFuture(failure));
        }

        @Override
        public boolean isRepeated(Data previous, Data next) {
            return CachedZnodes.isSameWrite(previous, next);
        }
    }

    private Configuration(
            Client client,
            String path,
            @Nullable Data fallback,
            Consumer<Data> listener,
            Consumer<ClientException> failed) {
        subscription =
                Subscription.start(client, path, new ValueReader(client.direct(), path, fallback), listener, failed);
    }

    /**
     * Follows a configuration until the returned object is closed. The listeners are called one call at a time, on the
     * client's callback thread.
     *
     * <p>The first call may run on the calling thread instead, if other callbacks delay it or in a static initializer. To prevent
     * deadlocks, this method waits at most two seconds for the callback thread, and may then return before the listener does.
     *
     * @param listener receives the current value before this method returns, and then newer values in order. Of several quick changes it may
     *     receive only the last
     * @param failed receives the failure that ends the subscription: the znode was deleted or became unreadable, or the client ended
     */
    public static Configuration follow(
            Client client, String path, Consumer<Data> listener, Consumer<ClientException> failed) {
        return new Configuration(client, path, null, listener, failed);
    }

    /**
     * Like {@link #follow}, but the znode need not exist. Before its creation and after its deletion, the value is the fallback, with a stat
     * whose fields are all zero.
     */
    public static Configuration followOrDefault(
            Client client, String path, byte[] fallback, Consumer<Data> listener, Consumer<ClientException> failed) {
        Data absent = new Data(fallback.clone(), new Stat(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0));
        return new Configuration(client, path, absent, listener, failed);
    }

    /** Returns the newest value received. */
    public Data current() {
        return subscription.current();
    }

    /**
     * Updates a configuration atomically, without overwriting concurrent updates.
     *
     * <p>After a lost response, this method reads the znode again. It retries if the write was not executed, and
     * succeeds if the next version has the intended data and the change is idempotent. Otherwise the outcome is
     * unknown, as when the change increments a counter or the version has increased by more than one.
     *
     * @param change computes the new data from the old. It may be called several times and must have no side effects
     * @return the new version
     * @throws ClientException if the update failed, or, with {@link ClientException#mayHaveHappened}, if a response was lost and the outcome cannot
     *     be determined
     */
    public static int publish(Client client, String path, UnaryOperator<byte @Nullable []> change) {
        // A lost write of an earlier session could still be executed after a read in the next one.
        return Requests.of(client).inSession(requests -> publish(requests, path, change));
    }

    private static int publish(Requests requests, String path, UnaryOperator<byte @Nullable []> change) {
        Client session = requests.client();
        RetryLimit limit = requests.retryLimit();
        while (true) {
            Data old = requests.retry(() -> session.get(path, null));
            int version = old.stat().version();
            byte[] wanted = change.apply(old.bytes());
            try {
                return requests.await(session.set(path, wanted, version)).version();
            } catch (ClientException failure) {
                if (failure.code() == ErrorCode.BAD_VERSION) {
                    continue;
                }
                limit.check(failure);
                if (!failure.mayHaveHappened()) {
                    continue;
                }
                Data now = readAfter(failure, session, requests, path);
                int writes = now.stat().version() - version;
                if (writes == 0 || (writes == 1 && !Arrays.equals(now.bytes(), wanted))) {
                    continue;
                }
                // The znode holds the wanted bytes, but another client may have written them, as when both clients
                // increment a counter. Report success only if applying the change again has no effect, because in that
                // case it does not matter which client wrote the value.
                if (writes == 1 && Arrays.equals(change.apply(now.bytes()), wanted)) {
                    return version + 1;
                }
                throw failure;
            }
        }
    }

    /** Reads the latest value after the response to a write was lost. */
    private static Data readAfter(ClientException lost, Client client, Requests requests, String path) {
        try {
            return requests.retry(() -> client.direct()
                    .sync(path)
                    .thenCompose(synced -> client.direct().get(path, null)));
        } catch (ClientException failure) {
            throw WriteAttempts.outcomeUnknown(lost, failure);
        }
    }

    /** Stops following. A listener call that is already starting may still run. */
    @Override
    public void close() {
        subscription.close();
    }
}
