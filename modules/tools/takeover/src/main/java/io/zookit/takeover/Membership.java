package io.zookit.takeover;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The ensemble's membership as reported by one member.
 *
 * @param self the server id of the reporting member
 * @param members the {@code server.N} lines, by server id
 * @param quorum the quorum rule
 */
record Membership(long self, SortedMap<Long, String> members, Quorum quorum) {
    private static final Pattern SERVER = Pattern.compile("\\s*server\\.(\\d{1,18})\\s*=.*");
    /** The top byte of a session id is the low byte of the id of the server that created the session. */
    private static final int SERVER_SHIFT = 56;

    private static final long SERVER_MASK = 0xff;
    private static final String OBSERVER = ":observer";

    /**
     * Parses the membership obtained from a session with a member.
     *
     * @param sessionId the id of a session that this member created
     * @param configuration the data of {@code /zookeeper/config}
     */
    static Membership of(long sessionId, String configuration) {
        SortedMap<Long, String> members = new TreeMap<>();
        Set<Long> voters = new HashSet<>();
        for (String line : configuration.lines().toList()) {
            Matcher server = SERVER.matcher(line);
            if (server.matches()) {
                long number = number(server.group(1));
                members.put(number, line.strip());
                if (!line.contains(OBSERVER)) {
                    voters.add(number);
                }
            }
        }
        return new Membership(sessionId >>> SERVER_SHIFT, members, Quorum.of(configuration, voters));
    }

    /** Parses a server id and reduces it to the byte that a session id contains. */
    static long number(String digits) {
        return Long.parseLong(digits) & SERVER_MASK;
    }

    /** Returns whether the other members form a quorum without the reporting one. */
    boolean canSpareSelf() {
        return quorum.isThereWithout(self);
    }

    /**
     * Checks the membership against the addresses that the operator has given.
     *
     * @param memberships the membership reported by each address; empty if it could not be read
     * @return a description of the problem, or empty if each member appears to be listed exactly once
     */
    static Optional<String> flaw(Map<MemberAddress, Optional<Membership>> memberships) {
        Map<Long, MemberAddress> named = new HashMap<>();
        SortedMap<Long, String> members = new TreeMap<>();
        long silent = 0;
        for (Map.Entry<MemberAddress, Optional<Membership>> entry : memberships.entrySet()) {
            if (entry.getValue().isEmpty()) {
                silent++;
                continue;
            }
            Membership membership = entry.getValue().get();
            members.putAll(membership.members);
            MemberAddress before = named.put(membership.self, entry.getKey());
            if (before != null) {
                return Optional.of(before + " and " + entry.getKey() + " are the same member, server." + membership.self
                        + ": list it only once");
            }
        }
        members.keySet().removeAll(named.keySet());
        // Each address that could not be queried may be one of the members that seem to be missing.
        return members.size() <= silent
                ? Optional.empty()
                : Optional.of("not all members are listed. Add the client address of "
                        + members.values().stream().collect(Collectors.joining(" and of ")));
    }
}
