package io.zookit.client;

import io.zookit.model.ErrorCode;
import io.zookit.model.ZnodePath;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/** Deletes a subtree: lists it breadth first, then deletes the znodes in reverse order. Requests are pipelined in batches. */
final class SubtreeDeletion {
    private static final int BATCH_REQUESTS_MAX = 256;
    private static final int BATCH_CHARACTERS_MAX = 1 << 20;
    /**
     * The maximum number of retries. A retry is needed if another client creates a znode in the subtree after the
     * subtree was listed.
     */
    private static final int RETRIES_MAX = 5;

    private final Client client;
    private final String root;
    /**
     * The paths of the subtree. The mutable fields need no lock, because each step starts after the previous one has
     * completed.
     */
    private final List<String> paths = new ArrayList<>();

    private int deleted;

    SubtreeDeletion(Client client, String root) {
        this.client = client;
        this.root = root;
    }

    /** Returns the number of deleted znodes. */
    CompletableFuture<Integer> start() {
        return attempt(RETRIES_MAX);
    }

    private CompletableFuture<Integer> attempt(int retries) {
        paths.clear();
        paths.add(root);
        return inBatches(0, this::list)
                .thenCompose(listed -> {
                    Collections.reverse(paths);
                    return inBatches(0, this::delete);
                })
                .exceptionallyCompose(failure -> retries > 0 && ClientException.is(failure, ErrorCode.NOT_EMPTY)
                        ? attempt(retries - 1)
                        : CompletableFuture.failedFuture(failure));
    }

    private CompletableFuture<Runnable> list(String path) {
        return client.children(path, null)
                .thenApply(children -> () -> children.names().forEach(name -> paths.add(ZnodePath.child(path, name))));
    }

    private CompletableFuture<Runnable> delete(String path) {
        return client.delete(path, Client.ANY_VERSION).thenApply(done -> () -> deleted++);
    }

    /**
     * Sends a request for each path, starting at the given index. Paths that the responses append to the list are
     * processed too.
     *
     * @param request sends the request for a path; its future yields a task that records the response
     */
    private CompletableFuture<Integer> inBatches(int from, Function<String, CompletableFuture<Runnable>> request) {
        List<CompletableFuture<Runnable>> batch = new ArrayList<>();
        int characters = 0;
        while (from + batch.size() < paths.size()
                && batch.size() < BATCH_REQUESTS_MAX
                && characters < BATCH_CHARACTERS_MAX) {
            String path = paths.get(from + batch.size());
            characters += path.length();
            batch.add(request.apply(path).exceptionally(SubtreeDeletion::ignoreMissing));
        }
        int next = from + batch.size();
        CompletableFuture<?> all = CompletableFuture.allOf(batch.toArray(CompletableFuture<?>[]::new));
        // Chain the result to a ResponseFuture, not to allOf(), so that blocking on it from the callback thread throws
        // instead of deadlocking.
        return batch.get(0)
                .handle((step, failure) -> next)
                .thenCompose(first -> all.handle((none, failure) -> next))
                .thenCompose(index -> {
                    record(batch);
                    return index < paths.size()
                            ? inBatches(index, request)
                            : CompletableFuture.completedFuture(deleted);
                });
    }

    /** Records all successful responses, then throws the first failure: a child's failure is the cause of its parent's {@code NOT_EMPTY}. */
    private static void record(List<CompletableFuture<Runnable>> batch) {
        batch.stream().filter(each -> !each.isCompletedExceptionally()).forEach(each -> each.join()
                .run());
        batch.forEach(CompletableFuture::join);
    }

    private static Runnable ignoreMissing(Throwable failure) {
        if (ClientException.is(failure, ErrorCode.NO_NODE)) {
            return () -> {};
        }
        throw failure instanceof CompletionException wrapped ? wrapped : new CompletionException(failure);
    }
}
