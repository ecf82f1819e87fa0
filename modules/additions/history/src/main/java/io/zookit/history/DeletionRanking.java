package io.zookit.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;

/**
 * Selects the deletions that are most likely to be mistakes, in bounded memory. Frequent deletions below one parent are
 * summarized, so that a work queue cannot displace the others. Not thread-safe.
 */
final class DeletionRanking {
    private static final int RETAINED_MAX = 10_000;

    /** A parent with more deletions is summarized. */
    private static final int UNGROUPED_MAX = 100;

    /** Of a summarized parent, only this many of the highest-ranking deletions are retained. */
    private static final int RETAINED_OF_GROUP = 2;

    private static final Comparator<DeleteSeries> HIGHEST_FIRST = Comparator.comparing(DeleteSeries::removesSubtree)
            .thenComparingLong(series -> series.deletion().znodes())
            .thenComparingLong(series -> series.deletion().lastZxid())
            .reversed();

    private final Map<String, Parent> byPath = new HashMap<>();
    private final NavigableSet<Parent> byRank =
            new TreeSet<>(Comparator.comparing((Parent parent) -> parent.retained.get(0), HIGHEST_FIRST)
                    .thenComparing(parent -> parent.path));
    private int retained;
    private long omitted;

    private static final class Parent {
        private final String path;
        private final List<DeleteSeries> retained = new ArrayList<>();
        private long summarized;
        private long summarizedZnodes;

        Parent(String path) {
            this.path = path;
        }

        void add(DeleteSeries series) {
            retained.add(series);
            retained.sort(HIGHEST_FIRST);
            while (retained.size() > (summarized > 0 ? RETAINED_OF_GROUP : UNGROUPED_MAX)) {
                summarized++;
                summarizedZnodes += retained.removeLast().deletion().znodes();
            }
        }
    }

    /** Adds a deletion that has ended. */
    void add(DeleteSeries series) {
        Parent parent = byPath.computeIfAbsent(series.parent(), Parent::new);
        if (!parent.retained.isEmpty()) {
            byRank.remove(parent);
        }
        retained -= parent.retained.size();
        parent.add(series);
        retained += parent.retained.size();
        byRank.add(parent);
        if (retained > RETAINED_MAX) {
            Parent lowest = Objects.requireNonNull(byRank.pollLast());
            byPath.remove(lowest.path);
            retained -= lowest.retained.size();
            omitted += lowest.retained.size() + lowest.summarized;
        }
    }

    RankedDeletions result() {
        return new RankedDeletions(
                byRank.stream()
                        .flatMap(parent -> parent.retained.stream())
                        .sorted(HIGHEST_FIRST)
                        .map(DeleteSeries::deletion)
                        .toList(),
                byRank.stream()
                        .filter(parent -> parent.summarized > 0)
                        .map(parent ->
                                new RankedDeletions.Group(parent.path, parent.summarized, parent.summarizedZnodes))
                        .toList(),
                omitted);
    }
}
