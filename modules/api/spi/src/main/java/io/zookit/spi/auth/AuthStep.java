package io.zookit.spi.auth;

import java.util.List;
import java.util.function.BooleanSupplier;

/** The outcome of one step of an {@link AuthExchange}. */
public sealed interface AuthStep {
    /**
     * A challenge to which the client must respond. The client's next packet for this scheme is the next step of the
     * same exchange.
     *
     * <p>ZooKeeper's client libraries pass challenges only to their SASL code. Multi-step exchanges are therefore
     * useful only for the {@code sasl} scheme, which receives the payload of SASL requests. In the response to an auth
     * packet the token follows the header, and these libraries ignore the token there.
     *
     * @param token the challenge to send to the client
     */
    record Continue(byte[] token) implements AuthStep {}

    /**
     * Successful authentication. Identities accumulate over the lifetime of a connection. An identity that was
     * authenticated several times is valid as long as any of these results is, whatever their order.
     *
     * @param ids the client's identities in this scheme, in the form that {@code auth:} writes into a new ACL. Use an
     *     empty list for expired credentials: the client then gains no identity but keeps its connection. Client
     *     libraries resend all credentials after every reconnect, including expired ones, and a single {@link Denied}
     *     would end the session
     * @param lasts reports whether the identities are still valid. May be called for every request and watch event of the
     *     client until it first returns false, which is final. Like {@link AuthScheme#matches}, it must be fast and
     *     free of side effects and I/O
     */
    record Identities(List<String> ids, BooleanSupplier lasts) implements AuthStep {
        private static final BooleanSupplier WHILE_CONNECTED = Identities::yes;

        /** Creates identities that are valid for the lifetime of the connection. */
        public Identities(List<String> ids) {
            this(ids, WHILE_CONNECTED);
        }

        /** Creates a single identity that is valid for the lifetime of the connection. */
        public Identities(String id) {
            this(List.of(id));
        }

        private static boolean yes() {
            return true;
        }
    }

    /**
     * Failed authentication. The server closes the connection, and client libraries abandon their session.
     *
     * @param reason the text for the server's log; must not contain credentials
     */
    record Denied(String reason) implements AuthStep {}
}
