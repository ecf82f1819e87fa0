package io.zookit.wire;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * A server of an ensemble, as defined by a {@code server.N} line.
 *
 * @param id the server id
 * @param addresses its quorum and election addresses, the preferred one first; at least one
 * @param voter true for a participant, false for an observer
 * @param client the client address as {@code host:port}, or empty if the line has none
 * @param secureClient the TLS client address in the same form, or empty
 */
public record ServerLine(long id, List<Address> addresses, boolean voter, String client, String secureClient) {
    /** Copies the addresses and validates that there is at least one. */
    public ServerLine {
        addresses = List.copyOf(addresses);
        if (addresses.isEmpty()) {
            throw new IllegalArgumentException("server." + id + " has no address");
        }
    }

    /**
     * Parses {@code server.N=value}.
     *
     * @throws MembershipFormatException with the line and the reason
     */
    public static ServerLine parse(String line) {
        MembershipText parsed = MembershipText.parse(line);
        if (parsed.servers().size() != 1) {
            throw new MembershipFormatException("\"" + line + "\": expected server.N=host:quorumPort:electionPort");
        }
        return parsed.servers().values().iterator().next();
    }

    /**
     * Parses the text after the equals sign.
     *
     * @throws MembershipFormatException with the reason only
     */
    public static ServerLine parse(long id, String value) {
        return ServerLineParser.parse(id, value);
    }

    /** Returns the first quorum address. */
    public Endpoint quorumAddress() {
        return addresses.get(0).quorum();
    }

    /** Returns the first election address. */
    public Endpoint electionAddress() {
        return addresses.get(0).election();
    }

    /** Returns the address that the member binds for clients, which may be a wildcard. */
    public Optional<Endpoint> clientBinding() {
        return ServerLineParser.client(client);
    }

    /** Like {@link #clientBinding}, for the TLS-only port. */
    public Optional<Endpoint> secureClientBinding() {
        return ServerLineParser.client(secureClient);
    }

    /** Returns the client address, with the member's host in place of a wildcard, or empty if the line has none. */
    public Optional<Endpoint> clientAddress() {
        return clientBinding().filter(bound -> bound.port() != 0).map(this::reachable);
    }

    /** Like {@link #clientAddress}, for the TLS-only port. */
    public Optional<Endpoint> secureClientAddress() {
        return secureClientBinding().filter(bound -> bound.port() != 0).map(this::reachable);
    }

    /** Returns the address at which other hosts reach a port that this member has bound. */
    public Endpoint reachable(Endpoint bound) {
        return bound.isWildcard() ? new Endpoint(quorumAddress().host(), bound.port()) : bound;
    }

    /** Returns every address on which the member listens in all roles. */
    public List<Endpoint> listeningAddresses() {
        List<Endpoint> all = new ArrayList<>();
        addresses.forEach(address -> all.add(address.election()));
        clientAddress().ifPresent(all::add);
        secureClientAddress().ifPresent(all::add);
        return all;
    }

    /** Returns whether another line has the same addresses, ignoring case. */
    public boolean hasAddressesOf(ServerLine other) {
        return value().equalsIgnoreCase(other.withVote(voter).value());
    }

    /** Returns a copy that is a participant or an observer. */
    public ServerLine withVote(boolean votes) {
        return new ServerLine(id, addresses, votes, client, secureClient);
    }

    /** Returns the line as ZooKeeper writes it. */
    @Override
    public String toString() {
        return "server." + id + "=" + value();
    }

    private String value() {
        StringJoiner peers = new StringJoiner("|", "", voter ? ":participant" : ":observer");
        for (Address address : addresses) {
            peers.add(address.quorum() + ":" + address.electionPort());
        }
        if (!secureClient.isEmpty()) {
            return peers + ";" + client + ";" + secureClient;
        }
        return client.isEmpty() ? peers.toString() : peers + ";" + client;
    }

    // Written by hand because the first call of a record's generated equals adds 20 ms or more to startup.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ServerLine that
                && id == that.id
                && addresses.equals(that.addresses)
                && voter == that.voter
                && client.equals(that.client)
                && secureClient.equals(that.secureClient);
    }

    @Override
    public int hashCode() {
        return Objects.hash(id, addresses, voter, client, secureClient);
    }

    /**
     * An address at which other members can reach a member.
     *
     * @param host a host name or IP address; IPv6 without brackets
     * @param quorumPort the port on which the member accepts learners while it leads
     * @param electionPort the port on which the member accepts election connections in every role
     */
    public record Address(String host, int quorumPort, int electionPort) {
        /** Returns the host with the quorum port. */
        public Endpoint quorum() {
            return new Endpoint(host, quorumPort);
        }

        /** Returns the host with the election port. */
        public Endpoint election() {
            return new Endpoint(host, electionPort);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Address that
                    && host.equals(that.host)
                    && quorumPort == that.quorumPort
                    && electionPort == that.electionPort;
        }

        @Override
        public int hashCode() {
            return Objects.hash(host, quorumPort, electionPort);
        }
    }
}
