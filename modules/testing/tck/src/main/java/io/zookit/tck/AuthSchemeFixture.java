package io.zookit.tck;

import io.zookit.spi.ServerClock;
import io.zookit.spi.auth.AuthSchemeProvider;
import io.zookit.spi.transport.PeerFacts;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/**
 * Describes an authentication scheme under test and its expected behavior. The contract can test only schemes that
 * authenticate with a single packet of credentials.
 */
public interface AuthSchemeFixture {
    /** Returns the provider of the scheme. */
    AuthSchemeProvider provider();

    /** Returns the settings of the scheme by name. Omitted settings have their defaults. */
    default Map<String, String> settings() {
        return Map.of();
    }

    /** Returns the clock for the scheme. If credentials expire, it must show a time at which the samples are valid. */
    default ServerClock clock() {
        return ServerClock.system();
    }

    /** Returns the client that authenticates. */
    default PeerFacts peer() {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        return new PeerFacts(new InetSocketAddress(loopback, 40000), new InetSocketAddress(loopback, 2181), List.of());
    }

    /** Returns credentials that the scheme accepts; empty if clients cannot authenticate with this scheme. */
    List<Proof> accepted();

    /** Returns credentials that the scheme rejects; empty if it accepts every client. */
    List<byte[]> refused();

    /**
     * Returns expired credentials, which client libraries resend after each reconnect. They grant no identity, but the
     * client keeps its connection. Empty if the scheme's credentials do not expire.
     */
    default List<byte[]> expired() {
        return List.of();
    }

    /** Returns whether ACL entries can use this scheme. If not, the fixture has no valid ids and no {@link Pair}s. */
    default boolean standsInAcls() {
        return true;
    }

    /**
     * Returns whether the scheme promises that its identities are valid ids, and that an invalid id matches nobody. The contract
     * then checks both. Like ZooKeeper, the server requires neither, so keep the default for a ported provider.
     */
    default boolean matchesOnlyValidIds() {
        return false;
    }

    /** Returns at least one well-formed ACL id. */
    List<String> validIds();

    /** Returns malformed ACL ids; empty if the scheme accepts every id. */
    List<String> invalidIds();

    /** Returns at least one identity with an ACL entry that matches it. */
    List<Pair> matching();

    /** Returns identities with ACL entries that do not match them; empty if every entry matches every client. */
    List<Pair> foreign();

    /**
     * Valid credentials and the identities that they grant.
     *
     * @param credentials the bytes of an auth packet
     * @param identities the resulting identities, in the order in which the scheme returns them
     */
    record Proof(byte[] credentials, List<String> identities) {
        /** Creates an instance from text credentials and a single identity. */
        public Proof(String credentials, String identity) {
            this(credentials.getBytes(StandardCharsets.UTF_8), List.of(identity));
        }
    }

    /**
     * A client identity and an ACL entry.
     *
     * @param identity an identity in the form that the scheme assigns to clients
     * @param expression a valid ACL id of the scheme, or an identity to which {@code auth} expands
     */
    record Pair(String identity, String expression) {}
}
