package io.zookit.wire;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/** Decides whether a set of servers is a quorum. Any two quorums have at least one voter in common. */
public sealed interface Quorum {
    /**
     * Returns the rule of a membership.
     *
     * @param groups the voter ids of each group; empty for a simple majority
     * @param weights the weight of each voter within its group; the default is 1
     */
    static Quorum of(SortedSet<Long> voters, Map<Long, List<Long>> groups, Map<Long, Long> weights) {
        if (groups.isEmpty()) {
            return new Majority(voters);
        }
        SortedMap<Long, SortedMap<Long, Long>> weighted = new TreeMap<>();
        groups.forEach((group, ids) -> {
            SortedMap<Long, Long> inGroup = new TreeMap<>();
            ids.forEach(id -> inGroup.put(id, weights.getOrDefault(id, 1L)));
            weighted.put(group, inGroup);
        });
        return new Hierarchy(weighted);
    }

    /** Returns the smallest number of failures after which the running servers are no quorum; 0 if they are none now. */
    int failuresToLose(Set<Long> running);

    /**
     * Returns whether the servers that match a predicate form a quorum.
     *
     * @param member tested only with the ids of voters
     */
    boolean holds(LongPredicate member);

    /** Returns whether a set of servers contains a quorum. Non-voters are ignored. */
    default boolean contains(Set<Long> servers) {
        return holds(servers::contains);
    }

    /**
     * Requires more than half of the voters.
     *
     * @param voters the voter ids
     */
    record Majority(SortedSet<Long> voters) implements Quorum {
        /** Returns how many of that many voters a quorum needs. */
        public static int size(int voters) {
            return voters / 2 + 1;
        }

        @Override
        public int failuresToLose(Set<Long> running) {
            return Math.max(0, (int) voters.stream().filter(running::contains).count() - voters.size() / 2);
        }

        @Override
        public boolean holds(LongPredicate member) {
            int count = 0;
            for (long voter : voters) {
                if (member.test(voter)) {
                    count++;
                }
            }
            return count > voters.size() / 2;
        }
    }

    /**
     * Requires more than half of the weight in more than half of the groups whose total weight is not zero.
     *
     * @param groups the weights of the voters of each group
     */
    record Hierarchy(SortedMap<Long, SortedMap<Long, Long>> groups) implements Quorum {
        @Override
        public int failuresToLose(Set<Long> running) {
            List<List<Long>> cheapestFirst = groups.values().stream()
                    .map(weights -> fewestToLoseGroup(weights, running))
                    .sorted(Comparator.comparingInt(List::size))
                    .toList();
            Set<Long> left = new HashSet<>(running);
            for (int group = 0; contains(left); group++) {
                cheapestFirst.get(group).forEach(left::remove);
            }
            return running.size() - left.size();
        }

        /** Returns the fewest running voters without which a group has no majority. These are the heaviest ones. */
        private static List<Long> fewestToLoseGroup(SortedMap<Long, Long> weights, Set<Long> running) {
            Quorum group = new Hierarchy(new TreeMap<>(Map.of(0L, weights)));
            List<Long> heaviestFirst = weights.entrySet().stream()
                    .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                    .map(Map.Entry::getKey)
                    .filter(running::contains)
                    .toList();
            int failures = 0;
            while (group.holds(heaviestFirst.subList(failures, heaviestFirst.size())::contains)) {
                failures++;
            }
            return heaviestFirst.subList(0, failures);
        }

        @Override
        public boolean holds(LongPredicate member) {
            int weighty = 0;
            int satisfied = 0;
            for (SortedMap<Long, Long> weights : groups.values()) {
                long total = 0;
                long present = 0;
                for (Map.Entry<Long, Long> voter : weights.entrySet()) {
                    total += voter.getValue();
                    present += member.test(voter.getKey()) ? voter.getValue() : 0;
                }
                weighty += total > 0 ? 1 : 0;
                satisfied += present > total / 2 ? 1 : 0;
            }
            return satisfied > weighty / 2;
        }
    }

    /**
     * A joint quorum, which requires a quorum of both memberships during a reconfiguration.
     *
     * @param old the quorum of the committed membership
     * @param next the quorum of the proposed membership
     */
    record Both(Quorum old, Quorum next) implements Quorum {
        @Override
        public int failuresToLose(Set<Long> running) {
            return Math.min(old.failuresToLose(running), next.failuresToLose(running));
        }

        @Override
        public boolean holds(LongPredicate member) {
            return old.holds(member) && next.holds(member);
        }
    }
}
