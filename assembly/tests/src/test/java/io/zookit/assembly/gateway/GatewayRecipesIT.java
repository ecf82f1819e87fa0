package io.zookit.assembly.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.GatewayProcess;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.client.Client;
import io.zookit.client.ClientOptions;
import io.zookit.recipes.Group;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The recipes of Zookit's client, through a gateway. */
class GatewayRecipesIT {
    @Test
    void aGroupMissesNoChangeWhileItsSessionMoves(@TempDir Path directory) throws Exception {
        List<Object> problems = new CopyOnWriteArrayList<>();
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3).startAll();
                GatewayProcess gateway = new GatewayProcess(directory, ensemble.connectString(), List.of());
                Client joining = Client.connect(ClientOptions.of(gateway.connectString()));
                Client following = Client.connect(ClientOptions.of(gateway.connectString()));
                Group group = Group.follow(following, "/group", members -> {}, problems::add)) {
            following.direct().addStateListener(problems::add);
            Map<String, String> expected = new TreeMap<>();
            for (int id = 1; id <= 3; id++) {
                CompletableFuture<Void> stopped = new CompletableFuture<>();
                CompletableFuture<Void> changes = CompletableFuture.runAsync(() -> {
                    do {
                        String name = "member-" + expected.size();
                        Group.join(joining, "/group", name, "stays").orElseThrow();
                        Group.join(joining, "/group", name + "-brief", "leaves")
                                .orElseThrow()
                                .close();
                        expected.put(name, "stays");
                    } while (!stopped.isDone());
                });
                ensemble.member(id).end();
                stopped.complete(null);
                changes.get();
                Waiting.until(() -> group.members().equals(expected), () -> group.members() + " " + problems);
                ensemble.member(id).startAgain();
                ensemble.awaitAll();
            }
            assertEquals(List.of(), problems);
            assertEquals(0, gateway.metric("disconnects_total"), gateway.process()::text);
        }
    }
}
