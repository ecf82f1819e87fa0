package io.zookit.client;

import io.zookit.model.ErrorCode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What a stream of changes asks a server for. Each question is for the connection of the moment, and fails with it. */
interface StreamRequests {
    /**
     * What a server says of the changes after a zxid.
     *
     * @param knownAfter it knows each change after this one
     * @param upTo it tells of the changes up to here
     * @param newest the last transaction it has applied
     */
    record Part(long knownAfter, long upTo, long newest, List<WatchEvent> changes) {}

    /**
     * A znode with the names of its children.
     *
     * @param children {@code null} when there is no such znode, or this client may not read it
     * @param refusal says which of both; OK otherwise
     * @param newest the last transaction that the server had applied
     */
    record Listing(@Nullable Children children, ErrorCode refusal, long newest) {}

    /** Sets a recursive watch, and returns the last zxid that the server has applied. */
    CompletableFuture<Long> watch(String path, Consumer<WatchEvent> watcher);

    /** Waits until the server has caught up with its leader, and returns the last zxid that it has applied. */
    CompletableFuture<Long> sync(String path);

    /** Removes a watcher of such a watch, and the watch with the last one. */
    void unwatch(String path, Consumer<WatchEvent> watcher);

    /** Reads a znode. */
    CompletableFuture<Listing> list(String path);

    /** Fails with UNIMPLEMENTED where the server has not said that it answers this. */
    CompletableFuture<Part> changes(String path, long since);

    /** Whether this is {@code /zookeeper/config}, which each server writes for itself, with no transaction. */
    boolean isConfig(String path);

    /** Runs a step on the thread of answers and watchers. */
    void later(Runnable step);
}
