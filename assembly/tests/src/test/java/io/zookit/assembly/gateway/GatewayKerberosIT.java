package io.zookit.assembly.gateway;

import static io.zookit.assembly.fixture.Kerberos.REALM;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.GatewayProcess;
import io.zookit.assembly.fixture.Kerberos;
import io.zookit.assembly.fixture.Logins;
import io.zookit.assembly.fixture.Member;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The setup of "Kerberos through a gateway" in docs/operate/sasl.md, with a KDC and Apache's client. */
@Timeout(300)
class GatewayKerberosIT {
    private static final String SHARED = "zookeeper/ensemble.example.org";

    @TempDir
    Path directory = Path.of("");

    private static String host(Member member) {
        return "zk" + member.id() + ".example.org";
    }

    private void start(Ensemble ensemble, Kerberos kerberos, Path realms) throws Exception {
        Path hosts = Files.write(
                directory.resolve("hosts"),
                ensemble.members().stream()
                        .map(member -> "127.0.0." + member.id() + " " + host(member))
                        .toList());
        Files.writeString(hosts, "127.0.0.1 localhost\n", StandardOpenOption.APPEND);
        ensemble.atSeparateAddresses()
                .with(
                        "session.secretFile="
                                + Files.writeString(directory.resolve("secret"), "0123456789abcdef".repeat(2)),
                        "quorum.auth.enableSasl=true",
                        "quorum.auth.learnerRequireSasl=true",
                        "quorum.auth.serverRequireSasl=true",
                        "quorum.auth.kerberos.servicePrincipal=zkquorum/_HOST",
                        "kerberos.canonicalizeHostNames=true");
        for (Member member : ensemble.members()) {
            String quorum = "zkquorum/" + host(member);
            Path keytab = kerberos.keyTable(
                    directory.resolve(host(member) + ".keytab"), "zookeeper/" + host(member), quorum, SHARED);
            Path logins = Files.writeString(directory.resolve(host(member) + ".conf"), """
                    Server { %1$s isInitiator=false principal="*"; };
                    QuorumServer { %1$s principal="%2$s"; };
                    QuorumLearner { %1$s principal="%2$s"; };
                    """.formatted(
                            "com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true keyTab=\""
                                    + keytab + "\"",
                            quorum + "@" + REALM));
            member.startsWith(List.of(
                    "-Djava.security.auth.login.config=" + logins,
                    "-Djava.security.krb5.conf=" + realms,
                    "-Djdk.net.hosts.file=" + hosts));
        }
        ensemble.startAll();
    }

    private static Client logIn(
            String servers, Logins logins, AppConfigurationEntry user, String principal, KeeperState expected)
            throws Exception {
        ZKClientConfig settings = logins.client(user);
        settings.setProperty("zookeeper.server.principal", principal + "@" + REALM);
        Client client = Client.begin(servers, settings);
        client.await(expected);
        return client;
    }

    @Test
    void aLoginWithAHostsPrincipalReachesThatMemberAlthoughAuthenticationIsRequired() throws Exception {
        try (Kerberos kerberos = new Kerberos(REALM, directory.resolve("kdc"));
                Logins logins = new Logins();
                Ensemble ensemble =
                        Ensemble.ofOurs(directory, 3).with("enforce.auth.enabled=true", "enforce.auth.schemes=sasl")) {
            Path realms = kerberos.configuration(directory.resolve("krb5.conf"));
            System.setProperty("java.security.krb5.conf", realms.toString());
            start(ensemble, kerberos, realms);
            AppConfigurationEntry alice = kerberos.login("alice");
            String servers = ensemble.members().stream()
                    .map(member -> host(member) + ":" + member.clientPort())
                    .collect(Collectors.joining(","));
            // Only the quorum ports are at separate addresses.
            Path hosts = Files.writeString(
                    directory.resolve("gateway-hosts"), "127.0.0.1 zk1.example.org zk2.example.org zk3.example.org\n");
            Map<String, String> environment = Map.of("GATEWAY_JVMFLAGS", "-Djdk.net.hosts.file=" + hosts);
            // The leader is never behind the session's cursor.
            String principal = "zookeeper/" + host(ensemble.awaitLeader());
            try (GatewayProcess gateway = new GatewayProcess(
                    directory, environment, servers, List.of(), "--no-discovery", "--silence-millis=10000")) {
                for (int i = 0; i < 3; i++) {
                    logIn(gateway.connectString(), logins, alice, principal, KeeperState.SaslAuthenticated)
                            .close();
                }
                assertTrue(gateway.metric("moves_total") > 0, gateway.process()::text);
                assertEquals(0, gateway.metric("disconnects_total"), gateway.process()::text);
            }
        }
    }

    @Test
    void aLoginWithTheSharedPrincipalSurvivesTheCrashOfItsMember() throws Exception {
        try (Kerberos kerberos = new Kerberos(REALM, directory.resolve("kdc"));
                Logins logins = new Logins();
                Ensemble ensemble = Ensemble.ofOurs(directory, 3)) {
            Path realms = kerberos.configuration(directory.resolve("krb5.conf"));
            System.setProperty("java.security.krb5.conf", realms.toString());
            start(ensemble, kerberos, realms);
            AppConfigurationEntry alice = kerberos.login("alice");

            for (Member member : ensemble.members()) {
                for (String principal : List.of("zookeeper/" + host(member), SHARED)) {
                    logIn(member.connectString(), logins, alice, principal, KeeperState.SaslAuthenticated)
                            .close();
                }
            }
            Member first = ensemble.member(1);
            for (String principal : List.of("zookeeper/" + host(ensemble.member(2)), "zkquorum/" + host(first))) {
                logIn(first.connectString(), logins, alice, principal, KeeperState.AuthFailed)
                        .close();
            }
            first.process().awaitLine("the Kerberos ticket is for another service");

            try (GatewayProcess gateway = new GatewayProcess(directory, ensemble.connectString(), List.of());
                    Client client =
                            logIn(gateway.connectString(), logins, alice, SHARED, KeeperState.SaslAuthenticated)) {
                client.zk().create("/mine", new byte[1], Ids.CREATOR_ALL_ACL, CreateMode.EPHEMERAL);
                String session = "sid=0x" + Long.toHexString(client.zk().getSessionId()) + ",";
                ensemble.members().stream()
                        .filter(member -> member.word("cons").contains(session))
                        .findFirst()
                        .orElseThrow()
                        .kill();

                assertNotNull(client.zk().getData("/mine", false, null));
                assertEquals(List.of(), client.arrivedSessionEvents());
                assertEquals(0, gateway.metric("disconnects_total"), gateway.process()::text);
                ZKClientConfig withoutLogin = new ZKClientConfig();
                withoutLogin.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "false");
                try (Client anonymous = Client.connect(gateway.connectString(), 30_000, withoutLogin)) {
                    assertThrows(
                            KeeperException.NoAuthException.class,
                            () -> anonymous.zk().getData("/mine", false, null));
                }
            }
        }
    }
}
