package io.zookit.client;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.wire.KeeperOpCodes;
import io.zookit.wire.RequestEncoder;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Sends the operations of ClickHouse Keeper, if the connected server announces them. Thread-safe. */
final class KeeperCalls {
    private final RequestSender sender;

    KeeperCalls(RequestSender sender) {
        this.sender = sender;
    }

    CompletableFuture<String> deleteAtomically(String path, int znodesMax) {
        if (znodesMax < 1) {
            throw new IllegalArgumentException("The limit must be positive, not " + znodesMax);
        }
        byte[] body = RequestEncoder.pathAndInt(sender.toServer(path), znodesMax);
        return removeRecursive(path, body, true);
    }

    /**
     * Sends a recursive remove if the server supports it. The feature flags are read before every attempt, because the
     * server stops announcing the feature when a member that does not support it joins the ensemble.
     */
    private CompletableFuture<String> removeRecursive(String path, byte[] body, boolean mayRetry) {
        return readFeatures(path).thenCompose(flags -> {
            if ((flags & KeeperFeatures.REMOVE_RECURSIVE) == 0) {
                throw new ClientException(
                        ErrorCode.UNIMPLEMENTED, path, false, "The server cannot delete a subtree atomically: " + path);
            }
            Call<String> call = sender.call(OpCode.DELETE, path, body, response -> path);
            call.number = KeeperOpCodes.REMOVE_RECURSIVE;
            call.requiredFeatures = KeeperFeatures.REMOVE_RECURSIVE;
            // A reconnect discards the feature flags, so the request may fail with UNIMPLEMENTED without being sent. In
            // that case, read the flags of the new connection and retry once.
            return sender.send(call)
                    .exceptionallyCompose(failure -> mayRetry && ClientException.is(failure, ErrorCode.UNIMPLEMENTED)
                            ? removeRecursive(path, body, false)
                            : CompletableFuture.failedFuture(failure));
        });
    }

    /** Lists children with their stats, or returns empty if the caller must use standard requests. */
    <T> CompletableFuture<Optional<T>> tryList(String path, boolean withData, Call.Decoder<T> decoder) {
        byte[] body = KeeperProtocol.listRequest(sender.toServer(path), withData);
        Supplier<CompletableFuture<Optional<T>>> list = () -> {
            Call<T> call = sender.call(OpCode.GET_CHILDREN2, path, body, decoder);
            call.number = KeeperOpCodes.LIST_WITH_DATA;
            call.requiredFeatures = KeeperFeatures.LIST_WITH_STAT_AND_DATA;
            // On any error except NO_NODE, return empty so that the caller falls back to standard requests. If the
            // error is not specific to this operation, those requests report it.
            return sender.send(call)
                    .thenApply(Optional::of)
                    .exceptionallyCompose(failure -> ClientException.is(failure, ErrorCode.NO_NODE)
                            ? CompletableFuture.failedFuture(failure)
                            : CompletableFuture.completedFuture(Optional.empty()));
        };
        return sender.session().features().areKnown()
                ? list.get()
                : readFeatures(path).thenCompose(flags -> list.get());
    }

    /** Reads the feature flags of the connected server, and records them for its connection. */
    private CompletableFuture<Integer> readFeatures(String path) {
        Call<Integer> call =
                sender.call(OpCode.GET_DATA, path, RequestEncoder.pathWithoutWatch(KeeperProtocol.FLAGS_PATH), body -> {
                    int flags = KeeperProtocol.featureFlags(body);
                    sender.session().features().set(flags);
                    return flags;
                });
        call.readsFeatures = true;
        return sender.send(call)
                .exceptionallyCompose(failure ->
                        ClientException.is(failure, ErrorCode.NO_NODE) || ClientException.is(failure, ErrorCode.NO_AUTH)
                                ? CompletableFuture.completedFuture(KeeperFeatures.NONE)
                                : CompletableFuture.failedFuture(failure));
    }
}
