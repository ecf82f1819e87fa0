package io.zookit.assembly;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.client.Client;
import io.zookit.client.ClientOptions;
import io.zookit.client.SessionState;
import io.zookit.client.WatchMode;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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

    @TempDir
    Path directory = Path.of("");

    private final List<SessionState> states = new CopyOnWriteArrayList<>();
    private final List<CompletableFuture<?>> requests = new ArrayList<>();
    private int version;

    @Test
    void writesExecuteOnceAndNoEventIsLostWhenTheMemberFails() throws Exception {
        AtomicInteger events = new AtomicInteger();
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3)
                        .with("maxSessionTimeout=60000")
                        .startAll();
                Client client = connect(ensemble.connectString())) {
            Client.await(client.authenticate("digest", "user:secret".getBytes(StandardCharsets.UTF_8)));
            Client.await(client.create(
                    PATH, null, CreateMode.EPHEMERAL, List.of(new Acl(Permissions.ALL, new Id("auth", ""))), 0));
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
                    ensemble.start(member.id());
                }
                ensemble.awaitAll();
            }
            assertEquals(version, events.get());
            assertEquals(List.of(SessionState.CONNECTED), states);

            // A control request ties the session to its member, so the client falls back to a reconnect.
            client.drain(false).exceptionally(notPermitted -> false).join();
            memberOf(client, ensemble).kill();
            Waiting.until(() -> states.size() >= 3, states::toString);
            assertEquals(version, Client.await(client.stat(PATH, null)).version());
        }
    }

    @Test
    void theOptionHasNoEffectOnApache() throws Exception {
        try (ApacheServer server = ApacheServer.start(directory);
                Client client = connect("127.0.0.1:" + server.port())) {
            assertEquals(PATH, Client.await(client.create(PATH, null, CreateMode.EPHEMERAL)));
        }
    }

    private Client connect(String servers) {
        return Client.connect(ClientOptions.of(servers)
                .withSessionTimeout(Duration.ofMinutes(1))
                .withStateListener(states::add)
                .withProperties(Map.of(ClientOptions.MOVE_SESSION, "true")));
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
