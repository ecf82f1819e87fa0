package io.zookit.cli.common;

import io.zookit.config.Config;
import io.zookit.config.Ensemble;
import io.zookit.memberstatus.SocketNetwork;
import io.zookit.wire.Endpoint;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.Stream;

/** Decides whether addresses belong to the ensemble of a configuration file on the same machine. */
public final class LocalAddress {
    private LocalAddress() {}

    /** Returns whether all given addresses are those of a configuration's server, or of the other members that it lists. */
    public static boolean belongTo(Config config, List<Endpoint> servers) {
        Ensemble.ClientAddress own = config.clientAddress(config.serverId().orElse(0));
        List<Integer> ownPorts = List.of(own.port(), config.secureClientPort().orElse(0));
        SocketNetwork network = new SocketNetwork(null, EnsembleCommand.PROBE_MILLIS);
        return servers.stream().allMatch(server -> {
            List<String> addresses = resolve(server.host());
            return (ownPorts.contains(server.port()) && addresses.stream().anyMatch(network::isLocal))
                    || config.ensemble().members().values().stream()
                            .anyMatch(member -> ports(member, ownPorts).contains(server.port())
                                    && hosts(member)
                                            .flatMap(host -> resolve(host).stream())
                                            .anyMatch(addresses::contains));
        });
    }

    private static Stream<Ensemble.ClientAddress> clients(Ensemble.Member member) {
        return Stream.concat(member.clients().stream(), member.secureClients().stream());
    }

    /** Returns the client ports of a member. A server line without a client port implies the same port on every member. */
    private static List<Integer> ports(Ensemble.Member member, List<Integer> ownPorts) {
        List<Integer> listed = clients(member).map(Ensemble.ClientAddress::port).toList();
        return listed.isEmpty() ? ownPorts : listed;
    }

    private static Stream<String> hosts(Ensemble.Member member) {
        return Stream.concat(
                member.addresses().stream().map(address -> address.host()),
                clients(member).map(Ensemble.ClientAddress::host).filter(host -> !isWildcard(host)));
    }

    private static List<String> resolve(String host) {
        try {
            return Stream.of(InetAddress.getAllByName(host))
                    .map(InetAddress::getHostAddress)
                    .toList();
        } catch (UnknownHostException unknown) {
            return List.of();
        }
    }

    private static boolean isWildcard(String host) {
        return host.matches("[0.:\\[\\]]+");
    }
}
