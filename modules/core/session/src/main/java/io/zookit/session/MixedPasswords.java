package io.zookit.session;

import java.util.List;
import java.util.Optional;

/**
 * Generates session passwords with one algorithm ({@code made}), but also accepts passwords from a second algorithm
 * ({@code taken}). This lets an ensemble change algorithms in a rolling restart without losing sessions.
 */
record MixedPasswords(SessionPasswords made, SessionPasswords taken) implements SessionPasswords {
    @Override
    public Optional<byte[]> sign(byte[] message) {
        return made.sign(message).or(() -> taken.sign(message));
    }

    @Override
    public byte[] password(long sessionId) {
        return made.password(sessionId);
    }

    @Override
    public boolean matches(long sessionId, byte[] password) {
        return made.matches(sessionId, password) || taken.matches(sessionId, password);
    }

    @Override
    public List<String> fingerprints() {
        return List.of(made.fingerprints().get(0), taken.fingerprints().get(0));
    }
}
