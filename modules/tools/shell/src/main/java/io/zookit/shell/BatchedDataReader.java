package io.zookit.shell;

import io.zookit.client.Client;
import io.zookit.client.Data;
import io.zookit.client.DataTogether;
import io.zookit.model.RestorePaths;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Combines getData requests for znodes of known size into multiRead requests. A znode that a multiRead does not return is read again on its own,
 * so the caller receives the same data and errors as from {@link Client#get}. Not thread-safe.
 */
final class BatchedDataReader {
    private static final int ZNODES_MAX = 100;
    private static final int DATA_BYTES_MAX = 1024 * 1024;
    /**
     * The maximum total path length of a batch. It is far below the default {@code jute.maxbuffer}, because a server
     * closes the connection when a request exceeds that limit.
     */
    private static final int PATH_CHARS_MAX = 16 * 1024;

    private final Client client;
    private final List<String> paths = new ArrayList<>();
    /**
     * The future results of the batch that is being collected. It completes with an empty list if the multiRead fails.
     */
    private CompletableFuture<List<DataTogether.Part>> parts = new CompletableFuture<>();

    private long dataBytes;
    private long pathChars;
    /** Set by the callback thread after a multiRead has failed, for example because of {@code multiRead.maxOps}. */
    private volatile boolean disabled;

    BatchedDataReader(Client client) {
        this.client = client;
    }

    /** Adds a znode to the current batch. Call {@link #flush} before waiting for the result. */
    CompletableFuture<Data> get(String path, int expectedBytes) {
        String serverPath = client.chroot() + path;
        int chars = serverPath.length();
        // Read reserved paths individually, because in a multiRead the server maps them to other znodes.
        if (disabled || chars > PATH_CHARS_MAX || serverPath.startsWith(RestorePaths.ROOT)) {
            return client.get(path, null);
        }
        if (paths.size() == ZNODES_MAX
                || dataBytes + expectedBytes > DATA_BYTES_MAX
                || pathChars + chars > PATH_CHARS_MAX) {
            flush();
        }
        int index = paths.size();
        paths.add(path);
        dataBytes += expectedBytes;
        pathChars += chars;
        return parts.thenCompose(all -> {
            Data data = index < all.size() ? all.get(index).data() : null;
            return data == null ? client.get(path, null) : CompletableFuture.completedFuture(data);
        });
    }

    /** Sends the current batch. */
    void flush() {
        if (paths.isEmpty()) {
            return;
        }
        CompletableFuture<List<DataTogether.Part>> batch = parts;
        var _ = client.getTogether(paths).whenComplete((response, failure) -> {
            if (failure != null) {
                disabled = true;
            }
            batch.complete(failure == null ? response.parts() : List.of());
        });
        parts = new CompletableFuture<>();
        paths.clear();
        dataBytes = 0;
        pathChars = 0;
    }
}
