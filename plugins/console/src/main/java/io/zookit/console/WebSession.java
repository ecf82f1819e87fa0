package io.zookit.console;

import io.zookit.spi.metrics.CallerAccess;
import io.zookit.spi.metrics.WatchedServer;
import io.zookit.spi.transport.PeerFacts;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The web session of a logged-in user or a guest. Thread-safe. */
final class WebSession implements AutoCloseable {
    private final WatchedServer server;
    private final @Nullable String user;
    private final @Nullable String credentials;
    private final boolean writes;
    private final boolean canLogIn;
    private final Znodes znodes;
    private final SessionCache kept;
    private volatile long usedMillis;
    private volatile boolean gone;

    /**
     *
     * @param client the visitor's address and certificates
     * @param credentials {@code user:password}, or {@code null} for a guest
     * @param writes whether this visitor may change znodes
     * @param canLogIn whether the console has users
     * @param kept the caches of per-visitor state
     */
    WebSession(
            WatchedServer server,
            PeerFacts client,
            @Nullable String credentials,
            boolean writes,
            boolean canLogIn,
            SessionCache kept) {
        this.server = server;
        this.user = credentials == null ? null : Users.name(credentials);
        this.credentials = credentials;
        this.writes = writes;
        this.canLogIn = canLogIn;
        this.kept = kept;
        byte[] secret = credentials == null ? null : credentials.getBytes(StandardCharsets.UTF_8);
        this.znodes = new Znodes(server, client, secret, kept::admits, () -> kept.rests(this));
    }

    @Nullable
    String user() {
        return user;
    }

    /**
     * Returns the user's credentials as an {@code Authorization} header, or empty for a guest of a console without users.
     *
     * @throws RefusedException for a guest who can log in
     */
    Optional<String> authorization() {
        if (credentials == null && canLogIn) {
            throw new RefusedException(
                    RefusedException.FORBIDDEN, "history requires the login of the superuser; log in as that user");
        }
        return Optional.ofNullable(credentials).map("digest "::concat);
    }

    /** Returns the visitor's access to the admin commands, or empty if the server does not admit the visitor now. */
    Optional<CallerAccess> adminAccess(PeerFacts client) {
        return server.state()
                .flatMap(state -> credentials == null
                        ? state.guestAccess(client)
                        : state.userAccess(client, "digest", credentials.getBytes(StandardCharsets.UTF_8)));
    }

    boolean writes() {
        return writes;
    }

    Znodes znodes() {
        return znodes;
    }

    /** Records the time of an activity. */
    WebSession markUsed(long nowMillis) {
        usedMillis = nowMillis;
        return this;
    }

    /** Returns the time since the last activity. */
    long idleMillis(long nowMillis) {
        return nowMillis - usedMillis;
    }

    /** Returns whether this web session has been closed. */
    boolean isGone() {
        return gone;
    }

    @Override
    public void close() {
        gone = true;
        kept.leaves(this);
        znodes.close();
    }
}
