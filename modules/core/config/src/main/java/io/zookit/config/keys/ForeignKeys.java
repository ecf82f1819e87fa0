package io.zookit.config.keys;

import static io.zookit.config.keys.Forms.TEXT;
import static io.zookit.config.keys.Key.prefixed;

import java.util.List;
import java.util.stream.Stream;

/** System properties that share the server's prefix but are read by clients, start scripts or the logging system. */
public final class ForeignKeys {
    private static final String FOR_CLIENTS = "only clients read it";
    private static final String FOR_SCRIPTS = "only start scripts and the logging configuration read it";

    public static final List<Key> CLIENT_KEYS = List.of(
            client("clientCnxnSocket", "The network implementation of the client."),
            client("client.secure", "Makes the client use TLS."),
            client("client.chroot", "The chroot path of the client."),
            client("disableAutoWatchReset", "Stops the client from restoring its watches after a reconnect."),
            client("request.timeout", "The client's timeout for a response."),
            client("sasl.client", "Makes the client use SASL."),
            client("sasl.client.username", "The service name in the server's principal."),
            client("sasl.client.canonicalize.hostname", "Canonicalizes the host name in the server's principal."),
            client("sasl.clientconfig", "The JAAS section of the client."),
            client("server.principal", "The Kerberos principal of the server."),
            client("server.realm", "The Kerberos realm of the server."));
    private static final List<Key> SCRIPT_KEYS = List.of(
            script("log.dir"),
            script("log.file"),
            script("log.threshold"),
            script("root.logger"),
            script("console.threshold"),
            script("tracelog.dir"),
            script("tracelog.file"),
            script("auditlog.file"),
            script("auditlog.threshold"),
            script("audit.logger"));

    public static final List<Key> KEYS =
            Stream.concat(CLIENT_KEYS.stream(), SCRIPT_KEYS.stream()).toList();

    private ForeignKeys() {}

    private static Key client(String name, String meaning) {
        return prefixed(name, TEXT, "").ignored(FOR_CLIENTS).describedAs(meaning);
    }

    private static Key script(String name) {
        return prefixed(name, TEXT, "").ignored(FOR_SCRIPTS).describedAs("A logging setting.");
    }
}
