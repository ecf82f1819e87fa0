package io.zookit.client;

import io.zookit.model.ErrorCode;
import io.zookit.model.ZnodePath;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Implements {@link Client#childrenWithData} with standard requests: one getChildren, then a getData for each child, pipelined in batches. */
final class ChildDataReader {
    private static final int BATCH_REQUESTS_MAX = 256;
    private static final int BATCH_CHARACTERS_MAX = 1 << 20;

    private final Client client;
    private final String parent;
    /**
     * The results so far. The collections need no lock, because each batch is recorded after all its responses have
     * arrived and before the next batch is sent.
     */
    private final Map<String, Data> children = new HashMap<>();

    private final Set<String> unreadable = new HashSet<>();

    ChildDataReader(Client client, String parent) {
        this.client = client;
        this.parent = parent;
    }

    CompletableFuture<ChildData> start() {
        return client.children(parent, null)
                .thenCompose(listed -> readBatches(listed.names().iterator())
                        .thenApply(done -> new ChildData(
                                Collections.unmodifiableMap(children),
                                Collections.unmodifiableSet(unreadable),
                                listed.stat())));
    }

    private CompletableFuture<Boolean> readBatches(Iterator<String> names) {
        // Each future yields a task that records its response. The tasks run when the whole batch is complete.
        List<CompletableFuture<Runnable>> batch = new ArrayList<>();
        int characters = 0;
        while (names.hasNext() && batch.size() < BATCH_REQUESTS_MAX && characters < BATCH_CHARACTERS_MAX) {
            String name = names.next();
            String path = ZnodePath.child(parent, name);
            characters += path.length();
            batch.add(client.get(path, null)
                    .<Runnable>thenApply(data -> () -> add(name, data))
                    .exceptionally(failure -> failed(name, failure)));
        }
        return CompletableFuture.allOf(batch.toArray(CompletableFuture<?>[]::new))
                .thenCompose(all -> {
                    batch.forEach(response -> response.join().run());
                    return names.hasNext() ? readBatches(names) : CompletableFuture.completedFuture(true);
                });
    }

    private void add(String name, Data data) {
        children.put(name, data.bytes() == null ? new Data(new byte[0], data.stat()) : data);
    }

    private Runnable failed(String name, Throwable failure) {
        if (ClientException.is(failure, ErrorCode.NO_AUTH)) {
            return () -> unreadable.add(name);
        }
        if (ClientException.is(failure, ErrorCode.NO_NODE)) {
            return () -> {};
        }
        throw failure instanceof CompletionException wrapped ? wrapped : new CompletionException(failure);
    }
}
