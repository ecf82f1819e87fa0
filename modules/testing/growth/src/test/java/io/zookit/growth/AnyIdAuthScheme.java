package io.zookit.growth;

import io.zookit.spi.auth.AuthExchange;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.AuthStep;
import io.zookit.spi.transport.PeerFacts;

/** A scheme that accepts any id in an ACL, so that each znode can have its own. Nobody logs in. */
final class AnyIdAuthScheme implements AuthScheme {
    static final String NAME = "open";

    @Override
    public String scheme() {
        return NAME;
    }

    @Override
    public AuthExchange begin(PeerFacts peer) {
        return credentials -> new AuthStep.Denied("this scheme has no login");
    }

    @Override
    public boolean valid(String id) {
        return true;
    }

    @Override
    public boolean matches(String identity, String expression) {
        return false;
    }

    @Override
    public boolean expandsAuth() {
        return false;
    }
}
