package io.zookit.integrity;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.zookit.spi.storage.ValueStore;
import io.zookit.wire.CommitMark;
import io.zookit.wire.StoredValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a running server's values in memory too, so that it does not depend on their files and can rewrite a damaged one.
 * Writes the membership twice. Thread-safe, also for several writers.
 */
final class CachedValues implements ValueStore {
    private final ValueStore stored;
    private final Map<String, byte[]> cache = new ConcurrentSkipListMap<>();

    /** Fair, so that background writes cannot keep an election from saving its epoch. */
    private final Lock writing = new ReentrantLock(true);

    /** The values that were corrupt at startup, and that the server does not need. They count as absent. */
    private final Set<String> ignored;

    private final LongConsumer onOrigin;

    /** @param onOrigin receives the origin before each write of the commit floor */
    CachedValues(ValueStore stored, Set<String> ignored, LongConsumer onOrigin) {
        this.stored = stored;
        this.ignored = ignored;
        this.onOrigin = onOrigin;
    }

    @Override
    public byte @Nullable [] get(String name) {
        if (isWrittenByThePlugin(name)) {
            return stored.get(name);
        }
        byte[] value = ignored.contains(name) ? cache.get(name) : cache.computeIfAbsent(name, stored::get);
        return value == null ? null : value.clone();
    }

    /** A copy of such a value would become outdated, and would then be written back as a repair. */
    private static boolean isWrittenByThePlugin(String name) {
        return name.equals(StoredValue.SNAPSHOT_FORMAT_KEY);
    }

    String text(String name) {
        byte[] value = get(name);
        return value == null ? "" : new String(value, UTF_8).strip();
    }

    /** Returns a value that has been read or written before, or an empty string. Never waits for the disk. */
    String cachedText(String name) {
        return cache.containsKey(name) ? text(name) : "";
    }

    /** Returns whether the member has no sync mark. */
    boolean isSynced() {
        String mark = cachedText(StoredValue.UNSYNCED.key());
        return mark.isEmpty() || mark.equals(StoredValues.SYNCED);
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
        writing.lock();
        try {
            if (name.equals(StoredValue.COMMITTED.key())) {
                onOrigin.accept(CommitMark.parse(new String(value, UTF_8))
                        .orElse(CommitMark.NONE)
                        .origin());
            }
            stored.put(name, value);
            if (!isWrittenByThePlugin(name)) {
                cache.put(name, value.clone());
            }
            if (name.equals(StoredValue.MEMBERSHIP.key())) {
                put(StoredValue.MEMBERSHIP_COPY.key(), value);
            }
        } finally {
            writing.unlock();
        }
    }

    /** Writes each value again whose stored form is missing, corrupt or outdated, and returns their names. */
    List<String> rewriteDamaged() {
        List<String> rewritten = new ArrayList<>();
        writing.lock();
        try {
            cache.forEach((name, value) -> {
                if (!Arrays.equals(value, StoredValues.ifIntact(stored, name))) {
                    stored.put(name, value);
                    rewritten.add(name);
                }
            });
        } finally {
            writing.unlock();
        }
        return rewritten;
    }
}
