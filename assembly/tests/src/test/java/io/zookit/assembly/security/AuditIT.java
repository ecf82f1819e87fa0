package io.zookit.assembly.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.apacheserver.ApacheProcess;
import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.assembly.fixture.ZooCfg;
import io.zookit.ports.Ports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.AsyncCallback;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Configures the audit log with the usual logback.xml of Apache ZooKeeper, and compares it with that server's. */
class AuditIT {
    private static final String EPHEMERALS = "operation=ephemeralZNodeDeletionOnSessionCloseOrExpire";

    @TempDir
    Path directory = Path.of("");

    /** Writes a Logback configuration with a separate audit log. */
    private static Path logback(Path directory) throws IOException {
        Files.createDirectories(directory);
        return Files.writeString(directory.resolve("logback.xml"), """
                <configuration>
                  <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
                    <encoder><pattern>%%p %%m%%n</pattern></encoder>
                  </appender>
                  <appender name="RFAAUDIT" class="ch.qos.logback.core.rolling.RollingFileAppender">
                    <File>%s</File>
                    <encoder><pattern>%%p %%m%%n</pattern></encoder>
                    <rollingPolicy class="ch.qos.logback.core.rolling.FixedWindowRollingPolicy">
                      <maxIndex>10</maxIndex>
                      <FileNamePattern>audit.log.%%i</FileNamePattern>
                    </rollingPolicy>
                    <triggeringPolicy class="ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy">
                      <MaxFileSize>10MB</MaxFileSize>
                    </triggeringPolicy>
                  </appender>
                  <logger name="org.apache.zookeeper.audit.Slf4jAuditLogger" additivity="false" level="INFO">
                    <appender-ref ref="RFAAUDIT"/>
                  </logger>
                  <root level="INFO"><appender-ref ref="CONSOLE"/></root>
                </configuration>
                """.formatted(directory.resolve("audit.log")));
    }

    /** Returns the lines with normalized session ids. Apache lists a client's users in no fixed order. */
    private static List<String> audited(Path directory) throws IOException {
        List<String> sessions = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        for (String line : Files.readAllLines(directory.resolve("audit.log"), StandardCharsets.UTF_8)) {
            int begin = line.indexOf("session=0x");
            if (begin < 0) {
                lines.add(line);
                continue;
            }
            int end = line.indexOf('\t', begin);
            String session = line.substring(begin, end);
            if (!sessions.contains(session)) {
                sessions.add(session);
            }
            String named = line.substring(0, begin) + "session " + sessions.indexOf(session) + line.substring(end);
            lines.add(named.replace("user=bob,127.0.0.1", "user=127.0.0.1,bob"));
        }
        return lines;
    }

    @Test
    void theSameRequestsGiveTheLinesOfApachesServer() throws Exception {
        Path theirs = directory.resolve("apache");
        Path log = logback(theirs);
        try (ApacheProcess server = ApacheProcess.start(
                theirs,
                ApacheProcess.logOptions(log.toString()),
                Distribution.built().logbackJars(),
                "audit.enable=true")) {
            use(server.connectString());
            server.process().destroy();
            server.exitCode();
        }
        Path ours = directory.resolve("ours");
        logback(ours);
        int port = Ports.free();
        ZooCfg.write(ours, port, "extendedTypesEnabled=true");
        try (Running server = Running.start(
                ours,
                Map.of("JVMFLAGS", "-Dzookeeper.audit.enable=true"),
                List.of(Distribution.built().script().toString(), "--config", ours.toString(), "start-foreground"))) {
            server.awaitLine(Member.READY);
            use("127.0.0.1:" + port);
            server.terminate();
            server.exitCode();
            assertFalse(server.text().contains("has no effect"), server.text());
        }
        List<String> expected = audited(theirs);
        assertEquals(String.join("\n", expected), String.join("\n", audited(ours)));
        assertTrue(expected.size() > 20, () -> expected.toString());
    }

    /** Sends every kind of audited request, some that fail, and some that are not audited. */
    private static void use(String connectString) throws Exception {
        List<ACL> open = Ids.OPEN_ACL_UNSAFE;
        try (Client client = Client.connect(connectString)) {
            ZooKeeper zk = client.zk();
            zk.create("/a", new byte[3], open, CreateMode.PERSISTENT);
            zk.addAuthInfo("digest", "bob:secret".getBytes(StandardCharsets.UTF_8));
            zk.create("/a/s-", null, open, CreateMode.PERSISTENT_SEQUENTIAL);
            zk.create("/a/e", null, open, CreateMode.EPHEMERAL, new Stat());
            zk.create("/a/e-", null, open, CreateMode.EPHEMERAL_SEQUENTIAL);
            zk.delete("/a/e-0000000002", 0);
            zk.create("/a/c", null, open, CreateMode.CONTAINER);
            zk.create("/a/t", null, open, CreateMode.PERSISTENT_WITH_TTL, new Stat(), 60_000);
            assertThrows(
                    KeeperException.NodeExistsException.class, () -> zk.create("/a", null, open, CreateMode.EPHEMERAL));
            assertThrows(
                    KeeperException.NoNodeException.class, () -> zk.create("/b/x-", null, open, CreateMode.CONTAINER));
            zk.setData("/a", new byte[1], -1);
            assertThrows(KeeperException.BadVersionException.class, () -> zk.setData("/a", new byte[1], 7));
            zk.setACL(
                    "/a/c",
                    Arrays.asList(
                            new ACL(Perms.READ | Perms.CREATE, Ids.ANYONE_ID_UNSAFE),
                            new ACL(Perms.ALL, new Id("auth", ""))),
                    -1);
            assertThrows(KeeperException.NoNodeException.class, () -> zk.setACL("/c", open, 3));
            assertThrows(KeeperException.NotEmptyException.class, () -> zk.delete("/a", -1));
            zk.multi(List.of(
                    Op.check("/a", 1),
                    Op.create("/a/m", new byte[0], open, CreateMode.PERSISTENT),
                    Op.create("/a/m-", new byte[0], open, CreateMode.PERSISTENT_SEQUENTIAL),
                    Op.create("/a/mt", new byte[0], open, CreateMode.PERSISTENT_WITH_TTL, 60_000),
                    Op.setData("/a/m", new byte[2], 0),
                    Op.delete("/a/m", -1)));
            assertThrows(
                    KeeperException.class,
                    () -> zk.multi(List.of(Op.setData("/a", new byte[2], -1), Op.delete("/none", -1))));
            zk.getData("/a", true, null);
            zk.getChildren("/", false);
            zk.sync("/a", (AsyncCallback.VoidCallback) (code, path, context) -> {}, null);
            assertThrows(KeeperException.class, () -> zk.getData("/none", false, null));
        }
        ZooKeeperAdmin admin = new ZooKeeperAdmin(connectString, 30_000, event -> {});
        try {
            assertThrows(KeeperException.class, () -> admin.reconfigure("", "1", "", -1, new Stat()));
        } finally {
            admin.close();
        }
    }

    @Test
    void writesAreAuditedOnTheClientsServerAndEphemeralCleanupOnAll() throws Exception {
        try (Ensemble ensemble =
                Ensemble.ofOurs(directory, 3).with("audit.enable=true").startAll()) {
            Member follower = ensemble.awaitFollower();
            try (Client client = Client.connect(follower.connectString())) {
                client.zk().create("/told", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
                assertTrue(follower.text().contains("operation=create\tznode=/told"), follower.text());
                assertThrows(
                        KeeperException.NoNodeException.class, () -> client.zk().delete("/none", -1));
            }
            for (Member member : ensemble.members()) {
                Waiting.until(() -> member.text().contains(EPHEMERALS + "\tznode=/told"), member::text);
                assertEquals(member == follower, member.text().contains("znode_type=ephemeral"), member.text());
                assertEquals(
                        member == follower,
                        member.text().contains("operation=delete\tznode=/none\tresult=failure"),
                        member.text());
            }
        }
    }
}
