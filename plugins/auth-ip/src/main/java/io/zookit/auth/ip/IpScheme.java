package io.zookit.auth.ip;

import io.zookit.spi.auth.AuthExchange;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.AuthStep;
import io.zookit.spi.transport.PeerFacts;
import java.net.InetAddress;
import java.util.List;

/**
 * ZooKeeper's {@code ip} scheme. Every connection has its remote address as an identity without authenticating, and an
 * ACL entry is an {@link AddressRange}. Host names are never resolved.
 */
final class IpScheme implements AuthScheme {
    @Override
    public String scheme() {
        return "ip";
    }

    /** Returns the remote address without its zone ID, which identifies a local interface rather than the client. */
    @Override
    public List<String> initialIdentities(PeerFacts peer) {
        InetAddress address = peer.remoteAddress().getAddress();
        if (address == null) {
            return List.of();
        }
        String text = address.getHostAddress();
        int zone = text.indexOf('%');
        return List.of(zone < 0 ? text : text.substring(0, zone));
    }

    /** Ignores the credentials and returns the identity that the client already has, as Apache ZooKeeper does. */
    @Override
    public AuthExchange begin(PeerFacts peer) {
        List<String> identities = initialIdentities(peer);
        return credentials -> identities.isEmpty()
                ? new AuthStep.Denied("the connection has no address")
                : new AuthStep.Identities(identities);
    }

    @Override
    public boolean valid(String id) {
        return AddressRange.parse(id) != null;
    }

    @Override
    public boolean matches(String identity, String expression) {
        byte[] address = AddressText.parse(identity);
        AddressRange range = AddressRange.parse(expression);
        return address != null && range != null && range.contains(AddressText.unmapped(address));
    }

    /** Returns false, because an address does not authenticate a user. */
    @Override
    public boolean expandsAuth() {
        return false;
    }
}
