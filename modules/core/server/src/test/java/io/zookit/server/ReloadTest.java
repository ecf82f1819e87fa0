package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.config.Config;
import io.zookit.kernel.PluginSource;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.ReloadReport;
import io.zookit.wire.ControlRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reloading the configuration file of a running server. */
@Tag("slow")
class ReloadTest {
    /** Makes {@code super:test} the superuser. */
    private static final String SUPERUSER =
            "DigestAuthenticationProvider.superDigest=super:D/InIHSb7yEEbrWz8b9l71RjZJU=";

    private static final int EPHEMERAL = 1;

    @TempDir
    Path directory;

    private ZookitServer server;

    private void start(String... lines) throws IOException {
        Config config = Config.read(List.of(writeConfig(lines).toString()), Map.of());
        server = ZookitServer.start(config, PluginSource.services(getClass().getClassLoader()));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private Path writeConfig(String... lines) throws IOException {
        List<String> all = new ArrayList<>(List.of(
                "dataDir=" + directory.resolve("data"),
                "clientPort=0",
                "clientPortAddress=127.0.0.1",
                "4lw.commands.whitelist=*",
                "preAllocSize=1024"));
        all.addAll(List.of(lines));
        return Files.write(directory.resolve("zoo.cfg"), all);
    }

    private ReloadReport reload(String... lines) throws IOException {
        writeConfig(lines);
        return server.reloader().reload(false, 0);
    }

    private RawClient client() {
        return RawClient.open(server.clientAddress());
    }

    private RawClient client(String credentials) {
        RawClient client = client();
        client.send(writer -> {
            writer.writeInt(-4);
            writer.writeInt(OpCode.AUTH.code());
            writer.writeInt(0);
            writer.writeString("digest");
            writer.writeBuffer(credentials.getBytes(StandardCharsets.UTF_8));
        });
        assertEquals(0, client.read().error());
        return client;
    }

    private static int control(RawClient client, int action, long argument) {
        client.send(writer -> {
            writer.writeInt(1);
            writer.writeInt(ControlRequest.NUMBER);
            writer.writeInt(action);
            writer.writeLong(argument);
        });
        return client.read().error();
    }

    /** The lines of each case are separated by semicolons. -100 is API_ERROR, and -7 OPERATION_TIMEOUT. */
    @ParameterizedTest
    @CsvSource({
        "limits.dataBytes=1, -100",
        "limits.dataBytes=1;limits.refuseWithOperationTimeout=true, -7",
        "limits.freeSpaceFloorBytes=9000000000000000000, -100",
        "limits.freeSpaceFloorBytes=9000000000000000000;limits.refuseWithOperationTimeout=true, -7"
    })
    void aLimitOnWritesIsSetAndRemoved(String lines, int error) throws IOException {
        String[] noLimits = {"limits.dataBytes=0", "limits.freeSpaceFloorBytes=0"};
        start();
        try (RawClient client = client()) {
            assertEquals(0, client.create("/a", "", 0).error());
            assertEquals(List.of(), reload(lines.split(";", -1)).needRestart());
            assertEquals(error, client.create("/b", "", 0).error());
            reload(noLimits);
            assertEquals(0, client.create("/b", "", 0).error());
            reload(lines.split(";", -1));
            assertEquals(error, client.create("/c", "", 0).error());
            reload();
            assertEquals(0, client.create("/c", "", 0).error());
        }
    }

    @Test
    void theLimitsOnWatchesAndEphemeralsApplyToOpenConnections() throws IOException {
        start();
        try (RawClient client = client()) {
            client.create("/a", "", EPHEMERAL);
            client.exists("/a", true);
            reload("limits.watchesPerConnection=1", "limits.ephemeralsPerSession=1");
            assertEquals(
                    ErrorCode.QUOTA_EXCEEDED.code(),
                    client.create("/b", "", EPHEMERAL).error());
            assertEquals(
                    ErrorCode.QUOTA_EXCEEDED.code(), client.exists("/", true).error());
        }
    }

    @Test
    void theMemoryForResponsesIsReplaced() throws IOException {
        start();
        try (RawClient client = client()) {
            client.create("/a", "x".repeat(500_000), 0);
            assertEquals(0, readFourTimes(client, "/a"));
            reload("limits.unreadAnswerBytes=1500000");
            assertEquals(ErrorCode.MARSHALLING_ERROR.code(), readFourTimes(client, "/a"));
        }
    }

    private static int readFourTimes(RawClient client, String path) {
        return client.call(OpCode.MULTI_READ, writer -> {
                    for (int read = 0; read < 4; read++) {
                        writer.writeInt(OpCode.GET_DATA.code());
                        writer.writeBoolean(false);
                        writer.writeInt(-1);
                        writer.writeString(path);
                        writer.writeBoolean(false);
                    }
                    writer.writeInt(-1);
                    writer.writeBoolean(true);
                    writer.writeInt(-1);
                })
                .error();
    }

    @Test
    void aRateLimitIsAddedAndRemoved() throws IOException {
        start();
        try (RawClient client = client()) {
            reload("limits.path.root=1 /", "limits.enforceRates=true");
            int error;
            do {
                error = client.exists("/", false).error();
            } while (error == 0);
            assertEquals(ErrorCode.API_ERROR.code(), error);
            assertEquals(
                    List.of("limits.path.root: 1 / -> (not set)"),
                    reload("limits.enforceRates=true").applied());
            assertEquals(0, client.exists("/", false).error());
            assertEquals(0, client.exists("/", false).error());
        }
    }

    @ParameterizedTest
    @CsvSource({"maxClientCnxns=1", "maxCnxns=1"})
    void aConnectionLimitAffectsOnlyNewConnections(String line) throws IOException {
        start();
        try (RawClient first = client();
                RawClient second = client()) {
            reload(line);
            try (RawClient third = RawClient.connect(server.clientAddress())) {
                assertTrue(third.isClosedByServer());
            }
            assertEquals(0, first.exists("/", false).error());
            assertEquals(0, second.exists("/", false).error());
            reload();
            client().close();
        }
    }

    @Test
    void theConnectRateIsReplaced() throws IOException {
        start();
        reload("connection_throttle_tokens=1", "connection_throttle_fill_time=2000000000");
        client().close();
        try (RawClient refused = RawClient.connect(server.clientAddress())) {
            refused.send(writer -> {
                writer.writeInt(0);
                writer.writeLong(0);
                writer.writeInt(10_000);
                writer.writeLong(0);
                writer.writeBuffer(new byte[16]);
            });
            assertTrue(refused.isClosedByServer());
        }
        reload();
        client().close();
    }

    @ParameterizedTest
    @CsvSource({
        "maxCnxns=many",
        "limits.path.1=fast",
        "DigestAuthenticationProvider.superDigest=super:plain-password",
        "plugin.storage=absent"
    })
    void oneErrorPreventsAllChanges(String invalid) throws IOException {
        start();
        ReloadReport report = reload("limits.dataBytes=1", invalid);
        assertFalse(report.errors().isEmpty());
        assertFalse(report.toString().contains("plain-password"));
        assertEquals(List.of(), report.applied());
        try (RawClient client = client()) {
            assertEquals(0, client.create("/a", "", 0).error());
        }
    }

    @Test
    void aMisspelledKeyDoesNotRemoveTheLimit() throws IOException {
        start("maxClientCnxns=7");
        ReloadReport report = reload("MaxClientCnxns=8");
        assertTrue(report.errors().toString().contains("MaxClientCnxns"), report::toString);
        assertTrue(report.errors().toString().contains("Did you mean maxClientCnxns?"), report::toString);
        assertTrue(conf().contains("maxClientCnxns=7"));
    }

    @Test
    void anUnknownKeyFromStartupCanStayOrBeCorrectedWithoutARestart() throws IOException {
        start("maxCnxn=3");
        ReloadReport unchanged = reload("maxCnxn=3");
        assertEquals(List.of(), unchanged.errors());
        assertTrue(unchanged.warnings().toString().contains("maxCnxn=***"), unchanged::toString);
        ReloadReport corrected = reload("maxCnxns=3");
        assertEquals(List.of("maxCnxns: (not set) -> 3"), corrected.applied());
        assertEquals(List.of(), corrected.needRestart());
    }

    @Test
    void aMissingFileIsAnError() throws IOException {
        start();
        Files.delete(directory.resolve("zoo.cfg"));
        assertFalse(server.reloader().reload(false, 0).errors().isEmpty());
    }

    @Test
    void otherKeysAreListedUntilTheServerRestartsAndDryRunsChangeNothing() throws IOException {
        start();
        writeConfig("maxClientCnxns=7", "tickTime=1000");
        ReloadReport dryRun = server.reloader().reload(true, 0);
        assertEquals(List.of("maxClientCnxns: (not set) -> 7"), dryRun.applied());
        assertEquals(List.of("tickTime"), dryRun.needRestart());
        assertTrue(conf().contains("maxClientCnxns=60"));

        assertEquals(dryRun, server.reloader().reload(false, 0));
        assertTrue(conf().contains("maxClientCnxns=7"));
        assertFalse(conf().contains("tickTime=1000"));
        ReloadReport again = reload("maxClientCnxns=7", "tickTime=1000");
        assertEquals(List.of(), again.applied());
        assertEquals(List.of("tickTime"), again.needRestart());
    }

    private String conf() throws IOException {
        try (Socket socket = new Socket(
                InetAddress.getLoopbackAddress(), server.clientAddress().getPort())) {
            socket.getOutputStream().write("conf".getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void removingTheSuperuserDisconnectsOnlyItsClients() throws IOException {
        start();
        assertEquals(
                List.of("DigestAuthenticationProvider.superDigest"),
                reload(SUPERUSER).applied());
        try (RawClient superuser = client("super:test");
                RawClient other = client("bob:secret")) {
            reload(SUPERUSER, "maxCnxns=100");
            assertEquals(0, control(superuser, ControlRequest.RELOAD_RESULT, 0));
            reload();
            assertTrue(superuser.isClosedByServer());
            assertEquals(0, other.exists("/", false).error());
        }
        try (RawClient former = client("super:test")) {
            assertEquals(ErrorCode.NO_AUTH.code(), control(former, ControlRequest.RELOAD, 0));
        }
    }

    @ParameterizedTest
    @CsvSource({"skipACL=no", "skipACL=yes"})
    void onlyTheSuperuserMayReload(String line) throws IOException {
        start(SUPERUSER, line);
        try (RawClient superuser = client("super:test");
                RawClient other = client("bob:secret")) {
            assertEquals(ErrorCode.NO_AUTH.code(), control(other, ControlRequest.RELOAD, 0));
            assertEquals(ErrorCode.NO_AUTH.code(), control(other, ControlRequest.RELOAD_RESULT, 0));
            assertEquals(ErrorCode.BAD_ARGUMENTS.code(), control(superuser, ControlRequest.RELOAD, 2));
            assertEquals(0, control(superuser, ControlRequest.RELOAD, 1), "1 requests a dry run");
        }
    }
}
