package io.zookit.config;

import io.zookit.config.Ensemble.ClientAddress;
import io.zookit.config.Ensemble.Member;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * Where a server listens for its clients. The keys {@code clientPort} and {@code clientPortAddress} may say so, and the server's own
 * line; where both do, the line counts. A server never listens on more addresses than one of them allows.
 *
 * @param host a name or an address; empty for all addresses
 * @param port 0 for any free one; empty for none
 * @param secureHost the host from the server's own line if that line names the secure port; empty for all addresses
 * @param contradiction why keys and line cannot both hold, if they cannot
 */
record ClientListener(
        Optional<String> host, OptionalInt port, Optional<String> secureHost, Optional<Problem> contradiction) {
    static final String LOOPBACK = "127.0.0.1";
    private static final List<String> ALL_ADDRESSES = List.of("0.0.0.0", "::", "0:0:0:0:0:0:0:0");

    /**
     * Finds out.
     *
     * @param entries what is written
     * @param port the value of {@code clientPort}, if there is one
     * @param securePort the value of {@code secureClientPort}, if there is one
     * @param serverId this server's number, if it is known
     */
    static ClientListener of(
            Map<String, ConfigEntry> entries,
            OptionalInt port,
            OptionalInt securePort,
            Ensemble ensemble,
            OptionalLong serverId,
            boolean alone) {
        Optional<String> host = Optional.ofNullable(entries.get("clientPortAddress"))
                .flatMap(entry -> specific(entry.value().isEmpty() ? LOOPBACK : entry.value()));
        Optional<Member> own = ownLine(ensemble, serverId, alone);
        Optional<ClientAddress> line =
                own.flatMap(member -> member.clients().stream().findFirst());
        if (line.isEmpty()) {
            return new ClientListener(host, port, Optional.empty(), Optional.empty());
        }
        Optional<String> lineHost = specific(line.get().host());
        int linePort = line.get().port();
        if (port.isEmpty() && securePort.equals(OptionalInt.of(linePort))) {
            // The line advertises the secure port, and there is no plaintext port.
            return new ClientListener(Optional.empty(), port, lineHost.or(() -> host), Optional.empty());
        }
        // An address without a port of its own limits the line too.
        OptionalInt ownPort = port.isPresent() ? port : OptionalInt.of(linePort);
        // Port 0 is for programs that embed a server: any free one, whatever the line says.
        boolean samePort = ownPort.getAsInt() == 0 || ownPort.getAsInt() == linePort;
        boolean sameHost = host.isEmpty() || (lineHost.isPresent() && !differ(host.get(), lineHost.get()));
        if (samePort && sameHost) {
            return new ClientListener(lineHost.or(() -> host), ownPort, Optional.empty(), Optional.empty());
        }
        Optional<ConfigEntry> key = Optional.ofNullable(entries.get(samePort ? "clientPortAddress" : "clientPort"));
        return new ClientListener(host, ownPort, Optional.empty(), contradiction(key, own.get(), serverId.isPresent()));
    }

    static Optional<Member> ownLine(Ensemble ensemble, OptionalLong serverId, boolean alone) {
        if (serverId.isPresent()) {
            return Optional.ofNullable(ensemble.members().get(serverId.getAsLong()));
        }
        return alone ? ensemble.members().values().stream().findFirst() : Optional.empty();
    }

    /** Without a number of its own a server cannot know that the line is about it; then its keys count. */
    private static Optional<Problem> contradiction(Optional<ConfigEntry> key, Member own, boolean certain) {
        String what = "says something else than " + own.entry().shown() + " about where clients connect. ";
        return key.map(entry -> certain
                ? Problem.error(entry, what + "Remove this line, or make both the same.")
                : Problem.warning(
                        entry, what + "This line counts, because there is no file myid. Make both the same."));
    }

    /** An address, without brackets; nothing when it stands for all. */
    static Optional<String> specific(String host) {
        String plain = host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
        return ALL_ADDRESSES.contains(plain) ? Optional.empty() : Optional.of(plain);
    }

    /** Whether two hosts surely differ. A name is not looked up here, so it may stand for any address. */
    private static boolean differ(String a, String b) {
        return !a.toLowerCase(Locale.ROOT).equals(b.toLowerCase(Locale.ROOT)) && isAddress(a) && isAddress(b);
    }

    private static boolean isAddress(String host) {
        return host.contains(":") || host.matches("[0-9.]+");
    }
}
