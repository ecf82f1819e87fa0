package io.zookit.cli.common;

import io.zookit.backup.Connection;
import io.zookit.config.Config;
import io.zookit.config.Ensemble;
import io.zookit.status.SocketNetwork;
import io.zookit.wire.Endpoint;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the address at which a tool reaches the server of a configuration file on the same machine. */
public final class LocalAddress {
    private LocalAddress() {}

    /** Returns the plaintext client port, if there is one. */
    public static Optional<String> plaintext(Config config) {
        Ensemble.ClientAddress address = config.clientAddress(config.serverId().orElse(0));
        return address.port() == 0
                ? Optional.empty()
                : Optional.of(format(isWildcard(address.host()) ? "localhost" : address.host(), address.port()));
    }

    /** Returns the TLS client port, if there is one and the client properties enable TLS. */
    public static Optional<String> secure(Config config, Map<String, String> properties) {
        if (!Connection.isSecure(properties) || config.secureClientPort().isEmpty()) {
            return Optional.empty();
        }
        // A member's certificate names the host of its server line, and rarely localhost.
        String host = config.secureClientPortAddress()
                .or(() -> Optional.ofNullable(config.ensemble()
                                .members()
                                .get(config.serverId().orElse(0)))
                        .map(member -> member.addresses().get(0).host()))
                .filter(name -> !isWildcard(name))
                .orElse("localhost");
        return Optional.of(format(host, config.secureClientPort().getAsInt()));
    }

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

    /** A server line without a client port implies the same port on every member. */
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

    private static String format(String host, int port) {
        return (host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host) + ":" + port;
    }
}
