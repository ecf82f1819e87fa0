package io.zookit.assembly.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.FourLetterWords;
import io.zookit.assembly.fixture.HttpPage;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.client.ClientException;
import io.zookit.client.ClientOptions;
import io.zookit.model.ErrorCode;
import io.zookit.ports.Ports;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reports of the busiest clients, and the effect of per-path limits. */
@Tag("premerge")
class UsageIT {
    private static final Distribution DISTRIBUTION = Distribution.built();
    private static final int REQUESTS = 40;

    @TempDir
    Path directory = Path.of("");

    private Running top(String... arguments) {
        List<String> command = new ArrayList<>(
                List.of(DISTRIBUTION.directory().resolve("bin/zkTool.sh").toString(), "top"));
        command.addAll(List.of(arguments));
        return Running.start(directory, Map.of(), command);
    }

    @Test
    void topShowsTheBusiestClients() throws Exception {
        int port = Ports.free();
        String address = "127.0.0.1:" + port;
        try (Member server = Member.standalone(
                        DISTRIBUTION,
                        directory,
                        "admin.serverPort=" + port,
                        "admin.serverAddress=127.0.0.1",
                        "DigestAuthenticationProvider.superDigest=super:lK75jTNcA+U9vtVEw5vB51mj/w4=");
                Client client = Client.connect(server)) {
            client.zk().addAuthInfo("digest", "bob:secret".getBytes(StandardCharsets.UTF_8));
            client.zk().create("/app", new byte[500], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            for (int i = 0; i < REQUESTS; i++) {
                client.zk().getData("/app", true, null);
                client.zk().create("/app/x-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
            }
            try (Running top = top("--server", address, "--all")) {
                assertEquals(0, top.exitCode(), top::text);
                String text = top.text();
                for (String line : List.of(
                        "paths by requests per second\n +[0-9.]+  /app\n +[0-9.]+  /app/x-\n",
                        "paths by children\n +40  /app\n",
                        "paths by data bytes\n +500  /app\n",
                        "paths by watches\n +1  /app\n",
                        "clients by watches\n +1  127.0.0.1\n",
                        "sessions by requests per second\n +[0-9.]+  0x\\p{XDigit}+ 127.0.0.1\n",
                        "To see users and all paths, provide an operator's credentials")) {
                    assertTrue(Pattern.compile(line).matcher(text).find(), () -> line + "\nin\n" + text);
                }
            }
            try (Running top = top("--server", server.connectString(), "--all", "--auth", "digest:super:secret")) {
                assertEquals(0, top.exitCode(), top::text);
                for (String line : List.of(
                        "users by requests per second\n +[0-9.]+  digest:bob\n", "users by watches\n +1  digest:bob")) {
                    assertTrue(Pattern.compile(line).matcher(top.text()).find(), () -> line + "\nin\n" + top.text());
                }
            }
            try (Running top = top("--server", address, "--json", "--count", "1")) {
                assertEquals(0, top.exitCode(), top::text);
                assertEquals(
                        HttpPage.get(port, "/commands/top?count=1").body().replaceAll("[0-9.]+", "N"),
                        top.text().replaceAll("[0-9.]+", "N"));
            }
            try (Running anonymous = top("--server", "127.0.0.1:" + server.clientPort())) {
                assertEquals(3, anonymous.exitCode(), anonymous::text);
                assertTrue(anonymous.text().contains("Permission denied"), anonymous::text);
            }
        }
    }

    @Test
    void aRequestAboveTheLimitOfItsPathIsRefusedWhereLimitsAreEnforced() throws Exception {
        String[] limits = {"limits.path.app=5 /app", "limits.user.all=1000 *", "4lw.commands.whitelist=mntr"};
        try (Member server = Member.standalone(DISTRIBUTION, directory.resolve("observing"), limits)) {
            assertEquals(REQUESTS, carriedOut(server));
            String numbers = FourLetterWords.send(server.clientPort(), "mntr");
            assertTrue(numbers.matches("(?s).*zk_path_rate_exceeded\t[1-9].*"), numbers);
            assertTrue(numbers.contains("zk_path_rate_rejected\t0\n"), numbers);
        }
        String[] enforced = {limits[0], limits[1], limits[2], "limits.enforceRates=true"};
        try (Member server = Member.standalone(DISTRIBUTION, directory.resolve("refusing"), enforced)) {
            int carriedOut = carriedOut(server);
            assertTrue(carriedOut >= 4 && carriedOut < REQUESTS, () -> "carried out: " + carriedOut);
            String numbers = FourLetterWords.send(server.clientPort(), "mntr");
            assertTrue(numbers.contains("zk_path_rate_rejected\t" + (REQUESTS - carriedOut) + "\n"), numbers);
            assertEachClientCanDecodeItsRefusal(server);
        }
    }

    private static void assertEachClientCanDecodeItsRefusal(Member server) throws Exception {
        try (Client apache = Client.connect(server);
                var own = io.zookit.client.Client.connect(ClientOptions.of(server.connectString()))) {
            KeeperException multi = assertThrows(KeeperException.APIErrorException.class, () -> {
                while (true) {
                    apache.zk().multi(List.of(Op.check("/app", -1), Op.check("/app", -1)));
                }
            });
            assertEquals(2, multi.getResults().size(), "the C client aborts on a response without results");
            ClientException throttled = assertThrows(ClientException.class, () -> {
                while (true) {
                    own.blocking().children("/app");
                }
            });
            assertEquals(ErrorCode.THROTTLED_OP, throttled.code());
        }
    }

    /** Returns how many requests succeed. The client continues after a rejected one. */
    private static int carriedOut(Member server) throws Exception {
        int count = 0;
        try (Client client = Client.connect(server)) {
            client.zk().create("/app", new byte[3], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            for (int i = 0; i < REQUESTS; i++) {
                try {
                    assertEquals(3, client.zk().getData("/app", false, null).length);
                    count++;
                } catch (KeeperException.APIErrorException refused) {
                    assertEquals(2, client.zk().getChildren("/", false).size());
                }
            }
        }
        return count;
    }
}
