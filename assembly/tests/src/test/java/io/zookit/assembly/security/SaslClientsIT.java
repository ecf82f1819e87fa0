package io.zookit.assembly.security;

import static io.zookit.assembly.fixture.Client.bytes;
import static io.zookit.assembly.fixture.Client.text;
import static io.zookit.assembly.fixture.Kerberos.REALM;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Kerberos;
import io.zookit.assembly.fixture.Logins;
import io.zookit.assembly.fixture.Member;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import javax.security.auth.Subject;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** SASL logins of Apache's Java client, with passwords and with Kerberos tickets. */
@Timeout(300)
@Tag("premerge")
class SaslClientsIT {
    private static final String SERVICE = "zookeeper/localhost";

    private final Distribution distribution = Distribution.built();

    @TempDir
    Path directory = Path.of("");

    private Member server(Path logins, String more, String... lines) throws Exception {
        return Member.standalone(
                distribution,
                directory.resolve("server"),
                Map.of("SERVER_JVMFLAGS", "-Xmx256m -Djava.security.auth.login.config=" + logins + " " + more),
                lines);
    }

    private static Client connect(Member server, Logins logins, AppConfigurationEntry login) throws Exception {
        Client client = Client.begin(server.connectString(), logins.client(login));
        client.await(KeeperState.SaslAuthenticated);
        return client;
    }

    private static String owner(Client client, String path) throws Exception {
        Id id = client.zk().getACL(path, new Stat()).get(0).getId();
        return id.getScheme() + ":" + id.getId();
    }

    @Test
    void usersLogInWithoutSendingTheirPasswords() throws Exception {
        Path file = Files.writeString(directory.resolve("jaas.conf"), """
                Server {
                  org.apache.zookeeper.server.auth.DigestLoginModule required
                  user_alice="wonder" user_bob="builder";
                };
                """);
        try (Logins logins = new Logins();
                Member server = server(file, "", "superUser.1=root", "SASLAuthenticationProvider.superPassword=above");
                Client alice = connect(server, logins, Logins.byPassword("alice", "wonder"));
                Client bob = connect(server, logins, Logins.byPassword("bob", "builder"));
                Client all = connect(server, logins, Logins.byPassword("super", "above"))) {
            alice.zk().create("/mine", bytes("secret"), Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            assertEquals("sasl:alice", owner(alice, "/mine"));
            assertEquals("secret", text(alice.zk().getData("/mine", false, null)));
            assertThrows(KeeperException.NoAuthException.class, () -> bob.zk().getData("/mine", false, null));
            assertEquals("secret", text(all.zk().getData("/mine", false, null)));
            assertRefused(server, logins, Logins.byPassword("alice", "builder"), "the password is wrong");
            assertRefused(server, logins, Logins.byPassword("carol", "builder"), "there is no such user");
            String log = server.process().text();
            assertFalse(log.contains("wonder") || log.contains("builder") || log.contains("above"), log);
        }
    }

    private static void assertRefused(Member server, Logins logins, AppConfigurationEntry login, String reason)
            throws Exception {
        try (Client client = Client.begin(server.connectString(), logins.client(login))) {
            client.await(KeeperState.AuthFailed);
            server.process().awaitLine("denied by scheme sasl: .*" + reason);
        }
    }

    @Test
    void clientsLogInWithTicketsOfAKerberosServer() throws Exception {
        Subject stranger;
        try (Kerberos elsewhere = new Kerberos("OTHER.ORG", directory.resolve("other"))) {
            elsewhere.keyTable(SERVICE);
            elsewhere.keyTable("alice");
            stranger = elsewhere.withTicketFrom("alice", SERVICE, REALM);
        }
        try (Kerberos kerberos = new Kerberos(REALM, directory.resolve("kdc"));
                Logins logins = new Logins()) {
            Path realms = kerberos.configuration(directory.resolve("krb5.conf"));
            System.setProperty("java.security.krb5.conf", realms.toString());
            Path file = Files.writeString(
                    directory.resolve("jaas.conf"), "Server {\n" + kerberos.loginLine(SERVICE) + "};\n");
            try (Member server = server(
                            file,
                            "-Djava.security.krb5.conf=" + realms,
                            "sessionRequireClientSASLAuth=true",
                            "superUser=root@" + REALM);
                    Client alice = connect(server, logins, kerberos.login("alice"));
                    Client bob = connect(server, logins, kerberos.login("bob/host"));
                    Client root = connect(server, logins, kerberos.login("root"))) {
                alice.zk().create("/mine", bytes("secret"), Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
                assertEquals("sasl:alice@" + REALM, owner(alice, "/mine"));
                assertThrows(
                        KeeperException.NoAuthException.class, () -> bob.zk().getData("/mine", false, null));
                ACL readers = new ACL(Perms.READ, new Id("sasl", "bob/host@" + REALM));
                root.zk().setACL("/mine", Collections.singletonList(readers), -1);
                assertEquals("secret", text(bob.zk().getData("/mine", false, null)));
                assertThrows(
                        KeeperException.NoAuthException.class, () -> alice.zk().getData("/mine", false, null));

                Subject late = kerberos.withExpiredTicket("alice", SERVICE);
                assertRefused(server, logins, Logins.prepared(late), "the Kerberos ticket has expired");
                assertRefused(server, logins, Logins.prepared(stranger), "is from another realm");

                try (Client plain = Client.connect(server.connectString())) {
                    assertThrows(
                            KeeperException.SessionClosedRequireAuthException.class,
                            () -> plain.zk().getData("/zookeeper", false, null));
                }
            }
        }
    }

    @Test
    void principalHostAndRealmAreRemovedWhenConfigured() throws Exception {
        try (Kerberos kerberos = new Kerberos(REALM, directory.resolve("kdc"));
                Logins logins = new Logins()) {
            Path realms = kerberos.configuration(directory.resolve("krb5.conf"));
            System.setProperty("java.security.krb5.conf", realms.toString());
            Path file = Files.writeString(
                    directory.resolve("jaas.conf"), "Zookit {\n" + kerberos.loginLine(SERVICE) + "};\n");
            try (Member server = server(
                            file,
                            "-Djava.security.krb5.conf=" + realms,
                            "sasl.serverconfig=Zookit",
                            "kerberos.removeHostFromPrincipal=true",
                            "kerberos.removeRealmFromPrincipal=true");
                    Client worker = connect(server, logins, kerberos.login("worker/host-1"))) {
                worker.zk().create("/work", null, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
                assertEquals("sasl:worker", owner(worker, "/work"));
            }
        }
    }
}
