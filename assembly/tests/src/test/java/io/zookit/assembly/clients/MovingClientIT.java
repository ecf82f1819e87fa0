package io.zookit.assembly.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.apacheserver.ApacheProcess;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Keys;
import io.zookit.assembly.fixture.Link;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.client.Client;
import io.zookit.client.ClientOptions;
import io.zookit.client.SessionState;
import io.zookit.client.WatchMode;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.ports.Ports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the Java client with {@link ClientOptions#MOVE_SESSION}. */
@Timeout(600)
class MovingClientIT {
    private static final String PATH = "/counter";
    private static final String JAAS_PROPERTY = "java.security.auth.login.config";
    private static final Id ALICE = new Id("sasl", "alice");

    @TempDir
    Path directory = Path.of("");

    private final List<SessionState> states = new CopyOnWriteArrayList<>();
    private final List<CompletableFuture<?>> requests = new ArrayList<>();
    private int version;

    @Test
    void writesExecuteOnceAndNoEventIsLostWhenTheMemberFails() throws Exception {
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3)
                        .with("maxSessionTimeout=60000")
                        .startAll();
                Client client = connect(ensemble.connectString(), Map.of())) {
            Client.await(client.authenticate("digest", "user:secret".getBytes(StandardCharsets.UTF_8)));
            surviveFaults(client, ensemble, new Id("auth", ""));

            // A control request ties the session to its member, so the client falls back to a reconnect.
            client.drain(false).exceptionally(notPermitted -> false).join();
            memberOf(client, ensemble).kill();
            Waiting.until(() -> states.size() >= 3, states::toString);
            assertEquals(version, Client.await(client.stat(PATH, null)).version());
        }
    }

    @Test
    void aSessionBehindALoadBalancerLeavesAFrozenMember() throws Exception {
        try (Ensemble ensemble =
                Ensemble.ofOurs(directory, 3).with("maxSessionTimeout=60000").startAll()) {
            Member follower = ensemble.awaitFollower();
            try (Link balancer = Link.to(follower.clientPort());
                    Client client = connect(balancer.connectString(), Map.of())) {
                Client.await(client.create(PATH, null, CreateMode.EPHEMERAL));
                balancer.redirect(ensemble.awaitLeader().clientPort());
                follower.pause();
                sendRequests(client);
                requests.forEach(Client::await);
                follower.resume();

                assertEquals(List.of(SessionState.CONNECTED), states);
            }
        }
    }

    @Test
    void theOptionHasNoEffectOnApache() throws Exception {
        try (ApacheProcess server = ApacheProcess.start(directory);
                Client client = connect("127.0.0.1:" + server.port(), Map.of())) {
            assertEquals(PATH, Client.await(client.create(PATH, null, CreateMode.EPHEMERAL)));
        }
    }

    @Test
    void certificateAndSaslIdentitiesSurviveMovesOverTls() throws Exception {
        Keys keys = new Keys(directory.resolve("keys"));
        String clientKeys = keys.secret("bob", keys.issue("bob")).toString();
        try (Ensemble ensemble = ensembleWithSasl()
                .with(Keys.linesFor(keys.secret("server", keys.issue("server"))))
                .with("secureClientPortAddress=127.0.0.1")) {
            StringJoiner servers = new StringJoiner(",");
            for (Member member : ensemble.members()) {
                int port = Ports.free();
                servers.add("127.0.0.1:" + port);
                ensemble.start(member.id(), "secureClientPort=" + port);
            }
            ensemble.awaitAll();
            try (Client client = connect(
                    servers.toString(),
                    Map.of(
                            JAAS_PROPERTY,
                            jaasFile().toString(),
                            "zookeeper.client.secure",
                            "true",
                            "zookeeper.ssl.keyStore.location",
                            clientKeys,
                            "zookeeper.ssl.trustStore.location",
                            clientKeys))) {
                createFor(client, "/bob", new Id("x509", "CN=bob"));
                surviveFaults(client, ensemble, ALICE);
                assertEquals(1, Client.await(client.set("/bob", null, 0)).version());
            }
        }
    }

    @Test
    void withoutASessionSecretASaslClientReconnectsAndLogsInAgain() throws Exception {
        try (Ensemble ensemble =
                        ensembleWithSasl().with("session.secretUse=accept").startAll();
                Client client = connect(
                        ensemble.connectString(),
                        Map.of(JAAS_PROPERTY, jaasFile().toString()))) {
            createFor(client, PATH, ALICE);
            memberOf(client, ensemble).kill();
            Waiting.until(() -> states.size() >= 3, states::toString);
            assertEquals(1, Client.await(client.set(PATH, null, 0)).version());
        }
    }

    private Ensemble ensembleWithSasl() throws IOException {
        Files.writeString(jaasFile(), """
                Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_alice="wonder"; };
                Client { org.apache.zookeeper.server.auth.DigestLoginModule required username="alice" password="wonder"; };
                """);
        return Ensemble.ofOurs(directory, 3)
                .with(
                        "maxSessionTimeout=60000",
                        "sessionRequireClientSASLAuth=true",
                        "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider")
                .started("-D" + JAAS_PROPERTY + "=" + jaasFile());
    }

    private Path jaasFile() {
        return directory.resolve("jaas.conf");
    }

    private static void createFor(Client client, String path, Id owner) {
        Client.await(client.create(path, null, CreateMode.EPHEMERAL, List.of(new Acl(Permissions.ALL, owner)), 0));
    }

    /** Kills, stops and freezes the client's member while the client writes and watches a znode that only the owner may use. */
    private void surviveFaults(Client client, Ensemble ensemble, Id owner) throws Exception {
        AtomicInteger events = new AtomicInteger();
        createFor(client, PATH, owner);
        Client.await(client.watch(PATH, WatchMode.PERSISTENT, event -> events.incrementAndGet()));
        for (String fault : List.of("kill", "stop", "freeze")) {
            Member member = memberOf(client, ensemble);
            sendRequests(client);
            switch (fault) {
                case "kill" -> member.kill();
                case "stop" -> member.end();
                default -> member.pause();
            }
            sendRequests(client);
            requests.forEach(Client::await);
            if (member.isPaused()) {
                member.resume();
            } else {
                member.startAgain();
            }
            ensemble.awaitAll();
        }
        assertEquals(version, events.get());
        assertEquals(List.of(SessionState.CONNECTED), states);
    }

    private Client connect(String servers, Map<String, String> security) {
        Map<String, String> properties = new HashMap<>(security);
        properties.put(ClientOptions.MOVE_SESSION, "true");
        return Client.connect(ClientOptions.of(servers)
                .withSessionTimeout(Duration.ofMinutes(1))
                .withStateListener(states::add)
                .withProperties(properties));
    }

    /** Pipelines writes that fail if one is lost or repeated, and reads that fail if they see a later write. */
    private void sendRequests(Client client) {
        for (int batch = 0; batch < 20; batch++) {
            for (int i = 0; i < 20; i++) {
                requests.add(client.set(PATH, null, version++));
            }
            int expected = version;
            requests.add(client.stat(PATH, null).thenAccept(stat -> assertEquals(expected, stat.version())));
        }
    }

    private static Member memberOf(Client client, Ensemble ensemble) throws Exception {
        String session = "sid=0x" + Long.toHexString(client.sessionId());
        List<Member> found = new ArrayList<>();
        Waiting.until(
                () -> {
                    found.clear();
                    ensemble.members().stream()
                            .filter(member -> member.word("cons").contains(session))
                            .forEach(found::add);
                    return found.size() == 1;
                },
                ensemble::text);
        return found.get(0);
    }
}
