package io.zookit.simulator;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.spi.auth.AuthExchange;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.AuthStep;
import io.zookit.spi.auth.IdentityGrant;
import io.zookit.spi.transport.PeerFacts;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;

/**
 * The simulation's authentication scheme. Each client has an identity derived from its address, and a znode's ACL can
 * restrict it to one client.
 */
final class SimulatedAuthScheme implements AuthScheme, IdentityGrant {
    /** The number of the client that may reconfigure the ensemble. */
    static final int OPERATOR = 100;

    private static final String SCHEME = "client";

    static Id identity(int client) {
        return new Id(SCHEME, String.valueOf(client));
    }

    /** Returns the source address of a client. */
    static InetSocketAddress address(int client) {
        try {
            return new InetSocketAddress(InetAddress.getByAddress(new byte[] {10, 0, 0, (byte) client}), client + 1);
        } catch (UnknownHostException impossible) {
            throw new IllegalStateException("four bytes are an address", impossible);
        }
    }

    /** Returns an ACL that allows only the given client, or every client if the number is negative. */
    static List<Acl> of(int client) {
        return client < 0 ? Acl.OPEN_UNSAFE : List.of(new Acl(Permissions.ALL, identity(client)));
    }

    @Override
    public String scheme() {
        return SCHEME;
    }

    @Override
    public List<String> initialIdentities(PeerFacts peer) {
        return List.of(String.valueOf(peer.remoteAddress().getPort() - 1));
    }

    @Override
    public List<Id> grant(List<Id> identities) {
        return identities.contains(identity(OPERATOR)) ? List.of(new Id("super", "")) : List.of();
    }

    @Override
    public AuthExchange begin(PeerFacts peer) {
        return credentials -> new AuthStep.Denied("nothing is proved here");
    }

    @Override
    public boolean valid(String id) {
        return !id.isEmpty();
    }

    @Override
    public boolean matches(String identity, String expression) {
        return identity.equals(expression);
    }

    @Override
    public boolean expandsAuth() {
        return true;
    }
}
