package io.zookit.client.security;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.channels.SocketChannel;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The TLS and SASL configuration of a client. TLS is set by {@code zookeeper.client.secure} and
 * {@code zookeeper.ssl.*}, SASL by the JAAS file in {@code java.security.auth.login.config}. Only {@link #wire} is thread-safe.
 */
public final class ClientSecurity {
    private static final String SECURE = "zookeeper.client.secure";
    private static final String SASL = "zookeeper.sasl.client";
    private static final String LOGINS = "java.security.auth.login.config";

    private final Connector connector;
    private final Logins logins;

    private ClientSecurity(Connector connector, Logins logins) {
        this.connector = connector;
        this.logins = logins;
    }

    /**
     * Reads the properties and the files that they name.
     *
     * @param isLongLived whether the client waits for a KDC that is unreachable
     * @throws IllegalArgumentException if one is invalid; the message names it and the problem
     */
    public static ClientSecurity of(Map<String, String> properties, boolean isLongLived) {
        return of(
                isTrue(properties, SECURE, "false")
                        ? TlsConnector.open(properties)
                        : (channel, host, port) -> new PlainWire(channel),
                properties,
                isLongLived);
    }

    static ClientSecurity of(Connector connector, Map<String, String> properties, boolean isLongLived) {
        String file = properties.getOrDefault(LOGINS, "");
        boolean usesSasl = !file.isEmpty() && isTrue(properties, SASL, "true");
        return new ClientSecurity(connector, usesSasl ? SaslLogins.open(file, properties, isLongLived) : Logins.NONE);
    }

    private static boolean isTrue(Map<String, String> properties, String name, String otherwise) {
        return properties.getOrDefault(name, otherwise).strip().equalsIgnoreCase("true");
    }

    /**
     * Creates the plain or TLS transport for a connected socket.
     *
     * @param host the server's name as given in the connect string
     */
    public Wire wire(SocketChannel channel, String host, int port) throws IOException {
        return connector.wire(channel, host, port);
    }

    /**
     * Starts to authenticate with a server.
     *
     * @return {@code null} if SASL is not configured
     * @throws IOException if the client has no usable credentials; the message is for users
     */
    public @Nullable Login login(InetAddress address, String host) throws IOException {
        return logins.login(address, host);
    }
}
