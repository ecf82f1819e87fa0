package io.zookit.zab;

import java.util.List;
import java.util.Objects;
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
public record Member(long id, List<Address> addresses, boolean voter, String client, String secureClient) {
    /** Copies the addresses and validates that there is at least one. */
    public Member {
        addresses = List.copyOf(addresses);
        if (addresses.isEmpty()) {
            throw new IllegalArgumentException("server." + id + " has no address");
        }
    }

    /** Creates a member whose line has no TLS client address. */
    public Member(long id, List<Address> addresses, boolean voter, String client) {
        this(id, addresses, voter, client, "");
    }

    // Written by hand because the first call of a record's generated equals adds 20 ms or more to startup.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Member that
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
