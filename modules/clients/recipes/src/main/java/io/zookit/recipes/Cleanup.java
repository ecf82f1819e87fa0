package io.zookit.recipes;

import io.zookit.client.Change;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.model.ErrorCode;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes ephemeral znodes of the client's session in the background. Retries until they are gone or the session ends,
 * and logs the first rejection. Every method takes a {@link Client#direct} view.
 */
final class Cleanup {
    private static final Logger LOG = LoggerFactory.getLogger(Cleanup.class);

    private Cleanup() {}

    /** Deletes znodes whose paths no other session can ever use, in one transaction if all of them still exist. */
    static void delete(Client client, List<String> unique) {
        delete(client, unique, List.of());
    }

    /**
     * Like {@link #delete(Client, List)}, but also deletes znodes whose paths other sessions reuse. The reused paths
     * are deleted only in the same transaction as the unique paths, so a retry cannot delete a znode that another
     * session has since created at a reused path.
     */
    static void delete(Client client, List<String> unique, List<String> reused) {
        List<Change> deletes = Stream.concat(unique.stream(), reused.stream())
                .<Change>map(Change.Delete::new)
                .toList();
        var _ = retry(client, unique.get(0), () -> deleteTogether(client, deletes))
                .whenComplete((deleted, failure) -> {
                    if (deletes.size() > 1 && Backoff.hasCode(failure, ErrorCode.NO_NODE)) {
                        // An operator may have deleted some of the znodes, which fails the multi. Delete the unique
                        // paths one by one.
                        unique.forEach(path -> delete(client, List.of(path)));
                    }
                });
    }

    /** Servers check permissions before existence, so a denial is reported only if there is something to delete. */
    private static CompletableFuture<List<Change.Result>> deleteTogether(Client client, List<Change> deletes) {
        return client.multi(deletes)
                .exceptionallyCompose(failure -> Backoff.hasCode(failure, ErrorCode.NO_AUTH)
                        ? client.stat(deletes.get(0).path(), null)
                                .thenCompose(exists -> CompletableFuture.failedFuture(failure))
                        : CompletableFuture.failedFuture(failure));
    }

    /** Deletes the children whose names start with a unique prefix. */
    static void deleteByPrefix(Client client, String parent, String prefix) {
        var _ = retry(
                        client,
                        ZnodePath.child(parent, prefix),
                        () -> client.sync(parent).thenCompose(synced -> client.children(parent, null)))
                .thenAccept(children -> {
                    List<String> paths = children.names().stream()
                            .filter(name -> name.startsWith(prefix))
                            .sorted()
                            .map(name -> ZnodePath.child(parent, name))
                            .toList();
                    if (!paths.isEmpty()) {
                        delete(client, paths);
                    }
                });
    }

    /** Deletes a znode that the session owns and whose path other sessions reuse. A retry first checks that it is still the same znode. */
    static void deleteOwned(Client client, String path, long czxid) {
        var _ = client.delete(path, Client.ANY_VERSION).whenComplete((deleted, failure) -> {
            if (failure != null && needsRetry(client, failure)) {
                deleteIf(client, path, stat -> stat.czxid() == czxid);
            }
        });
    }

    /** Deletes a znode if it meets a condition. Syncs first, because the connected server may lag. */
    static void deleteIf(Client client, String path, Predicate<Stat> condition) {
        deleteIf(client, path, () -> client.stat(path, null).thenApply(condition::test), () -> {});
    }

    /** Like {@link #deleteIf(Client, String, Predicate)}, for a condition that sends its own read. Runs a task after the last attempt. */
    static void deleteIf(Client client, String path, Supplier<CompletableFuture<Boolean>> condition, Runnable ended) {
        var _ = retry(
                        client,
                        path,
                        () -> client.sync(path)
                                .thenCompose(synced -> condition.get())
                                .thenCompose(met -> met
                                        ? client.delete(path, Client.ANY_VERSION)
                                        : CompletableFuture.completedFuture(path)))
                .whenComplete((deleted, failure) -> ended.run());
    }

    private static boolean needsRetry(Client client, Throwable failure) {
        return !Backoff.hasCode(failure, ErrorCode.NO_NODE)
                && !Backoff.hasCode(failure, ErrorCode.SESSION_EXPIRED)
                && !client.state().isFinal();
    }

    private static <T> CompletableFuture<T> retry(Client client, String path, Supplier<CompletableFuture<T>> request) {
        Attempts<T> attempts = new Attempts<>(client, path, request);
        attempts.send();
        return attempts.result;
    }

    /** The attempts at one deletion, of which one is pending at a time. */
    private static final class Attempts<T> {
        private final Client client;
        private final String path;
        private final Supplier<CompletableFuture<T>> request;
        private final Backoff backoff;
        private final CompletableFuture<T> result = new CompletableFuture<>();
        private boolean reported;

        Attempts(Client client, String path, Supplier<CompletableFuture<T>> request) {
            this.client = client;
            this.path = path;
            this.request = request;
            this.backoff = new Backoff(client);
        }

        void send() {
            var _ = request.get().whenComplete((value, failure) -> {
                if (failure == null) {
                    result.complete(value);
                } else if (needsRetry(client, failure)) {
                    report(failure);
                    backoff.retry(failure, this::send);
                } else {
                    result.completeExceptionally(failure);
                }
            });
        }

        private void report(Throwable failure) {
            if (!reported && !Backoff.hasCode(failure, ErrorCode.CONNECTION_LOSS)) {
                reported = true;
                ClientException cause = Backoff.cause(failure);
                LOG.warn(
                        "Cannot delete {}: {}. Other clients may be waiting for it. Retrying until the session ends",
                        path,
                        cause == null ? failure.toString() : cause.code());
            }
        }
    }
}
