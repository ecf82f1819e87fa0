package io.zookit.storagehost.remote;

import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.RemoteByteStorage;
import io.zookit.spi.storage.RemoteConnection;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.remote.RetryingConnection.Call;
import io.zookit.storagehost.remote.RetryingConnection.Sleeper;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The blobs of a database, under a lease. Thread-safe: the fields change only inside a call of the connection.
 *
 * <ul>
 *   <li><b>One owner.</b> The lease is valid for its duration from <em>sending</em> a renewal. A successor takes over after it has seen
 *       one record for a quarter longer. Each uses its own monotonic clock.
 *   <li><b>Fencing.</b> Every change is conditional on the owner's latest record. A takeover or a reconnect replaces that record, so
 *       a delayed statement has then either committed, or has no effect.
 *   <li><b>Reconnects.</b> Each append commits before it returns, so at most one change has an unknown outcome. After the fence, the
 *       lengths of the blobs show whether it must be repeated. Any other difference means that the database has lost a write.
 * </ul>
 */
final class LeasedDatabase implements RemoteBlobs.Access {
    private static final Logger LOG = LoggerFactory.getLogger(LeasedDatabase.class);

    /** For how many durations of the lease a tool retries. */
    private static final int TOOL_PATIENCE = 6;

    private final String location;
    private final long leaseMillis;
    private final long owner;
    private final ServerClock clock;
    private final RetryingConnection connection;
    private final Map<String, Long> lengths = new ConcurrentHashMap<>();

    private volatile LeaseRecord lease = LeaseRecord.NONE;
    private volatile Validity validity = new Validity(0, Long.MIN_VALUE);

    /** Until when the last sight of another owner's lease shows that the database is reachable. */
    private volatile long standbyUntilMillis = Long.MIN_VALUE;

    /** Why this owner can no longer use the database. */
    private volatile @Nullable StorageException failure;

    /** The number of open storages that share the lease. */
    private int users;

    /** The connection on which the lease and the lengths were last verified. */
    private @Nullable RemoteConnection fenced;

    /** The blob whose change has an unknown outcome, with its length if it has committed. */
    private Map<String, Long> pending = Map.of();

    private boolean hasFoundLoss;

    /** The latest record that was read before the takeover. A database with an earlier one has lost commits. */
    private LeaseRecord latestSeen = LeaseRecord.NONE;

    /** @param term counts the uninterrupted periods of validity */
    private record Validity(long term, long untilMillis) {}

    /** @param owner a positive random number of at most 18 digits */
    LeasedDatabase(RemoteByteStorage database, long owner, ServerClock clock, Sleeper sleeper) {
        this.location = database.location();
        this.leaseMillis = database.leaseMillis();
        this.owner = owner;
        this.clock = clock;
        this.connection = new RetryingConnection(database, clock, sleeper);
    }

    // ---- the lease

    /** Takes the lease. A server waits for the database and for another owner. A tool only waits for an owner that has stopped renewing. */
    synchronized void acquire(boolean isServer) {
        if (users == 0) {
            connection.retryFor(isServer ? Long.MAX_VALUE : 0);
            try {
                var _ = connection.call(open -> takeOver(open, isServer));
            } catch (StorageException refused) {
                connection.disconnect();
                throw refused;
            }
            connection.retryFor(isServer ? Long.MAX_VALUE : TOOL_PATIENCE * leaseMillis);
        }
        users++;
    }

    /** The wait starts again on each connection, so that the owner can reconnect first after an outage. */
    private LeaseRecord takeOver(RemoteConnection open, boolean isServer) throws Exception {
        LeaseRecord seen = LeaseRecord.stored(open, location);
        long seenMillis = clock.monotonicMillis();
        if (seen.millis() > 0) {
            LOG.info("Waiting until another process releases its lease of {}, or stops renewing it", location);
        }
        while (true) {
            long nowMillis = clock.monotonicMillis();
            boolean isOutdated = seen.generation() < latestSeen.generation();
            latestSeen = isOutdated ? latestSeen : seen;
            long heldMillis = Math.max(seen.millis(), latestSeen.millis());
            if (seen.owner() != owner && nowMillis - seenMillis < heldMillis + heldMillis / 4) {
                standbyUntilMillis = nowMillis + leaseMillis;
                connection.pause();
            } else {
                LeaseRecord next = seen.completed(open).next(owner, leaseMillis);
                next = isOutdated ? next.withCopy(next.copy(), true) : next;
                if (open.replaceLease(seen.text(), next.text())) {
                    lease = next;
                    lengths.clear();
                    lengths.putAll(open.lengths());
                    fenced = open;
                    extend(nowMillis);
                    return next;
                }
            }
            LeaseRecord stored = LeaseRecord.stored(open, location);
            if (!stored.equals(seen)) {
                if (!isServer && stored.millis() > 0) {
                    throw new StorageException(
                            location + " is in use by a server or a tool. Stop it, and any server that waits for it",
                            null);
                }
                seen = stored;
                seenMillis = clock.monotonicMillis();
            }
        }
    }

    /** Returns whether {@link #acquire} has recently read the lease of another owner. Never blocks. */
    boolean isStandby() {
        return clock.monotonicMillis() < standbyUntilMillis;
    }

    private void extend(long sentMillis) {
        boolean hasLapsed = clock.monotonicMillis() >= validity.untilMillis();
        validity = new Validity(validity.term() + (hasLapsed ? 1 : 0), sentMillis + lease.millis());
    }

    /**
     * Returns 0 without a valid lease, and otherwise a number that changes after each lapse. Never blocks.
     *
     * @throws StorageException if the lease is lost for good
     */
    long term() {
        requireOwnership();
        Validity current = validity;
        return clock.monotonicMillis() < current.untilMillis() ? current.term() : 0;
    }

    private void requireOwnership() {
        StorageException cause = failure;
        if (cause != null) {
            throw new StorageException(String.valueOf(cause.getMessage()), cause.getCause());
        }
    }

    /** Extends the lease. A reconnect does not, so a server stops serving while a write keeps failing. */
    void renew() {
        update(next -> next);
    }

    /** Makes a complete copy the current one, in one transaction. */
    void switchTo(long copy) {
        update(next -> next.withCopy(copy, false));
    }

    private void update(UnaryOperator<LeaseRecord> edit) {
        change(open -> {
            LeaseRecord next = edit.apply(lease.next(owner, leaseMillis)).withDataOf(lengths);
            long sentMillis = clock.monotonicMillis();
            if (!open.replaceLease(lease.text(), next.text())) {
                return false;
            }
            lease = next;
            extend(sentMillis);
            return true;
        });
    }

    /** Makes running and later calls fail instead of waiting for the database. */
    void stopRetrying() {
        connection.retryFor(0);
    }

    /** Lets a successor start at once, if this is the last user. The server must have stopped serving. */
    synchronized void release() {
        if (--users > 0) {
            return;
        }
        stopRetrying();
        try {
            if (failure == null) {
                update(_ -> lease.next(owner, 0));
            }
        } catch (StorageException unreleased) {
            LOG.warn("Cannot release the lease: {}. A successor waits until it ends", unreleased.getMessage());
        } finally {
            connection.disconnect();
        }
    }

    // ---- the blobs

    LeaseRecord lease() {
        return lease;
    }

    /** Needs no I/O, because only the owner changes the blobs. */
    @Override
    public Map<String, Long> lengths(boolean isListing) {
        return lengths;
    }

    /** Returns a number that no copy has. */
    long unusedCopy() {
        return Math.max(lease.copy(), LeaseRecord.newestCopy(lengths)) + 1;
    }

    @Override
    public byte[] read(String blob, long offset) {
        return connection.call(open -> fence(open).read(blob, offset));
    }

    @Override
    public void append(String blob, long offset, byte[] bytes) {
        resize(blob, offset + bytes.length, open -> open.append(lease.text(), blob, offset, bytes));
    }

    @Override
    public void truncate(String blob, long length) {
        resize(blob, length, open -> open.truncate(lease.text(), blob, length));
    }

    private void resize(String blob, long length, Call<Boolean> statement) {
        change(open -> {
            pending = Map.of(blob, length);
            if (lengths.getOrDefault(blob, 0L) != length && !statement.on(open)) {
                return false;
            }
            resolvePending(pending);
            return true;
        });
    }

    /** Records the pending change if the given lengths show it. */
    private void resolvePending(Map<String, Long> stored) {
        pending.forEach((blob, length) -> {
            if (stored.getOrDefault(blob, 0L).equals(length)) {
                lengths.compute(blob, (_, _) -> length == 0 ? null : length);
            }
        });
        pending = Map.of();
    }

    /** Repeats a statement until it returns true. If that fails, its outcome is unknown, so no other change may follow. */
    private void change(Call<Boolean> statement) {
        try {
            var _ = connection.call(open -> {
                while (!statement.on(fence(open))) {
                    fenced = null;
                }
                return true;
            });
        } catch (StorageException fatal) {
            failure = fatal;
            throw fatal;
        }
    }

    // ---- reconnects

    /** Before the first use of a connection, raises the generation, and verifies that the database has every acknowledged write. */
    @SuppressWarnings("ReferenceEquality") // A connection has no other identity.
    private RemoteConnection fence(RemoteConnection open) throws Exception {
        requireOwnership();
        while (open != fenced) {
            LeaseRecord stored = LeaseRecord.stored(open, location);
            if (stored.owner() != owner && stored.generation() > lease.generation() && !hasFoundLoss) {
                throw new StorageException("another server or a tool has taken over " + location, null);
            }
            // A successor would have a later generation, so the database has returned to an earlier state.
            if (stored.owner() != owner || stored.copy() < lease.copy()) {
                foundLoss();
            }
            long generation = Math.max(stored.generation(), lease.generation()) + 1;
            long copy = stored.completed(open).copy();
            long millis = Math.max(stored.millis(), leaseMillis);
            boolean isMarked = stored.hasLostWrites() || hasFoundLoss;
            LeaseRecord next = new LeaseRecord(owner, generation, millis, stored.hasData(), copy, isMarked);
            if (open.replaceLease(stored.text(), next.text())) {
                lease = next;
                verify(open);
            }
        }
        return open;
    }

    private void verify(RemoteConnection open) throws Exception {
        if (hasFoundLoss) {
            throw new StorageException(
                    location + " has lost acknowledged writes. Accept that with zkTool.sh salvage CONFIG", null);
        }
        Map<String, Long> stored = open.lengths();
        resolvePending(stored);
        if (withoutSetAside(stored).equals(withoutSetAside(lengths))) {
            fenced = open;
        } else {
            foundLoss();
        }
    }

    /** A tool may delete the copies that are set aside at any time. */
    private Map<String, Long> withoutSetAside(Map<String, Long> all) {
        Map<String, Long> rest = new HashMap<>(all);
        rest.keySet().removeIf(blob -> LeaseRecord.copyOf(blob) < lease.copy());
        return rest;
    }

    /** Stops the serving at once. The failure follows when the mark is stored. */
    private void foundLoss() {
        hasFoundLoss = true;
        validity = new Validity(validity.term(), Long.MIN_VALUE);
    }
}
