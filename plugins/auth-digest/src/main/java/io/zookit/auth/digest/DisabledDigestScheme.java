package io.zookit.auth.digest;

import io.zookit.spi.auth.AuthExchange;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.AuthStep;
import io.zookit.spi.transport.PeerFacts;

/**
 * The {@code digest} scheme when it is disabled. Authentication fails, new ACLs cannot use the scheme, existing entries
 * match no client, and user names are reported as empty.
 */
final class DisabledDigestScheme implements AuthScheme {
    @Override
    public String scheme() {
        return "digest";
    }

    @Override
    public AuthExchange begin(PeerFacts peer) {
        return credentials ->
                new AuthStep.Denied("the digest scheme is disabled (DigestAuthenticationProvider.enabled)");
    }

    @Override
    public boolean valid(String id) {
        return false;
    }

    @Override
    public boolean matches(String identity, String expression) {
        return false;
    }

    @Override
    public boolean expandsAuth() {
        return false;
    }

    @Override
    public String userName(String identity) {
        return "";
    }
}
