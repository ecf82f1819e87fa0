package io.zookit.storagehost.framed;

import io.zookit.model.Zxid;
import io.zookit.spi.storage.TransactionLog;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;

/** The durable segments of a {@link FramedLog}, which is their only writer. Any thread may read. */
final class LogIndex {
    private final NavigableMap<Long, LogSegment> segments = new ConcurrentSkipListMap<>();
    private final AtomicInteger removals = new AtomicInteger();
    private final Set<LogSegment> damaged = ConcurrentHashMap.newKeySet();
    private volatile long lastZxid;

    /** Returns all segments by their first zxid, including a new one whose records are not yet visible. */
    NavigableMap<Long, LogSegment> all() {
        return segments;
    }

    /** Returns the segments with visible records. */
    NavigableMap<Long, LogSegment> visible() {
        return segments.headMap(lastZxid, true);
    }

    Optional<LogSegment> first() {
        return Optional.ofNullable(visible().firstEntry()).map(Map.Entry::getValue);
    }

    Optional<LogSegment> after(LogSegment segment) {
        return Optional.ofNullable(visible().higherEntry(segment.firstZxid())).map(Map.Entry::getValue);
    }

    /** Returns the segment with the oldest record after a zxid. */
    Optional<LogSegment> following(long zxid) {
        Map.Entry<Long, LogSegment> containing = visible().floorEntry(zxid);
        if (containing == null) {
            return first();
        }
        return after(containing.getValue())
                .filter(next -> next.previousZxid() <= zxid)
                .or(() -> Optional.of(containing.getValue()));
    }

    long lastZxid() {
        return lastZxid;
    }

    void lastZxid(long zxid) {
        lastZxid = zxid;
    }

    /** Removes a segment, before its blob is deleted. */
    void remove(LogSegment segment) {
        segments.remove(segment.firstZxid());
        damaged.remove(segment);
        removing();
    }

    /** Runs a purge or truncation, one at a time. */
    synchronized void exclusively(Runnable removal) {
        removal.run();
    }

    /** Makes the readers find their position again. Called before records are removed, and after a truncation. */
    void removing() {
        removals.incrementAndGet();
    }

    /** Returns a number that {@link #removing} changes. */
    int removals() {
        return removals.get();
    }

    /** Returns whether a removal can explain a failed read. Waits for one that is in progress. */
    synchronized boolean hasRemovedSince(int earlierRemovals) {
        return removals.get() != earlierRemovals;
    }

    void markDamaged(LogSegment segment) {
        damaged.add(segment);
    }

    /** See {@link TransactionLog#unbrokenFrom}. */
    long unbrokenFrom() {
        long last = lastZxid;
        long from = last;
        LogSegment later = null;
        for (LogSegment segment : segments.headMap(last, true).descendingMap().values()) {
            if (damaged.contains(segment) || (later != null && !continues(segment, later))) {
                break;
            }
            from = segment.firstZxid();
            later = segment;
        }
        return from;
    }

    private static boolean continues(LogSegment segment, LogSegment later) {
        return Zxid.follows(later.firstZxid(), later.previousZxid())
                && Zxid.epoch(later.previousZxid()) == Zxid.epoch(segment.firstZxid());
    }
}
