package io.zookit.admin;

import io.zookit.spi.metrics.CallerAccess;
import io.zookit.spi.metrics.PageRequest;
import io.zookit.spi.metrics.StateAccess;
import io.zookit.spi.transport.PeerFacts;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/**
 * The caller of an HTTP request for an administrative function. Every such function identifies and authorizes its
 * caller through this class, so that none is easier to use than another.
 *
 * @param client the caller's address, as a trusted proxy reports it if there is one
 * @param scheme the authentication scheme from the {@code Authorization} header
 * @param secret the credentials from that header; may be empty
 */
record AdminCaller(PeerFacts client, String scheme, String secret) {
    /** The remedy in a refusal that only the superuser avoids. */
    static final String SUPERUSER_SETUP =
            "To configure one, add DigestAuthenticationProvider.superDigest=super:HASH to zoo.cfg, and restart the server."
                    + " HASH is the output of: printf super:PASSWORD | openssl sha1 -binary | openssl base64."
                    + " Then send the header 'Authorization: digest super:PASSWORD'.";

    /**
     * Identifies the caller. Returns empty if there is no {@code Authorization} header, or if the forwarded address is
     * invalid.
     *
     * @param headers the request's headers, with names in lower case
     * @param behindProxy whether the client address is taken from {@code X-Forwarded-For}
     */
    static Optional<AdminCaller> of(PeerFacts peer, Map<String, String> headers, boolean behindProxy) {
        String authorization = headers.get("authorization");
        if (authorization == null) {
            return Optional.empty();
        }
        String[] parts = authorization.split(" +", 2);
        return client(peer, headers, behindProxy)
                .map(found -> new AdminCaller(found, parts[0], parts.length < 2 ? "" : parts[1]));
    }

    /**
     * Returns the caller's addresses and certificates, or empty if the forwarded address is invalid. The caller of a proxy has connected to an
     * unknown address, so it never counts as {@linkplain PeerFacts#isOnLoopback local}.
     */
    static Optional<PeerFacts> client(PeerFacts peer, Map<String, String> headers, boolean behindProxy) {
        PeerFacts caller = peer.localAddress().getAddress().isLoopbackAddress() && !PageRequest.isLocal(peer, headers)
                ? new PeerFacts(
                        peer.remoteAddress(),
                        new InetSocketAddress(peer.localAddress().getPort()),
                        peer.certificates())
                : peer;
        return behindProxy ? ForwardedFor.client(caller, headers) : Optional.of(caller);
    }

    byte[] credentials() {
        return secret.getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the caller's access, or empty if its credentials are not accepted. */
    Optional<CallerAccess> authenticate(StateAccess state) {
        return state.authenticate(client, scheme, credentials());
    }

    @Override
    public String toString() {
        return scheme + " caller at " + client.remoteAddress();
    }
}
