package io.zookit.assembly.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Keys;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.ZooCfg;
import io.zookit.ports.Ports;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.apache.zookeeper.common.X509Util;
import org.apache.zookeeper.server.persistence.SnapStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code zkTool.sh check-config} with the distribution's plugins. */
@Timeout(120)
@Tag("premerge")
class CheckConfigIT {
    @TempDir
    Path directory = Path.of("");

    private String check(int exitCode, List<String> lines, String... options) throws Exception {
        List<String> all = new ArrayList<>(List.of("dataDir=" + directory.resolve("data")));
        all.addAll(lines);
        List<String> command = new ArrayList<>(List.of(
                Distribution.built().directory().resolve("bin/zkTool.sh").toString(),
                "check-config",
                Files.write(directory.resolve("zoo.cfg"), all).toString()));
        command.addAll(List.of(options));
        try (Running tool = Running.start(directory, Map.of("JVMFLAGS", "-Dzookeeper.snapCount=77"), command)) {
            assertEquals(exitCode, tool.exitCode(), tool.text());
            return tool.text();
        }
    }

    @Test
    void effectiveValuesHaveTheirOriginAndNoSecret() throws Exception {
        String text = check(
                0,
                List.of("tickTime=100", "DigestAuthenticationProvider.superDigest=super:D/InIHSb7yEEbrWz8b9l71RjZJU="),
                "--effective");
        for (String line : List.of(
                "tickTime=100  # zoo.cfg:2",
                "minSessionTimeout=200  # default",
                "snapCount=77  # -Dzookeeper.snapCount",
                "plugin.storage=mapdb  # default",
                "admin.serverPort=8080  # default",
                "DigestAuthenticationProvider.superDigest=***  # zoo.cfg:3")) {
            assertTrue(text.lines().anyMatch(line::equals), line + " in\n" + text);
        }
        assertFalse(text.contains("InIHSb7"), text);
    }

    @Test
    void aCertificateThatTheOtherMembersWillRejectIsFound() throws Exception {
        Files.writeString(Files.createDirectory(directory.resolve("data")).resolve("myid"), "1");
        Keys keys = new Keys(directory.resolve("keys"));
        List<String> lines = new ArrayList<>(List.of(keys.linesForMembers(keys.issue("member"))));
        lines.addAll(List.of("sslQuorum=true", "initLimit=5", "syncLimit=2", "standaloneEnabled=false"));
        lines.add("server.1=zk1:2888:3888");
        String text = check(1, lines);
        assertTrue(text.contains("is for localhost, 127.0.0.1, but this server's server.N entry names zk1"), text);
        lines.set(lines.size() - 1, "server.1=localhost:2888:3888");
        check(0, lines);
    }

    @Test
    void anUnreadableRevocationListIsAnErrorUnlessItIsEmpty() throws Exception {
        Files.createDirectory(directory.resolve("data"));
        Keys keys = new Keys(directory.resolve("keys"));
        Path secret = keys.secret("tls", keys.issue("member"));
        List<String> lines = List.of(
                "secureClientPort=2281", "ssl.keyStore.location=" + secret, "ssl.trustStore.location=" + secret);
        Path list = Files.writeString(secret.resolve("ca.crl"), "text");
        String text = check(2, lines);
        assertTrue(text.contains(list + " is not a certificate revocation list"), text);
        Files.writeString(list, "");
        check(0, lines);
    }

    @Test
    void theJvmOptionsAreThoseOfTheServer() throws Exception {
        String file = ZooCfg.write(directory, Ports.free()).toString();
        ToolRun.tool(directory, Map.of("SERVER_JVMFLAGS", "-XX:+PrintGCDateStamps"), "check-config", file)
                .expect(2, "PrintGCDateStamps", "a server would not start");
        for (String option : List.of(
                "-javaagent:missing.jar=7071",
                "-agentpath:missing.so",
                "-Xlog:gc*:file=missing/gc.log:time",
                "-Xloggc:missing/gc.log",
                "-Xlog:missing:stderr",
                "-Xlog:gc:gc.log::missing=1",
                "-Xms64m missing",
                "--add-modules=missing",
                "-Dcom.sun.management.jmxremote.port=0 -Dcom.sun.management.jmxremote.password.file=missing",
                "@missing")) {
            ToolRun.tool(directory, Map.of("SERVER_JVMFLAGS", option), "check-config", file)
                    .expect(2, "missing", "a server would not start");
        }
        ToolRun.tool(directory, Map.of("ZK_SERVER_HEAP", "128", "SERVER_JVMFLAGS", "-Xms256m"), "check-config", file)
                .expect(2, "Initial heap size", "a server would not start");
    }

    @ParameterizedTest
    @CsvSource({"JVMFLAGS", "JAVA_TOOL_OPTIONS"})
    void theCheckTakesNoPortOrFileOfARunningServer(String variable) throws Exception {
        String file = ZooCfg.write(directory, Ports.free()).toString();
        Path log = Files.writeString(directory.resolve("gc.log"), "of the server");
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String port = Integer.toString(taken.getLocalPort());
            String options = String.join(
                    " ",
                    "-Dcom.sun.management.jmxremote.rmi.port=" + port,
                    "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:" + port,
                    "-javaagent:zoo.cfg=port",
                    "-Xlog:gc:file=gc.log:time:filecount=5 -Xloggc:logs/gc.log",
                    "-XX:StartFlightRecording=filename=server.jfr");
            Map<String, String> environment = Map.ofEntries(
                    Map.entry(variable, options),
                    Map.entry("JMXPORT", port),
                    Map.entry("CLIENT_JVMFLAGS", "-Dzookeeper.snapCount=invalid"),
                    Map.entry("ZOO_LOG_DIR", "logs"));
            ToolRun.tool(directory, environment, "check-config", file).expect(0);
        }
        assertEquals("of the server", Files.readString(log));
        assertFalse(Files.exists(directory.resolve("server.jfr")));
    }

    @Test
    void anInvalidJaasFileIsFound() throws Exception {
        Path jaas = Files.writeString(directory.resolve("jaas.conf"), "Server { missing.Flag };");
        String text = check(2, List.of("java.security.auth.login.config=" + jaas));
        assertTrue(text.contains("is not a valid JAAS file"), text);
    }

    /** Opening a storage would truncate the write that the running server has in progress. */
    @Test
    void theFilesOfARunningServerAreNotChanged() throws Exception {
        Path log = Files.createDirectories(directory.resolve("data/version-2")).resolve("log.1");
        Files.writeString(log, "ZK");
        Files.createFile(
                Files.createDirectories(directory.resolve("data/mapdb-1")).resolve("log.1"));
        try (ServerSocket running = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String text = check(
                    2,
                    List.of(
                            "plugin.storage=files",
                            "clientPortAddress=" + running.getInetAddress().getHostAddress(),
                            "clientPort=" + running.getLocalPort()));
            assertTrue(text.contains("would serve an empty tree"), text);
        }
        assertEquals("ZK", Files.readString(log));
    }

    /** The addresses in 192.0.2.0/24 are reserved for documentation. The check only tries to bind them. */
    @ParameterizedTest
    @CsvSource({
        "192.0.2.1, , 2, 192.0.2.1 cannot be bound",
        "192.0.2.1, quorumListenOnAllIPs=true, 0, would start",
        "0.0.0.0, , 0, would start",
        "0.0.0.0, clientPortAddress=192.0.2.1, 2, client address 192.0.2.1 cannot be bound",
        "localhost, , 0, localhost resolves to the loopback address"
    })
    void theOwnAddressMustBeUsable(String host, String setting, int exitCode, String message) throws Exception {
        Files.writeString(Files.createDirectory(directory.resolve("data")).resolve("myid"), "1");
        String text = check(
                exitCode,
                List.of(
                        "clientPort=2181",
                        "initLimit=5",
                        "syncLimit=2",
                        setting == null ? "" : setting,
                        "server.1=" + host + ":2888:3888",
                        "server.2=192.0.2.2:2888:3888",
                        "server.3=192.0.2.3:2888:3888"));
        assertTrue(text.contains(message), text);
        assertEquals(host.equals("localhost"), text.contains("resolves to the loopback"), text);
    }

    @ParameterizedTest
    @CsvSource({"SNAPPY, Want, TLS", "gzip, '', tlsv1.2", "CHECKED, NONE, SSL"})
    void valuesThatApacheAcceptsAreAccepted(String compression, String clientAuth, String protocol) throws Exception {
        // Apache ZooKeeper parses the values with these calls.
        boolean compressed = SnapStream.StreamMode.fromString(compression) != SnapStream.StreamMode.CHECKED;
        X509Util.ClientAuth.fromPropertyValue(clientAuth);
        SSLContext.getInstance(protocol);

        Keys keys = new Keys(directory.resolve("keys"));
        Path secret = keys.secret("server", keys.issue("server"));
        String text = check(
                0,
                List.of(
                        "plugin.storage=files",
                        "snapshot.compression.method=" + compression,
                        "secureClientPort=2281",
                        "ssl.keyStore.location=" + secret,
                        "ssl.trustStore.location=" + secret,
                        "ssl.handshakeDetectionTimeoutMillis=0",
                        "ssl.clientAuth=" + clientAuth,
                        "ssl.protocol=" + protocol));
        assertEquals(!compressed, text.contains("snapshots are not compressed"), text);
    }
}
