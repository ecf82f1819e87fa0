package io.zookit.benchmarks;

/**
 * The credentials for resuming a session on another connection.
 *
 * @param id the session id, or 0 to request a new session
 * @param password the password from the server, which must not be modified
 */
@SuppressWarnings("ArrayRecordComponent") // The password array is never compared.
record SessionKey(long id, byte[] password) {
    static final int PASSWORD_BYTES = 16;

    /** Returns the key that requests a new session. */
    static SessionKey none() {
        return new SessionKey(0, new byte[PASSWORD_BYTES]);
    }
}
