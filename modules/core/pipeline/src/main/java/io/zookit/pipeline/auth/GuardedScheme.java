package io.zookit.pipeline.auth;

import io.zookit.spi.auth.AccessMatcher;
import io.zookit.spi.auth.AuthExchange;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.transport.PeerFacts;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Wraps a plugin's authentication scheme so that it fails closed. If the plugin throws anything, including an
 * {@link Error}, or returns {@code null}, the failure is logged and access is denied. Most calls happen on the state
 * thread, where an exception would stop the server.
 */
public final class GuardedScheme implements AuthScheme {
    private static final String DENIED = "denied";

    private final AuthScheme scheme;
    private final String name;
    private final AuthLog log;

    public GuardedScheme(AuthScheme scheme, AuthLog log) {
        this.scheme = scheme;
        this.name = scheme.scheme();
        this.log = log;
    }

    @Override
    public String scheme() {
        return name;
    }

    /** Returns the label of a scheme in log messages. */
    public static String subject(String name) {
        return "scheme " + name;
    }

    @Override
    public List<String> initialIdentities(PeerFacts peer) {
        return callGuarded(
                "initialIdentities", () -> List.copyOf(scheme.initialIdentities(peer)), List.of(), "no identity");
    }

    /** Delegates without a guard. The exchange runs in the AUTHENTICATE stage, which denies the client on failure. */
    @Override
    public AuthExchange begin(PeerFacts peer) {
        return scheme.begin(peer);
    }

    @Override
    public boolean valid(String id) {
        return callGuarded("valid", () -> scheme.valid(id), false, "the ACL is refused");
    }

    @Override
    public boolean matches(String identity, String expression) {
        // The guard is inlined because this runs for every request, and a lambda would be allocated each time.
        try {
            return scheme.matches(identity, expression);
        } catch (Throwable failure) {
            log.failed(subject(name), "matches", failure, DENIED);
            return false;
        }
    }

    @Override
    public Optional<AccessMatcher> accessMatcher() {
        AccessMatcher never = (identity, expression, request) -> false;
        return callGuarded(
                "accessMatcher",
                () -> scheme.accessMatcher().map(this::guard),
                Optional.of(never),
                "its ACL entries grant nothing");
    }

    private AccessMatcher guard(AccessMatcher matcher) {
        return (identity, expression, request) -> callGuarded(
                "AccessMatcher.matches", () -> matcher.matches(identity, expression, request), false, DENIED);
    }

    @Override
    public boolean expandsAuth() {
        return callGuarded(
                "expandsAuth", scheme::expandsAuth, false, "the auth ACL scheme does not expand to its identities");
    }

    @Override
    public boolean isAttribute(String identity) {
        return callGuarded(
                "isAttribute", () -> scheme.isAttribute(identity), true, "the identity is treated as an attribute");
    }

    @Override
    public String userName(String identity) {
        return callGuarded(
                "userName", () -> Objects.requireNonNull(scheme.userName(identity), "name"), "", "no name is shown");
    }

    private <T> T callGuarded(String method, Supplier<T> call, T none, String consequence) {
        try {
            return call.get();
        } catch (Throwable failure) {
            log.failed(subject(name), method, failure, consequence);
            return none;
        }
    }
}
