package io.zookit.shell;

import io.zookit.client.AccessList;
import io.zookit.client.ChildPage;
import io.zookit.client.ChildStats;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.Data;
import io.zookit.client.WatchEvent;
import io.zookit.client.subtree.BoundedListing;
import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import io.zookit.subtree.LinkedPath;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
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
 * advance, and because the list does not distinguish null from empty data. Wherever such a list is unavailable, the
 * stats of many siblings are read before their data, so that their sizes determine how many are prefetched.
 *
 * <p>A traversal {@linkplain #unordered without an order} holds only one page of a znode's children.
 */
final class SubtreeWalk implements Iterator<SubtreeWalk.Node> {
    private static final int PREFETCH_ZNODES = 200;
    /** The maximum number of stats that are requested together when the parent's listing had none. */
    private static final int PREFETCH_STATS = 1_000;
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

    private static final int ATTEMPTS_MAX = 3;

    /** How the children of a znode are listed. */
    private enum Mode {
        NAMES,
        WITH_STATS,
        PAGES
    }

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
     * @param names the children, or their first page; may be empty at the depth limit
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
    private record Listing(Stat stat, List<String> names, Map<String, Stat> childStats, String cursor) {
        Listing(Stat stat, List<String> names, Map<String, Stat> childStats) {
            this(stat, names, childStats, "");
        }

        static Listing of(BoundedListing part) {
            return new Listing(
                    part.page().stat(),
                    part.page().names(),
                    part.stats(),
                    part.page().cursor());
        }

        static Listing of(ChildStats listed) {
            return new Listing(listed.stat(), List.copyOf(listed.children().keySet()), listed.children());
        }
    }

    private record Result(Node node, Map<String, Stat> childStats, String cursor) {}

    /** A znode to visit. */
    private static final class PendingZnode extends LinkedPath {
        /**
         * The stat from the parent's listing or from {@link #readStats}, or {@code null} if it is unknown. A stat from
         * the listing also proves that the znode is readable.
         */
        private @Nullable Stat stat;

        /** The ACL, if {@link #readStats} has read it. */
        private @Nullable AccessList acl;

        /** The result, if the server refused the request of {@link #readStats}. */
        private @Nullable Result unreadable;

        /** The next page of children, if the znode itself has been visited. Otherwise empty. */
        private String cursor = ChildPage.FIRST;

        /** Whether the parent has several pages, which shows that the server checks the READ permission for a stat. */
        private boolean isFromPage;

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
    private final Mode mode;
    private final @Nullable Consumer<WatchEvent> watcher;
    private final BatchedDataReader batches;
    private final Deque<PendingZnode> pending = new ArrayDeque<>();
    private @Nullable Node next;
    private long prefetchedChars;
    /**
     * Whether the server has listed children with their stats, which implies that it supports multiRead. ZooKeeper
     * before 3.6 closes the connection when it receives a multiRead.
     */
    private boolean supportsMultiRead;

    private SubtreeWalk(
            Client client, Content content, int depthMax, Mode mode, @Nullable Consumer<WatchEvent> watcher) {
        this.client = client;
        this.content = content;
        this.depthMax = depthMax;
        this.mode = mode;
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
        return new SubtreeWalk(client, content, depthMax, Mode.WITH_STATS, null).start(top);
    }

    /**
     * Passes a traversal with siblings in any order to a reader. If the session changes to a server that cannot continue a listing, the reader is
     * called again with a new traversal, and must discard what it has read.
     */
    static void unordered(Shell shell, String top, Consumer<SubtreeWalk> reader) {
        for (int attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
            try {
                reader.accept(
                        new SubtreeWalk(shell.client(), Content.NONE, Integer.MAX_VALUE, Mode.PAGES, null).start(top));
                return;
            } catch (CursorRefusedException _) {
                shell.err().println("The session has changed its server, so " + top + " must be listed again.");
            }
        }
        throw CommandException.failed("The listing was interrupted " + ATTEMPTS_MAX + " times. Nothing was changed.");
    }

    private static final class CursorRefusedException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /**
     * Starts a traversal that lists every znode, including the leaves, shortly before it is returned.
     *
     * @param watcher the child watch to set on each znode, or {@code null} for none
     */
    static SubtreeWalk listingEach(Client client, String top, @Nullable Consumer<WatchEvent> watcher) {
        return new SubtreeWalk(client, Content.NONE, Integer.MAX_VALUE, Mode.NAMES, watcher).start(top);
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
            znode.acl = null;
            supportsMultiRead |= !result.childStats().isEmpty();
            prefetchedChars -= node.path().length();
            boolean deleted = node.error() != null && node.error().code() == ErrorCode.NO_NODE;
            if (deleted) {
                continue;
            }
            if (znode.cursor.isEmpty()) {
                next = node;
            } else if (node.error() != null) {
                throw node.error().code() == ErrorCode.BAD_ARGUMENTS ? new CursorRefusedException() : node.error();
            }
            pushChildren(znode, result);
        }
    }

    /** Pushes the children in a result. If another page follows, their parent stays below them. */
    private void pushChildren(PendingZnode parent, Result result) {
        boolean isPage = !parent.cursor.isEmpty() || !result.cursor().isEmpty();
        parent.cursor = result.cursor();
        if (!parent.cursor.isEmpty()) {
            parent.stat = result.node().stat();
            pending.push(parent);
        }
        List<String> names = parent.depth < depthMax ? result.node().names() : List.of();
        for (String name : names.stream().sorted(Comparator.reverseOrder()).toList()) {
            PendingZnode child =
                    new PendingZnode(parent, name, result.childStats().get(name));
            child.isFromPage = isPage;
            pending.push(child);
        }
    }

    /** Requests the next znodes, and returns the response for the first of them. */
    private CompletableFuture<Result> prefetch() {
        PendingZnode first = pending.element();
        if (first.response != null) {
            // Prefetch more only when the current batch is used up. Refilling the window after each znode would produce
            // batches of one.
            return first.response;
        }
        if (content != Content.NONE || first.isFromPage) {
            readStats();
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

    /** Reads the stats of the next znodes if their size is unknown and they are too many for one prefetch. */
    private void readStats() {
        List<PendingZnode> unknown = pending.stream()
                .takeWhile(znode -> znode.stat == null && znode.response == null)
                .limit(PREFETCH_STATS)
                .toList();
        if (unknown.size() <= PREFETCH_BYTES / UNKNOWN_DATA_BYTES) {
            return;
        }
        List<CompletableFuture<?>> responses = new ArrayList<>();
        long chars = 0;
        while (responses.size() < unknown.size() && chars < PREFETCH_CHARS) {
            PendingZnode znode = unknown.get(responses.size());
            String path = znode.path();
            chars += path.length();
            responses.add(readStat(znode, path));
        }
        Client.await(CompletableFuture.allOf(responses.toArray(CompletableFuture<?>[]::new)));
        supportsMultiRead = supportsMultiRead || listsWithStats(unknown);
    }

    /** Records the stat or the error in the znode. The caller must not access the znode until the future completes. */
    private CompletableFuture<?> readStat(PendingZnode znode, String path) {
        // The response to getACL includes the stat.
        CompletableFuture<Stat> stat = content == Content.DATA_AND_ACL
                ? client.accessList(path).thenApply(acl -> {
                    znode.acl = acl;
                    return acl.stat();
                })
                : client.stat(path, null);
        return stat.thenAccept(known -> znode.stat = known).exceptionally(failure -> {
            znode.unreadable = failed(path, znode.depth, failure);
            return null;
        });
    }

    /** Tests on a leaf, whose response is small, whether the server lists children with their stats. */
    private boolean listsWithStats(List<PendingZnode> znodes) {
        return znodes.stream()
                .filter(znode -> znode.stat != null && znode.stat.numChildren() == 0)
                .findFirst()
                .map(leaf -> Client.await(client.tryChildrenWithStats(leaf.path())
                        .thenApply(Optional::isPresent)
                        // The leaf has been deleted, or the session has failed, which the next read reports.
                        .exceptionally(_ -> false)))
                .orElse(false);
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
            response = znode.unreadable != null
                    ? CompletableFuture.completedFuture(znode.unreadable)
                    : read(path, znode).exceptionally(failure -> failed(path, znode.depth, failure));
            znode.response = response;
        }
        return response;
    }

    private CompletableFuture<Result> read(String path, PendingZnode znode) {
        int depth = znode.depth;
        Stat known = znode.stat;
        if (mode == Mode.PAGES && (known == null || known.numChildren() > 0 || !znode.cursor.isEmpty())) {
            return BoundedListing.read(client, path, known == null ? 0 : known.numChildren(), znode.cursor)
                    .thenApply(part -> result(path, depth, Listing.of(part), null, List.of()));
        }
        if (content == Content.NONE) {
            return list(path, depth, known).thenApply(listing -> result(path, depth, listing, null, List.of()));
        }
        CompletableFuture<Data> data =
                known != null && supportsMultiRead ? batches.get(path, known.dataLength()) : client.get(path, null);
        // The stat that comes with the data of a leaf is newer than the one from its parent's listing.
        CompletableFuture<Listing> listing = known != null && known.numChildren() == 0
                ? data.thenCompose(current -> list(path, depth, current.stat()))
                : list(path, depth, known);
        CompletableFuture<List<Acl>> acl = content == Content.DATA_AND_ACL
                ? readAcl(path, znode.acl, data).thenApply(AccessList::entries)
                : CompletableFuture.completedFuture(List.of());
        return listing.thenCompose(listed ->
                data.thenCombine(acl, (value, entries) -> result(path, depth, listed, value.bytes(), entries)));
    }

    /** Reuses an ACL that was read earlier only if it still applied when the data was read. */
    private CompletableFuture<AccessList> readAcl(
            String path, @Nullable AccessList earlier, CompletableFuture<Data> data) {
        if (earlier == null) {
            return client.accessList(path);
        }
        return data.thenCompose(
                current -> current.stat().czxid() == earlier.stat().czxid()
                                && current.stat().aversion() == earlier.stat().aversion()
                        ? CompletableFuture.completedFuture(earlier)
                        : client.accessList(path));
    }

    /**
     * Lists a znode. If its stat is unknown, the names are listed first, which gives the number of children. If it
     * is known, a leaf or a znode at the depth limit needs no request.
     */
    private CompletableFuture<Listing> list(String path, int depth, @Nullable Stat known) {
        if (known == null) {
            return listNames(path)
                    .thenCompose(names -> mode == Mode.WITH_STATS
                                    && depth < depthMax
                                    && names.names().size() > 1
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
        return (watcher == null ? BoundedListing.readAll(client, path) : client.children(path, watcher))
                .thenApply(children -> new Listing(children.stat(), children.names(), Map.of()));
    }

    private static Result result(String path, int depth, Listing listing, byte @Nullable [] data, List<Acl> acl) {
        return new Result(
                new Node(path, depth, listing.names(), listing.stat(), data, acl, null),
                listing.childStats(),
                listing.cursor());
    }

    private Result failed(String path, int depth, Throwable failure) {
        Throwable cause = failure instanceof CompletionException wrapped ? wrapped.getCause() : failure;
        if (cause instanceof ClientException error
                && (error.code() == ErrorCode.NO_NODE
                        || error.code() == ErrorCode.NO_AUTH
                        || (mode == Mode.PAGES && error.code() == ErrorCode.BAD_ARGUMENTS))) {
            return new Result(new Node(path, depth, List.of(), null, null, List.of(), error), Map.of(), "");
        }
        throw new CompletionException(cause);
    }
}
