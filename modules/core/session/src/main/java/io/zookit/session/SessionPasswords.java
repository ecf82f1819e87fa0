package io.zookit.session;

import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * Generates and verifies session passwords. A client receives the password with its session and presents the password
 * to resume the session on another connection. A password is 16 bytes derived from the session id, so every server of
 * an ensemble can verify a password without storing it.
 *
 * <p>Implementations are thread-safe, except for {@link EnsemblePasswords}.
 */
public sealed interface SessionPasswords
        permits CompatiblePasswords, EnsemblePasswords, KeyedPasswords, MixedPasswords {
    /** The length of a password in bytes. */
    int LENGTH = 16;

    /** Returns the password of a session in a new array. */
    byte[] password(long sessionId);

    /**
     * Returns whether a password is valid for a session. The comparison takes constant time.
     *
     * @param sessionId the session id that the client sent; 0 never matches
     * @param password the password that the client sent, of any length
     */
    boolean matches(long sessionId, byte[] password);

    /**
     * Returns whether this server may act on the result of {@link #matches}. Otherwise, it must leave the request to another member.
     *
     * @param exists whether the session is alive, as far as this server has applied the log
     */
    default boolean canDecide(long sessionId, boolean matches, boolean exists) {
        return true;
    }

    /** Returns the {@linkplain SessionIds#tagOf tag} for the id of a new session. */
    default int newTag() {
        return SessionIds.NO_TAG;
    }

    /**
     * Returns the HMAC-SHA-256 of a message under the secret, or empty if this scheme has no secret.
     *
     * @param message longer than a session id, so that no signature reveals a password
     */
    default Optional<byte[]> sign(byte[] message) {
        return Optional.empty();
    }

    /** Identifies the passwords that this scheme generates, and then any others that it accepts, without revealing a secret. */
    default List<String> fingerprints() {
        // No session has this id.
        return List.of(HexFormat.of().formatHex(password(0), 0, Long.BYTES));
    }

    /**
     * Returns the scheme that Apache ZooKeeper 3.x uses, so that sessions can move between ZooKeeper and Zookit
     * servers. With this scheme, any client that has a session's id can compute its password.
     */
    static SessionPasswords compatible() {
        return new CompatiblePasswords();
    }

    /**
     * Returns a scheme whose passwords cannot be computed without a secret. A password is the first 16 bytes of the
     * HMAC-SHA-256 of the session id.
     *
     * @param secret at least 16 bytes, identical on all servers of an ensemble and across restarts; the array is
     *     not retained
     */
    static SessionPasswords keyed(byte[] secret) {
        return new KeyedPasswords(secret);
    }

    /**
     * Returns a scheme that generates passwords in one way and accepts two, for migrating an ensemble between schemes.
     *
     * @param made the scheme that generates passwords; its passwords are also accepted
     * @param taken an additional scheme whose passwords are accepted
     */
    static SessionPasswords mixed(SessionPasswords made, SessionPasswords taken) {
        return new MixedPasswords(made, taken);
    }
}
