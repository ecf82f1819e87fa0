package io.zookit.pipeline.auth;

import io.zookit.spi.auth.AuthExchange;
import org.jspecify.annotations.Nullable;

/**
 * The part of a connection that the authentication threads own: the exchange that waits for the client's next step.
 * A connection runs one step at a time.
 */
public final class OpenExchange {
    private String scheme = "";
    private @Nullable AuthExchange exchange;

    /** Creates the holder of a connection that has no exchange in progress. */
    public OpenExchange() {}

    public void put(String schemeName, AuthExchange unfinished) {
        scheme = schemeName;
        exchange = unfinished;
    }

    /** Returns whether an exchange is unfinished. The state thread may call this while it handles the result of a step. */
    public boolean isOpen() {
        return exchange != null;
    }

    /** Removes the exchange, and returns it if it belongs to the given scheme. */
    public @Nullable AuthExchange take(String schemeName) {
        AuthExchange open = scheme.equals(schemeName) ? exchange : null;
        exchange = null;
        return open;
    }
}
