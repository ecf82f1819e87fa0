package io.zookit.history;

import io.zookit.model.Zxid;
import io.zookit.spi.storage.HistoryException;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.StorageArchive;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Queries past states and changes of znodes, using the snapshots and transaction logs of one server. An instance lists
 * these files at its first query, and lists them again only if one of them is purged. Memory depends on the size of the
 * queried subtree, not on the length of the log. Not thread-safe.
 *
 * <p>Queries throw {@link HistoryException}, or {@link io.zookit.spi.storage.StorageException} if a file cannot be read.
 */
public final class History {
    /** The default for the longest pause between two deletes that {@link #lastDeletion} treats as one deletion. */
    public static final long PAUSE_MILLIS = 10_000;

    private static final int ATTEMPTS_MAX = 5;
    private static final int POLLS_MAX = 8;
    private static final long POLL_MILLIS = 250;

    /** Receives changes in zxid order. */
    public interface Listener {
        /** Receives a change. */
        void change(ZnodeChange change);

        /** Reports that the changes between two zxids are not in the log. */
        default void gap(long afterZxid, long untilZxid) {}
    }

    private final StorageArchive archive;
    private final @Nullable IndexDirectory indexes;
    private final long committedZxid;
    private final QueryLimits limits;
    private @Nullable Timeline timeline;

    /**
     * Creates the object without accessing the disk.
     *
     * @param indexes {@code null} to scan the log
     * @param committedZxid later transactions are ignored; {@link Long#MAX_VALUE} if it is unknown
     */
    public History(StorageArchive archive, @Nullable IndexDirectory indexes, long committedZxid, QueryLimits limits) {
        this.archive = archive;
        this.indexes = indexes;
        this.committedZxid = committedZxid;
        this.limits = limits;
    }

    /** Returns the range of zxids and times that the history covers. */
    public HistoryRange range() {
        return query(Timeline::range);
    }

    /** Returns whether the log contains a zxid, or the range of the history includes a time. */
    public boolean contains(Moment moment) {
        if (!moment.isTime()) {
            return query(current -> current.isLogged(moment.value()));
        }
        HistoryRange range = range();
        return range.fromTime() <= moment.value() && moment.value() <= range.toTime();
    }

    /**
     * Waits briefly until the log has the changes that a running server has applied. A member applies what a quorum has
     * logged, so its own log lags if its disk is stalled. A copy of the files lags too.
     *
     * @param until the last moment that the caller needs; {@code null} for the present
     * @param lastChangeZxid returns a zxid after which the znodes of interest have not changed; called only if the log lags
     * @return a sentence about the missing changes, or empty if there are none
     */
    public Optional<String> awaitLog(@Nullable Moment until, long appliedZxid, LongSupplier lastChangeZxid) {
        if (reaches(until, appliedZxid)) {
            return Optional.empty();
        }
        long needed = Math.min(appliedZxid, lastChangeZxid.getAsLong());
        for (int polls = 0; !reaches(until, needed); polls++) {
            if (polls == POLLS_MAX) {
                return Optional.of(
                        "This history ends at zxid " + Zxid.text(query(Timeline::lastZxid))
                                + " and lacks newer changes: the member's disk is stalled, the member is out of date, or the files are a copy. Use another member.");
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
            timeline = null;
        }
        return Optional.empty();
    }

    private boolean reaches(@Nullable Moment until, long zxid) {
        return query(current -> current.lastZxid() >= zxid
                || (until != null
                        && until.value() <= (until.isTime() ? current.log().lastTime() - 1 : current.lastZxid())));
    }

    /** Returns a message for each corrupt file that the queries have skipped. */
    public List<String> warnings() {
        return timeline == null ? List.of() : timeline.warnings();
    }

    /**
     * Reports the changes of a znode or subtree.
     *
     * @param since the first moment to report, inclusive; {@code null} for the oldest
     * @param until the last moment to report, inclusive; {@code null} for the newest
     */
    public void changes(
            String path, boolean recursive, @Nullable Moment since, @Nullable Moment until, Listener listener) {
        Scope scope = new Scope(path, recursive, false);
        Progress progress = new Progress(listener);
        query(current -> {
            long after = since == null ? -1 : current.boundOf(since.previous());
            long last = until == null ? Long.MAX_VALUE : current.boundOf(until);
            progress.replay(current, scope, after, last);
            return progress;
        });
    }

    /** The position of a {@link #changes} query, from which it resumes after a purge. */
    private static final class Progress {
        private final Listener listener;
        private long doneZxid = -1;

        Progress(Listener listener) {
            this.listener = listener;
        }

        void replay(Timeline timeline, Scope scope, long after, long last) {
            List<Timeline.Span> spans = timeline.spans();
            for (int i = 0; i < spans.size() && spans.get(i).first() <= last; i++) {
                Timeline.Span span = spans.get(i);
                long from = Math.max(after, doneZxid);
                Timeline.Base newest = span.last() < from ? null : timeline.newestBase(span, scope, from);
                Timeline.Base base = newest != null || span.last() < from ? newest : timeline.oldestBase(span, scope);
                if (base == null) {
                    continue;
                }
                boolean adjacent = i > 0 && base.zxid() == span.first() && !timeline.hasGapBefore(i);
                if (doneZxid >= 0 && base.zxid() > from && !adjacent) {
                    listener.gap(doneZxid, base.zxid());
                }
                timeline.log().replay(scope, base.zxid(), Math.min(last, span.last()), txn -> {
                    boolean reported = txn.header().zxid() > from;
                    base.state().apply(txn, reported ? listener::change : change -> {});
                    doneZxid = Math.max(doneZxid, txn.header().zxid());
                });
                doneZxid = span.last();
            }
        }
    }

    /**
     * Returns a subtree as it was at a moment. The result is empty if the path did not exist.
     *
     * @param recursive false for the znode alone; its sequence counter and pzxid may then be outdated
     * @param at {@code null} for the end of the log
     */
    public PastSubtree read(String path, boolean recursive, @Nullable Moment at) {
        Scope scope = new Scope(path, recursive, true);
        return query(current -> {
            long zxid = at == null ? current.lastZxid() : current.zxidOf(at);
            NavigableMap<String, PastZnode> znodes =
                    current.stateAt(scope, zxid).znodes();
            NavigableMap<String, PastZnode> above = znodes.headMap(path, false);
            NavigableMap<String, PastZnode> ancestors = new TreeMap<>(above);
            above.clear();
            return new PastSubtree(zxid, znodes, ancestors);
        });
    }

    /**
     * Finds the last deletion of a subtree. A deletion is a series of deletes by one session. If the path itself was
     * never deleted, finds the deletion among its descendants. Fails with the command that restores all of them if
     * several deletions may be meant.
     *
     * @param before only deletes before this moment are considered; {@code null} for all
     * @param pauseMillis the longest pause between two deletes of one deletion; after a longer pause, a new deletion
     *     begins
     */
    public DeletedSubtree lastDeletion(String path, @Nullable Moment before, long pauseMillis) {
        Scope scope = new Scope(path, true, false);
        return query(current -> {
            DeletionFinder finder = find(current, scope, before, pauseMillis);
            Deletion deletion = finder.result();
            if (deletion == null) {
                throw new HistoryException(
                        HistoryException.Reason.NOT_FOUND,
                        "No client deleted " + path + " or a znode below it. " + current.range());
            }
            if (finder.ambiguousSince() >= 0) {
                throw new HistoryException(
                        HistoryException.Reason.NOT_FOUND,
                        "There are several deletions below " + path
                                + ", so nothing was restored. List them with undelete --list, and choose one with --deletion. "
                                + finder.advice());
            }
            current.requireUnbroken(deletion.firstZxid(), deletion.lastZxid());
            return new DeletedZnodes(current, path, deletion, false).collect(true);
        });
    }

    /** Returns the newest deletions within a subtree, oldest first. The parameters are those of {@link #lastDeletion}. */
    public List<Deletion> deletions(String path, @Nullable Moment before, long pauseMillis) {
        return query(current ->
                find(current, new Scope(path, true, false), before, pauseMillis).deletions());
    }

    /** Ranks and groups all deletions within a subtree. The parameters are those of {@link #lastDeletion}. */
    public RankedDeletions rankedDeletions(String path, @Nullable Moment before, long pauseMillis) {
        return query(current ->
                find(current, new Scope(path, true, false), before, pauseMillis).ranked());
    }

    /** Returns the deletion within a subtree that ends with a zxid. */
    public DeletedSubtree deletion(String path, long lastZxid, long pauseMillis) {
        Deletion deletion = deletions(path, Moment.ofZxid(lastZxid + 1), pauseMillis).stream()
                .filter(each -> each.lastZxid() == lastZxid)
                .findFirst()
                .orElseThrow(() -> new HistoryException(
                        HistoryException.Reason.NOT_FOUND,
                        "No deletion of " + path + " ends at zxid " + Zxid.text(lastZxid) + "."));
        return query(current -> {
            current.requireUnbroken(deletion.firstZxid(), lastZxid);
            return new DeletedZnodes(current, path, deletion, false).collect(false);
        });
    }

    /** Returns every znode of a subtree that a client has deleted at or after a moment, as it was when it was deleted. */
    public DeletedSubtree deletedSince(String path, Moment since) {
        return query(current -> {
            long first = (since.isTime() ? current.zxidOf(since.previous()) : current.boundOf(since.previous())) + 1;
            current.requireUnbroken(first, current.lastZxid());
            return new DeletedZnodes(current, path, new Deletion(0, first, current.lastZxid(), 0, 0, 0, path), true)
                    .collect(false);
        });
    }

    private static DeletionFinder find(Timeline timeline, Scope scope, @Nullable Moment before, long pauseMillis) {
        long last = before == null ? timeline.lastZxid() : timeline.boundOf(before.previous());
        DeletionFinder finder = new DeletionFinder(scope, pauseMillis);
        timeline.log().replay(scope, 0, Math.min(last, timeline.lastZxid()), finder);
        return finder;
    }

    private <T> T query(Function<Timeline, T> query) {
        for (int attempt = 1; ; attempt++) {
            try {
                if (timeline == null) {
                    SnapshotStore snapshots = archive.snapshots();
                    NavigableSet<Long> stored = new TreeSet<>(snapshots.zxids()).headSet(committedZxid, true);
                    ArchivedLog log = new ArchivedLog(archive, indexes, committedZxid, limits.checkpoint());
                    timeline = new Timeline(snapshots, new TreeSet<>(stored), log, limits);
                }
                return query.apply(timeline);
            } catch (ArchivedLog.ChangedException changed) {
                timeline = null;
                if (attempt == ATTEMPTS_MAX) {
                    throw new HistoryException(
                            HistoryException.Reason.UNAVAILABLE,
                            "The log keeps changing: " + changed.getMessage() + ". Retry the query.");
                }
            }
        }
    }
}
