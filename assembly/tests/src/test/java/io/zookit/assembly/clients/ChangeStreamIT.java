package io.zookit.assembly.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.apacheserver.ApacheProcess;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Link;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.client.BlockingClient;
import io.zookit.client.Change;
import io.zookit.client.ChangeStream;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.ClientOptions;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A change stream neither loses nor duplicates changes when servers and connections fail. */
@Timeout(1800)
class ChangeStreamIT {
    private static final int BLOWS = 12;
    private static final int WRITERS = 3;
    private static final String ROOT = "/followed";
    private static final Set<ErrorCode> EXPECTED =
            Set.of(ErrorCode.CONNECTION_LOSS, ErrorCode.NO_NODE, ErrorCode.NODE_EXISTS);

    @TempDir
    Path directory = Path.of("");

    @Test
    void noChangeIsLostOrDuplicatedUnderKillsAndDisconnects() throws Exception {
        long seed = Long.getLong("zookit.seed", System.nanoTime());
        Random random = new Random(seed);
        ChangeLedger ledger = new ChangeLedger();
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3).startAll();
                Links links = new Links(ensemble.members());
                Client client = Client.connect(ClientOptions.of(links.connectString()))) {
            client.blocking().create(ROOT, null, CreateMode.PERSISTENT);
            ChangeStream stream = client.changes(ROOT, ledger);
            try (Writers writers = new Writers(ensemble.connectString())) {
                for (int blow = 0; blow < BLOWS; blow++) {
                    writers.awaitMore(100);
                    strike(ensemble, links, client, blow % 4, random);
                }
                writers.awaitMore(100);
            }
            try (Client last = Client.connect(ClientOptions.of(ensemble.connectString()))) {
                BlockingClient zk = last.blocking();
                zk.create(ROOT + "/last", null, CreateMode.PERSISTENT);
                ledger.await(ROOT + "/last");
                ledger.verify(zk, ROOT);
            }
            assertEquals(0, ledger.gaps(), ensemble::text);
            assertTrue(stream.zxid() > 0);
        } catch (AssertionError e) {
            throw new AssertionError("-Dzookit.seed=" + seed, e);
        }
    }

    /** Kills the client's member, the leader or all members, or disconnects the client. */
    private static void strike(Ensemble ensemble, Links links, Client client, int kind, Random random)
            throws Exception {
        List<Member> victims = new ArrayList<>();
        if (kind == 0) {
            String session = "sid=0x" + Long.toHexString(client.sessionId());
            ensemble.members().stream()
                    .filter(member -> member.word("cons").contains(session))
                    .forEach(victims::add);
        } else if (kind == 1) {
            victims.add(ensemble.awaitLeader());
        } else if (kind == 2 && random.nextInt(3) == 0) {
            victims.addAll(ensemble.members());
        } else {
            links.cut();
        }
        for (Member victim : victims) {
            victim.kill();
        }
        for (Member victim : victims) {
            ensemble.start(victim.id());
        }
        ensemble.awaitAll();
        links.heal();
    }

    /** Apache ZooKeeper does not replay missed changes, so the client reads the znodes again. */
    @Test
    void streamFallsBackToComparisonOnApache() throws Exception {
        try (ApacheProcess server = ApacheProcess.start(directory)) {
            compareAfterCuts(server.port());
        }
    }

    /** The events of these servers have no zxid. */
    @ParameterizedTest
    @ValueSource(strings = {"3.6.4", "3.8.8"})
    void streamFallsBackToComparisonOnOlderApacheServers(String version) throws Exception {
        try (ApacheProcess server = ApacheProcess.startVersion(version, directory)) {
            compareAfterCuts(server.port());
        }
    }

    private static void compareAfterCuts(int port) throws Exception {
        ChangeLedger ledger = new ChangeLedger();
        try (Link link = Link.to(port);
                Client client = Client.connect(ClientOptions.of(link.connectString()));
                Client other = Client.connect(ClientOptions.of("127.0.0.1:" + port))) {
            BlockingClient zk = other.blocking();
            zk.create(ROOT, null, CreateMode.PERSISTENT);
            client.changes(ROOT, ledger);
            try (Writers writers = new Writers("127.0.0.1:" + port)) {
                for (int cut = 0; cut < 5; cut++) {
                    writers.awaitMore(50);
                    link.cut();
                    writers.awaitMore(50);
                    link.heal();
                    zk.create(ROOT + "/cut-" + cut, null, CreateMode.PERSISTENT);
                    ledger.await(ROOT + "/cut-" + cut);
                }
            }
            zk.create(ROOT + "/last", null, CreateMode.PERSISTENT);
            Waiting.until(() -> ledger.knowsAll(zk, ROOT), () -> "all is told: " + ledger.changes());
            assertTrue(ledger.gaps() > 0, "a cut connection misses something");
        }
    }

    @Test
    void aServerWithoutRecursiveWatchesEndsTheStream() throws Exception {
        ChangeLedger ledger = new ChangeLedger();
        try (ApacheProcess server = ApacheProcess.startVersion("3.4.14", directory);
                Client client = Client.connect(ClientOptions.of(server.connectString()))) {
            client.changes("/", ledger);
            Waiting.until(() -> ledger.end() != null, () -> "the stream ends");
            assertEquals(ErrorCode.UNIMPLEMENTED, ledger.end().code());
        }
    }

    /** The links from one client to each member. */
    private static final class Links implements AutoCloseable {
        private final List<Link> links;

        Links(List<Member> members) {
            links = members.stream().map(member -> Link.to(member.clientPort())).toList();
        }

        String connectString() {
            return links.stream().map(Link::connectString).collect(Collectors.joining(","));
        }

        void cut() {
            links.forEach(Link::cut);
        }

        void heal() {
            links.forEach(Link::heal);
        }

        @Override
        public void close() throws IOException {
            for (Link link : links) {
                link.close();
            }
        }
    }

    /** Clients that create, update and delete znodes, singly and in multis, until they are closed. */
    private static final class Writers implements AutoCloseable {
        private final List<Client> clients = new ArrayList<>();
        private final List<Thread> threads = new ArrayList<>();
        private final AtomicInteger written = new AtomicInteger();
        private volatile boolean closed;
        private volatile ClientException failure;

        Writers(String servers) {
            for (int i = 0; i < WRITERS; i++) {
                Client client = Client.connect(ClientOptions.of(servers));
                String prefix = ROOT + "/w" + i;
                clients.add(client);
                Thread thread = new Thread(() -> write(client.blocking(), prefix), "writer " + i);
                threads.add(thread);
                thread.start();
            }
        }

        private void write(BlockingClient zk, String prefix) {
            for (int round = 0; !closed; round++) {
                String path = prefix + "-" + round % 20;
                try {
                    if (zk.stat(path, null).isEmpty()) {
                        zk.multi(List.of(new Change.Create(path, null), new Change.Create(path + "/child", null)));
                    } else if (round % 3 == 0) {
                        zk.multi(List.of(new Change.Delete(path + "/child"), new Change.Delete(path)));
                    } else {
                        zk.set(path, null, Client.ANY_VERSION);
                    }
                    written.incrementAndGet();
                } catch (ClientException lost) {
                    // The outcome is unknown. The write may still take effect, and conflict with the next one.
                    if (!EXPECTED.contains(lost.code())) {
                        failure = lost;
                        return;
                    }
                }
            }
        }

        void awaitMore(int count) throws Exception {
            int wanted = written.get() + count;
            Waiting.until(() -> written.get() >= wanted, () -> count + " more writes; there are " + written);
        }

        @Override
        public void close() {
            closed = true;
            for (Thread thread : threads) {
                try {
                    thread.join();
                } catch (InterruptedException timeout) {
                    Thread.currentThread().interrupt();
                }
            }
            clients.forEach(Client::close);
            assertNull(failure);
        }
    }
}
