package io.zookit.integrity;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.ValueStore;
import io.zookit.wire.CommitMark;
import io.zookit.wire.MemberRecordStore;
import io.zookit.wire.StoredValue;
import io.zookit.wire.Unsynced;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a running server's values in memory too, so that it does not depend on their files and can rewrite a damaged one.
 * Writes the membership twice. Thread-safe, also for several writers.
 *
 * <p>A full disk must not stop reads. If a restart can do without the newest state of a value, a failed write therefore
 * leaves it in memory for {@link #retryFailedWrites}.
 */
final class CachedValues implements ValueStore {
    /** The values that may be outdated on disk, besides a commit floor above 0. {@link PositionRecorder} has its own rule. */
    private static final Set<String> DEFERRABLE = Set.of(
            StoredValue.EPOCH_IDS.key(),
            StoredValue.MEMBERSHIP_SETTLED.key(),
            StoredValue.CLIENT_DEMAND.key(),
            StoredValue.VOTER_LIMITS.key());

    private final ValueStore stored;
    private final Map<String, byte[]> cache = new ConcurrentSkipListMap<>();

    /** Fair, so that background writes cannot keep an election from saving its epoch. */
    private final Lock writeLock = new ReentrantLock(true);

    /** The values that were corrupt at startup, and that the server does not need. They count as absent. */
    private final Set<String> ignored;

    /** The values whose last write has failed. Guarded by {@link #writeLock}. */
    private final Map<String, byte[]> unsaved = new TreeMap<>();

    private final LongConsumer onOrigin;
    private final Consumer<StorageException> onDeferred;

    /**
     * @param onOrigin stores the origin before each write of the commit floor. If it fails, both writes are repeated
     * @param onDeferred receives the failure of a write that will be retried
     */
    CachedValues(ValueStore stored, Set<String> ignored, LongConsumer onOrigin, Consumer<StorageException> onDeferred) {
        this.stored = stored;
        this.ignored = ignored;
        this.onOrigin = onOrigin;
        this.onDeferred = onDeferred;
    }

    @Override
    public byte @Nullable [] get(String name) {
        byte[] value = ignored.contains(name) ? cache.get(name) : cache.computeIfAbsent(name, stored::get);
        return value == null ? null : value.clone();
    }

    /** Returns the reader and writer of the member's values. */
    MemberRecordStore record() {
        return new MemberRecordStore(this::get, this::put, malformed -> {});
    }

    /** Returns the sync mark as it was last read or written. Never waits for the disk. */
    Unsynced unsynced() {
        return cache.containsKey(StoredValue.UNSYNCED.key()) ? record().unsynced() : Unsynced.NO;
    }

    /** Returns the names of the values that have been read or written. */
    Set<String> cachedNames() {
        return Set.copyOf(cache.keySet());
    }

    /** Sets a value in memory. {@link #rewriteDamaged} stores it. */
    void assume(String name, String text) {
        cache.put(name, text.getBytes(UTF_8));
    }

    @Override
    public void put(String name, byte[] value) {
        writeLock.lock();
        try {
            unsaved.remove(name);
            boolean isDeferrable = DEFERRABLE.contains(name);
            boolean isCommitFloor = name.equals(StoredValue.COMMITTED.key());
            if (isCommitFloor) {
                CommitMark mark = CommitMark.parse(new String(value, UTF_8)).orElse(CommitMark.NONE);
                try {
                    onOrigin.accept(mark.origin());
                } catch (StorageException failure) {
                    unsaved.put(name, value.clone());
                    onDeferred.accept(failure);
                }
                // A floor of 0 precedes the removal of the history.
                isDeferrable = mark.floor() != 0;
            }
            try {
                stored.put(name, value);
            } catch (StorageException failure) {
                // No retry heals a corrupt store. A member stops instead, and is repaired at its next startup.
                if (!isDeferrable || (isCommitFloor && failure.isDamage())) {
                    throw failure;
                }
                unsaved.put(name, value.clone());
                onDeferred.accept(failure);
            }
            cache.put(name, value.clone());
            if (name.equals(StoredValue.MEMBERSHIP.key())) {
                put(StoredValue.MEMBERSHIP_COPY.key(), value);
            }
        } finally {
            writeLock.unlock();
        }
    }

    /** Repeats the writes that have failed, and returns whether all values are stored now. */
    boolean retryFailedWrites() {
        writeLock.lock();
        try {
            new TreeMap<>(unsaved).forEach(this::put);
            return unsaved.isEmpty();
        } finally {
            writeLock.unlock();
        }
    }

    /** Writes each value again whose stored form is missing, corrupt or outdated, and returns their names. */
    List<String> rewriteDamaged() {
        List<String> rewritten = new ArrayList<>();
        writeLock.lock();
        try {
            cache.forEach((name, value) -> {
                if (!unsaved.containsKey(name) && !Arrays.equals(value, StoredValues.ifIntact(stored, name))) {
                    stored.put(name, value);
                    rewritten.add(name);
                }
            });
        } finally {
            writeLock.unlock();
        }
        return rewritten;
    }
}
