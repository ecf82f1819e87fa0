package io.zookit.shell;

import io.zookit.client.ChildStats;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.Data;
import io.zookit.client.WatchEvent;
import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import io.zookit.subtree.LinkedPath;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over a subtree depth-first, with parents first and siblings in name order. Requests are pipelined, and only
 * the prefetched znodes and the children still to visit are held in memory. The result is not a snapshot: a znode that
 * is created or deleted during the traversal may or may not be returned.
 *
 * <p>If the server can list children with their stats, a leaf needs no getChildren request, and data is read in
 * batches. The data is not requested as part of that list, because the size of the response would not be known in
 * advance, and because the list does not distinguish null from empty data. Wherever such a list is unavailable, each
 * child is read with its own requests.
 */
final class SubtreeWalk implements Iterator<SubtreeWalk.Node> {
    private static final int PREFETCH_ZNODES = 200;
    /** Bounds the estimated size of the responses that one prefetch requests. */
    private static final long PREFETCH_BYTES = 8 * 1024 * 1024;
    /** Bounds the total path length of the prefetched znodes. */
    private static final int PREFETCH_CHARS = 1024 * 1024;
    /** The estimate for data of unknown size. */
    private static final int UNKNOWN_DATA_BYTES = 512 * 1024;
    /** The estimate for a child's name and stat. */
    private static final int CHILD_BYTES = 100;
    /** The maximum number of child stats held in memory. */
    private static final int CHILD_STATS_MAX = 100_000;

    /** The fields to read in addition to the stat and the children. */
    enum Content {
        NONE,
        DATA,
        DATA_AND_ACL
    }

    /**
     * One znode.
     *
     * @param depth 0 for the top of the subtree
     * @param names the children; may be empty at the depth limit
     * @param data {@code null} if it was not requested or the znode has none
     * @param acl empty if it was not requested
     * @param error the error that prevented reading the znode, or {@code null}
     */
    @SuppressWarnings("ArrayRecordComponent")
    record Node(
            String path,
            int depth,
            List<String> names,
            @Nullable Stat stat,
            byte @Nullable [] data,
            List<Acl> acl,
            @Nullable ClientException error) {
        /**
         * Returns this node, for commands that cannot skip unreadable znodes.
         *
         * @throws ClientException if the server refused to read it
         */
        Node readable() {
            if (error != null) {
                throw error;
            }
            return this;
        }

        String name() {
            return path.equals(ZnodePath.ROOT) ? path : ZnodePath.name(path);
        }
    }

    /** The stat and the children of a znode. The map is empty if the stats of the children are unknown. */
    private record Listing(Stat stat, List<String> names, Map<String, Stat> childStats) {
        static Listing of(ChildStats listed) {
            return new Listing(listed.stat(), List.copyOf(listed.children().keySet()), listed.children());
        }
    }

    private record Result(Node node, Map<String, Stat> childStats) {}

    /** A znode to visit. */
    private static final class PendingZnode extends LinkedPath {
        /**
         * The stat from the parent's listing, or {@code null} if the listing had no stats. A stat here also proves that
         * the znode is readable.
         */
        private final @Nullable Stat stat;

        private final int depth;
        private @Nullable CompletableFuture<Result> response;

        PendingZnode(@Nullable PendingZnode parent, String name, @Nullable Stat stat) {
            super(parent, name);
            this.stat = stat;
            this.depth = parent == null ? 0 : parent.depth + 1;
        }
    }

    private final Client client;
    private final Content content;
    private final int depthMax;
    private final boolean usesChildStats;
    private final @Nullable Consumer<WatchEvent> watcher;
    private final BatchedDataReader batches;
    private final Deque<PendingZnode> pending = new ArrayDeque<>();
    private @Nullable Node next;
    private long prefetchedChars;

    private SubtreeWalk(
            Client client,
            Content content,
            int depthMax,
            boolean usesChildStats,
            @Nullable Consumer<WatchEvent> watcher) {
        this.client = client;
        this.content = content;
        this.depthMax = depthMax;
        this.usesChildStats = usesChildStats;
        this.watcher = watcher;
        this.batches = new BatchedDataReader(client);
    }

    /**
     * Starts a traversal at a znode.
     *
     * @throws ClientException if that znode does not exist
     */
    static SubtreeWalk over(Client client, String top, Content content) {
        return over(client, top, content, Integer.MAX_VALUE);
    }

    /**
     * Starts a traversal with a depth limit.
     *
     * @param depthMax 0 for the top only
     */
    static SubtreeWalk over(Client client, String top, Content content, int depthMax) {
        return new SubtreeWalk(client, content, depthMax, true, null).start(top);
    }

    /**
     * Starts a traversal that lists every znode, including the leaves, shortly before it is returned.
     *
     * @param watcher the child watch to set on each znode, or {@code null} for none
     */
    static SubtreeWalk listingEach(Client client, String top, @Nullable Consumer<WatchEvent> watcher) {
        return new SubtreeWalk(client, Content.NONE, Integer.MAX_VALUE, false, watcher).start(top);
    }

    private SubtreeWalk start(String top) {
        pending.push(new PendingZnode(null, top, null));
        advance();
        if (next == null) {
            // Throws the server's own error for the missing znode.
            Client.await(client.stat(top, null));
        }
        return this;
    }

    @Override
    public boolean hasNext() {
        if (next == null) {
            advance();
        }
        return next != null;
    }

    @Override
    public Node next() {
        if (!hasNext() || next == null) {
            throw new NoSuchElementException();
        }
        Node node = next;
        next = null;
        return node;
    }

    private void advance() {
        while (next == null && !pending.isEmpty()) {
            CompletableFuture<Result> response = prefetch();
            PendingZnode znode = pending.pop();
            Result result = Client.await(response);
            Node node = result.node();
            znode.response = null;
            prefetchedChars -= node.path().length();
            boolean deleted = node.error() != null && node.error().code() == ErrorCode.NO_NODE;
            if (!deleted) {
                next = node;
                List<String> children = node.depth() < depthMax ? node.names() : List.of();
                children.stream()
                        .sorted(Comparator.reverseOrder())
                        .forEach(name -> pending.push(new PendingZnode(
                                znode, name, result.childStats().get(name))));
            }
        }
    }

    /** Requests the next znodes, and returns the response for the first of them. */
    private CompletableFuture<Result> prefetch() {
        PendingZnode first = pending.element();
        if (first.response != null && (content == Content.NONE || first.stat != null)) {
            // Prefetch more only when the current batch is used up. Refilling the window after each znode would produce
            // batches of one. The window for data of unknown size is too small to let it drain.
            return first.response;
        }
        CompletableFuture<Result> response = request(first);
        int count = 0;
        long bytes = 0;
        for (PendingZnode znode : pending) {
            bytes += estimatedBytes(znode.stat);
            if (++count > PREFETCH_ZNODES || bytes > PREFETCH_BYTES || prefetchedChars >= PREFETCH_CHARS) {
                break;
            }
            var _ = request(znode);
        }
        batches.flush();
        return response;
    }

    private long estimatedBytes(@Nullable Stat stat) {
        long children = stat == null ? 0 : (long) stat.numChildren() * CHILD_BYTES;
        return content == Content.NONE ? children : children + (stat == null ? UNKNOWN_DATA_BYTES : stat.dataLength());
    }

    private CompletableFuture<Result> request(PendingZnode znode) {
        CompletableFuture<Result> response = znode.response;
        if (response == null) {
            String path = znode.path();
            prefetchedChars += path.length();
            response = read(path, znode.depth, znode.stat).exceptionally(failure -> failed(path, znode.depth, failure));
            znode.response = response;
        }
        return response;
    }

    private CompletableFuture<Result> read(String path, int depth, @Nullable Stat known) {
        if (content == Content.NONE) {
            return list(path, depth, known).thenApply(listing -> result(path, depth, listing, null, List.of()));
        }
        CompletableFuture<Data> data = known == null ? client.get(path, null) : batches.get(path, known.dataLength());
        // The stat that comes with the data of a leaf is newer than the one from its parent's listing.
        CompletableFuture<Listing> listing = known != null && known.numChildren() == 0
                ? data.thenCompose(current -> list(path, depth, current.stat()))
                : list(path, depth, known);
        CompletableFuture<List<Acl>> acl = content == Content.DATA_AND_ACL
                ? client.accessList(path).thenApply(list -> list.entries())
                : CompletableFuture.completedFuture(List.of());
        return listing.thenCompose(listed ->
                data.thenCombine(acl, (value, entries) -> result(path, depth, listed, value.bytes(), entries)));
    }

    /**
     * Lists a znode. If its stat is unknown, the names are listed first, which gives the number of children. If it
     * is known, a leaf or a znode at the depth limit needs no request.
     */
    private CompletableFuture<Listing> list(String path, int depth, @Nullable Stat known) {
        if (known == null) {
            return listNames(path)
                    .thenCompose(names ->
                            usesChildStats && depth < depthMax && names.names().size() > 1
                                    ? listWithStats(path, names.stat(), () -> CompletableFuture.completedFuture(names))
                                    : CompletableFuture.completedFuture(names));
        }
        return known.numChildren() == 0 || depth >= depthMax
                ? CompletableFuture.completedFuture(new Listing(known, List.of(), Map.of()))
                : listWithStats(path, known, () -> listNames(path));
    }

    private CompletableFuture<Listing> listWithStats(
            String path, Stat stat, Supplier<CompletableFuture<Listing>> fallback) {
        if (stat.numChildren() > CHILD_STATS_MAX) {
            return fallback.get();
        }
        return client.tryChildrenWithStats(path)
                .thenCompose(listed -> listed.isPresent()
                        ? CompletableFuture.completedFuture(Listing.of(listed.get()))
                        : fallback.get());
    }

    private CompletableFuture<Listing> listNames(String path) {
        return client.children(path, watcher)
                .thenApply(children -> new Listing(children.stat(), children.names(), Map.of()));
    }

    private static Result result(String path, int depth, Listing listing, byte @Nullable [] data, List<Acl> acl) {
        return new Result(
                new Node(path, depth, listing.names(), listing.stat(), data, acl, null), listing.childStats());
    }

    private static Result failed(String path, int depth, Throwable failure) {
        Throwable cause = failure instanceof CompletionException wrapped ? wrapped.getCause() : failure;
        if (cause instanceof ClientException error
                && (error.code() == ErrorCode.NO_NODE || error.code() == ErrorCode.NO_AUTH)) {
            return new Result(new Node(path, depth, List.of(), null, null, List.of(), error), Map.of());
        }
        throw new CompletionException(cause);
    }
}
