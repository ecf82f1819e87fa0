package io.zookit.recipes;

import io.zookit.client.Change;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import io.zookit.recipes.WorkQueue.Item;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * One consumer's claim on a queue item: the ephemeral child {@code claim} of the item. One thread creates a claim; afterwards it is thread-safe.
 *
 * <p>Every consumer uses that name. A second znode with a unique name, the <em>marker</em>, shows whose claim it is, and is created and deleted
 * in the same transactions. Producers that fill a count quota leave only one znode free, however. A claim without a marker is identified by its
 * session, in which only one consumer at a time may attempt it. Neither form uses any of a byte quota.
 */
final class Claim {
    static final String NAME = "claim";

    /** The claims of one session that have no marker, by path, from before their creation until after their deletion. */
    private static final class Unmarked {
        final Map<String, Claim> claims = new ConcurrentHashMap<>();
    }

    private final Client client;
    private final String item;
    private final String path;
    private final String marker;
    private final Map<String, Claim> unmarked;
    private volatile boolean hasMarker = true;
    /** Guarded by this. */
    private boolean released;

    Claim(Client client, String item) {
        String unique = client.environment().randomUuid().toString();
        this.client = client.direct();
        this.item = item;
        this.path = pathOf(item);
        this.marker = path + "-" + unique;
        this.unmarked = client.attachment(Unmarked.class, Unmarked::new).claims;
    }

    static String pathOf(String item) {
        return ZnodePath.child(item, NAME);
    }

    /** Creates the claim and reads its item, or returns empty if another consumer was first. */
    Optional<Item> create(List<Acl> acl, Requests requests) {
        try {
            return createAll(List.of(ephemeral(marker, acl), ephemeral(path, acl)), requests)
                    ? Optional.of(requests.retry(
                            () -> readItem(client.stat(marker, null).thenApply(Stat::czxid), requests)))
                    : Optional.empty();
        } catch (ClientException failure) {
            if (failure.code() != ErrorCode.QUOTA_EXCEEDED || unmarked.putIfAbsent(path, this) != null) {
                throw failure;
            }
        }
        // The quota has no capacity for two znodes, so try without the marker.
        hasMarker = false;
        createAll(List.of(ephemeral(path, acl)), requests);
        Optional<Long> token = requests.ifExists(this::ownToken).flatMap(found -> found);
        if (token.isEmpty()) {
            forget();
        }
        return token.map(own -> requests.retry(() -> readItem(CompletableFuture.completedFuture(own), requests)));
    }

    /** Reads the item without waiting for its fencing token first. */
    private CompletableFuture<Item> readItem(CompletableFuture<Long> token, Requests requests) {
        return token.thenCombine(
                client.get(item, null), (own, work) -> new Item(requests.withoutTimeout(), this, work.bytes(), own));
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
            // The marker is unique, so it exists only if an attempt with a lost response has succeeded.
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
            return requests.await(ownToken()).isPresent() && requests.await(deleteUnlessReleased());
        } catch (ClientException failure) {
            if (failure.code() == ErrorCode.NO_NODE
                    && (!hasMarker || failure.path().equals(marker))) {
                return false;
            }
            throw failure;
        }
    }

    /**
     * Deletes the item, unless the claim has been released. A release since the id was read could have passed the item to another consumer. A later
     * one follows this request.
     */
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
        Cleanup.deleteIf(client, path, () -> ownToken().thenApply(Optional::isPresent), this::forget);
    }

    /** Lets other consumers of the session use the path. Call when this claim is known not to exist. */
    void forget() {
        unmarked.remove(path, this);
    }

    /** Reads the fencing token of a claim without a marker, which is empty if the znode belongs to another claim. */
    private CompletableFuture<Optional<Long>> ownToken() {
        return client.stat(path, null)
                .thenCompose(claim -> client.stat(item, null)
                        .thenApply(parent -> isOwn(claim, parent) ? Optional.of(claim.czxid()) : Optional.empty()));
    }

    /** Returns whether a claim znode belongs to this claim. The pzxid shows that the item's only child is still the znode that was read before. */
    private boolean isOwn(Stat claim, Stat parent) {
        return claim.ephemeralOwner() == client.sessionId()
                && parent.numChildren() == 1
                && parent.pzxid() == claim.czxid()
                && equals(unmarked.get(path));
    }

    private CompletableFuture<Boolean> delete(String... paths) {
        return client.multi(Arrays.stream(paths).<Change>map(Change.Delete::new).toList())
                .thenApply(results -> true);
    }

    private static Change ephemeral(String path, List<Acl> acl) {
        return new Change.Create(path, null, CreateMode.EPHEMERAL, acl, 0);
    }
}
