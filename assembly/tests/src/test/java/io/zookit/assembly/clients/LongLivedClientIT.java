package io.zookit.assembly.clients;

import static io.zookit.assembly.fixture.Client.bytes;
import static io.zookit.assembly.fixture.Client.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.apacheserver.ApacheProcess;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Keys;
import io.zookit.assembly.fixture.Link;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.client.BlockingClient;
import io.zookit.client.Client;
import io.zookit.client.ClientOptions;
import io.zookit.client.SessionState;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.Id;
import io.zookit.ports.Ports;
import io.zookit.recipes.Candidacy;
import io.zookit.recipes.Configuration;
import io.zookit.recipes.Election;
import io.zookit.recipes.Group;
import io.zookit.recipes.SubtreeCache;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A long-lived client with Apache ZooKeeper, and with TLS and SASL. */
class LongLivedClientIT {
    private final List<Object> failures = new CopyOnWriteArrayList<>();

    @TempDir
    Path directory = Path.of("");

    @ParameterizedTest
    @ValueSource(strings = {"3.6.4", "3.9.7"})
    void recipesConvergeOnApache(String version) throws Exception {
        try (ApacheProcess server = ApacheProcess.startVersion(version, directory);
                Link link = Link.to(server.port());
                Client client = Client.connectLongLived(
                        ClientOptions.of(link.connectString()).withSessionTimeout(Duration.ofSeconds(4)));
                Client other = Client.connect(ClientOptions.of(server.connectString()))) {
            BlockingClient zk = other.blocking();
            zk.authenticate("digest", bytes("owner:secret"));
            zk.createWithParents("/t/a/x", bytes("1"), CreateMode.PERSISTENT);
            zk.create("/t/hidden", bytes("1"), CreateMode.PERSISTENT, Acl.CREATOR_ALL, 0);
            SubtreeCache cache = SubtreeCache.follow(client, "/t", update -> {}, failures::add);
            // Before ZooKeeper 3.9, this watch would replace a recursive watch on the same path.
            Configuration.follow(client, "/t", data -> {}, failures::add);
            Configuration value = Configuration.followOrDefault(client, "/t/b", bytes("0"), data -> {}, failures::add);
            Candidacy candidacy = Election.campaign(client, "/election", "name", token -> {}, () -> {});
            Group.join(client, "/group", "name", "text").orElseThrow();
            zk.set("/t", bytes("1"), -1);
            zk.set("/t/a/x", bytes("2"), -1);
            assertConverges(cache, "{/t=1, /t/a=, /t/a/x=2}");

            link.cut();
            Waiting.until(() -> client.state() == SessionState.CONNECTING, () -> "the disconnect");
            zk.deleteRecursively("/t/a");
            zk.createWithParents("/t/a/y", bytes("1"), CreateMode.PERSISTENT);
            link.heal();
            assertConverges(cache, "{/t=1, /t/a=, /t/a/y=1}");

            link.cut();
            Waiting.until(() -> zk.stat("/group/name", null).isEmpty(), () -> "the expiry");
            zk.setAccessList("/t/a", Acl.CREATOR_ALL, -1);
            zk.setAccessList("/t/hidden", Acl.OPEN_UNSAFE, -1);
            link.heal();
            assertConverges(cache, "{/t=1, /t/hidden=1}");
            zk.create("/t/b", bytes("1"), CreateMode.PERSISTENT);
            assertConverges(cache, "{/t=1, /t/b=1, /t/hidden=1}");
            Waiting.until(
                    () -> candidacy.isLeader()
                            && zk.stat("/group/name", null).isPresent()
                            && text(value.current().bytes()).equals("1"),
                    () -> "the other recipes continue");
            assertEquals(List.of(), failures);
        }
    }

    private static void assertConverges(SubtreeCache cache, String expected) throws Exception {
        Waiting.until(
                () -> cache.isLive() && contents(cache).equals(expected),
                () -> expected + ", but is " + contents(cache));
    }

    private static String contents(SubtreeCache cache) {
        Map<String, String> texts = new TreeMap<>();
        cache.znodes().forEach((path, data) -> texts.put(path, text(data.bytes())));
        return texts.toString();
    }

    @Test
    void aNewSessionHasTheCertificateAndTheSaslIdentity() throws Exception {
        Keys keys = new Keys(directory.resolve("keys"));
        String clientKeys = keys.secret("bob", keys.issue("bob")).toString();
        Path jaas = Files.writeString(directory.resolve("jaas.conf"), """
                Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_alice="secret"; };
                Client { org.apache.zookeeper.server.auth.DigestLoginModule required username="alice" password="secret"; };
                """);
        int port = Ports.free();
        List<String> lines = new ArrayList<>(List.of(Keys.linesFor(keys.secret("server", keys.issue("server")))));
        lines.addAll(List.of(
                "secureClientPortAddress=127.0.0.1",
                "secureClientPort=" + port,
                "minSessionTimeout=2000",
                "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider"));
        Map<String, String> properties = Map.of(
                "java.security.auth.login.config",
                jaas.toString(),
                "zookeeper.client.secure",
                "true",
                "zookeeper.ssl.keyStore.location",
                clientKeys,
                "zookeeper.ssl.trustStore.location",
                clientKeys);
        Map<String, String> environment =
                Map.of("SERVER_JVMFLAGS", "-Xmx256m -Djava.security.auth.login.config=" + jaas);
        try (Member server =
                        Member.standalone(Distribution.built(), directory, environment, lines.toArray(String[]::new));
                Client client = Client.connectLongLived(ClientOptions.of("127.0.0.1:" + port)
                        .withSessionTimeout(Duration.ofSeconds(2))
                        .withProperties(properties))) {
            Waiting.until(client::isSessionCertain, () -> "the first session");
            server.kill();
            Waiting.until(() -> client.sessionId() == 0, () -> "the expiry");
            server.startAgain();
            Waiting.until(client::isSessionCertain, () -> "the next session");
            List<Id> identities = client.blocking().identities();
            assertTrue(
                    identities.containsAll(List.of(new Id("sasl", "alice"), new Id("x509", "CN=bob"))),
                    identities::toString);
        }
    }
}
