package io.zookit.history;

import io.zookit.model.Zxid;
import io.zookit.spi.storage.HistoryException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The queries about past states and changes of znodes. {@link History} runs them on files, and {@link RemoteHistory} sends them to a server. Each throws
 * {@link HistoryException} if it fails.
 */
public interface HistoryQueries {
    /** Receives changes in zxid order. */
    interface Listener {
        /** Receives a change. */
        void change(ZnodeChange change);

        /** Reports that the changes between two zxids are not in the log. */
        default void gap(long afterZxid, long untilZxid) {}
    }

    /** The last zxid that the history can reproduce, and the time of the last transaction in the log. */
    record End(long zxid, long timeMillis) {
        private static final int POLLS_MAX = 8;
        private static final long POLL_MILLIS = 250;

        private boolean reaches(@Nullable Moment until, long neededZxid) {
            return zxid >= neededZxid || (until != null && until.value() <= (until.isTime() ? timeMillis - 1 : zxid));
        }
    }

    /** Returns the range of zxids and times that the history covers. */
    HistoryRange range();

    /** Returns the current end of the history. Later queries reach at least as far. */
    End end();

    /** Returns whether the log contains a zxid, or the range of the history includes a time. */
    boolean contains(Moment moment);

    /** Returns a message for each corrupt file that the queries have skipped. */
    List<String> warnings();

    /**
     * Reports the changes of a znode or subtree.
     *
     * @param since the first moment to report, inclusive; {@code null} for the oldest
     * @param until the last moment to report, inclusive; {@code null} for the newest
     */
    void changes(String path, boolean recursive, @Nullable Moment since, @Nullable Moment until, Listener listener);

    /**
     * Returns a subtree as it was at a moment. The result is empty if the path did not exist.
     *
     * @param recursive false for the znode alone; its sequence counter and pzxid may then be outdated
     * @param at {@code null} for the end of the log
     */
    PastSubtree read(String path, boolean recursive, @Nullable Moment at);

    /**
     * Finds the last deletion of a subtree. A deletion is a series of deletes by one session. If the path itself was
     * never deleted, finds the deletion among its descendants. Fails with the command that restores all of them if
     * several deletions may be meant. Also fails if corruption of the log may hide a later deletion.
     *
     * @param before only deletes before this moment are considered; {@code null} for all
     * @param pauseMillis the longest pause between two deletes of one deletion; after a longer pause, a new deletion
     *     begins
     */
    DeletedSubtree lastDeletion(String path, @Nullable Moment before, long pauseMillis);

    /** Returns the newest deletions within a subtree, oldest first. The parameters are those of {@link #lastDeletion}. */
    List<Deletion> deletions(String path, @Nullable Moment before, long pauseMillis);

    /** Ranks and groups all deletions within a subtree. The parameters are those of {@link #lastDeletion}. */
    RankedDeletions rankedDeletions(String path, @Nullable Moment before, long pauseMillis);

    /** Returns the deletion within a subtree that ends with a zxid. */
    DeletedSubtree deletion(String path, long lastZxid, long pauseMillis);

    /** Returns every znode of a subtree that a client has deleted at or after a moment, as it was when it was deleted. */
    DeletedSubtree deletedSince(String path, Moment since);

    /**
     * Waits briefly until the log has the changes that a running server has applied. A member applies what a quorum has
     * logged, so its own log lags if its disk is stalled. A copy of the files lags too.
     *
     * @param until the last moment that the caller needs; {@code null} for the present
     * @param lastChangeZxid returns a zxid after which the znodes of interest have not changed; called only if the log lags
     * @return a sentence about the missing changes, or empty if there are none
     */
    default Optional<String> awaitLog(@Nullable Moment until, long appliedZxid, LongSupplier lastChangeZxid) {
        End end = end();
        if (end.reaches(until, appliedZxid)) {
            return Optional.empty();
        }
        long needed = Math.min(appliedZxid, lastChangeZxid.getAsLong());
        for (int polls = 0; !end.reaches(until, needed); polls++) {
            if (polls == End.POLLS_MAX) {
                return Optional.of("This history ends at zxid " + Zxid.text(end.zxid())
                        + " and lacks newer changes: the member's disk is stalled, the member is out of date, or the files are a copy"
                        + " or belong to another server. Use another member, or name the ensemble with --server.");
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(End.POLL_MILLIS));
            end = end();
        }
        return Optional.empty();
    }

    /** Like {@link #awaitLog(Moment, long, LongSupplier)}, for changes of any znode. */
    default Optional<String> awaitLog(@Nullable Moment until, long appliedZxid) {
        // A member has logged all earlier epochs before it serves in a new one, whose first zxid is not logged.
        return awaitLog(until, appliedZxid, () -> Zxid.counter(appliedZxid) == 0 ? 0 : appliedZxid);
    }
}
