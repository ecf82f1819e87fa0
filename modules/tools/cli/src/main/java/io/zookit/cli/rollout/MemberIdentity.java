package io.zookit.cli.rollout;

import io.zookit.health.MembershipLookup;
import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.wire.Endpoint;
import io.zookit.wire.ServerLine;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The server id of a member, and the membership that it reports.
 *
 * @param self the server id of the reporting member
 */
record MemberIdentity(long self, EnsembleConfig config) {
    /** Identifies a member from what a session with it has shown. Returns empty if that is not a membership. */
    static Optional<MemberIdentity> of(MembershipLookup.Identity seen) {
        return EnsembleConfig.parse(seen.config())
                .map(config -> new MemberIdentity(config.idWithLowByte(seen.idByte()), config));
    }

    /** Returns whether the other members form a quorum without the reporting one. */
    boolean canSpareSelf() {
        return config.quorum().holds(id -> id != self);
    }

    /** Returns whether a host occurs in the server line of exactly one member, and that is none of the reporting members. */
    static boolean isHostOfMissingMember(String host, List<MemberIdentity> reporting) {
        List<Long> ids = reporting.stream()
                .flatMap(member -> member.config.servers().values().stream())
                .filter(line -> line.quorumAddress().host().equalsIgnoreCase(host))
                .map(ServerLine::id)
                .distinct()
                .toList();
        return ids.size() == 1 && reporting.stream().noneMatch(member -> ids.contains(member.self));
    }

    /**
     * Checks the membership against the addresses that the operator has given.
     *
     * @param memberships the membership reported by each address; empty if it could not be read
     * @return a description of the problem, or empty if each member appears to be listed exactly once
     */
    static Optional<String> flaw(Map<Endpoint, Optional<MemberIdentity>> memberships) {
        Map<Long, Endpoint> named = new HashMap<>();
        SortedMap<Long, ServerLine> members = new TreeMap<>();
        long silent = 0;
        for (Map.Entry<Endpoint, Optional<MemberIdentity>> entry : memberships.entrySet()) {
            if (entry.getValue().isEmpty()) {
                silent++;
                continue;
            }
            MemberIdentity membership = entry.getValue().get();
            members.putAll(membership.config.servers());
            Endpoint before = named.put(membership.self, entry.getKey());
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
                        + members.values().stream().map(ServerLine::toString).collect(Collectors.joining(" and of ")));
    }
}
