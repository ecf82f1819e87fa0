package io.zookit.recipes;

import io.zookit.client.Change;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.ZnodePath;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A FIFO work queue. Each item has one consumer at a time, and passes to another consumer if the first one's session
 * ends before the item is completed. An item may therefore be started more than once, but is completed at most once.
 * Thread-safe.
 *
 * <p>Reuse one instance: it lists the queue only when it has used up its last listing, so the amortized cost of a take
 * does not depend on the backlog. A consumer that keeps losing items to others pauses for up to a second between its
 * attempts.
 *
 * <p>The transaction that adds an item also creates a <em>marker</em>, an ephemeral znode with a unique name. After a
 * lost response, the marker shows whether that transaction was executed. Deleting the marker frees the one znode of a
 * quota that a consumer needs for its claim.
 */
public final class WorkQueue {
    static final String ITEM = "item-";
    private static final Logger LOG = LoggerFactory.getLogger(WorkQueue.class);
    /** No watch reports that a quota has capacity again. */
    private static final long QUOTA_RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** No event reports the end of a claim whose ACL hides it from this client. */
    private static final Duration CLAIM_RECHECK = Duration.ofSeconds(30);

    private final Client client;
    private final String path;
    private final @Nullable List<Acl> acl;
    private final ContentionBackoff wakeUpBackoff;
    private final AtomicBoolean quotaReported = new AtomicBoolean();
    private final AtomicReference<ItemListing> listing = new AtomicReference<>(ItemListing.empty());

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
        this.client = client.direct();
        this.path = path;
        this.wakeUpBackoff = new ContentionBackoff(client.environment());
    }

    /**
     * Appends an item. If this method returns, the item was stored exactly once.
     *
     * @throws ClientException if the item was not stored, or, with {@link ClientException#mayHaveHappened}, if the
     *     outcome is unknown. {@code NODE_EXISTS} means that the parent's sequence counter is lower than the numbers of
     *     its existing children, for example because the queue was copied without its counter
     */
    public void put(byte @Nullable [] data) {
        Requests.of(client).withAcl(acl).inSession(requests -> {
            put(requests, data);
            return true;
        });
    }

    private void put(Requests requests, byte @Nullable [] data) {
        // After a lost response, the marker shows whether the item was stored. The item's znode cannot show that,
        // because a consumer may already have completed and deleted it.
        String marker = ZnodePath.child(path, "put-" + client.environment().randomUuid());
        boolean markerMayExist = true;
        try {
            store(requests, marker, data);
        } catch (ClientException failure) {
            markerMayExist = failure.mayHaveHappened();
            throw failure;
        } finally {
            if (markerMayExist) {
                Cleanup.delete(requests.client(), List.of(marker));
            }
        }
    }

    private List<Change> createOperations(String marker, byte @Nullable [] data, Requests requests) {
        List<Acl> childAcl = requests.aclBelow(path, InheritedAcl.Use.ITEM);
        return List.of(
                new Change.Create(marker, null, CreateMode.EPHEMERAL, childAcl, 0),
                new Change.Create(ZnodePath.child(path, ITEM), data, CreateMode.PERSISTENT_SEQUENTIAL, childAcl, 0));
    }

    private void store(Requests requests, String marker, byte @Nullable [] data) {
        List<Change> creates = createOperations(marker, data, requests);
        WriteAttempts attempts = new WriteAttempts(requests.retryLimit());
        while (true) {
            try {
                requests.await(requests.client().multi(creates));
                return;
            } catch (ClientException failure) {
                if (isAt(failure, ErrorCode.NODE_EXISTS, marker)) {
                    // An earlier attempt stored the item.
                    return;
                } else if (failure.code() == ErrorCode.NO_NODE) {
                    requests.ensure(path);
                    creates = createOperations(marker, data, requests);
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

    /**
     * Waits for a limited time for the oldest unclaimed item and claims it. Also waits while a quota leaves no capacity
     * for the claim, and logs the first such wait.
     *
     * @return empty if no item is free at the timeout. While other consumers keep winning the free items, the call can take longer
     * @throws ClientException with {@code QUOTA_EXCEEDED} if a quota still prevents the claim at the timeout, and
     *     no older item was claimed
     */
    public Optional<Item> take(Duration patience) throws InterruptedException {
        try {
            return Requests.waiting(client, patience).withAcl(acl).inSession(this::takeInSession);
        } catch (ClientException failure) {
            Requests.throwIfInterrupt(failure);
            throw failure;
        } catch (Deadline.ExceededException exceeded) {
            return Optional.empty();
        }
    }

    private Optional<Item> takeInSession(Requests requests) throws InterruptedException {
        Client session = requests.client();
        try (ChangeSignal signal = new ChangeSignal(session, requests.deadline());
                QueueWatch watch = new QueueWatch(session, path, signal)) {
            return new Take(session, signal, watch, requests).run();
        }
    }

    /** One call of {@link #take} in one session: decides how long to wait between the attempts. */
    private final class Take {
        private final Client session;
        private final ChangeSignal signal;
        private final Requests requests;
        private final ItemSearch search;
        private final QueueWatch watch;
        private final ContentionBackoff claimBackoff = new ContentionBackoff(client.environment());
        private boolean sawOtherClaim;
        private boolean hasWaited;
        /** Whether the last attempt was for an item that the recursive watch has reported. */
        private boolean wasWoken;

        Take(Client session, ChangeSignal signal, QueueWatch watch, Requests requests) {
            this.session = session;
            this.watch = watch;
            this.signal = signal;
            this.requests = requests;
            this.search = new ItemSearch(session, path, listing, signal, requests);
        }

        Optional<Item> run() throws InterruptedException {
            if (wakeUpBackoff.hasLost() && requests.deadline().remainingNanos() > 0) {
                // This take will probably wait too, and then need not search twice.
                watch.start(requests);
            }
            while (true) {
                try {
                    long start = client.environment().nanoTime();
                    watch.clear();
                    Optional<Item> item = search.attempt();
                    if (item.isPresent()) {
                        wakeUpBackoff.won();
                    } else if (wasWoken) {
                        wakeUpBackoff.lost();
                    }
                    wasWoken = false;
                    if (item.isPresent()
                            || !awaitNextAttempt(client.environment().nanoTime() - start)) {
                        return item;
                    }
                } catch (ClientException failure) {
                    if (failure.code() != ErrorCode.QUOTA_EXCEEDED) {
                        throw failure;
                    }
                    if (!awaitQuota(failure)) {
                        return Optional.empty();
                    }
                }
            }
        }

        /** Returns false at the timeout, which does not end a take while items may be free. */
        private boolean awaitNextAttempt(long attemptNanos) throws InterruptedException {
            if (search.isContended()) {
                claimBackoff.lost();
                claimBackoff.pause(attemptNanos, Integer.MAX_VALUE, Long.MAX_VALUE);
                return true;
            }
            if (requests.deadline().remainingNanos() <= 0) {
                return false;
            }
            if (watch.isActive()) {
                return awaitFreeItem(attemptNanos);
            }
            // One-time watches need fewer requests as long as there is no sign of other consumers.
            boolean competes = hasWaited || !search.claimedItems().isEmpty();
            hasWaited = true;
            // Search again at once if the recursive watch has just been set, because it does not report earlier
            // changes, or if a claim has already ended. Otherwise wait for an event.
            return (competes && watch.start(requests)) || !watchClaims() || signal.await();
        }

        /** Waits for an item that no other consumer claims during a random pause. Returns false at the timeout. */
        private boolean awaitFreeItem(long attemptNanos) throws InterruptedException {
            Deadline recheck = new Deadline(
                    client.environment(), search.claimedItems().isEmpty() ? Deadline.NO_LIMIT : CLAIM_RECHECK);
            do {
                if (watch.needsSearch()) {
                    wakeUpBackoff.pause(
                            attemptNanos, watch.claims(), requests.deadline().remainingNanos());
                    wasWoken = watch.needsSearch();
                }
                if (wasWoken || recheck.remainingNanos() <= 0) {
                    return true;
                }
            } while (signal.await(recheck.remainingNanos()));
            return false;
        }

        /** Watches the claims of other consumers. Returns false if one has already ended. */
        private boolean watchClaims() {
            return search.claimedItems().stream()
                    .map(Claim::pathOf)
                    .allMatch(claim -> requests.ifExists(() -> session.get(claim, signal.watcher(claim)))
                            .isPresent());
        }

        /** Returns false at the timeout, or throws the refusal if no other consumer is about to free capacity. */
        private boolean awaitQuota(ClientException refusal) throws InterruptedException {
            if (!quotaReported.getAndSet(true)) {
                LOG.warn(
                        "Cannot claim an item of {}: a quota is exhausted. Waiting for other claims to end, or for a higher quota",
                        path);
            }
            sawOtherClaim |= !search.claimedItems().isEmpty();
            boolean inTime = !watchClaims() || signal.await(QUOTA_RETRY_NANOS);
            if (!inTime && !sawOtherClaim) {
                throw refusal;
            }
            return inTime;
        }
    }

    private static boolean isAt(ClientException failure, ErrorCode code, String path) {
        return failure.code() == code && failure.path().equals(path);
    }

    /** An item that this client has claimed. One thread at a time may call {@link #done}; any thread may call {@link #close}. */
    public static final class Item implements AutoCloseable {
        private final Requests requests;
        private final Claim claim;
        private final byte @Nullable [] data;
        private final long token;
        /** Set once the claim is completed, lost or released. */
        private final AtomicBoolean ended = new AtomicBoolean();
        /** The failure of an earlier call of {@link #done} whose outcome is unknown. */
        private @Nullable ClientException unresolved;

        Item(Requests requests, Claim claim, byte @Nullable [] data, long token) {
            this.requests = requests;
            this.claim = claim;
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
            RetryLimit limit = requests.retryLimit();
            while (unresolved != null || !ended.get()) {
                boolean deleted;
                try {
                    deleted = claim.deleteWithItem(requests);
                } catch (ClientException failure) {
                    if (failure.mayHaveHappened()) {
                        unresolved = failure;
                    }
                    if (unresolved == null
                            && (failure.code() == ErrorCode.NO_NODE || failure.code() == ErrorCode.SESSION_EXPIRED)) {
                        close();
                        return false;
                    }
                    if (!limit.allows(failure)) {
                        throw unresolved == null ? failure : WriteAttempts.outcomeUnknown(unresolved, failure);
                    }
                    continue;
                }
                return finish(deleted);
            }
            return false;
        }

        /** Ends this claim, and returns whether this consumer has completed the item. */
        private boolean finish(boolean deleted) {
            boolean released = ended.getAndSet(true);
            if (!released) {
                claim.forget();
            }
            if (!deleted && released && unresolved != null) {
                // Either the release or the attempt whose response was lost has deleted the claim.
                throw unresolved;
            }
            // If the claim is gone although the session is alive and has not released it, an earlier attempt succeeded.
            boolean completed = deleted || unresolved != null;
            unresolved = null;
            return completed;
        }

        /** Releases the item to other consumers unless it is completed. Does not block. */
        @Override
        public void close() {
            if (!ended.getAndSet(true)) {
                claim.release();
            }
        }
    }
}
