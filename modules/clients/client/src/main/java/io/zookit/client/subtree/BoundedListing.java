package io.zookit.client.subtree;

import io.zookit.client.ChildPage;
import io.zookit.client.Children;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.model.ErrorCode;
import io.zookit.model.Stat;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * A part of a znode's children that fits into memory: all of them with their stats if they are few enough, and otherwise one page of names.
 *
 * @param stats the stat of every child, or empty if the server did not return them. If it did, every child is readable
 */
public record BoundedListing(ChildPage page, Map<String, Stat> stats) {
    /** So few children are listed with their stats without a check of the length of their names. */
    private static final int FEW_CHILDREN = 1_000;

    private static final long STATS_BYTES_MAX = 12 << 20;
    private static final int STAT_BYTES = 100;
    /** In UTF-8, this many characters stay below the client's limit for a response. */
    private static final long RESPONSE_CHARS_MAX = 20 << 20;

    /**
     * Requests the part at a cursor. Fails like {@link Client#childPage}.
     *
     * @param expected the number of children in a recent stat, or 0 if it is unknown
     */
    public static CompletableFuture<BoundedListing> read(Client client, String path, int expected, String cursor) {
        if (cursor.isEmpty() && expected > 0 && expected <= FEW_CHILDREN) {
            return withStats(client, path, () -> names(client, path, cursor));
        }
        return names(client, path, cursor)
                .thenCompose(listed -> cursor.isEmpty()
                                && listed.page.stat().numChildren() > 1
                                && estimate(listed.page, STAT_BYTES) <= STATS_BYTES_MAX
                        ? withStats(client, path, () -> CompletableFuture.completedFuture(listed))
                        : CompletableFuture.completedFuture(listed));
    }

    /**
     * Lists all children, for a caller that sorts them. A list that may exceed the client's limit for one response is joined from pages, and is
     * then not atomic. It starts again whenever the session changes to a server that refuses the cursor.
     */
    public static CompletableFuture<Children> readAll(Client client, String path) {
        return client.childPage(path, ChildPage.FIRST)
                .thenCompose(first -> first.isLast() || estimate(first, Integer.BYTES) > RESPONSE_CHARS_MAX
                        ? join(client, path, first, new ArrayList<>())
                                .exceptionallyCompose(failure -> failure.getCause() instanceof ClientException refusal
                                                && refusal.code() == ErrorCode.BAD_ARGUMENTS
                                        ? readAll(client, path)
                                        : CompletableFuture.failedFuture(failure))
                        : client.children(path, null));
    }

    private static CompletableFuture<Children> join(Client client, String path, ChildPage page, List<String> names) {
        names.addAll(page.names());
        return page.isLast()
                ? CompletableFuture.completedFuture(new Children(names, page.stat()))
                : client.childPage(path, page.cursor()).thenCompose(next -> join(client, path, next, names));
    }

    /** Extrapolates the size of the whole list from a page, given the overhead of a child. */
    private static double estimate(ChildPage page, int childBytes) {
        double nameChars =
                page.names().stream().mapToInt(String::length).average().orElse(STATS_BYTES_MAX);
        return page.stat().numChildren() * (childBytes + nameChars);
    }

    private static CompletableFuture<BoundedListing> names(Client client, String path, String cursor) {
        return client.childPage(path, cursor).thenApply(page -> new BoundedListing(page, Map.of()));
    }

    private static CompletableFuture<BoundedListing> withStats(
            Client client, String path, Supplier<CompletableFuture<BoundedListing>> fallback) {
        return client.tryChildrenWithStats(path)
                .thenCompose(listed -> listed.map(all -> new BoundedListing(
                                new ChildPage(List.copyOf(all.children().keySet()), all.stat(), ""), all.children()))
                        .map(CompletableFuture::completedFuture)
                        .orElseGet(fallback));
    }
}
