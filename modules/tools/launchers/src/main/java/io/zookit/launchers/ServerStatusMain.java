package io.zookit.launchers;

import io.zookit.client.SecureSockets;
import io.zookit.client.TlsOption;
import io.zookit.config.Config;
import io.zookit.config.ToolTarget;
import io.zookit.memberstatus.ProbeException;
import io.zookit.memberstatus.SocketNetwork;
import io.zookit.memberstatus.SrvrResponse;
import io.zookit.model.Escapes;
import io.zookit.wire.Endpoint;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLSocketFactory;

/** Implements {@code zkServer.sh status} with the address and the probe of {@code zkTool.sh status}, and the output of Apache ZooKeeper. */
public final class ServerStatusMain {
    private static final int TIMEOUT_MILLIS = 10_000;

    private ServerStatusMain() {}

    /** Prints the mode of the server whose configuration file is the argument. Exits with 1 unless that server is serving. */
    public static void main(String[] args) {
        Map<String, String> properties = new HashMap<>(Config.processProperties());
        // As in ZooKeeper, a plaintext port takes precedence.
        properties.remove("zookeeper.client.secure");
        Config config = Config.read(List.of(args[0]), properties);
        ToolTarget target = ToolTarget.of(config, properties).orElse(null);
        if (target == null) {
            System.out.println("Unable to find either secure or unsecure client port in any configs. Terminating.");
            System.exit(1);
            return;
        }
        // The name in the server line may not resolve until a health check has passed.
        Endpoint server = target.isSecure()
                ? new Endpoint(
                        config.secureClientPortAddress().orElse("localhost"),
                        target.server().port())
                : target.server();
        System.out.println("Client port found: " + server.port() + ". Client address: " + server.host()
                + ". Client SSL: " + target.isSecure() + ".");
        String mode = null;
        try {
            SSLSocketFactory tls = target.isSecure() ? sockets(config, properties) : null;
            SocketNetwork network = new SocketNetwork(
                    tls, TIMEOUT_MILLIS, address -> target.server().host());
            SrvrResponse response = new SrvrResponse(network.request(server, "srvr"));
            mode = response.mode();
            if (mode == null) {
                System.err.println("The server is running, and responds: "
                        + Escapes.controls(response.text().strip().replace("\n", ": ")));
            }
        } catch (ProbeException | IllegalArgumentException failure) {
            System.err.println("No response from " + server + ": " + failure.getMessage());
        }
        System.out.println(mode == null ? "Error contacting service. It is probably not running." : "Mode: " + mode);
        System.exit(mode == null ? 1 : 0);
    }

    private static SSLSocketFactory sockets(Config config, Map<String, String> properties) {
        Tools.require("io.zookit.client.SecureSockets", 1);
        return Tls.sockets(config, properties);
    }

    /** Loaded only if the distribution has the client. */
    private static final class Tls {
        static SSLSocketFactory sockets(Config config, Map<String, String> properties) {
            Map<String, String> given = TlsOption.apply(properties, option -> System.getenv(option.variable()));
            Map<String, String> all =
                    new HashMap<>(ToolTarget.of(config, given).orElseThrow().properties());
            if (!ToolTarget.hasTlsSettings(given)) {
                // The server's certificate need not name its own address.
                all.put("zookeeper.ssl.hostnameVerification", "false");
            }
            SecureSockets sockets = SecureSockets.of(all);
            sockets.certificateWarning(Instant.now()).ifPresent(System.err::println);
            return sockets;
        }
    }
}
