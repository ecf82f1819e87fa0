package io.zookit.config;

import io.zookit.config.Ensemble.ClientAddress;
import io.zookit.config.Ensemble.Member;
import io.zookit.config.keys.BasicKey;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * The address on which a server listens for clients. The address comes from {@code clientPort} and
 * {@code clientPortAddress}, or from the server's own {@code server.N} line. If the two sources conflict, a
 * configuration problem is reported. If either source restricts the host, the server does not listen on all addresses.
 *
 * @param host a host name or address; empty for all addresses
 * @param port the port, 0 for any free port, or empty for none
 * @param secureHost the host from the server's own line if that line names the secure port; empty for all addresses
 * @param contradiction the problem to report if the keys and the server line conflict
 */
record ClientListener(
        Optional<String> host, OptionalInt port, Optional<String> secureHost, Optional<Problem> contradiction) {
    static final String LOOPBACK = "127.0.0.1";
    private static final List<String> ALL_ADDRESSES = List.of("0.0.0.0", "::", "0:0:0:0:0:0:0:0");

    /**
     * Determines the listen address.
     *
     * @param entries the configuration entries, by key
     * @param port the value of {@code clientPort}, if it is set
     * @param securePort the value of {@code secureClientPort}, if it is set
     * @param serverId this server's id, if it is known
     */
    static ClientListener of(
            Map<String, ConfigEntry> entries,
            OptionalInt port,
            OptionalInt securePort,
            Ensemble ensemble,
            OptionalLong serverId,
            boolean standalone) {
        Optional<String> host = Optional.ofNullable(entries.get(BasicKey.CLIENT_PORT_ADDRESS.key()))
                .flatMap(entry -> specific(entry.value().isEmpty() ? LOOPBACK : entry.value()));
        Optional<Member> own = ownLine(ensemble, serverId, standalone);
        Optional<ClientAddress> line =
                own.flatMap(member -> member.clients().stream().findFirst());
        if (line.isEmpty()) {
            return new ClientListener(
                    isUnconfigured(entries) ? Optional.of(LOOPBACK) : host, port, Optional.empty(), Optional.empty());
        }
        Optional<String> lineHost = specific(line.get().host());
        int linePort = line.get().port();
        if (port.isEmpty() && securePort.equals(OptionalInt.of(linePort))) {
            // The line advertises the secure port, and there is no plaintext port.
            return new ClientListener(Optional.empty(), port, lineHost.or(() -> host), Optional.empty());
        }
        // If only clientPortAddress is set, the server listens on that host, with the port from its server line.
        OptionalInt ownPort = port.isPresent() ? port : OptionalInt.of(linePort);
        // Port 0, used by embedded servers, selects any free port regardless of the server line.
        boolean samePort = ownPort.getAsInt() == 0 || ownPort.getAsInt() == linePort;
        boolean sameHost = host.isEmpty() || (lineHost.isPresent() && !differ(host.get(), lineHost.get()));
        if (samePort && sameHost) {
            return new ClientListener(lineHost.or(() -> host), ownPort, Optional.empty(), Optional.empty());
        }
        Optional<ConfigEntry> key = Optional.ofNullable(
                entries.get(samePort ? BasicKey.CLIENT_PORT_ADDRESS.key() : BasicKey.CLIENT_PORT.key()));
        return new ClientListener(host, ownPort, Optional.empty(), contradiction(key, own.get(), serverId.isPresent()));
    }

    /** Returns whether an embedded server has a default port and no address, in which case it listens on loopback. */
    private static boolean isUnconfigured(Map<String, ConfigEntry> entries) {
        ConfigEntry port = entries.get(BasicKey.CLIENT_PORT.key());
        return port != null
                && port.origin() instanceof Origin.Default
                && !entries.containsKey(BasicKey.CLIENT_PORT_ADDRESS.key());
    }

    static Optional<Member> ownLine(Ensemble ensemble, OptionalLong serverId, boolean standalone) {
        if (serverId.isPresent()) {
            return Optional.ofNullable(ensemble.members().get(serverId.getAsLong()));
        }
        return standalone ? ensemble.members().values().stream().findFirst() : Optional.empty();
    }

    /**
     * Returns the problem to report when a client address key conflicts with the server line. The conflict is normally
     * an error. If the server id is unknown, the line may describe another server, so the key takes precedence and the
     * conflict is only a warning.
     */
    private static Optional<Problem> contradiction(Optional<ConfigEntry> key, Member own, boolean serverIdKnown) {
        String text = "conflicts with " + own.entry().shown() + " about the client address. ";
        return key.map(entry -> serverIdKnown
                ? Problem.error(entry, text + "Remove this line, or make both the same.")
                : Problem.warning(
                        entry, text + "This line takes effect, because there is no myid file. Make both the same."));
    }

    /** Returns the host without brackets, or empty if it is a wildcard address. */
    static Optional<String> specific(String host) {
        String plain = host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
        return ALL_ADDRESSES.contains(plain) ? Optional.empty() : Optional.of(plain);
    }

    /** Returns whether two hosts are certainly different. Names are not resolved, so a name may match any address. */
    private static boolean differ(String a, String b) {
        return !a.toLowerCase(Locale.ROOT).equals(b.toLowerCase(Locale.ROOT)) && isAddress(a) && isAddress(b);
    }

    private static boolean isAddress(String host) {
        return host.contains(":") || host.matches("[0-9.]+");
    }
}
