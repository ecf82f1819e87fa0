package io.zookit.backup;

import io.zookit.client.Client;
import io.zookit.client.ClientOptions;
import io.zookit.client.SecureSockets;
import io.zookit.client.SessionState;
import io.zookit.client.TokenFile;
import io.zookit.model.ZnodePath;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The servers to connect to, and the credentials to use.
 *
 * @param servers {@code host:port,host:port/chroot}
 * @param credentials sent to the server with addauth
 * @param properties TLS and SASL settings, under the names of Apache ZooKeeper's system properties, and the token file
 * @param secureSockets the TLS settings that all sessions and four-letter commands share, or {@code null} for plaintext
 */
public record ConnectionSettings(
        String servers,
        List<Credentials> credentials,
        Map<String, String> properties,
        @Nullable SecureSockets secureSockets) {
    /** The environment variable for credentials, which keeps them out of the process list. */
    public static final String AUTH_VARIABLE = "ZK_AUTH";

    /** The reason why a server with {@code enforce.auth.enabled} closes the session. */
    static final String REQUIRED = "The server requires authentication. Provide credentials for a scheme in its"
            + " enforce.auth.schemes (--auth, ZK_AUTH or --token-file), a SASL login or a client certificate.";

    /**
     * @throws IllegalArgumentException if the connect string is invalid
     */
    public ConnectionSettings {
        Client.checkServers(servers);
    }

    /**
     * Returns the connection of a command line. Without credentials, it uses the property {@link #AUTH_VARIABLE}.
     *
     * @throws IllegalArgumentException if the connect string or the credentials are malformed, or the token file or a TLS property is unusable
     */
    public static ConnectionSettings of(String servers, List<String> credentials, Map<String, String> properties) {
        var _ = TokenFile.of(properties);
        String inherited = properties.get(AUTH_VARIABLE);
        List<String> given =
                credentials.isEmpty() && inherited != null && !inherited.isEmpty() ? List.of(inherited) : credentials;
        return new ConnectionSettings(
                servers,
                given.stream().map(Credentials::parse).toList(),
                properties,
                isSecure(properties) ? SecureSockets.of(properties) : null);
    }

    /** Returns a connection with the same settings to other servers. */
    public ConnectionSettings withServers(String others) {
        return new ConnectionSettings(others, credentials, properties, secureSockets);
    }

    /** Returns whether client properties enable TLS. */
    public static boolean isSecure(Map<String, String> properties) {
        return Boolean.parseBoolean(
                properties.getOrDefault("zookeeper.client.secure", "").strip());
    }

    /** Returns a warning if the client's certificate is outside its validity period, or its revocation list is unreadable. */
    public Optional<String> certificateWarning(Instant now) {
        return secureSockets == null ? Optional.empty() : secureSockets.certificateWarning(now);
    }

    /** A scheme and its secret, such as {@code digest} and {@code user:password}. */
    public record Credentials(String scheme, String secret) {
        /**
         * @param text {@code SCHEME:SECRET}
         * @throws IllegalArgumentException if it has another form; the message does not include the text
         */
        public static Credentials parse(String text) {
            int colon = text.indexOf(':');
            if (colon <= 0) {
                throw new IllegalArgumentException(
                        "expected credentials in the form SCHEME:SECRET, such as digest:USER:PASSWORD");
            }
            return new Credentials(text.substring(0, colon), text.substring(colon + 1));
        }

        @Override
        public String toString() {
            return scheme;
        }
    }

    /** Returns whether the connection has no chroot. */
    boolean isWholeTree() {
        return chrootOf(servers).isEmpty();
    }

    /** Returns the chroot of a connect string, or an empty string if it has none. */
    static String chrootOf(String servers) {
        int slash = servers.indexOf('/');
        String chroot = slash < 0 ? "" : servers.substring(slash).strip();
        return chroot.equals(ZnodePath.ROOT) ? "" : chroot;
    }

    ConnectionSettings withoutChroot() {
        int slash = servers.indexOf('/');
        return slash < 0 ? this : withServers(servers.substring(0, slash));
    }

    /** Prepends the chroot to a path. */
    public String toServer(String path) {
        String chroot = chrootOf(servers);
        if (chroot.isEmpty()) {
            return path;
        }
        return path.equals(ZnodePath.ROOT) ? chroot : chroot + path;
    }

    /** Removes the chroot from a path at or below it. */
    String toClient(String path) {
        int length = chrootOf(servers).length();
        return path.length() == length ? ZnodePath.ROOT : path.substring(length);
    }

    /** Starts connecting. */
    Client open(Consumer<SessionState> listener) {
        return open(ClientOptions.of(servers).withStateListener(listener));
    }

    /** Starts an administrative session with the servers in the options, using these credentials and properties. */
    public Client open(ClientOptions options) {
        Map<String, String> settings = new HashMap<>(properties);
        // A drained member accepts only administrative sessions.
        settings.putIfAbsent(ClientOptions.ADMINISTRATIVE, "true");
        ClientOptions complete = options.withProperties(settings);
        Client client = secureSockets == null ? Client.connect(complete) : secureSockets.connect(complete);
        for (Credentials each : credentials) {
            // A rejection ends the session, so the next request fails.
            var _ = client.authenticate(each.scheme(), each.secret().getBytes(StandardCharsets.UTF_8));
        }
        return client;
    }
}
