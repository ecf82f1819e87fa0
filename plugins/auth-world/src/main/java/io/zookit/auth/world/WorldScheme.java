package io.zookit.auth.world;

import io.zookit.spi.auth.AuthExchange;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.AuthStep;
import io.zookit.spi.transport.PeerFacts;

/**
 * ZooKeeper's {@code world} scheme: the ACL ID {@code world:anyone} matches all clients.
 *
 * <p>No client has an identity of this scheme, so {@code whoAmI} does not list one; the server's access control handles
 * {@code world:anyone} directly. Authentication requests for this scheme are denied.
 */
final class WorldScheme implements AuthScheme {
    private static final String ANYONE = "anyone";

    @Override
    public String scheme() {
        return "world";
    }

    @Override
    public AuthExchange begin(PeerFacts peer) {
        return credentials -> new AuthStep.Denied("the world scheme does not support authentication");
    }

    @Override
    public boolean valid(String id) {
        return id.equals(ANYONE);
    }

    @Override
    public boolean matches(String identity, String expression) {
        return expression.equals(ANYONE);
    }

    /** Returns false, because this scheme authenticates no one. */
    @Override
    public boolean expandsAuth() {
        return false;
    }
}
