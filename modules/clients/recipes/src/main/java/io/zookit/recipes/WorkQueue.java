package io.zookit.recipes;

import io.zookit.client.Change;
import io.zookit.client.Children;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.Data;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.ZnodePath;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A FIFO work queue. Each item has one consumer at a time, and passes to another consumer if the first one's session
 * ends before the item is completed. An item may therefore be started more than once, but is completed at most once.
 * The queue is suited to a few thousand items; it is not a message broker. Thread-safe.
 *
 * <p>The transaction that adds or claims an item also creates a <em>marker</em>, an ephemeral znode with a unique name.
 * After a lost response, the marker shows whether that transaction was executed. A consumer deletes its own marker in
 * the transaction that completes or releases an item, so it cannot affect another consumer's claim.
 */
public final class WorkQueue {
    private static final String ITEM = "item-";
    private static final String CLAIM = "claim";

    private final Client client;
    private final String path;
    private final @Nullable List<Acl> acl;

    /**
     * @param path the parent znode of the items
     */
    public WorkQueue(Client client, String path) {
        this(client, path, null);
    }

    /**
     * @param path the parent znode of the items
     * @param acl the ACL of the znodes that this object creates, which must grant consumers READ, CREATE and DELETE; null
     *     derives it from their parents
     */
    public WorkQueue(Client client, String path, @Nullable List<Acl> acl) {
        this.acl = acl == null ? null : List.copyOf(acl);
        this.client = client;
        this.path = path;
    }

    /**
     * Appends an item. If this method returns, the item was stored exactly once.
     *
     * @throws ClientException if the item was not stored, or, with {@link ClientException#mayHaveHappened}, if the
     *     outcome is unknown. {@code NODE_EXISTS} means that the parent's sequence counter is lower than the numbers of
     *     its existing children, for example because the queue was copied without its counter
     */
    public void put(byte @Nullable [] data) {
        // After a lost response, the marker shows whether the item was stored. The item's znode cannot show that,
        // because a consumer may already have completed and deleted it.
        String marker = ZnodePath.child(path, "put-" + client.environment().randomUuid());
        boolean markerMayExist = true;
        try {
            store(marker, data);
        } catch (ClientException failure) {
            markerMayExist = failure.mayHaveHappened();
            throw failure;
        } finally {
            if (markerMayExist) {
                Cleanup.delete(client, List.of(marker));
            }
        }
    }

    private List<Change> creates(String marker, byte @Nullable [] data, Requests requests) {
        List<Acl> own = requests.aclBelow(path, InheritedAcl.Use.ITEM);
        return List.of(
                ephemeral(marker, own),
                new Change.Create(ZnodePath.child(path, ITEM), data, CreateMode.PERSISTENT_SEQUENTIAL, own, 0));
    }

    private void store(String marker, byte @Nullable [] data) {
        Requests requests = Requests.of(client).withAcl(acl);
        List<Change> creates = creates(marker, data, requests);
        WriteAttempts attempts = new WriteAttempts(requests.retryLimit());
        while (true) {
            try {
                requests.await(client.multi(creates));
                return;
            } catch (ClientException failure) {
                if (isAt(failure, ErrorCode.NODE_EXISTS, marker)) {
                    // An earlier attempt stored the item.
                    return;
                } else if (failure.code() == ErrorCode.NO_NODE) {
                    requests.ensure(path);
                    creates = creates(marker, data, requests);
                } else {
                    attempts.failed(failure);
                }
            }
        }
    }

    /** Waits for the oldest unclaimed item and claims it. */
    public Item take() throws InterruptedException {
        return take(Deadline.NO_LIMIT).orElseThrow();
    }

    /** Waits for a limited time for the oldest unclaimed item and claims it. Returns empty after the timeout. */
    public Optional<Item> take(Duration patience) throws InterruptedException {
        Requests requests = Requests.waiting(client, patience).withAcl(acl);
        try (ChangeSignal signal = new ChangeSignal(client, requests.deadline())) {
            do {
                for (String name : names(signal, requests)) {
                    Optional<Item> item = name.startsWith(ITEM)
                            ? claim(ZnodePath.child(path, name), signal, requests)
                            : Optional.empty();
                    if (item.isPresent()) {
                        return item;
                    }
                }
            } while (signal.await());
            return Optional.empty();
        } catch (Deadline.ExceededException exceeded) {
            return Optional.empty();
        }
    }

    /**
     * Lists and watches the children. Recreates the parent if it is missing, because servers delete the parent some
     * time after its last item is removed.
     */
    private List<String> names(ChangeSignal signal, Requests requests) {
        while (true) {
            Optional<Children> children = requests.ifExists(() -> client.children(path, signal.watcher(path)));
            if (children.isPresent()) {
                return SequentialNames.sorted(children.get());
            }
            requests.ensure(path);
        }
    }

    /**
     * Tries to claim an item. Returns empty if the item is already completed or another consumer has claimed it. In the
     * second case, sets a watch on that consumer's claim.
     */
    private Optional<Item> claim(String item, ChangeSignal signal, Requests requests) {
        String claim = ZnodePath.child(item, CLAIM);
        String marker = claim + "-" + client.environment().randomUuid();
        while (requests.ifExists(() -> client.get(claim, signal.watcher(claim))).isEmpty()) {
            Optional<List<Acl>> own = requests.aclIfExists(item, InheritedAcl.Use.MARKER);
            if (own.isEmpty()) {
                break;
            }
            try {
                if (createClaim(marker, claim, own.get(), requests)) {
                    long token = requests.retry(() -> client.stat(marker, null)).czxid();
                    Data work = requests.retry(() -> client.get(item, null));
                    return Optional.of(new Item(client, item, marker, work.bytes(), token));
                }
            } catch (RuntimeException failure) {
                if (Backoff.hasCode(failure, ErrorCode.NO_NODE)) {
                    break;
                }
                // Delete the claim that may have been created; otherwise it would block the item until the session
                // ends.
                Cleanup.delete(client, List.of(marker), List.of(claim));
                throw failure;
            }
        }
        return Optional.empty();
    }

    /** Creates the claim and its marker. Returns false if another consumer claimed the item first. */
    private boolean createClaim(String marker, String claim, List<Acl> own, Requests requests) {
        try {
            requests.retry(() -> client.multi(List.of(ephemeral(marker, own), ephemeral(claim, own))));
            return true;
        } catch (ClientException failure) {
            if (failure.code() != ErrorCode.NODE_EXISTS) {
                throw failure;
            }
            return failure.path().equals(marker);
        }
    }

    private static Change ephemeral(String path, List<Acl> acl) {
        return new Change.Create(path, null, CreateMode.EPHEMERAL, acl, 0);
    }

    private static boolean isAt(ClientException failure, ErrorCode code, String path) {
        return failure.code() == code && failure.path().equals(path);
    }

    /** An item that this client has claimed. One thread at a time may call {@link #done}; any thread may call {@link #close}. */
    public static final class Item implements AutoCloseable {
        private final Client client;
        private final String item;
        private final String claim;
        private final String marker;
        private final byte @Nullable [] data;
        private final long token;
        /** Set once the claim is completed, lost or released. */
        private final AtomicBoolean ended = new AtomicBoolean();
        /** The failure of an earlier call of {@link #done} whose outcome is unknown. */
        private @Nullable ClientException unresolved;

        private Item(Client client, String item, String marker, byte @Nullable [] data, long token) {
            this.client = client;
            this.item = item;
            this.claim = ZnodePath.child(item, CLAIM);
            this.marker = marker;
            this.data = data;
            this.token = token;
        }

        /** Returns the data that was passed to {@link WorkQueue#put}. */
        public byte @Nullable [] data() {
            return data;
        }

        /** Returns the fencing token, which is larger for each later consumer of the same item. */
        public long token() {
            return token;
        }

        /**
         * Completes the item and removes it from the queue.
         *
         * @return false if this consumer no longer holds the item: the session has ended, or the item was closed or completed before
         * @throws ClientException with {@link ClientException#mayHaveHappened} if the outcome is unknown. Another call
         *     may still determine the outcome
         */
        public boolean done() {
            Requests requests = Requests.of(client);
            RetryLimit limit = requests.retryLimit();
            List<Change> deletes =
                    List.of(new Change.Delete(marker), new Change.Delete(claim), new Change.Delete(item));
            while (unresolved != null || !ended.get()) {
                try {
                    requests.await(client.multi(deletes));
                    unresolved = null;
                    ended.set(true);
                    return true;
                } catch (ClientException failure) {
                    if (failure.mayHaveHappened()) {
                        unresolved = failure;
                    }
                    if (unresolved != null && isAt(failure, ErrorCode.NO_NODE, marker) && !ended.getAndSet(true)) {
                        // The marker is gone although the session is alive and has not released the claim, so an
                        // earlier attempt must have completed the item.
                        unresolved = null;
                        return true;
                    }
                    if (unresolved == null
                            && (failure.code() == ErrorCode.NO_NODE || failure.code() == ErrorCode.SESSION_EXPIRED)) {
                        close();
                        return false;
                    }
                    if (!limit.allows(failure)) {
                        throw unresolved == null ? failure : WriteAttempts.outcomeUnknown(unresolved, failure);
                    }
                }
            }
            return false;
        }

        /** Releases the item to other consumers unless it is completed. Does not block. */
        @Override
        public void close() {
            if (!ended.getAndSet(true)) {
                Cleanup.delete(client, List.of(marker), List.of(claim));
            }
        }
    }
}
