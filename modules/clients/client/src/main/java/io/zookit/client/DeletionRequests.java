package io.zookit.client;

import io.zookit.model.ErrorCode;
import io.zookit.subtree.SubtreeDeletion;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Sends the batches of a {@link SubtreeDeletion} without blocking. Each batch starts after the previous one has completed. */
final class DeletionRequests {
    private final Client client;
    private final SubtreeDeletion deletion;

    DeletionRequests(Client client, String top) {
        this.client = client;
        this.deletion = SubtreeDeletion.of(top);
    }

    /** Sends the remaining batches, and returns the number of deleted znodes. */
    CompletableFuture<Integer> send() {
        SubtreeDeletion.Batch batch = deletion.next();
        if (batch == null) {
            return CompletableFuture.completedFuture(deletion.deleted());
        }
        List<CompletableFuture<Runnable>> responses = batch.paths().stream()
                .map(path -> batch.isListing() ? list(path) : delete(path))
                .toList();
        CompletableFuture<?> all = CompletableFuture.allOf(responses.toArray(CompletableFuture<?>[]::new));
        // Chain the result to a ResponseFuture, not to allOf(), so that blocking on it from the callback thread throws
        // instead of deadlocking.
        return responses.get(0).thenCompose(first -> all).thenCompose(none -> {
            responses.forEach(response -> response.join().run());
            return send();
        });
    }

    /** Like {@link #delete}, returns a task that records the response or throws its failure. */
    private CompletableFuture<Runnable> list(String path) {
        return client.children(path, null).handle((children, failure) -> () -> {
            if (failure == null) {
                deletion.recordChildren(path, children.names());
            } else if (!ClientException.is(failure, ErrorCode.NO_NODE)) {
                throw new CompletionException(failure);
            }
        });
    }

    private CompletableFuture<Runnable> delete(String path) {
        return client.delete(path, Client.ANY_VERSION).handle((deleted, failure) -> () -> {
            if (failure == null) {
                deletion.recordDelete(path, ErrorCode.OK);
            } else if (!(failure instanceof ClientException known && deletion.recordDelete(path, known.code()))) {
                throw new CompletionException(failure);
            }
        });
    }
}
