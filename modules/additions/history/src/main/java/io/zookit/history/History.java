package io.zookit.history;

import io.zookit.history.FoundDeletion.Choice;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.HistoryException;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.UnreadableStorageException;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Queries past states and changes of znodes, using the snapshots and transaction logs of one server. An instance lists
 * these files at its first query, and lists them again only if one of them is purged, or in {@link #end}. The memory for a past state depends on the size of the
 * queried subtree, not on the length of the log. A list of changes works for a subtree of any size. Not thread-safe.
 *
 * <p>Queries throw {@link HistoryException}, or {@link io.zookit.spi.storage.StorageException} if a file cannot be read.
 */
public final class History implements HistoryQueries {
    /** The default for the longest pause between two deletes that {@link #lastDeletion} treats as one deletion. */
    public static final long PAUSE_MILLIS = 10_000;

    private static final int ATTEMPTS_MAX = 5;

    private final StorageArchive archive;
    private final long committedZxid;
    private final QueryLimits limits;
    private @Nullable IndexDirectory indexes;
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

    @Override
    public HistoryRange range() {
        return query(Timeline::range);
    }

    @Override
    public End end() {
        timeline = null;
        return query(current -> new End(current.lastZxid(), current.log().lastTime()));
    }

    @Override
    public boolean contains(Moment moment) {
        if (!moment.isTime()) {
            return query(current -> current.isLogged(moment.value()));
        }
        HistoryRange range = range();
        return range.fromTime() <= moment.value() && moment.value() <= range.toTime();
    }

    @Override
    public List<String> warnings() {
        return timeline == null ? List.of() : timeline.warnings();
    }

    @Override
    public void changes(
            String path, boolean recursive, @Nullable Moment since, @Nullable Moment until, Listener listener) {
        ChangeReplay replay = new ChangeReplay(new Scope(path, recursive, false), limits, listener);
        query(current -> {
            replay.replay(current, zxidBefore(current, since), lastZxid(current, until));
            return replay;
        });
    }

    /** Like {@link #changes}, but replays only the newest ones. The limits are those of {@link NewestChanges}. */
    NewestChanges newestChanges(
            Scope scope, @Nullable Moment since, @Nullable Moment until, int countMax, long bytesMax) {
        return query(current -> new NewestChanges(countMax, bytesMax)
                .collect(current, scope, zxidBefore(current, since), lastZxid(current, until), limits));
    }

    private static long zxidBefore(Timeline timeline, @Nullable Moment since) {
        return since == null ? -1 : timeline.boundOf(since.previous());
    }

    private static long lastZxid(Timeline timeline, @Nullable Moment until) {
        return until == null ? Long.MAX_VALUE : timeline.boundOf(until);
    }

    @Override
    public PastSubtree read(String path, boolean recursive, @Nullable Moment at) {
        return collect(new Scope(path, recursive, true), zxidOf(at));
    }

    long zxidOf(@Nullable Moment at) {
        return query(current -> at == null ? current.lastZxid() : current.zxidOf(at));
    }

    PastSubtree collect(Scope scope, long zxid) {
        return replay(scope, zxid, () -> new SubtreeState(scope, limits, _ -> true))
                .subtree(zxid);
    }

    DeletedSubtree collect(FoundDeletion found) {
        return replay(found, () -> new DeletedZnodes(found, limits)).result();
    }

    <T extends StateSink> T replay(Scope scope, long zxid, Supplier<T> sinks) {
        return query(current -> current.replay(scope, zxid, zxid, sinks));
    }

    <T extends StateSink> T replay(FoundDeletion found, Supplier<T> sinks) {
        return query(current -> found.replay(current, sinks));
    }

    @Override
    public DeletedSubtree lastDeletion(String path, @Nullable Moment before, long pauseMillis) {
        return collect(findLastDeletion(path, before, pauseMillis));
    }

    FoundDeletion findLastDeletion(String path, @Nullable Moment before, long pauseMillis) {
        Scope scope = new Scope(path, true, false);
        return query(current -> {
            long end = searchEnd(current, before);
            DeletionFinder finder = find(current, scope, end, pauseMillis);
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
            if (current.log().isCorruptBetween(deletion.lastZxid(), end)) {
                throw new HistoryException(
                        HistoryException.Reason.NOT_FOUND,
                        "This server's log is corrupt after the last readable deletion of " + path
                                + " and may hide a later one, so nothing was restored. Use another member, or restore that deletion"
                                + " with --deletion " + Zxid.text(deletion.lastZxid()) + ".");
            }
            return FoundDeletion.of(
                    current, path, deletion, finder.deletions().size() == 1 ? Choice.ONLY : Choice.LAST);
        });
    }

    @Override
    public List<Deletion> deletions(String path, @Nullable Moment before, long pauseMillis) {
        return query(current -> find(current, new Scope(path, true, false), searchEnd(current, before), pauseMillis)
                .deletions());
    }

    @Override
    public RankedDeletions rankedDeletions(String path, @Nullable Moment before, long pauseMillis) {
        return query(current -> find(current, new Scope(path, true, false), searchEnd(current, before), pauseMillis)
                .ranked());
    }

    @Override
    public DeletedSubtree deletion(String path, long lastZxid, long pauseMillis) {
        return collect(findDeletion(path, lastZxid, pauseMillis));
    }

    FoundDeletion findDeletion(String path, long lastZxid, long pauseMillis) {
        Deletion deletion = deletions(path, Moment.ofZxid(lastZxid + 1), pauseMillis).stream()
                .filter(each -> each.lastZxid() == lastZxid)
                .findFirst()
                .orElseThrow(() -> new HistoryException(
                        HistoryException.Reason.NOT_FOUND,
                        "No deletion of " + path + " ends at zxid " + Zxid.text(lastZxid) + "."));
        return query(current -> FoundDeletion.of(current, path, deletion, Choice.LISTED));
    }

    @Override
    public DeletedSubtree deletedSince(String path, Moment since) {
        return collect(findDeletedSince(path, since));
    }

    FoundDeletion findDeletedSince(String path, Moment since) {
        return query(current -> {
            long first = (since.isTime() ? current.zxidOf(since.previous()) : current.boundOf(since.previous())) + 1;
            return FoundDeletion.of(
                    current, path, new Deletion(0, first, current.lastZxid(), 0, 0, 0, path), Choice.RANGE);
        });
    }

    private static DeletionFinder find(Timeline timeline, Scope scope, long end, long pauseMillis) {
        DeletionFinder finder = new DeletionFinder(scope, pauseMillis);
        timeline.log().replay(scope, 0, end, finder);
        return finder;
    }

    private static long searchEnd(Timeline timeline, @Nullable Moment before) {
        return before == null
                ? timeline.lastZxid()
                : Math.min(timeline.boundOf(before.previous()), timeline.lastZxid());
    }

    /** Runs a query, and repeats it on a new timeline if a file was purged or truncated in the meantime. */
    private <T> T query(Function<Timeline, T> query) {
        for (int attempt = 1; ; attempt++) {
            try {
                return queryOrScan(query);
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

    /** Deletes the indexes and repeats the query if they predate damage to the log. A scan reports that as a gap, with a warning. */
    private <T> T queryOrScan(Function<Timeline, T> query) {
        try {
            return query.apply(timeline());
        } catch (CorruptStorageException | UnreadableStorageException damaged) {
            if (indexes == null) {
                throw damaged;
            }
            long indexedEnd = timeline == null ? 0 : timeline.lastZxid();
            indexes.retain(List.of());
            indexes = null;
            timeline = null;
            // The caller may have checked that the history is current, and would take an earlier end for the present.
            if (timeline().lastZxid() < indexedEnd) {
                throw damaged;
            }
            return query.apply(timeline());
        }
    }

    private Timeline timeline() {
        if (timeline == null) {
            SnapshotStore snapshots = archive.snapshots();
            NavigableSet<Long> stored = new TreeSet<>(snapshots.zxids()).headSet(committedZxid, true);
            ArchivedLog log = new ArchivedLog(archive, indexes, committedZxid, limits.checkpoint());
            timeline = new Timeline(snapshots, new TreeSet<>(stored), log, limits);
        }
        return timeline;
    }
}
