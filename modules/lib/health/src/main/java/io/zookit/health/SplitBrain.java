package io.zookit.health;

import io.zookit.memberstatus.MemberStatus;
import io.zookit.memberstatus.MemberStatus.Role;
import io.zookit.memberstatus.WriteCheck;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Detects leaders that each have a quorum of their own membership, as after a forced quorum and the return of the old
 * majority. A deposed leader that has not noticed its successor has no quorum. The sides may use the same server ids.
 */
final class SplitBrain {
    private SplitBrain() {}

    /**
     * Returns the servers of each competing quorum, its leader first, or no sides if there is at most one. The highest epoch comes first.
     *
     * @param all one observation for each server
     */
    static List<List<Observation>> sides(List<Observation> all) {
        List<Observation> leaders = all.stream()
                .filter(seen -> seen.hasRole(Role.LEADER))
                .sorted(Comparator.comparingLong(Assessment::epoch).reversed())
                .toList();
        List<List<Observation>> sides = leaders.stream()
                .map(leader -> Stream.concat(
                                Stream.of(leader), all.stream().filter(seen -> follows(seen, leader, leaders)))
                        .toList())
                .filter(side -> hasQuorum(side, leaders))
                .toList();
        return sides.size() > 1 ? sides : List.of();
    }

    static String describe(List<Observation> side) {
        Observation leader = side.get(0);
        return "Server " + leader.id() + " leads the servers " + quorum(side) + " in epoch " + Assessment.epoch(leader)
                + ", at " + leader.address() + ".";
    }

    private static boolean hasQuorum(List<Observation> side, List<Observation> leaders) {
        MemberStatus leader = side.get(0).report();
        // A write is the evidence for followers that cannot be queried. Within one membership it may predate an
        // election.
        return leader.config()
                        .filter(config -> config.faultTolerance(quorum(side)).isPresent())
                        .isPresent()
                || (leader.checks().write() == WriteCheck.Result.COMPLETED
                        && leaders.stream().anyMatch(other -> leader.hasOtherLinesThan(other.report())));
    }

    /** Returns the ids of the leader, and of the followers that are certainly in its epoch. */
    private static Set<Long> quorum(List<Observation> side) {
        // An Apache follower reports no epoch, and its zxid stays in the last one until the next write.
        return side.stream()
                .filter(seen -> seen.id() != null && !seen.hasRole(Role.OBSERVER))
                .filter(seen -> seen.hasRole(Role.LEADER)
                        || seen.report().epoch() != null
                        || seen.report().checks().write() == WriteCheck.Result.COMPLETED)
                .map(seen -> Objects.requireNonNull(seen.id()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** If several leaders have the id and the epoch that a server reports, it follows the one with its own server lines. */
    private static boolean follows(Observation seen, Observation leader, List<Observation> leaders) {
        return (seen.hasRole(Role.FOLLOWER) || seen.hasRole(Role.OBSERVER))
                && leaders.stream()
                        .filter(each -> Assessment.epoch(seen) == Assessment.epoch(each) && seen.mayFollow(each))
                        .min(Comparator.comparing(each -> seen.report().hasOtherLinesThan(each.report())))
                        .filter(leader::equals)
                        .isPresent();
    }
}
