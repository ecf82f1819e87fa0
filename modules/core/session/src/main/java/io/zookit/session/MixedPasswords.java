package io.zookit.session;

/**
 * Generates session passwords with one algorithm ({@code made}), but also accepts passwords from a second algorithm
 * ({@code taken}). This lets an ensemble change algorithms in a rolling restart without losing sessions.
 */
record MixedPasswords(SessionPasswords made, SessionPasswords taken) implements SessionPasswords {
    @Override
    public byte[] password(long sessionId) {
        return made.password(sessionId);
    }

    @Override
    public boolean matches(long sessionId, byte[] password) {
        return made.matches(sessionId, password) || taken.matches(sessionId, password);
    }
}
