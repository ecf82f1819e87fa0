package io.zookit.config;

import io.zookit.config.keys.EnsembleKey;
import io.zookit.config.keys.Key;
import io.zookit.config.keys.KeyCatalogue;
import java.util.List;
import java.util.Map;

/**
 * The ensemble membership in the configuration.
 *
 * @param members the server lines, by server id
 * @param groups the server ids of each group of a hierarchical quorum; usually empty
 * @param weights the explicit weights, by server id; other servers have weight 1
 */
public record Ensemble(Map<Long, Member> members, Map<Long, List<Long>> groups, Map<Long, Long> weights) {
    /** The configured role of a member. */
    public enum Role {
        /** A voting member. */
        PARTICIPANT,
        /** A member that follows the leader but does not vote. */
        OBSERVER
    }

    /**
     * One address at which other servers reach a member.
     *
     * @param host a host name or address, without brackets
     * @param quorumPort the port on which the member accepts learners while it leads
     * @param electionPort the port for leader election
     */
    public record Address(String host, int quorumPort, int electionPort) {}

    /**
     * The address at which clients reach a member.
     *
     * @param host the listen address; {@code 0.0.0.0} if the server line gives only a port
     * @param port the client port
     */
    public record ClientAddress(String host, int port) {}

    /**
     * One server line.
     *
     * @param id the server id
     * @param addresses the addresses for other servers; at least one
     * @param role the configured role
     * @param clients the client address; a list of at most one element
     * @param secureClients the TLS client address; a list of at most one element
     * @param entry the configuration entry of the line
     */
    public record Member(
            long id,
            List<Address> addresses,
            Role role,
            List<ClientAddress> clients,
            List<ClientAddress> secureClients,
            ConfigEntry entry) {}

    /** Returns the number of voting members. */
    public int voterCount() {
        return (int) members.values().stream()
                .filter(member -> member.role() == Role.PARTICIPANT)
                .count();
    }

    /** Returns whether a key describes the membership: {@code server.N}, {@code group.N} or {@code weight.N}. */
    static boolean isMembership(String key) {
        return (EnsembleKey.SERVER.matches(key)
                        && KeyCatalogue.find(key).filter(Key::isPattern).isPresent())
                || EnsembleKey.GROUP.matches(key)
                || EnsembleKey.WEIGHT.matches(key);
    }
}
