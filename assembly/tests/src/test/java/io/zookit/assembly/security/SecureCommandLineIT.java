package io.zookit.assembly.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Kerberos;
import io.zookit.assembly.fixture.Keys;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.ports.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The scripts where only a port for TLS is open, and where clients have to log in. */
@Timeout(300)
class SecureCommandLineIT {
    private final Distribution distribution = Distribution.built();

    @TempDir
    Path directory = Path.of("");

    private final Keys keys;

    SecureCommandLineIT(@TempDir Path files) throws Exception {
        keys = new Keys(files);
    }

    private String run(int exitCode, String flags, String script, String... words) throws Exception {
        List<String> command = new ArrayList<>();
        command.add(distribution.directory().resolve("bin/" + script).toString());
        command.addAll(Arrays.asList(words));
        try (Running run = Running.start(directory, Map.of("CLIENT_JVMFLAGS", flags), command)) {
            assertEquals(exitCode, run.exitCode(), run.text());
            return run.text();
        }
    }

    private static void assertContains(String text, String part) {
        assertTrue(text.contains(part), () -> part + " is not in:\n" + text);
    }

    @Test
    void everyScriptWorksWithATlsOnlyServer() throws Exception {
        int admin = Ports.free();
        Path secret = keys.secret("server", keys.issue("server"));
        String[] lines = {
            "ssl.keyStore.location=" + secret,
            "ssl.trustStore.location=" + secret,
            "admin.serverPort=" + admin,
            "admin.forceHttps=true",
            "admin.needClientAuth=true",
            "ssl.quorum.keyStore.location=" + secret,
            "ssl.quorum.trustStore.location=" + secret
        };
        Path own = keys.secret("app", keys.issue("app"));
        List<String> client = List.of(
                "zookeeper.client.secure=true",
                "zookeeper.ssl.keyStore.location=" + own,
                "zookeeper.ssl.trustStore.location=" + own);
        String flags = "-D" + String.join(" -D", client);
        try (Member server = Member.standaloneWithTls(distribution, directory.resolve("server"), lines)) {
            assertContains(run(0, flags, "zkCli.sh", "-server", server.connectString(), "whoami"), "x509: CN=app");
            Path file = Files.write(directory.resolve("client.properties"), client);
            assertContains(
                    run(
                            0,
                            "",
                            "zkCli.sh",
                            "-client-configuration",
                            file.toString(),
                            "-server",
                            server.connectString(),
                            "create",
                            "/a",
                            "b"),
                    "Created /a");
            String configuration = directory.resolve("server/zoo.cfg").toString();
            assertContains(run(0, "", "zkServer.sh", "status", configuration), "Mode: standalone");
            assertContains(run(0, flags, "zkServer.sh", "status", configuration), "Mode: standalone");
            assertContains(
                    run(
                            0,
                            flags,
                            "zkTool.sh",
                            "backup",
                            "--server",
                            server.connectString(),
                            directory.resolve("b") + ""),
                    " znodes, ");
            assertContains(run(0, flags, "zkTool.sh", "top", "--server", "https://127.0.0.1:" + admin), "/a");

            String stranger = flags.replace(
                    own.toString(), new Keys(directory.resolve("elsewhere")).secret("app", keys.issue("app")) + "");
            assertContains(
                    run(1, stranger, "zkCli.sh", "-timeout", "2000", "-server", server.connectString(), "ls", "/"),
                    "the server's certificate is not signed by a CA in zookeeper.ssl.trustStore.location");
        }
    }

    @Test
    void theCommandLineLogsInWithAPassword() throws Exception {
        Path users = Files.writeString(directory.resolve("server.conf"), """
                Server {
                  org.apache.zookeeper.server.auth.DigestLoginModule required user_alice="wonder";
                };
                """);
        try (Member server = Member.standalone(
                distribution,
                directory.resolve("server"),
                "java.security.auth.login.config=" + users,
                "sessionRequireClientSASLAuth=true")) {
            assertContains(
                    run(0, flagsFor("wonder"), "zkCli.sh", "-server", server.connectString(), "whoami"), "sasl: alice");
            assertContains(
                    run(1, flagsFor("other"), "zkCli.sh", "-server", server.connectString(), "whoami"),
                    "the server rejected the SASL login");
            assertContains(server.process().awaitLine("denied by scheme sasl"), "the password is wrong");
        }
    }

    private String flagsFor(String password) throws Exception {
        Path file = Files.writeString(directory.resolve(password + ".conf"), """
                Client {
                  org.apache.zookeeper.server.auth.DigestLoginModule required username="alice" password="%s";
                };
                """.formatted(password));
        return "-Djava.security.auth.login.config=" + file;
    }

    @Test
    void theCommandLineLogsInWithKerberos() throws Exception {
        try (Kerberos kerberos = new Kerberos(Kerberos.REALM, directory.resolve("kdc"))) {
            String realms = "-Djava.security.krb5.conf=" + kerberos.configuration(directory.resolve("krb5.conf"));
            Path services = Files.writeString(
                    directory.resolve("server.conf"),
                    "Server {\n" + kerberos.loginLine("zookeeper/localhost") + "};\n");
            Path client = Files.writeString(
                    directory.resolve("client.conf"), "Client {\n" + kerberos.loginLine("alice") + "};\n");
            Map<String, String> environment =
                    Map.of("SERVER_JVMFLAGS", "-Xmx256m -Djava.security.auth.login.config=" + services + " " + realms);
            try (Member server = Member.standalone(distribution, directory.resolve("server"), environment)) {
                String flags = realms + " -Djava.security.auth.login.config=" + client
                        + " -Dzookeeper.server.principal=zookeeper/localhost";
                assertContains(
                        run(0, flags, "zkCli.sh", "-server", server.connectString(), "whoami"),
                        "sasl: alice@" + Kerberos.REALM);

                String login = "Client { com.sun.security.auth.module.Krb5LoginModule required %s=\"%s\"; };";
                Files.writeString(
                        client, login.formatted("useTicketCache=true ticketCache", directory.resolve("none")));
                String anonymous = run(0, flags, "zkCli.sh", "-server", server.connectString(), "ls", "/");
                assertContains(anonymous, "continuing without a login");
                assertContains(anonymous, "[zookeeper]");

                Files.writeString(
                        client, login.formatted("useKeyTab=true principal=alice keyTab", directory.resolve("none")));
                assertContains(run(1, flags, "zkCli.sh", "-server", server.connectString(), "ls", "/"), "Check keyTab");
            }
        }
    }
}
