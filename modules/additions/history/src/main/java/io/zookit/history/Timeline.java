package io.zookit.history;

import io.zookit.model.Txn;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.HistoryException;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.StorageException;
import io.zookit.wire.LoggedTxn;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reconstructs past states of the znode tree from the snapshots and the transaction log, and determines the zxids for
 * which that is possible. These zxids form one or more contiguous ranges, called <em>spans</em>. There is more than one
 * if the log has a gap, because the server received a snapshot from its leader, lost a file, or cannot decode old records.
 */
final class Timeline {
    private static final int CANDIDATES_MAX = 10;

    /**
     * A range of zxids whose transactions are all in the log.
     *
     * @param bases the zxids of the snapshots within the range; 0 may denote the empty tree
     */
    record Span(NavigableSet<Long> bases, long last) {
        long first() {
            return bases.first();
        }
    }

    /**
     * A loaded snapshot. The state is exact once the log has been replayed up to {@link #exactZxid}.
     *
     * @param isEndRecorded false if that zxid comes only from the stats, where a later setACL or deletion may have left no trace
     */
    record Base<T>(long zxid, long exactZxid, boolean isEndRecorded, T sink) {}

    private final SnapshotStore snapshots;
    private final NavigableSet<Long> snapshotZxids;
    private final ArchivedLog log;
    private final QueryLimits limits;
    private final List<Span> spans = new ArrayList<>();
    private final Map<Long, Long> newestZxids = new HashMap<>();
    private final Set<String> warnings = new LinkedHashSet<>();

    /**
     * Computes the spans.
     *
     * @param snapshotZxids the zxids of the snapshots. The caller must list the snapshots first and the log files afterwards,
     *     so that no snapshot is newer than the end of the log
     */
    Timeline(SnapshotStore snapshots, NavigableSet<Long> snapshotZxids, ArchivedLog log, QueryLimits limits) {
        this.snapshots = snapshots;
        this.snapshotZxids = snapshotZxids;
        this.log = log;
        this.limits = limits;
        warnings.addAll(log.warnings());
        NavigableSet<Long> bases = new TreeSet<>(snapshotZxids);
        if (beginsWithEmptyTree()) {
            bases.add(0L);
        } else if (bases.size() > 1) {
            // A snapshot at zxid 0 is no base for a log that starts later.
            bases.remove(0L);
        }
        // Each span starts at the oldest remaining base, and takes all bases that the log reaches from there.
        while (!bases.isEmpty()) {
            long last = lastReachableZxid(bases.first());
            NavigableSet<Long> within = bases.headSet(last, true);
            spans.add(new Span(new TreeSet<>(within), last));
            within.clear();
        }
        // Otherwise an earlier state would pass for the current one.
        log.requireDecodableAfter(spans.isEmpty() ? 0 : lastZxid());
        if (spans.isEmpty()) {
            throw new HistoryException(
                    HistoryException.Reason.NOT_FOUND,
                    "There is no history: no snapshot exists, and the log does not begin with the first transaction.");
        }
    }

    /**
     * Returns whether the log starts from the empty tree. The first zxid does not prove this, because a purged log may
     * also begin with the first transaction of an epoch. If that transaction creates a session, the tree digest logged
     * with it shows whether the tree was empty.
     */
    private boolean beginsWithEmptyTree() {
        if (log.runs().isEmpty()) {
            return snapshotZxids.isEmpty();
        }
        SegmentSummary.Run run = log.runs().get(0);
        Long older = snapshotZxids.lower(run.first());
        if (!Zxid.follows(run.first(), 0) || run.previous() != 0 || (older != null && older != 0)) {
            return false;
        }
        if (older != null || snapshotZxids.isEmpty()) {
            return true;
        }
        LoggedTxn first = log.firstAfter(0);
        LoggedTxn.Digest digest = first == null ? null : first.digest();
        if (first != null && digest != null && first.txn() instanceof Txn.CreateSession) {
            return digest.value() == LoggedTxn.Digest.OF_EMPTY_TREE;
        }
        return Zxid.epoch(run.first()) <= 1;
    }

    /** Returns the last zxid that can be reached by replaying the log from a snapshot without a gap. */
    private long lastReachableZxid(long base) {
        long last = base;
        for (SegmentSummary.Run run : log.runs()) {
            if (run.last() <= last) {
                continue;
            }
            // The zxids do not show whether the log has all transactions of an epoch. If a snapshot lies between two
            // epochs, assume a gap, because the snapshot may contain transactions that the log lacks.
            Long snapshot = snapshotZxids.higher(last);
            boolean continuesInNextEpoch = Zxid.follows(run.first(), last)
                    && run.previous() <= last
                    && (snapshot == null || snapshot >= run.first());
            if (run.first() > last + 1 && !continuesInNextEpoch) {
                break;
            }
            last = run.last();
        }
        return last;
    }

    ArchivedLog log() {
        return log;
    }

    List<Span> spans() {
        return spans;
    }

    long lastZxid() {
        return spans.getLast().last();
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }

    /**
     * Passes the records of a scope to a sink, and returns it. They yield the exact state at {@code zxid}, and continue up to {@code lastZxid}.
     *
     * @param sinks creates a sink for each snapshot that is tried
     */
    <T extends StateSink> T replay(Scope scope, long zxid, long lastZxid, Supplier<T> sinks) {
        Span span = spanOf(zxid);
        Base<T> base = span == null ? null : newestBase(span, scope, zxid, sinks);
        if (base == null) {
            throw unreachable("zxid " + Zxid.text(zxid));
        }
        log.replay(scope, base.zxid(), lastZxid, base.sink()::transaction);
        return base.sink();
    }

    /** Fails if transactions between two zxids are missing. */
    void requireUnbroken(long first, long last) {
        for (int i = 1; i < spans.size(); i++) {
            if (spans.get(i - 1).last() < last && spans.get(i).first() >= first && hasGapBefore(i)) {
                throw new HistoryException(
                        HistoryException.Reason.NOT_FOUND,
                        "This server's log holds only a part of the deletion. Use another member. " + range());
            }
        }
    }

    /**
     * Returns the span that contains a zxid, or {@code null}. If no transaction is missing between two adjacent spans,
     * the zxids between them belong to the earlier span.
     */
    private @Nullable Span spanOf(long zxid) {
        for (int i = spans.size() - 1; i >= 0; i--) {
            Span span = spans.get(i);
            if (zxid >= span.first()) {
                return (zxid <= span.last() || (i + 1 < spans.size() && !hasGapBefore(i + 1))) ? span : null;
            }
        }
        return null;
    }

    /** Loads the newest readable snapshot that yields the exact state at a zxid. */
    <T extends StateSink> @Nullable Base<T> newestBase(Span span, Scope scope, long zxid, Supplier<T> sinks) {
        NavigableSet<Long> candidates = span.bases().headSet(zxid, true);
        boolean isNewestDoubtful = false;
        for (long candidate : candidates.descendingSet()) {
            Base<T> base = load(candidate, scope, sinks.get());
            if (base != null && base.exactZxid() <= zxid) {
                // An older snapshot was complete before the newest one began.
                if (base.isEndRecorded() || candidate < candidates.last() || candidates.size() == 1) {
                    return base;
                }
                isNewestDoubtful = true;
            }
        }
        return isNewestDoubtful ? load(candidates.last(), scope, sinks.get()) : null;
    }

    /** Loads the oldest readable snapshot of a span. */
    <T extends StateSink> @Nullable Base<T> oldestBase(Span span, Scope scope, Supplier<T> sinks) {
        for (long candidate : span.bases()) {
            Base<T> base = load(candidate, scope, sinks.get());
            if (base != null) {
                return base;
            }
        }
        return null;
    }

    private <T extends StateSink> @Nullable Base<T> load(long zxid, Scope scope, T sink) {
        SnapshotFilter filter = new SnapshotFilter(scope, sink, limits.checkpoint());
        try {
            if (snapshotZxids.contains(zxid)) {
                snapshots.read(zxid, filter);
            } else {
                filter.loadEmptyTree();
            }
        } catch (StorageException unreadable) {
            if (!snapshots.zxids().contains(zxid)) {
                throw new ArchivedLog.ChangedException(zxid);
            }
            warnings.add("Skipped a snapshot: " + unreadable.getMessage());
            return null;
        }
        newestZxids.put(zxid, filter.newestZxid());
        return new Base<>(zxid, Math.max(zxid, filter.newestZxid()), filter.isEndRecorded(), sink);
    }

    /**
     * Returns the zxid of the newest transaction whose effects a snapshot may contain, or {@code null} if the snapshot
     * is unreadable.
     */
    private @Nullable Long newestZxidIn(long snapshot) {
        if (!newestZxids.containsKey(snapshot)) {
            Scope root = new Scope("/", false, false);
            load(snapshot, root, new DeletionTraces(root));
        }
        return newestZxids.get(snapshot);
    }

    /**
     * Returns whether transactions are missing before a span. If the span starts with a snapshot whose zxid is the
     * start of an epoch (counter 0), there is a gap only if that snapshot is unreadable or contains changes newer than
     * the previous span.
     */
    boolean hasGapBefore(int span) {
        long base = spans.get(span).first();
        Long newest = Zxid.counter(base) == 0 ? newestZxidIn(base) : null;
        return newest == null || newest > spans.get(span - 1).last();
    }

    /** Returns the span's first zxid at which the tree can be reconstructed exactly, or -1 if there is none. */
    private long firstExactZxid(Span span) {
        for (long base : span.bases()) {
            Long newest = newestZxidIn(base);
            if (newest != null && newest <= span.last()) {
                return Math.max(base, newest);
            }
        }
        return -1;
    }

    /**
     * Returns the zxids at which the tree can be reconstructed exactly: the usable spans, and the gaps between them.
     */
    HistoryRange range() {
        long from = -1;
        long to = -1;
        List<HistoryRange.Gap> gaps = new ArrayList<>();
        for (int i = 0; i < spans.size(); i++) {
            long first = firstExactZxid(spans.get(i));
            if (first < 0) {
                continue;
            }
            if (from < 0) {
                from = first;
            } else if (to != spans.get(i - 1).last() || first != spans.get(i).first() || hasGapBefore(i)) {
                // The previous span is unusable, this one is inexact at its start, or transactions are missing.
                gaps.add(new HistoryRange.Gap(to, first));
            }
            to = spans.get(i).last();
        }
        if (from < 0) {
            throw new HistoryException(
                    HistoryException.Reason.NOT_FOUND,
                    "There is no history: no snapshot is usable. " + String.join(" ", warnings));
        }
        long toTime = to == lastLoggedZxid() ? log.lastTime() : timeAfter(to);
        return new HistoryRange(from, Math.min(timeAfter(from), toTime), to, toTime, gaps);
    }

    /** Returns whether the log contains a transaction. */
    boolean isLogged(long zxid) {
        return log.runs().stream().anyMatch(run -> run.first() <= zxid && zxid <= run.last());
    }

    private long lastLoggedZxid() {
        return log.runs().isEmpty() ? -1 : log.runs().getLast().last();
    }

    /** Returns the time of the next transaction, or of the snapshot if none follows. */
    private long timeAfter(long zxid) {
        LoggedTxn next = log.firstAfter(zxid);
        if (next != null) {
            return next.header().timeMillis();
        }
        return zxid == lastLoggedZxid() ? log.lastTime() : snapshots.completedMillis(zxid);
    }

    /**
     * Converts a moment to a zxid. For a time, returns the zxid just before the first transaction with a later timestamp. The state at
     * that zxid need not be available.
     *
     * @throws HistoryException if the log passes that time more than once
     */
    long boundOf(Moment moment) {
        if (!moment.isTime()) {
            return moment.value();
        }
        List<Long> candidates = log.crossings(moment.value(), lastZxid(), CANDIDATES_MAX + 1);
        if (candidates.size() > 1) {
            throw new HistoryException(
                    HistoryException.Reason.INVALID,
                    moment + " is ambiguous, because a leader's clock was wrong. The log reaches that time "
                            + candidates.stream()
                                    .limit(CANDIDATES_MAX)
                                    .map(this::describe)
                                    .collect(Collectors.joining(", and "))
                            + (candidates.size() > CANDIDATES_MAX ? ", and later again" : "")
                            + ". Specify a zxid instead.");
        }
        return candidates.get(0);
    }

    private String describe(long candidate) {
        LoggedTxn next = log.firstAfter(candidate);
        return "after " + Zxid.text(candidate)
                + (next == null
                        ? " (the end)"
                        : " (next transaction at "
                                + Instant.ofEpochMilli(next.header().timeMillis()) + ")");
    }

    /** Returns the zxid of the state at a moment. */
    long zxidOf(Moment moment) {
        long zxid = boundOf(moment);
        boolean available;
        if (moment.isTime()) {
            available = !mayFallIntoGap(moment.value(), zxid) && spanOf(zxid) != null;
        } else {
            // A zxid between two epochs, or below the first one, is a mistake rather than the state before it.
            available = isLogged(zxid) || isLogged(zxid + 1) || snapshotZxids.contains(zxid);
        }
        if (!available) {
            throw unreachable(moment.toString());
        }
        return zxid;
    }

    /**
     * Returns whether a time, which {@link #boundOf} has converted to the given zxid, may precede its span. The time of
     * the snapshot at the start of a span is unknown, so only the span's first logged transaction can rule that out.
     */
    private boolean mayFallIntoGap(long timeMillis, long zxid) {
        for (int i = 0; i < spans.size(); i++) {
            long first = spans.get(i).first();
            boolean precedesLog = zxid >= first && !isLoggedSince(first, zxid) && timeMillis < timeAfter(first);
            if (precedesLog && (i == 0 || hasGapBefore(i))) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the log has a transaction from a span's base up to a zxid. For base 0, only that zxid counts. */
    private boolean isLoggedSince(long base, long zxid) {
        return base == 0
                ? isLogged(zxid)
                : log.runs().stream().anyMatch(run -> run.first() <= zxid && run.last() >= base);
    }

    private HistoryException unreachable(String moment) {
        return new HistoryException(
                HistoryException.Reason.NOT_FOUND,
                ("The state at " + moment + " is not available. " + range() + " " + String.join(" ", warnings))
                        .strip());
    }
}
