package io.zookit.status;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The membership of an ensemble. A set of voters is a quorum if it has more than half of the weight in each of a
 * majority of the groups. Groups with a total weight of zero are ignored. Without groups, the voters form one group
 * with equal weights. Immutable.
 *
 * @param groups the group of each voter; empty if the ensemble has no groups
 * @param weights the weight of each voter; 1 if absent
 * @param version the zxid of the last change
 */
public record EnsembleConfig(
        SortedMap<Long, ServerLine> servers, Map<Long, Long> groups, Map<Long, Long> weights, long version) {
    private static final Pattern GROUP = Pattern.compile("group\\.([0-9]{1,18})=([0-9:]+)");
    private static final Pattern WEIGHT = Pattern.compile("weight\\.([0-9]{1,18})=([0-9]{1,15})");
    private static final Pattern VERSION = Pattern.compile("version=([0-9a-fA-F]{1,16})");

    /** Copies the maps. */
    public EnsembleConfig {
        servers = Collections.unmodifiableSortedMap(new TreeMap<>(servers));
        groups = Map.copyOf(groups);
        weights = Map.copyOf(weights);
    }

    /** Parses the data of {@code /zookeeper/config}, ignoring other lines. Returns empty if it has no server line. */
    public static Optional<EnsembleConfig> parse(String text) {
        SortedMap<Long, ServerLine> servers = new TreeMap<>();
        Map<Long, Long> groups = new TreeMap<>();
        Map<Long, Long> weights = new TreeMap<>();
        long version = 0;
        for (String line : text.lines().map(String::strip).toList()) {
            Matcher group = GROUP.matcher(line);
            Matcher weight = WEIGHT.matcher(line);
            Matcher versioned = VERSION.matcher(line);
            if (line.startsWith("server.")) {
                ServerLine.parse(line).ifPresent(server -> servers.put(server.id(), server));
            } else if (group.matches()) {
                for (String id : group.group(2).split(":", -1)) {
                    if (id.matches("[0-9]{1,18}")) {
                        groups.put(Long.parseLong(id), Long.parseLong(group.group(1)));
                    }
                }
            } else if (weight.matches()) {
                weights.put(Long.parseLong(weight.group(1)), Long.parseLong(weight.group(2)));
            } else if (versioned.matches()) {
                version = Long.parseUnsignedLong(versioned.group(1), 16);
            }
        }
        return servers.isEmpty()
                ? Optional.empty()
                : Optional.of(new EnsembleConfig(servers, groups, weights, version));
    }

    /** Returns the ids of the participants, in ascending order. */
    public List<Long> voters() {
        return servers.values().stream()
                .filter(ServerLine::voter)
                .map(ServerLine::id)
                .toList();
    }

    /** Returns the voters of each group. */
    private SortedMap<Long, List<Long>> votersByGroup() {
        return voters().stream()
                .filter(id -> groups.isEmpty() || groups.containsKey(id))
                .collect(Collectors.groupingBy(id -> groups.getOrDefault(id, 0L), TreeMap::new, Collectors.toList()));
    }

    private long weight(long id) {
        return groups.isEmpty() ? 1 : weights.getOrDefault(id, 1L);
    }

    /**
     * Returns how many more of the given members can fail, whichever they are, without the loss of the quorum.
     *
     * @return empty if the members do not form a quorum
     */
    public OptionalInt faultTolerance(Set<Long> running) {
        List<Integer> costs = new ArrayList<>();
        int counted = 0;
        for (List<Long> group : votersByGroup().values()) {
            long total = totalWeight(group);
            counted += total > 0 ? 1 : 0;
            int cost = failuresToLoseMajority(
                    group.stream().filter(running::contains).toList(), total);
            if (cost > 0) {
                costs.add(cost);
            }
        }
        int groupsToLose = costs.size() - counted / 2;
        if (groupsToLose <= 0) {
            return OptionalInt.empty();
        }
        int failures = costs.stream()
                .sorted()
                .limit(groupsToLose)
                .mapToInt(Integer::intValue)
                .sum();
        return OptionalInt.of(failures - 1);
    }

    /**
     * Returns the smallest number of failures after which the running members no longer have a majority of the total
     * weight. Assumes the worst case, in which the members with the highest weights fail first.
     */
    private int failuresToLoseMajority(List<Long> running, long total) {
        List<Long> heaviestFirst = running.stream()
                .map(this::weight)
                .sorted(Comparator.reverseOrder())
                .toList();
        int failures = 0;
        for (long left = totalWeight(running); left > total / 2; failures++) {
            left -= heaviestFirst.get(failures);
        }
        return failures;
    }

    private long totalWeight(Collection<Long> ids) {
        return ids.stream().mapToLong(this::weight).sum();
    }

    /** Returns a copy in which a member is added or replaced. */
    public EnsembleConfig with(ServerLine server) {
        SortedMap<Long, ServerLine> changed = new TreeMap<>(servers);
        changed.put(server.id(), server);
        return new EnsembleConfig(changed, groups, weights, version);
    }

    /** Returns a copy in which a voter belongs to a group. */
    public EnsembleConfig withGroup(long id, long group, long weight) {
        Map<Long, Long> changedGroups = new TreeMap<>(groups);
        Map<Long, Long> changedWeights = new TreeMap<>(weights);
        changedGroups.put(id, group);
        changedWeights.put(id, weight);
        return new EnsembleConfig(servers, changedGroups, changedWeights, version);
    }

    /** Returns a copy without a member. */
    public EnsembleConfig without(long id) {
        SortedMap<Long, ServerLine> changed = new TreeMap<>(servers);
        changed.remove(id);
        return new EnsembleConfig(changed, groups, weights, version);
    }

    /** Returns the server, group and weight lines, as a reconfig request contains them. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        servers.values().forEach(server -> lines.add(server.toString()));
        if (!groups.isEmpty()) {
            votersByGroup().forEach((group, ids) -> {
                lines.add("group." + group + "="
                        + ids.stream().map(String::valueOf).collect(Collectors.joining(":")));
                ids.forEach(id -> lines.add("weight." + id + "=" + weight(id)));
            });
        }
        return lines;
    }
}
