package io.zookit.recipes;

import io.zookit.client.Change;
import io.zookit.client.Client;
import io.zookit.model.ErrorCode;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Deletes ephemeral znodes of the client's session in the background. Retries until that succeeds or the session ends. */
final class Cleanup {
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
        var unused = retry(client, () -> client.multi(deletes)).whenComplete((deleted, failure) -> {
            if (deletes.size() > 1 && Backoff.hasCode(failure, ErrorCode.NO_NODE)) {
                // An operator may have deleted some of the znodes, which fails the multi. Delete the unique paths one
                // by one.
                unique.forEach(path -> delete(client, List.of(path)));
            }
        });
    }

    /** Deletes the children whose names start with a unique prefix. */
    static void deleteByPrefix(Client client, String parent, String prefix) {
        var unused = retry(client, () -> client.sync(parent).thenCompose(synced -> client.children(parent, null)))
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
        var unused = client.delete(path, Client.ANY_VERSION).whenComplete((deleted, failure) -> {
            if (Backoff.isTransient(failure)) {
                deleteIf(client, path, stat -> stat.czxid() == czxid);
            }
        });
    }

    /** Deletes a znode if it meets a condition. Syncs first, because the connected server may lag. */
    static void deleteIf(Client client, String path, Predicate<Stat> condition) {
        var unused = retry(client, () -> client.sync(path)
                .thenCompose(synced -> client.stat(path, null))
                .thenCompose(stat -> condition.test(stat)
                        ? client.delete(path, Client.ANY_VERSION)
                        : CompletableFuture.completedFuture(path)));
    }

    private static <T> CompletableFuture<T> retry(Client client, Supplier<CompletableFuture<T>> request) {
        CompletableFuture<T> result = new CompletableFuture<>();
        attempt(request, new Backoff(client), result);
        return result;
    }

    private static <T> void attempt(
            Supplier<CompletableFuture<T>> request, Backoff backoff, CompletableFuture<T> result) {
        var unused = request.get().whenComplete((value, failure) -> {
            if (failure == null) {
                result.complete(value);
            } else if (Backoff.isTransient(failure)) {
                backoff.retry(failure, () -> attempt(request, backoff, result));
            } else {
                result.completeExceptionally(failure);
            }
        });
    }
}
