package io.zookit.assembly.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Timing;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes that fit into a heap one at a time, but not together. */
class LargeWritesIT {
    private static final int VALUE_BYTES = 15_500_000;
    private static final int WRITES_PER_CLIENT = 2;

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"netty", "selector"})
    void simultaneousWritesSucceedWhileAFollowerIsPaused(String transport) throws Exception {
        Distribution distribution = Distribution.built().copyWithSelectorTransport(directory.resolve("copy"));
        List<Client> clients = new ArrayList<>();
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 5)
                .with(Timing.COMPARISON)
                .with("consensus.zab.heartbeatTimeout=0", "plugin.transport=" + transport)
                .started("-Xmx128m", "-XX:-UseSerialGC", "-XX:+UseG1GC", "-Djute.maxbuffer=16000000")) {
            ensemble.members().forEach(member -> member.runs(distribution));
            ensemble.startAll();
            Member paused = ensemble.awaitFollower();
            for (Member member : ensemble.members()) {
                if (member != paused) {
                    clients.add(Client.connect(member.connectString(), 60_000));
                }
            }
            paused.pause();
            clients.get(0).zk().create("/large", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);

            byte[] value = new byte[VALUE_BYTES];
            List<CompletableFuture<Integer>> codes = new ArrayList<>();
            for (int i = 0; i < WRITES_PER_CLIENT; i++) {
                for (Client client : clients) {
                    CompletableFuture<Integer> done = new CompletableFuture<>();
                    client.zk().setData("/large", value, -1, (code, path, context, stat) -> done.complete(code), null);
                    codes.add(done);
                }
            }

            for (CompletableFuture<Integer> code : codes) {
                assertEquals(0, code.get(), ensemble::text);
            }
            assertFalse(ensemble.text().contains("OutOfMemoryError"), ensemble::text);
        } finally {
            clients.forEach(Client::close);
        }
    }
}
