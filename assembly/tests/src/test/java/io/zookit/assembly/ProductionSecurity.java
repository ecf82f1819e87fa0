package io.zookit.assembly;

import io.zookit.client.SecureSockets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocketFactory;
import org.apache.zookeeper.client.ZKClientConfig;

/** The TLS, authentication and session secret of {@code conf/zoo_production.cfg}, for the members and the clients of the fault suite. */
final class ProductionSecurity {
    static final String CREDENTIALS = "app:password";

    /** The keys of the example that each run sets itself. */
    private static final String OWN_KEYS =
            "(tickTime|initLimit|syncLimit|data(Log)?Dir|server\\.\\d|reconfigEnabled|secureClientPort)=.*";

    private final Path directory;
    private final ZKClientConfig apacheClient;
    private final Map<String, String> properties;
    private final SSLSocketFactory sockets;

    ProductionSecurity(Path directory, int members) throws Exception {
        this.directory = directory;
        Keys keys = new Keys(directory);
        keys.secret("tls", keys.issueForLoopbacks("server", members));
        Files.writeString(directory.resolve("secret"), UUID.randomUUID().toString());
        apacheClient = keys.client(keys.issue("app"));
        String client = keys.secret("app", keys.issue("app")).toString();
        properties = Map.of(
                "zookeeper.client.secure",
                "true",
                "zookeeper.ssl.keyStore.location",
                client,
                "zookeeper.ssl.trustStore.location",
                client);
        sockets = SecureSockets.of(properties);
    }

    /** Returns the lines for every member. The checks need {@code mntr} besides the default whitelist. */
    List<String> lines() throws IOException {
        return Stream.concat(
                        Files.readAllLines(Distribution.built().directory().resolve("conf/zoo_production.cfg")).stream()
                                .filter(line -> !line.matches(OWN_KEYS))
                                .map(line -> line.replace("/etc/zookit", directory.toString())),
                        Stream.of("4lw.commands.whitelist=srvr,mntr"))
                .toList();
    }

    /** Returns the settings of ZooKeeper's client. */
    ZKClientConfig apacheClient() {
        return apacheClient;
    }

    /** Returns the properties of Zookit's client and of a gateway. */
    Map<String, String> properties() {
        return properties;
    }

    SSLSocketFactory sockets() {
        return sockets;
    }

    /** Opens a session with the credentials that own the root. */
    Client connect(String servers, int timeoutMillis) throws Exception {
        Client client = Client.connect(servers, timeoutMillis, apacheClient);
        client.zk().addAuthInfo("digest", Client.bytes(CREDENTIALS));
        return client;
    }
}
