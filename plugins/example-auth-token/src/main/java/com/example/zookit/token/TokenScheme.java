package com.example.zookit.token;

import io.zookit.model.TextFiles;
import io.zookit.spi.Lifecycle;
import io.zookit.spi.ServerClock;
import io.zookit.spi.auth.AuthExchange;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.AuthStep;
import io.zookit.spi.auth.AuthUnavailableException;
import io.zookit.spi.transport.PeerFacts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Authenticates users by token. The file is read at each authentication, on a thread that may block, so a removed
 * token is refused at the next login. A connected client keeps its identity until it reconnects or the token expires.
 * {@link #valid} and {@link #matches} run for every request and do no I/O.
 */
final class TokenScheme implements AuthScheme, Lifecycle {
    private final Path file;
    private final ServerClock clock;

    TokenScheme(Path file, ServerClock clock) {
        this.file = file;
        this.clock = clock;
    }

    /** Reads the file once, so that a missing file fails server startup instead of the first login. */
    @Override
    public void start() throws IOException {
        TextFiles.read(Files.newInputStream(file));
    }

    /**
     * Does nothing, because no resource stays open between logins. A scheme with threads would stop them here and wait
     * for them to exit.
     */
    @Override
    public void close() {}

    @Override
    public String scheme() {
        return "token";
    }

    @Override
    public AuthExchange begin(PeerFacts peer) {
        return this::identify;
    }

    private AuthStep identify(byte[] token) {
        List<TokenLine> found;
        try {
            found = TextFiles.read(Files.newInputStream(file))
                    .lines()
                    .map(TokenLine::parse)
                    .flatMap(Optional::stream)
                    .filter(line -> line.isFor(token))
                    .toList();
        } catch (IOException unreadable) {
            // Report only the exception class: a decoder's message could reveal part of the file.
            throw new AuthUnavailableException(
                    "cannot read " + file + ": " + unreadable.getClass().getSimpleName());
        }
        if (found.isEmpty()) {
            return new AuthStep.Denied("unknown token");
        }
        List<TokenLine> current =
                found.stream().filter(line -> !hasPassed(line.end())).toList();
        // After each reconnect, client libraries resend an expired token before they send the fresh one. Denying the
        // expired token would end the session, so it is accepted but grants no identity.
        List<String> users = current.stream().map(TokenLine::user).distinct().toList();
        Instant end =
                current.stream().map(TokenLine::end).min(Instant::compareTo).orElse(Instant.MAX);
        return new AuthStep.Identities(users, () -> !hasPassed(end));
    }

    private boolean hasPassed(Instant end) {
        return !Instant.ofEpochMilli(clock.wallMillis()).isBefore(end);
    }

    @Override
    public boolean valid(String id) {
        return TokenLine.isUser(id);
    }

    @Override
    public boolean matches(String identity, String expression) {
        return identity.equals(expression) && valid(expression);
    }

    /** A token authenticates its user, so {@code auth:} in a new ACL may expand to that user. */
    @Override
    public boolean expandsAuth() {
        return true;
    }
}
