package io.zookit.recipes;

import io.zookit.client.Children;
import io.zookit.client.Client;
import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.ZnodePath;
import io.zookit.recipes.WorkQueue.Item;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** The attempts of one {@link WorkQueue#take} to claim the oldest free item. Not thread-safe. */
final class ItemSearch {
    /** An attempt ends when other consumers were first to claim this many items. */
    private static final int LOST_CLAIMS_MAX = 2;

    private final Client client;
    private final String path;
    private final AtomicReference<ItemListing> listing;
    private final ChangeSignal signal;
    private final Requests requests;

    /** Read only once, because every consumer can read every item. */
    private Optional<List<Acl>> claimAcl = Optional.empty();
    /** Grows with the number of competitors. Without any, the first item is the one taken last, and the second is free. */
    private int batchSize = 2;

    // The findings of the last attempt.
    private final List<String> claimedItems = new ArrayList<>();
    private int lostClaims;

    /**
     * @param listing the last listing, which the takes of one {@link WorkQueue} share
     */
    ItemSearch(
            Client client, String path, AtomicReference<ItemListing> listing, ChangeSignal signal, Requests requests) {
        this.client = client;
        this.path = path;
        this.listing = listing;
        this.signal = signal;
        this.requests = requests;
    }

    /** Claims the oldest free item. An empty result means that none is free and the queue is watched, unless {@link #isContended}. */
    Optional<Item> attempt() {
        lostClaims = 0;
        ItemListing cached = Objects.requireNonNull(listing.get());
        Optional<Item> item = isUsable(cached) ? claimOldest(cached, cached.missesMax()) : Optional.empty();
        return item.isPresent() || isContended() ? item : claimOldest(list(), Integer.MAX_VALUE);
    }

    /** Returns whether the last attempt gave up although items may be free. */
    boolean isContended() {
        return lostClaims >= LOST_CLAIMS_MAX;
    }

    /** Returns the paths of the items that the last attempt left to other consumers. */
    List<String> claimedItems() {
        return claimedItems;
    }

    private boolean isUsable(ItemListing cached) {
        return !cached.names().isEmpty()
                && requests.ifExists(() -> client.stat(path, null))
                        .filter(queue -> !cached.predates(queue))
                        .isPresent();
    }

    /**
     * Lists and watches the children. Recreates the parent if it is missing, because servers delete the parent some
     * time after its last item is removed.
     */
    private ItemListing list() {
        while (true) {
            Optional<Children> children = requests.ifExists(() -> client.children(path, signal.watcher(path)));
            if (children.isPresent()) {
                ItemListing fresh = ItemListing.of(children.get(), WorkQueue.ITEM);
                listing.set(fresh);
                return fresh;
            }
            requests.ensure(path);
        }
    }

    /** Claims the oldest free item of a listing. Gives up after too many completed items or lost claims. */
    private Optional<Item> claimOldest(ItemListing items, int missesMax) {
        claimedItems.clear();
        Iterator<String> names = items.names().iterator();
        List<String> batch = new ArrayList<>();
        // A miss is a listed item that has been completed since. Every batch after the first has the full size.
        for (int misses = 0; misses <= missesMax; batchSize = ItemStates.BATCH_MAX) {
            while (batch.size() < batchSize && names.hasNext()) {
                batch.add(ZnodePath.child(path, names.next()));
            }
            if (batch.isEmpty()) {
                break;
            }
            for (ItemStates.State state : ItemStates.of(client).read(batch, requests)) {
                String item = batch.removeFirst();
                if (state == ItemStates.State.COMPLETED) {
                    items.names().remove(ZnodePath.name(item));
                    misses++;
                    continue;
                }
                if (state == ItemStates.State.FREE) {
                    Optional<Item> claimed = claim(item);
                    if (claimed.isPresent() || ++lostClaims == LOST_CLAIMS_MAX) {
                        return claimed;
                    }
                }
                claimedItems.add(item);
            }
        }
        // The listing is used up.
        listing.compareAndSet(items, ItemListing.empty());
        return Optional.empty();
    }

    /** Tries to claim an item. Returns empty if another consumer has claimed or completed it. */
    private Optional<Item> claim(String item) {
        claimAcl = claimAcl.or(() -> requests.aclIfExists(item, InheritedAcl.Use.MARKER));
        if (claimAcl.isEmpty()) {
            return Optional.empty();
        }
        Claim claim = new Claim(client, item);
        try {
            return claim.create(claimAcl.get(), requests);
        } catch (RuntimeException failure) {
            if (Backoff.hasCode(failure, ErrorCode.NO_NODE)) {
                claim.forget();
                return Optional.empty();
            }
            // The claim may have been created, and would block the item until the session ends.
            claim.release();
            throw failure;
        }
    }
}
