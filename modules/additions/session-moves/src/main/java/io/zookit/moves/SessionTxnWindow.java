package io.zookit.moves;

import io.zookit.model.Zxid;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Recent transactions by session, in bounded memory. Two thirds of the memory hold the newest transactions. The rest
 * is divided equally among the sessions, so that busy sessions do not evict the last writes of one that is stalled.
 *
 * <p>Not thread-safe.
 *
 * @param <T> what is retained of a transaction
 */
final class SessionTxnWindow<T> {
    private record Entry<T>(long zxid, T value, long bytes) {}

    private static final class Entries<T> {
        final List<Entry<T>> queue = new ArrayList<>(1);
        long knownAfter;
        long bytes;

        Entries(long knownAfter) {
            this.knownAfter = knownAfter;
        }
    }

    private final Map<Long, Entries<T>> sessions = new HashMap<>();
    private final long thirdBytes;
    private long bytes;
    private long bytesSinceEviction;
    private long lastEvictionZxid;

    /** The sessions without entries have had no transaction after this zxid. */
    private long knownAfter;

    SessionTxnWindow(long bytesMax, long knownAfter) {
        this.thirdBytes = bytesMax / 3;
        this.knownAfter = knownAfter;
    }

    void add(long sessionId, long zxid, T value, long valueBytes) {
        Entries<T> entries = sessions.computeIfAbsent(sessionId, _ -> new Entries<>(knownAfter));
        entries.queue.add(new Entry<>(zxid, value, valueBytes));
        entries.bytes += valueBytes;
        bytes += valueBytes;
        bytesSinceEviction += valueBytes;
        if (bytesSinceEviction > thirdBytes) {
            evictUpTo(lastEvictionZxid);
            lastEvictionZxid = zxid;
            bytesSinceEviction = 0;
        }
    }

    private void evictUpTo(long zxid) {
        long shareBytes = thirdBytes / sessions.size();
        for (Iterator<Entries<T>> all = sessions.values().iterator(); all.hasNext(); ) {
            Entries<T> entries = all.next();
            int evicted = 0;
            while (entries.bytes > shareBytes && entries.queue.get(evicted).zxid() <= zxid) {
                Entry<T> oldest = entries.queue.get(evicted++);
                entries.knownAfter = Math.max(entries.knownAfter, oldest.zxid());
                entries.bytes -= oldest.bytes();
                bytes -= oldest.bytes();
            }
            entries.queue.subList(0, evicted).clear();
            if (entries.queue.isEmpty()) {
                knownAfter = Math.max(knownAfter, entries.knownAfter);
                all.remove();
            }
        }
    }

    void remove(long sessionId) {
        Entries<T> entries = sessions.remove(sessionId);
        bytes -= entries == null ? 0 : entries.bytes;
    }

    /** Marks the transactions of all sessions up to and including a zxid as unknown. */
    void unknownUpTo(long zxid) {
        knownAfter = Math.max(knownAfter, zxid);
        sessions.values().forEach(entries -> entries.knownAfter = Math.max(entries.knownAfter, zxid));
    }

    /** Returns whether all transactions of a session after a zxid are retained. */
    boolean isCompleteAfter(long sessionId, long zxid) {
        Entries<T> entries = sessions.get(sessionId);
        return zxid >= (entries == null ? knownAfter : entries.knownAfter);
    }

    /** Returns the retained transactions of a session after a zxid, oldest first. */
    List<T> after(long sessionId, long zxid) {
        return entriesAfter(sessionId, zxid).stream().map(Entry::value).toList();
    }

    /** Returns the oldest retained transaction of a session after a zxid, or {@code null}. Takes logarithmic time. */
    @Nullable
    T next(long sessionId, long zxid) {
        List<Entry<T>> later = entriesAfter(sessionId, zxid);
        return later.isEmpty() ? null : later.get(0).value();
    }

    private List<Entry<T>> entriesAfter(long sessionId, long zxid) {
        Entries<T> entries = sessions.get(sessionId);
        List<Entry<T>> queue = entries == null ? List.of() : entries.queue;
        int first = Zxid.countUpTo(zxid, queue.size(), index -> queue.get(index).zxid());
        return queue.subList(first, queue.size());
    }

    /** Returns the estimated heap in use. */
    long bytes() {
        return bytes;
    }
}
