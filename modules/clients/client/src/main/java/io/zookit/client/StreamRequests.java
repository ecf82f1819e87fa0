package io.zookit.client;

import io.zookit.model.ErrorCode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The requests that a change stream sends. Each is tied to the current connection and fails if that connection is lost.
 */
interface StreamRequests {
    /**
     * One batch of replayed changes.
     *
     * @param knownAfter the server has all changes after this zxid
     * @param upTo the batch covers the changes up to this zxid
     * @param newest the last zxid that the server has applied
     */
    record Part(long knownAfter, long upTo, long newest, List<WatchEvent> changes) {}

    /**
     * The result of listing a znode's children.
     *
     * @param children {@code null} if the znode does not exist or this client may not read it
     * @param refusal {@code NO_NODE} or {@code NO_AUTH} in those cases, otherwise {@code OK}
     * @param newest the last zxid that the server had applied
     */
    record Listing(@Nullable Children children, ErrorCode refusal, long newest) {}

    /** Sets a recursive watch, and returns the last zxid that the server has applied. */
    CompletableFuture<Long> watch(String path, Consumer<WatchEvent> watcher);

    /** Waits until the server has caught up with its leader, and returns the last zxid that it has applied. */
    CompletableFuture<Long> sync(String path);

    /** Removes one recursive watcher, and the server's watch if no other watcher needs it. */
    void unwatch(String path, Consumer<WatchEvent> watcher);

    /** Reads the children and stat of a znode. */
    CompletableFuture<Listing> list(String path);

    /** Requests the changes after a zxid. Fails with {@code UNIMPLEMENTED} unless the server has announced support. */
    CompletableFuture<Part> changes(String path, long since);

    /**
     * Returns whether the path is {@code /zookeeper/config}, which each server writes locally, without a transaction.
     */
    boolean isConfig(String path);

    /** Runs a task on the callback thread. */
    void later(Runnable step);
}
