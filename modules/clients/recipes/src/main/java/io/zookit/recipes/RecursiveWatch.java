package io.zookit.recipes;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.WatchType;
import io.zookit.model.ErrorCode;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets a recursive watch if the server keeps it apart from other watches. In ZooKeeper 3.6 to 3.8, any other watch of the session on the same
 * path would silently replace it. Those versions reject the watch type in {@code checkWatches}.
 */
final class RecursiveWatch {
    private static final Logger LOG = LoggerFactory.getLogger(RecursiveWatch.class);

    private RecursiveWatch() {}

    /**
     * Returns false if the caller must use one-time watches. Repeated connection losses count as missing support, because a server may disconnect
     * on an unknown request.
     *
     * @param request sets the watch
     */
    static CompletableFuture<Boolean> trySet(Client client, String path, Supplier<CompletableFuture<String>> request) {
        return trySet(client, path, request, new RetryLimit(() -> false));
    }

    private static CompletableFuture<Boolean> trySet(
            Client client, String path, Supplier<CompletableFuture<String>> request, RetryLimit limit) {
        return client.checkWatches(path, WatchType.PERSISTENT_RECURSIVE)
                .exceptionallyCompose(failure -> Backoff.hasCode(failure, ErrorCode.NO_WATCHER)
                        ? CompletableFuture.completedFuture(path)
                        : CompletableFuture.failedFuture(failure))
                .thenCompose(supported -> request.get())
                .thenApply(set -> true)
                .exceptionallyCompose(failure -> {
                    ClientException cause = Backoff.cause(failure);
                    if (cause != null && limit.allows(cause)) {
                        return trySet(client, path, request, limit);
                    }
                    boolean mayBeRefusal =
                            Backoff.hasCode(failure, ErrorCode.CONNECTION_LOSS) && !client.supportsIndependentWatches();
                    if (client.state().isFinal() || (Backoff.isTransient(client, failure) && !mayBeRefusal)) {
                        return CompletableFuture.failedFuture(failure);
                    }
                    LOG.info(
                            "Cannot set a recursive watch on {}: {}. Using one-time watches",
                            path,
                            failure.getMessage());
                    return CompletableFuture.completedFuture(false);
                });
    }
}
