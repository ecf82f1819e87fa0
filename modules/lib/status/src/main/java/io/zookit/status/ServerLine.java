package io.zookit.status;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A member as the membership defines it, such as {@code server.1=zk1:2888:3888:participant;2181}.
 *
 * @param addresses {@code host:quorumPort:electionPort}, or several separated by {@code |}
 * @param voter true for a participant, false for an observer
 * @param client the text after the first semicolon, {@code [address:]port[;[address:]securePort]}; empty if there is none
 */
public record ServerLine(long id, String addresses, boolean voter, String client) {
    private static final Pattern LINE = Pattern.compile(
            "(?:server\\.)?([0-9]{1,18})\\s*=\\s*([^;,\\s]+?)(?::(participant|observer))?(?:;([^,\\s]*))?",
            Pattern.CASE_INSENSITIVE);
    private static final Pattern ADDRESS = Pattern.compile("(.+):([0-9]{1,5}):([0-9]{1,5})");

    /** Parses a line; the prefix {@code server.} is optional. Returns empty if it is invalid. */
    public static Optional<ServerLine> parse(String text) {
        Matcher parts = LINE.matcher(text.strip());
        if (!parts.matches()) {
            return Optional.empty();
        }
        for (String address : parts.group(2).split("\\|", -1)) {
            if (endpoint(address, 2).isEmpty() || endpoint(address, 3).isEmpty()) {
                return Optional.empty();
            }
        }
        return Optional.of(new ServerLine(
                Long.parseLong(parts.group(1)),
                parts.group(2),
                !"observer".equalsIgnoreCase(parts.group(3)),
                parts.group(4) == null ? "" : parts.group(4)));
    }

    private static Optional<Endpoint> endpoint(String address, int portGroup) {
        Matcher parts = ADDRESS.matcher(address);
        return parts.matches() ? Endpoint.parse(parts.group(1) + ":" + parts.group(portGroup)) : Optional.empty();
    }

    /** Returns the first quorum address. */
    public Endpoint quorumAddress() {
        return endpoint(addresses.split("\\|", -1)[0], 2).orElseThrow();
    }

    /** Returns every address on which the member listens while it runs. */
    public List<Endpoint> listeningAddresses() {
        return Stream.concat(
                        Stream.of(addresses.split("\\|", -1)).map(address -> endpoint(address, 3)),
                        Stream.of(clientAddress(), secureClientAddress()))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Returns the first election address. */
    Endpoint electionAddress() {
        return endpoint(addresses.split("\\|", -1)[0], 3).orElseThrow();
    }

    /** Returns the client address, with the member's host in place of a wildcard, or empty if the line has none. */
    public Optional<Endpoint> clientAddress() {
        return boundAddress(0).map(this::reachable);
    }

    /** Like {@link #clientAddress}, for the TLS-only port. */
    public Optional<Endpoint> secureClientAddress() {
        return boundAddress(1).map(this::reachable);
    }

    private Optional<Endpoint> boundAddress(int index) {
        String[] parts = client.split(";", -1);
        String part = index < parts.length ? parts[index] : "";
        return Endpoint.parse(part.matches("[0-9]+") ? "0.0.0.0:" + part : part);
    }

    /** Returns the address at which other hosts reach a port that this member has bound. */
    Endpoint reachable(Endpoint bound) {
        return bound.isWildcard() ? new Endpoint(quorumAddress().host(), bound.port()) : bound;
    }

    /** Returns whether another line has the same addresses. */
    public boolean hasAddressesOf(ServerLine other) {
        return addresses.equalsIgnoreCase(other.addresses)
                && boundAddress(0).equals(other.boundAddress(0))
                && boundAddress(1).equals(other.boundAddress(1));
    }

    /** Returns a copy that is a participant or an observer. */
    public ServerLine withVote(boolean votes) {
        return new ServerLine(id, addresses, votes, client);
    }

    @Override
    public String toString() {
        return "server." + id + "=" + addresses + (voter ? ":participant" : ":observer")
                + (client.isEmpty() ? "" : ";" + client);
    }
}
