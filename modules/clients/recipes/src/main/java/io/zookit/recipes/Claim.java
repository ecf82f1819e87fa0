package io.zookit.recipes;

import io.zookit.client.Change;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.Data;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.ZnodePath;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One consumer's claim on a queue item: the ephemeral child {@code claim} of the item. Every consumer uses that name, so
 * a unique id shows whose claim it is. One thread creates a claim; afterwards it is thread-safe.
 *
 * <p>The id is normally in the name of a second znode, the <em>marker</em>, which is created and deleted in the same
 * transactions as the claim. It uses none of a byte quota. Producers that fill a count quota leave only one znode free,
 * however. The id is then the claim's data, and is read before each delete.
 */
final class Claim {
    private final Client client;
    private final String item;
    private final String path;
    private final String marker;
    private final byte[] id;
    private volatile boolean hasMarker = true;
    /** Guarded by this. */
    private boolean released;

    Claim(Client client, String item) {
        String unique = client.environment().randomUuid().toString();
        this.client = client.direct();
        this.item = item;
        this.path = pathOf(item);
        this.marker = path + "-" + unique;
        this.id = unique.getBytes(StandardCharsets.US_ASCII);
    }

    static String pathOf(String item) {
        return ZnodePath.child(item, "claim");
    }

    /** Creates the claim and returns its fencing token, or empty if another consumer was first. */
    Optional<Long> create(List<Acl> acl, Requests requests) {
        try {
            return createAll(List.of(ephemeral(marker, null, acl), ephemeral(path, null, acl)), requests)
                    ? Optional.of(
                            requests.retry(() -> client.stat(marker, null)).czxid())
                    : Optional.empty();
        } catch (ClientException failure) {
            if (failure.code() != ErrorCode.QUOTA_EXCEEDED) {
                throw failure;
            }
        }
        hasMarker = false;
        createAll(List.of(ephemeral(path, id, acl)), requests);
        return requests.ifExists(() -> client.get(path, null))
                .filter(this::hasId)
                .map(own -> own.stat().czxid());
    }

    /** Returns whether this call is known to have created the znodes. */
    private boolean createAll(List<Change> creates, Requests requests) {
        try {
            requests.retry(() -> client.multi(creates));
            return true;
        } catch (ClientException failure) {
            if (failure.code() != ErrorCode.NODE_EXISTS) {
                throw failure;
            }
            return failure.path().equals(marker);
        }
    }

    /** Makes one attempt to delete the claim with its item. Returns false if this claim no longer exists. */
    boolean deleteWithItem(Requests requests) {
        try {
            if (hasMarker) {
                requests.await(delete(marker, path, item));
                return true;
            }
            requests.await(client.sync(path));
            return hasId(requests.await(client.get(path, null))) && requests.await(deleteUnlessReleased());
        } catch (ClientException failure) {
            if (failure.code() == ErrorCode.NO_NODE && failure.path().equals(hasMarker ? marker : path)) {
                return false;
            }
            throw failure;
        }
    }

    /** A release since the id was read could have passed the item to another consumer. A later one follows this request. */
    private synchronized CompletableFuture<Boolean> deleteUnlessReleased() {
        return released ? CompletableFuture.completedFuture(false) : delete(path, item);
    }

    /** Deletes the claim in the background, if it exists. */
    void release() {
        if (hasMarker) {
            Cleanup.delete(client, List.of(marker), List.of(path));
            return;
        }
        synchronized (this) {
            released = true;
        }
        Cleanup.deleteIf(client, path, () -> client.get(path, null).thenApply(this::hasId));
    }

    private boolean hasId(Data claim) {
        return Arrays.equals(claim.bytes(), id);
    }

    private CompletableFuture<Boolean> delete(String... paths) {
        return client.multi(Arrays.stream(paths).<Change>map(Change.Delete::new).toList())
                .thenApply(results -> true);
    }

    private static Change ephemeral(String path, byte @Nullable [] data, List<Acl> acl) {
        return new Change.Create(path, data, CreateMode.EPHEMERAL, acl, 0);
    }
}
