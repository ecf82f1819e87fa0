package io.zookit.assembly.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.GatewayProcess;
import io.zookit.assembly.fixture.Keys;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.ports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A gateway whose {@code --servers} is one name with several addresses that change. */
@Timeout(300)
class GatewayNamesIT {
    private static final String NAME = "zk.example.test";

    @TempDir
    Path directory = Path.of("");

    /** Makes the name in the members' certificate resolve to 127.0.0.N, for each number. */
    private Path resolveTo(int... numbers) throws IOException {
        Path next = Files.write(
                directory.resolve("hosts.next"),
                IntStream.of(numbers).mapToObj(n -> "127.0.0." + n + " " + NAME).toList());
        return Files.move(next, directory.resolve("hosts"), StandardCopyOption.ATOMIC_MOVE);
    }

    @Test
    void usesEachAddressOfANameAndFollowsItsChangesOverTls() throws Exception {
        Keys keys = new Keys(directory.resolve("keys"));
        String[] stores = Keys.linesFor(keys.secret("server", keys.issueForHost(NAME)));
        List<String> tls = List.of("zookeeper.client.secure=true", "zookeeper." + stores[1]);
        int port = Ports.free();
        Map<String, String> environment = Map.of("GATEWAY_JVMFLAGS", "-Djdk.net.hosts.file=" + resolveTo());
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3)
                        .with(stores[0], stores[1], "ssl.clientAuth=none", "secureClientPort=" + port);
                GatewayProcess gateway =
                        new GatewayProcess(directory, environment, NAME + ":" + port, tls, "--no-discovery")) {
            assertTrue(gateway.process().text().contains("the host name does not resolve"), gateway.process()::text);
            for (int id = 1; id <= 3; id++) {
                ensemble.start(id, "secureClientPortAddress=127.0.0.1" + id);
            }
            ensemble.awaitAll();

            // Nothing listens on the first address, and the name does not lead to member 3.
            resolveTo(10, 11, 12);
            gateway.awaitMetric("members_available", 2);
            try (Client client = Client.connect(gateway.connectString())) {
                ensemble.member(1).end();
                gateway.awaitMetric("members_available", 1);
                ensemble.start(1, "secureClientPortAddress=127.0.0.21");
                resolveTo(10, 21, 12);
                gateway.awaitMetric("members_available", 2);
                ensemble.member(2).end();

                assertEquals(List.of("zookeeper"), client.zk().getChildren("/", false));
                assertEquals(List.of(), client.arrivedSessionEvents());
            }

            resolveTo(10, 13);
            String flags = environment.get("GATEWAY_JVMFLAGS") + " -D" + String.join(" -D", tls);
            ToolRun.tool(directory, Map.of("CLIENT_JVMFLAGS", flags), "status", "--server", NAME + ":" + port)
                    .expect(1, "2 of 3 voters are serving");
        }
    }
}
