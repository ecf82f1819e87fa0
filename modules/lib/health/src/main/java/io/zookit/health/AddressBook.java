package io.zookit.health;

import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.memberstatus.MemberStatus;
import io.zookit.wire.Endpoint;
import io.zookit.wire.ServerLine;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Determines the client address of each ensemble member. A {@code server.N} line may omit that address, so this class
 * also uses the addresses that members publish through their leader, and the addresses at which they have responded
 * before. Not thread-safe.
 */
final class AddressBook {
    private final boolean secure;
    private final Map<Long, Endpoint> responded = new HashMap<>();
    private final Map<Long, Endpoint> plainPorts = new HashMap<>();
    private final Map<Long, Endpoint> securePorts = new HashMap<>();
    /**
     * Whether a member has responded on a different port than the one in its server line. This happens if the queries
     * use a TLS port that the server lines omit.
     */
    private boolean linesNameOtherPorts;

    /** @param secure whether queries use TLS */
    AddressBook(boolean secure) {
        this.secure = secure;
    }

    /** Records the addresses in the observations, and forgets servers that are not members. */
    void update(EnsembleConfig config, List<Observation> observations) {
        for (Observation observation : observations) {
            for (long id : config.servers().keySet()) {
                MemberStatus.Peer published = observation.report().peer(id);
                Optional.ofNullable(published.address()).ifPresent(address -> plainPorts.put(id, address));
                Optional.ofNullable(published.secureAddress()).ifPresent(address -> securePorts.put(id, address));
            }
            Endpoint address = observation.address();
            ServerLine line = observation.id() == null ? null : config.servers().get(observation.id());
            if (line != null && address != null && observation.responded()) {
                responded.values().remove(address);
                responded.put(line.id(), address);
                linesNameOtherPorts = secure
                        && line.clientAddress()
                                .filter(named -> named.port() != address.port())
                                .isPresent();
            }
        }
        for (Map<Long, Endpoint> known : List.of(responded, plainPorts, securePorts)) {
            known.keySet().retainAll(config.servers().keySet());
        }
    }

    /** Returns the address at which a member accepts this kind of connection, if it is known. */
    Optional<Endpoint> find(ServerLine member) {
        return declared(member).or(() -> lastResponded(member.id()));
    }

    /** Like {@link #find}, but considers only the member's server line and what the member has published. */
    Optional<Endpoint> declared(ServerLine member) {
        Optional<Endpoint> tls = securePort(member);
        if (secure && tls.isPresent()) {
            return tls;
        }
        return member.clientAddress()
                .filter(named -> !linesNameOtherPorts
                        && tls.filter(port -> port.port() == named.port()).isEmpty())
                .or(() -> Optional.ofNullable(plainPorts.get(member.id())).map(member::reachable))
                // Ignore the loopback address of a remote member, because connecting to it would reach this host
                // instead.
                .filter(address ->
                        !address.isLoopback() || member.quorumAddress().isLoopback());
    }

    /** Returns whether a member listens on all addresses of its host, which is the default. */
    boolean listensEverywhere(ServerLine member) {
        return Optional.ofNullable((secure ? securePorts : plainPorts).get(member.id()))
                .or(secure ? member::secureClientBinding : member::clientBinding)
                .map(Endpoint::isWildcard)
                .orElse(true);
    }

    /** Returns the address at which a member has last responded, if any. */
    Optional<Endpoint> lastResponded(long id) {
        return Optional.ofNullable(responded.get(id));
    }

    /** Returns the member's TLS-only address, if it is known. */
    Optional<Endpoint> securePort(ServerLine member) {
        return member.secureClientAddress()
                .or(() -> Optional.ofNullable(securePorts.get(member.id())).map(member::reachable));
    }
}
