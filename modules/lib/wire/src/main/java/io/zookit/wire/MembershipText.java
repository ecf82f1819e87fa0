package io.zookit.wire;

import io.zookit.model.Zxid;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The contents of {@code /zookeeper/config}, of a dynamic configuration file, or of the membership in a vote. Only the
 * syntax is validated.
 *
 * @param version the zxid of the last reconfiguration, or 0
 * @param groups the server ids of each group
 * @param weights the explicit weights, by server id
 */
public record MembershipText(
        long version,
        SortedMap<Long, ServerLine> servers,
        SortedMap<Long, List<Long>> groups,
        SortedMap<Long, Long> weights) {
    private static final int LINES_MAX = 10_000;

    /**
     * Parses {@code server.N}, {@code group.N}, {@code weight.N} and {@code version} lines. Skips blank lines and comments.
     *
     * @throws MembershipFormatException with the first invalid line and the reason
     */
    public static MembershipText parse(String text) {
        MembershipText parsed = new MembershipText(0, new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        for (String each : text.lines().limit(LINES_MAX).toList()) {
            String line = each.strip();
            if (!line.isEmpty() && !line.startsWith("#")) {
                try {
                    parsed = parsed.add(line);
                } catch (MembershipFormatException malformed) {
                    throw new MembershipFormatException("\"" + line + "\": " + malformed.getMessage());
                }
            }
        }
        return parsed;
    }

    private MembershipText add(String line) {
        int equals = line.indexOf('=');
        String key = line.substring(0, Math.max(equals, 0)).strip();
        String value = line.substring(equals + 1).strip();
        String id = key.substring(key.indexOf('.') + 1);
        if (key.equals("version")) {
            return new MembershipText(number(value, 16), servers, groups, weights);
        } else if (key.startsWith("server.")) {
            if (servers.put(parseId(id), ServerLine.parse(parseId(id), value)) != null) {
                throw new MembershipFormatException(key + " is given twice.");
            }
        } else if (key.startsWith("group.")) {
            groups.put(parseId(id), parseGroup(value));
        } else if (key.startsWith("weight.")) {
            weights.put(parseId(id), parseWeight(value));
        } else {
            throw new MembershipFormatException("expected server.N, group.N, weight.N or version, and a value.");
        }
        return this;
    }

    /** Returns the version in a dynamic file's name, which is its hexadecimal suffix, or 0 if there is none. */
    public static long versionOfFile(String name) {
        String ending = name.substring(name.lastIndexOf('.') + 1);
        try {
            return Long.parseLong(ending, 16);
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    /** Parses the id of a server or a group, or throws {@link MembershipFormatException}. */
    public static long parseId(String text) {
        return number(text.strip(), 10);
    }

    /** Parses the value of a {@code group.N} line, or throws {@link MembershipFormatException}. */
    public static List<Long> parseGroup(String value) {
        return ServerLineParser.split(value, ":").stream()
                .map(MembershipText::parseId)
                .toList();
    }

    /** Parses the value of a {@code weight.N} line, or throws {@link MembershipFormatException}. */
    public static long parseWeight(String value) {
        long weight = number(value, 10);
        if (weight < 0) {
            throw new MembershipFormatException("a weight cannot be negative.");
        }
        return weight;
    }

    private static long number(String text, int radix) {
        try {
            return Long.parseLong(text, radix);
        } catch (NumberFormatException notANumber) {
            throw new MembershipFormatException("\"" + text + "\" is not a number.");
        }
    }

    /** Returns the ids of the voters. */
    public SortedSet<Long> voters() {
        return voters(servers);
    }

    /** Returns the ids of the voters among some servers. */
    public static SortedSet<Long> voters(SortedMap<Long, ServerLine> servers) {
        SortedSet<Long> voters = new TreeSet<>();
        for (ServerLine server : servers.values()) {
            if (server.voter()) {
                voters.add(server.id());
            }
        }
        return voters;
    }

    /** Returns the quorum rule. */
    public Quorum quorum() {
        return Quorum.of(voters(), groups, weights);
    }

    /** Returns whether another membership has the same voters, groups and weights, whatever their addresses. */
    public boolean hasSameQuorumAs(MembershipText other) {
        return (groups.isEmpty() && other.groups.isEmpty())
                ? voters().equals(other.voters())
                : quorum().equals(other.quorum());
    }

    /** Returns whether these are configured lines to which no leader has assigned a version. */
    public boolean isUnversioned() {
        return version == 0;
    }

    /** Returns whether the version is the zxid of a reconfiguration, and not 0 or the start of an epoch. */
    public boolean isLogged() {
        return Zxid.counter(version) != 0;
    }

    /** Returns a copy with another version. */
    public MembershipText withVersion(long next) {
        return new MembershipText(next, servers, groups, weights);
    }

    /** Returns the server lines, followed by the groups and the weight of each voter if there are groups. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        for (ServerLine server : servers.values()) {
            lines.add(server.toString());
        }
        if (!groups.isEmpty()) {
            groups.forEach((group, ids) -> lines.add(
                    "group." + group + "=" + ids.stream().map(String::valueOf).collect(Collectors.joining(":"))));
            for (ServerLine server : servers.values()) {
                if (server.voter()) {
                    lines.add("weight." + server.id() + "=" + weights.getOrDefault(server.id(), 1L));
                }
            }
        }
        return lines;
    }

    /** Returns the {@link #lines} and the version. */
    @Override
    public String toString() {
        return String.join("\n", lines()) + "\nversion=" + Long.toHexString(version);
    }
}
