package io.zookit.status;

import io.zookit.status.MemberStatus.Field;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Detects leaders that each have a quorum of their own membership, as after a forced quorum and the return of the old
 * majority. A deposed leader that has not noticed its successor has no quorum.
 */
final class SplitBrain {
    private SplitBrain() {}

    /** Returns the leaders that have a quorum, the one with the highest epoch first. */
    static List<Observation> leaders(List<Observation> all) {
        return all.stream()
                .filter(seen -> seen.hasRole("leader") && hasQuorum(seen, all))
                .sorted(Comparator.comparingLong(Assessment::epoch).reversed())
                .toList();
    }

    /** Returns a sentence for each of the competing quorums, or none if there is at most one. */
    static List<String> quorums(List<Observation> all) {
        List<String> quorums = leaders(all).stream()
                .map(leader -> "Server " + leader.id() + " leads the servers " + members(leader, all) + " in epoch "
                        + Assessment.epoch(leader) + ".")
                // Two addresses may lead to the same member.
                .distinct()
                .sorted()
                .toList();
        return quorums.size() > 1 ? quorums : List.of();
    }

    private static boolean hasQuorum(Observation leader, List<Observation> all) {
        Optional<EnsembleConfig> config = leader.report().config();
        if (config.isEmpty()) {
            return false;
        }
        // A write is the evidence for followers that cannot be queried. Within one membership it may predate an
        // election.
        return config.get().faultTolerance(members(leader, all)).isPresent()
                || ("completed".equals(leader.report().text(Field.WRITE))
                        && all.stream()
                                .filter(seen -> seen.hasRole("leader"))
                                .flatMap(seen -> seen.report().config().stream())
                                .anyMatch(other ->
                                        !other.voters().equals(config.get().voters())));
    }

    private static Set<Long> members(Observation leader, List<Observation> all) {
        return all.stream()
                .filter(seen -> seen.id() != null && (seen.equals(leader) || follows(seen, leader)))
                .map(seen -> Objects.requireNonNull(seen.id()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean follows(Observation seen, Observation leader) {
        Long named = seen.report().number(Field.LEADER);
        // An Apache follower reports no epoch, and its zxid stays in the last one until the next write.
        boolean current = seen.report().number(Field.EPOCH) != null
                || "completed".equals(seen.report().text(Field.WRITE));
        return seen.hasRole("follower")
                && current
                && Assessment.epoch(seen) == Assessment.epoch(leader)
                && (named == null || named.equals(leader.id()));
    }
}
