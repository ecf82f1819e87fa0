package io.zookit.client;

import io.zookit.model.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Creates a znode and, if that fails with {@code NO_NODE}, its missing ancestors. */
final class ParentCreation {
    /**
     * The maximum number of retries. A retry is needed if another client, or the server's container cleanup, deletes an
     * ancestor before the znode is created.
     */
    private static final int RETRIES_MAX = 5;

    private final String serverPath;
    private final Supplier<CompletableFuture<String>> createZnode;
    private final Function<String, CompletableFuture<?>> createAncestor;

    /**
     * @param serverPath the path of the znode including the chroot
     * @param createAncestor takes a path that includes the chroot
     */
    ParentCreation(
            String serverPath,
            Supplier<CompletableFuture<String>> createZnode,
            Function<String, CompletableFuture<?>> createAncestor) {
        this.serverPath = serverPath;
        this.createZnode = createZnode;
        this.createAncestor = createAncestor;
    }

    CompletableFuture<String> start() {
        return attempt(RETRIES_MAX, null);
    }

    /**
     * Tries to create the znode, and creates its ancestors if the parent is missing.
     *
     * @param ancestorFailure the error from creating an ancestor, or {@code null}. It is reported only if the parent is
     *     still missing: the server checks permissions before existence, so creating an ancestor can fail even though
     *     that ancestor exists
     */
    private CompletableFuture<String> attempt(int retries, @Nullable Throwable ancestorFailure) {
        return createZnode.get().exceptionallyCompose(failure -> {
            if (!ClientException.is(failure, ErrorCode.NO_NODE)) {
                return CompletableFuture.failedFuture(failure);
            }
            if (ancestorFailure != null || retries == 0) {
                return CompletableFuture.failedFuture(ancestorFailure == null ? failure : ancestorFailure);
            }
            return createAncestors(retries - 1);
        });
    }

    private CompletableFuture<String> createAncestors(int retries) {
        List<CompletableFuture<?>> creations = new ArrayList<>();
        for (int slash = serverPath.indexOf('/', 1); slash > 0; slash = serverPath.indexOf('/', slash + 1)) {
            creations.add(createAncestor.apply(serverPath.substring(0, slash)));
        }
        CompletableFuture<List<Throwable>> failures = CompletableFuture.completedFuture(new ArrayList<>());
        for (CompletableFuture<?> creation : creations) {
            failures = failures.thenCompose(before -> creation.handle((created, failure) -> {
                if (failure != null
                        && !ClientException.is(failure, ErrorCode.NODE_EXISTS)
                        && !ClientException.is(failure, ErrorCode.NO_NODE)) {
                    before.add(failure);
                }
                return before;
            }));
        }
        return failures.thenCompose(all -> attempt(retries, all.isEmpty() ? null : all.getLast()));
    }
}
