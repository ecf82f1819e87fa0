package io.zookit.auth.jwt;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The keys in use. A key is withdrawn only when the key sets of a whole period have lacked it, because a single set may
 * come from a stale replica or cache. Thread-safe; reads take no lock.
 */
final class KeyCache {
    /** A key from its publication to its withdrawal. A key that is published again gets a new entry. */
    static final class Entry {
        private final SigningKey key;
        private volatile boolean withdrawn;

        private Entry(SigningKey key) {
            this.key = key;
        }

        SigningKey key() {
            return key;
        }

        boolean isWithdrawn() {
            return withdrawn;
        }
    }

    private final long withdrawalMillis;

    /** The time of the first of the consecutive sets that lack a key, by fingerprint. */
    private final Map<String, Long> missingSinceMillis = new HashMap<>();

    private volatile Map<String, Entry> byFingerprint = Map.of();

    /** Several keys may have the same id (RFC 7517, section 4.5). */
    private volatile Map<String, List<Entry>> byId = Map.of();

    KeyCache(long withdrawalMillis) {
        this.withdrawalMillis = withdrawalMillis;
    }

    /** Applies a key set that was read at a monotonic time. */
    synchronized void update(List<SigningKey> published, long nowMillis) {
        Map<String, Entry> next = new LinkedHashMap<>();
        for (SigningKey key : published) {
            next.put(key.fingerprint(), byFingerprint.getOrDefault(key.fingerprint(), new Entry(key)));
            missingSinceMillis.remove(key.fingerprint());
        }
        byFingerprint.forEach((fingerprint, entry) -> {
            if (next.containsKey(fingerprint)) {
                return;
            }
            if (nowMillis - missingSinceMillis.computeIfAbsent(fingerprint, first -> nowMillis) < withdrawalMillis) {
                next.put(fingerprint, entry);
            } else {
                missingSinceMillis.remove(fingerprint);
            }
        });
        Map<String, Entry> previous = byFingerprint;
        byId = next.values().stream().collect(Collectors.groupingBy(entry -> entry.key.id()));
        byFingerprint = next;
        // Last, so that a withdrawn entry never appears to be published again.
        previous.forEach((fingerprint, entry) -> entry.withdrawn = !next.containsKey(fingerprint));
    }

    List<Entry> withId(String id) {
        return byId.getOrDefault(id, List.of());
    }

    /** Returns whether the key of a withdrawn entry is in use again. */
    boolean isPublishedAgain(Entry entry) {
        return entry.withdrawn && byFingerprint.containsKey(entry.key.fingerprint());
    }

    List<String> ids() {
        return byId.keySet().stream().sorted().toList();
    }

    int size() {
        return byFingerprint.size();
    }
}
