package io.zookit.assembly.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Kerberos;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.ports.Ports;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Regression tests for the advisories in {@code SECURITY.md} that no other test covers. */
class AdvisoriesIT {
    @TempDir
    Path directory = Path.of("");

    private final int admin = Ports.free();

    private Member start(String... lines) throws Exception {
        return Member.standalone(Distribution.built(), directory, lines);
    }

    private int send(String method, String command, String... headers) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + admin + "/commands/" + command))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .headers(headers)
                .build();
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .build()
                .send(request, HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    private static List<ACL> acl(ACL... entries) {
        return new ArrayList<>(List.of(entries));
    }

    @Test
    void aForwardedAddressDoesNotAuthenticate() throws Exception {
        try (Member server = start("admin.serverPort=" + admin);
                Client client = Client.connect(server)) {
            client.zk().setACL("/", acl(new ACL(Perms.ALL, new Id("ip", "192.0.2.7"))), -1);
            assertEquals(403, send("GET", "snapshot", "Authorization", "ip", "X-Forwarded-For", "192.0.2.7"));
            assertEquals(403, send("GET", "snapshot", "Authorization", "ip", "Forwarded", "for=192.0.2.7"));
        }
    }

    @Test
    void snapshotAndRestoreNeedEveryPermissionOnTheRoot() throws Exception {
        try (Member server = start("admin.serverPort=" + admin);
                Client client = Client.connect(server)) {
            client.zk().addAuthInfo("digest", Client.bytes("owner:secret"));
            for (int missing : new int[] {Perms.READ, Perms.WRITE, Perms.CREATE, Perms.DELETE, Perms.ADMIN}) {
                client.zk()
                        .setACL(
                                "/",
                                acl(
                                        new ACL(Perms.ALL, Ids.AUTH_IDS),
                                        new ACL(Perms.ALL & ~missing, Ids.ANYONE_ID_UNSAFE)),
                                -1);
                assertEquals(403, send("GET", "snapshot", "Authorization", "ip"));
                assertEquals(403, send("POST", "restore", "Authorization", "ip"));
            }
            assertEquals(200, send("GET", "snapshot", "Authorization", "digest owner:secret"));
        }
    }

    @Test
    void aRevocationInFlightAppliesToTheWritesAfterIt() throws Exception {
        try (Member server = start();
                Client client = Client.connect(server)) {
            for (int round = 0; round < 20; round++) {
                String path = client.zk().create("/n" + round, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                CompletableFuture<Code> write = new CompletableFuture<>();
                client.zk().setACL(path, Ids.READ_ACL_UNSAFE, -1, (code, at, context, stat) -> {}, null);
                client.zk().setData(path, null, -1, (code, at, context, stat) -> write.complete(Code.get(code)), null);
                assertEquals(Code.NOAUTH, write.get(1, TimeUnit.MINUTES));
            }
        }
    }

    @Test
    void anEnsembleNameCannotForgeALogLine() throws Exception {
        try (Member server = start(
                        "ensembleAuthName=orders",
                        "authProvider.1=org.apache.zookeeper.server.auth.EnsembleAuthenticationProvider");
                Client client = Client.connect(server)) {
            client.zk().addAuthInfo("ensemble", Client.bytes("other\nFORGED line"));
            server.process().awaitLine("denied by scheme ensemble");
            assertTrue(
                    server.process().text().lines().noneMatch(line -> line.startsWith("FORGED")),
                    server.process()::text);
        }
    }

    @Test
    void theClientDoesNotLogItsConfiguration() throws Exception {
        Map<String, String> environment = Map.of(
                "CLIENT_JVMFLAGS", "-Dzookeeper.ssl.keyStore.password=do-not-log", "ZOO_LOG4J_PROP", "DEBUG,CONSOLE");
        String shell = Distribution.built().directory().resolve("bin/zkCli.sh").toString();
        try (Member server = start();
                Running client = Running.start(
                        directory, environment, List.of(shell, "-server", server.connectString(), "ls", "/"))) {
            assertEquals(0, client.exitCode(), client::text);
            assertFalse(client.text().contains("do-not-log"), client::text);
        }
    }

    @Test
    void aKerberosPrincipalWithoutAHostIsNotAMember() throws Exception {
        try (Kerberos kerberos = new Kerberos(Kerberos.REALM, directory.resolve("kdc"))) {
            Path realms = kerberos.configuration(directory.resolve("krb5.conf"));
            Path jaas = Files.writeString(
                    directory.resolve("jaas.conf"),
                    "QuorumServer {\n" + kerberos.loginLine("zkquorum/localhost") + "};\nQuorumLearner {\n"
                            + kerberos.loginLine("eve") + "};\n");
            try (Ensemble ensemble = Ensemble.ofOurs(directory, 3)
                    .at("localhost")
                    .with(
                            "quorum.auth.enableSasl=true",
                            "quorum.auth.learnerRequireSasl=true",
                            "quorum.auth.serverRequireSasl=true")
                    .with("quorum.auth.kerberos.servicePrincipal=zkquorum/_HOST")
                    .started("-Djava.security.auth.login.config=" + jaas, "-Djava.security.krb5.conf=" + realms)) {
                ensemble.start(1);
                ensemble.start(2);
                Waiting.until(() -> ensemble.text().contains("eve@" + Kerberos.REALM), ensemble::text);
                assertFalse(ensemble.member(1).serves() || ensemble.member(2).serves(), ensemble::text);
            }
        }
    }
}
