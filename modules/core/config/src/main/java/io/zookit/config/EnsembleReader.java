package io.zookit.config;

import io.zookit.config.Ensemble.Address;
import io.zookit.config.Ensemble.ClientAddress;
import io.zookit.config.Ensemble.Member;
import io.zookit.config.Ensemble.Role;
import io.zookit.config.keys.EnsembleKey;
import io.zookit.config.keys.ValueText;
import io.zookit.wire.Endpoint;
import io.zookit.wire.MembershipFormatException;
import io.zookit.wire.MembershipText;
import io.zookit.wire.ServerLine;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/** Reads the server, group and weight lines of a configuration, and reports each problem with its source line. */
final class EnsembleReader {
    private final boolean multiAddress;
    private final List<Problem> problems;
    private final Map<Long, Member> members = new TreeMap<>();
    private final Map<Long, List<Long>> groups = new TreeMap<>();
    private final Map<Long, Long> weights = new TreeMap<>();

    private EnsembleReader(boolean multiAddress, List<Problem> problems) {
        this.multiAddress = multiAddress;
        this.problems = problems;
    }

    /**
     * Parses the membership lines among the entries.
     *
     * @param multiAddress whether a server may have more than one address ({@code multiAddress.enabled})
     */
    static Ensemble read(Collection<ConfigEntry> entries, boolean multiAddress, List<Problem> problems) {
        EnsembleReader reader = new EnsembleReader(multiAddress, problems);
        for (ConfigEntry entry : entries) {
            if (Ensemble.isMembership(entry.key())) {
                reader.readEntry(entry);
            }
        }
        reader.checkAddresses();
        reader.checkGroups(entries);
        return new Ensemble(reader.members, reader.groups, reader.weights);
    }

    private void readEntry(ConfigEntry entry) {
        try {
            OptionalLong id = ValueText.number(entry.key().substring(entry.key().indexOf('.') + 1));
            if (id.isEmpty() || id.getAsLong() < 0) {
                throw new MembershipFormatException("the part after the dot must be a whole number.");
            }
            if (EnsembleKey.SERVER.matches(entry.key())) {
                members.put(id.getAsLong(), member(id.getAsLong(), entry));
            } else if (EnsembleKey.GROUP.matches(entry.key())) {
                groups.put(id.getAsLong(), MembershipText.parseGroup(entry.value()));
            } else {
                weights.put(id.getAsLong(), MembershipText.parseWeight(entry.value()));
            }
        } catch (MembershipFormatException malformed) {
            String reason = String.valueOf(malformed.getMessage());
            problems.add(Problem.error(entry, SyntaxHint.explain(reason, entry.value())));
        }
    }

    private Member member(long id, ConfigEntry entry) {
        ServerLine line = ServerLine.parse(id, entry.value());
        if (line.addresses().size() > 1 && !multiAddress) {
            throw new MembershipFormatException(
                    "several addresses need multiAddress.enabled=true. Add that line or keep one address.");
        }
        List<Address> addresses = new ArrayList<>();
        for (ServerLine.Address address : line.addresses()) {
            addresses.add(
                    new Address(address.host(), fixedPort(address.quorumPort()), fixedPort(address.electionPort())));
        }
        Role role = line.voter() ? Role.PARTICIPANT : Role.OBSERVER;
        return new Member(
                id,
                List.copyOf(addresses),
                role,
                clients(line.clientBinding()),
                clients(line.secureClientBinding()),
                entry);
    }

    private static List<ClientAddress> clients(Optional<Endpoint> binding) {
        return binding.map(bound -> List.of(new ClientAddress(bound.host(), fixedPort(bound.port()))))
                .orElse(List.of());
    }

    private static int fixedPort(int port) {
        if (port == 0) {
            throw new MembershipFormatException("others cannot connect to port 0. Choose a fixed port.");
        }
        return port;
    }

    /** Checks that no two servers share a host and port, and that the ports of each server are distinct. */
    private void checkAddresses() {
        Map<String, Member> owners = new TreeMap<>();
        for (Member member : members.values()) {
            for (Address address : member.addresses()) {
                claim(owners, address.host() + ":" + address.quorumPort(), member);
                claim(owners, address.host() + ":" + address.electionPort(), member);
            }
            List<ClientAddress> clients = new ArrayList<>(member.clients());
            clients.addAll(member.secureClients());
            if (clients.size() == 2 && clients.get(0).port() == clients.get(1).port()) {
                problems.add(Problem.error(member.entry(), "the client port and the secure port must differ."));
            }
            for (ClientAddress client : clients) {
                for (Address address : member.addresses()) {
                    if (client.port() == address.electionPort() || client.port() == address.quorumPort()) {
                        problems.add(Problem.error(
                                member.entry(),
                                "the client port is also a quorum or election port. Choose another port."));
                    }
                }
            }
        }
    }

    private void claim(Map<String, Member> owners, String address, Member member) {
        Member other = owners.putIfAbsent(address, member);
        if (other != null) {
            String where = other == member ? "twice in this line" : "also in server." + other.id();
            problems.add(Problem.error(
                    member.entry(), address + " appears " + where + ". Each port belongs to one server and one use."));
        }
    }

    private void checkGroups(Collection<ConfigEntry> entries) {
        if (groups.isEmpty()) {
            entries.stream()
                    .filter(entry -> EnsembleKey.WEIGHT.matches(entry.key()) && !members.isEmpty())
                    .findFirst()
                    .ifPresent(entry -> problems.add(Problem.error(
                            entry,
                            "weights apply only within groups, and there is no group line. Add group.1=1:2:3 and so on, or remove"
                                    + " the weights.")));
            return;
        }
        Set<Long> grouped = new HashSet<>();
        for (ConfigEntry entry : entries) {
            OptionalLong id = EnsembleKey.GROUP.matches(entry.key())
                    ? ValueText.number(entry.key().substring("group.".length()))
                    : OptionalLong.empty();
            if (id.isPresent()) {
                for (long server : groups.getOrDefault(id.getAsLong(), List.of())) {
                    if (!members.containsKey(server)) {
                        problems.add(Problem.error(entry, "there is no entry server." + server + "."));
                    } else if (!grouped.add(server)) {
                        problems.add(Problem.error(entry, "server " + server + " is in a group already."));
                    }
                }
            }
        }
        for (Member member : members.values()) {
            if (member.role() == Role.PARTICIPANT && !grouped.contains(member.id())) {
                problems.add(Problem.error(
                        member.entry(),
                        "is not in a group, but other servers are. Add " + member.id() + " to a group line."));
            }
        }
    }
}
