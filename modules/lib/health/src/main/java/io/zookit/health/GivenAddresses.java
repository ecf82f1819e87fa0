package io.zookit.health;

import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.memberstatus.Network;
import io.zookit.memberstatus.ProbeException;
import io.zookit.wire.Endpoint;
import io.zookit.wire.ServerLine;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Replaces the addresses that the caller has given with those of the members themselves, according to an
 * {@link AddressPolicy}. Not thread-safe, except that {@link #atOwnAddress} may run in parallel with itself.
 */
final class GivenAddresses {
    private final AddressPolicy policy;
    private final Network network;
    private final MemberProbe probe;
    private final AddressBook book;
    private final Map<Endpoint, Long> firstIds = new HashMap<>();
    private final Set<Endpoint> shared = new HashSet<>();

    GivenAddresses(AddressPolicy policy, Network network, MemberProbe probe, AddressBook book) {
        this.policy = policy;
        this.network = network;
        this.probe = probe;
        this.book = book;
    }

    /** Records which member has responded at each given address, and forgets all other addresses. */
    void update(List<Observation> given) {
        Set<Endpoint> current = new HashSet<>();
        for (Observation observation : given) {
            Endpoint address = Objects.requireNonNull(observation.address());
            Long id = observation.id();
            current.add(address);
            if (id != null && !id.equals(firstIds.computeIfAbsent(address, unseen -> id))) {
                shared.add(address);
            }
        }
        firstIds.keySet().retainAll(current);
        shared.retainAll(current);
    }

    /** Returns whether different members have responded at an address. */
    boolean isShared(Endpoint address) {
        return shared.contains(address);
    }

    /** Returns the observation of the same member at its own address, or else the given observation. Blocks. */
    Observation atOwnAddress(Observation observation, EnsembleConfig config) {
        Endpoint given = Objects.requireNonNull(observation.address());
        ServerLine member = observation.id() == null ? null : config.servers().get(observation.id());
        boolean keep = switch (policy) {
            case PREFER_OWN -> false;
            case PREFER_GIVEN -> observation.responded() && !isShared(given);
            case KEEP_GIVEN -> true;
        };
        if (member == null || keep) {
            return observation;
        }
        Endpoint own =
                book.declared(member).orElse(new Endpoint(member.quorumAddress().host(), given.port()));
        if (own.isWildcard() || isSamePort(given, own, member)) {
            return observation;
        }
        try {
            Observation direct = probe.query(own);
            // From this machine, the address may lead to a member of another ensemble.
            boolean sameEnsemble = direct.report()
                    .config()
                    .filter(reported -> reported.servers().equals(config.servers()))
                    .isPresent();
            return sameEnsemble && Objects.equals(direct.id(), observation.id()) ? direct : observation;
        } catch (ProbeException unreachable) {
            // The given address is the only way to this member.
            return observation;
        }
    }

    /**
     * Returns whether a given address is only another name for a member's own port. Such an address is kept, because
     * the caller's credentials may be valid only there, as with an {@code ip} ACL for the loopback address.
     */
    private boolean isSamePort(Endpoint given, Endpoint own, ServerLine member) {
        if (given.port() != own.port()) {
            return false;
        }
        if (given.host().equalsIgnoreCase(own.host())) {
            return true;
        }
        List<String> givenHosts = network.resolve(given.host());
        List<String> ownHosts = network.resolve(own.host());
        return !givenHosts.isEmpty()
                && (ownHosts.containsAll(givenHosts)
                        || (book.listensEverywhere(member)
                                && givenHosts.stream().allMatch(network::isLocal)
                                && ownHosts.stream().anyMatch(network::isLocal)));
    }
}
