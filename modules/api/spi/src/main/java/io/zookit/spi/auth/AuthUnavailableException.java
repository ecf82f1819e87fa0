package io.zookit.spi.auth;

/**
 * Thrown by an {@link AuthExchange} that cannot verify credentials at present, for example because its identity provider
 * is unreachable. The server closes the connection without a response, so the client keeps its session and retries.
 */
public final class AuthUnavailableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** @param reason the text for the server's log; must not contain credentials */
    public AuthUnavailableException(String reason) {
        super(reason);
    }
}
