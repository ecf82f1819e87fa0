package io.zookit.kernel.isolation;

import io.zookit.spi.auth.AccessMatcher;
import io.zookit.spi.auth.AuthExchange;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.AuthStep;
import io.zookit.spi.transport.PeerFacts;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Wraps an authentication scheme so that authentication runs with the plugin's class loader as the context class
 * loader. The scheme can then find its own libraries, for example to query a directory service or a database. The
 * methods that run for every request do no I/O and are delegated directly.
 */
public record IsolatedScheme(AuthScheme given, ContextLoader context) implements AuthScheme {
    @Override
    public String scheme() {
        return given.scheme();
    }

    @Override
    public List<String> initialIdentities(PeerFacts peer) {
        return context.call(() -> given.initialIdentities(peer));
    }

    @Override
    public AuthExchange begin(PeerFacts peer) {
        AuthExchange exchange = context.call(() -> given.begin(peer));
        // Pass null through: the pipeline then denies the client and logs the cause.
        return exchange == null ? exchange : new EnteredExchange(exchange, context);
    }

    private record EnteredExchange(AuthExchange given, ContextLoader context) implements AuthExchange {
        @Override
        public AuthStep step(byte[] credentials) {
            return context.call(() -> given.step(credentials));
        }

        @Override
        public byte @Nullable [] finalToken() {
            return context.call(given::finalToken);
        }

        @Override
        public boolean sendsElsewhere() {
            return context.call(given::sendsElsewhere);
        }

        @Override
        public @Nullable BooleanSupplier reauthenticateWhen() {
            return context.call(given::reauthenticateWhen);
        }
    }

    @Override
    public boolean valid(String id) {
        return given.valid(id);
    }

    @Override
    public boolean matches(String identity, String expression) {
        return given.matches(identity, expression);
    }

    @Override
    public Optional<AccessMatcher> accessMatcher() {
        return context.call(given::accessMatcher);
    }

    @Override
    public boolean expandsAuth() {
        return given.expandsAuth();
    }

    @Override
    public String userName(String identity) {
        return given.userName(identity);
    }

    @Override
    public boolean isAttribute(String identity) {
        return given.isAttribute(identity);
    }
}
