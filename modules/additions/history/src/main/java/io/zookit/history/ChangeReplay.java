package io.zookit.history;

import io.zookit.history.ChangeWindow.Position;
import io.zookit.spi.storage.HistoryException;
import java.util.function.Supplier;

/**
 * Reports the changes of a subtree with their earlier states, and resumes after a purge. If the subtree exceeds the memory limit, it is replayed once
 * for each {@link ChangeWindow}. A window that exceeds the limit too is halved, and later ones grow again. Not thread-safe.
 */
final class ChangeReplay {
    private final Scope scope;
    private final QueryLimits limits;
    private final HistoryQueries.Listener listener;

    /** The zxid up to which the changes have been replayed, or -1 before the first. */
    private long doneZxid = -1;

    /** All earlier changes are reported. This matters if the last attempt has ended within a transaction. */
    private Position next = new Position(0, 0);

    /** The size of the next window, or -1 while the whole subtree fits. A window of size 0 has one change. */
    private long windowBytes = -1;

    ChangeReplay(Scope scope, QueryLimits limits, HistoryQueries.Listener listener) {
        this.scope = scope;
        this.limits = limits;
        this.listener = listener;
    }

    /** Reports the changes in {@code (after, last]} that are not reported yet. */
    void replay(Timeline timeline, long after, long last) {
        for (int i = 0; i < timeline.spans().size(); i++) {
            Timeline.Span span = timeline.spans().get(i);
            long to = Math.min(last, span.last());
            boolean isDone = span.first() > last || span.last() < Math.max(after, doneZxid);
            while (!isDone) {
                long from = Math.max(after, doneZxid);
                ChangeWindow window = nextWindow(timeline, Math.max(from, span.first()), to);
                try {
                    isDone = replayWindow(timeline, i, window, from, to);
                } catch (HistoryException failure) {
                    if (failure.reason() != HistoryException.Reason.TOO_LARGE || windowBytes == 0) {
                        throw failure;
                    }
                    windowBytes = windowBytes < 0 ? limits.heapBytesMax() : Math.min(windowBytes, window.bytes) / 2;
                }
            }
        }
    }

    private ChangeWindow nextWindow(Timeline timeline, long from, long to) {
        ChangeWindow window = new ChangeWindow(next);
        try {
            if (windowBytes >= 0) {
                timeline.log().replay(scope, from, to, logged -> window.add(logged, scope, windowBytes));
            }
        } catch (ArchivedLog.StopException full) {
            // The window has recorded its end.
        }
        return window;
    }

    /** Replays a window from a snapshot of span {@code i}, and returns whether the span is done. The earlier transactions only build the state. */
    private boolean replayWindow(Timeline timeline, int i, ChangeWindow window, long from, long to) {
        Timeline.Span span = timeline.spans().get(i);
        Supplier<SubtreeState> states =
                () -> new SubtreeState(scope, limits, znode -> windowBytes < 0 || window.needs(znode));
        // Without a snapshot before the first wanted change, report as much as the span has.
        Timeline.Base<SubtreeState> newest = timeline.newestBase(span, scope, from, states);
        Timeline.Base<SubtreeState> base = newest != null ? newest : timeline.oldestBase(span, scope, states);
        if (base == null) {
            return true;
        }
        boolean continuesPreviousSpan = i > 0 && base.zxid() == span.first() && !timeline.hasGapBefore(i);
        if (doneZxid >= 0 && base.zxid() > from && !continuesPreviousSpan) {
            listener.gap(doneZxid, base.zxid());
            doneZxid = base.zxid();
        }
        long endZxid = window.end.zxid();
        timeline.log().replay(scope, base.zxid(), Math.min(to, endZxid), logged -> {
            long zxid = logged.header().zxid();
            int[] index = {0};
            base.sink().apply(logged, zxid > base.exactZxid(), change -> {
                Position position = Writes.isUnlistedClose(logged.txn())
                        ? Position.inUnlistedClose(zxid, change.path())
                        : new Position(zxid, index[0]++);
                if (zxid > from && window.contains(position)) {
                    listener.change(change);
                    next = new Position(zxid, position.index() + 1);
                }
            });
            doneZxid = Math.max(doneZxid, Math.min(zxid, endZxid - 1));
        });
        if (endZxid > to) {
            doneZxid = span.last();
            return true;
        }
        next = window.end;
        doneZxid = Math.max(base.zxid(), endZxid - 1);
        windowBytes = Math.min(windowBytes + windowBytes / 2 + 1, limits.heapBytesMax());
        return false;
    }
}
