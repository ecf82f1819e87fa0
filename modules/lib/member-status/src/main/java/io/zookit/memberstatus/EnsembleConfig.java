package io.zookit.memberstatus;

import io.zookit.wire.MembershipFormatException;
import io.zookit.wire.MembershipText;
import io.zookit.wire.Quorum;
import io.zookit.wire.ServerLine;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The membership of an ensemble. Unlike the membership that a server uses, it may be incomplete while a tool edits it.
 * Immutable.
 *
 * @param groups the group of each voter; empty if the ensemble has no groups
 * @param weights the weight of each voter; 1 if absent
 * @param version the zxid of the last change
 */
public record EnsembleConfig(
        SortedMap<Long, ServerLine> servers, Map<Long, Long> groups, Map<Long, Long> weights, long version) {
    private static final Pattern MEMBERSHIP_LINE =
            Pattern.compile("\\s*((server|group|weight)\\.-?[0-9]+|version)\\s*=.*");

    /** Copies the maps. */
    public EnsembleConfig {
        servers = Collections.unmodifiableSortedMap(new TreeMap<>(servers));
        groups = Map.copyOf(groups);
        weights = Map.copyOf(weights);
    }

    /**
     * Parses the data of {@code /zookeeper/config} or the response to {@code conf}, ignoring other keys. Returns empty if
     * the text has no server line, or an invalid one.
     */
    public static Optional<EnsembleConfig> parse(String text) {
        MembershipText parsed;
        try {
            parsed = MembershipText.parse(
                    text.lines().filter(MEMBERSHIP_LINE.asMatchPredicate()).collect(Collectors.joining("\n")));
        } catch (MembershipFormatException malformed) {
            return Optional.empty();
        }
        Map<Long, Long> groups = new TreeMap<>();
        parsed.groups().forEach((group, ids) -> ids.forEach(id -> groups.put(id, group)));
        return parsed.servers().isEmpty()
                ? Optional.empty()
                : Optional.of(new EnsembleConfig(parsed.servers(), groups, parsed.weights(), parsed.version()));
    }

    /** Returns the member that creates session ids with this top byte, which is the low byte of its server id. */
    public long idWithLowByte(long idByte) {
        return servers.keySet().stream()
                .filter(id -> (id & 0xff) == idByte)
                .findFirst()
                .orElse(idByte);
    }

    /** Returns the ids of the participants, in ascending order. */
    public List<Long> voters() {
        return servers.values().stream()
                .filter(ServerLine::voter)
                .map(ServerLine::id)
                .toList();
    }

    /** Returns the weight of a voter. A voter with weight 0 cannot lead. */
    public long weight(long id) {
        return weights.getOrDefault(id, 1L);
    }

    /** Returns the voters of each group. */
    private SortedMap<Long, List<Long>> votersByGroup() {
        return voters().stream()
                .filter(groups::containsKey)
                .collect(Collectors.groupingBy(id -> groups.getOrDefault(id, 0L), TreeMap::new, Collectors.toList()));
    }

    /** Returns the quorum rule. */
    public Quorum quorum() {
        return Quorum.of(new TreeSet<>(voters()), votersByGroup(), weights);
    }

    /**
     * Returns how many more of the given members can fail, whichever they are, without the loss of the quorum.
     *
     * @return empty if the members do not form a quorum
     */
    public OptionalInt faultTolerance(Set<Long> running) {
        int failures = quorum().failuresToLose(running);
        return failures == 0 ? OptionalInt.empty() : OptionalInt.of(failures - 1);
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
        return new MembershipText(version, servers, votersByGroup(), new TreeMap<>(weights)).lines();
    }

    /** Returns the group and weight lines. */
    public List<String> groupLines() {
        return lines().stream().filter(line -> !line.startsWith("server.")).toList();
    }

    /** Returns the lines on which a quorum depends. */
    public MembershipText voterLines() {
        SortedMap<Long, ServerLine> voters = new TreeMap<>(servers);
        voters.values().removeIf(line -> !line.voter());
        return new MembershipText(version, voters, votersByGroup(), new TreeMap<>(weights));
    }
}
