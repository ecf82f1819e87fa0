package io.zookit.assembly.ensemble;

import static io.zookit.assembly.fixture.Client.bytes;
import static io.zookit.assembly.fixture.Client.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.Waiting;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The behavior of the leader, followers and observers towards clients and each other. */
class EnsembleRolesIT {
    private static final int OBSERVER = 4;

    @TempDir
    Path directory = Path.of("");

    private static void create(ZooKeeper zk, String path) throws Exception {
        zk.create(path, bytes("1"), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    /** Waits until a server has applied all writes that any server has acknowledged. */
    private static void sync(ZooKeeper zk) throws Exception {
        CompletableFuture<Integer> done = new CompletableFuture<>();
        zk.sync("/", (code, path, context) -> done.complete(code), null);
        assertEquals(Code.OK.intValue(), done.get(Running.PATIENCE.toSeconds(), TimeUnit.SECONDS));
    }

    @Test
    void readsAreLocalAndWritesReachAllServers() throws Exception {
        try (Ensemble ensemble =
                Ensemble.ofOurs(directory, 4).observer(OBSERVER).startAll()) {
            assertReadsAreLocalAndWritesAreReplicated(ensemble);
            assertWritesTriggerWatchesOnAllServers(ensemble);
        }
    }

    private static void assertWritesTriggerWatchesOnAllServers(Ensemble ensemble) throws Exception {
        for (Member writer : ensemble.members()) {
            String path = "/by" + writer.id();
            for (Member reader : ensemble.members()) {
                try (Client writing = Client.connect(writer.connectString());
                        Client reading = Client.connect(reader.connectString())) {
                    sync(reading.zk());
                    boolean there = reading.zk().exists(path, true) != null;
                    if (there) {
                        writing.zk().setData(path, bytes(Integer.toString(reader.id())), -1);
                    } else {
                        create(writing.zk(), path);
                    }
                    EventType expected = there ? EventType.NodeDataChanged : EventType.NodeCreated;
                    assertEquals(expected, reading.nextNodeEvent().getType());
                    sync(reading.zk());
                    Stat written = writing.zk().exists(path, false);
                    assertEquals(written, reading.zk().exists(path, false));
                }
            }
        }
    }

    private static void assertReadsAreLocalAndWritesAreReplicated(Ensemble ensemble) throws Exception {
        int requests = 100;
        for (Member target : ensemble.members()) {
            try (Client client = Client.connect(target.connectString())) {
                sync(client.zk());
                Map<Integer, Integer> reads = ofEach(ensemble, "zk_cnt_readlatency");
                for (int i = 0; i < requests; i++) {
                    client.zk().getData("/", false, null);
                }
                reads.merge(target.id(), requests, Integer::sum);
                assertEquals(reads, ofEach(ensemble, "zk_cnt_readlatency"));

                Map<Integer, Integer> had = ofEach(ensemble, "zk_znode_count");
                for (int i = 0; i < requests; i++) {
                    create(client.zk(), "/by-" + target.id() + "-" + i);
                }
                had.replaceAll((id, count) -> count + requests);
                Waiting.until(
                        () -> ofEach(ensemble, "zk_znode_count").equals(had),
                        () -> "each of them has " + requests + " znodes more");
            }
        }
    }

    private static Map<Integer, Integer> ofEach(Ensemble ensemble, String metric) throws Exception {
        Map<Integer, Integer> values = new TreeMap<>();
        for (Member member : ensemble.members()) {
            String line = member.word("mntr")
                    .lines()
                    .filter(candidate -> candidate.startsWith(metric + "\t"))
                    .findFirst()
                    .orElseThrow();
            values.put(member.id(), Integer.parseInt(line.substring(metric.length() + 1)));
        }
        return values;
    }

    @Test
    void aWriteNeedsAMajorityAndIsAppliedOnce() throws Exception {
        try (Ensemble ensemble =
                Ensemble.ofOurs(directory, 3).with("syncLimit=200").startAll()) {
            Member leader = ensemble.awaitLeader();
            try (Client writer = Client.connect(leader.connectString());
                    Client reader = Client.connect(leader.connectString())) {
                create(writer.zk(), "/counter");
                for (Member member : ensemble.members()) {
                    if (member != leader) {
                        member.pause();
                    }
                }
                CompletableFuture<Integer> answer = new CompletableFuture<>();
                writer.zk()
                        .setData("/counter", bytes("2"), 0, (code, path, context, stat) -> answer.complete(code), null);
                Waiting.until(
                        () -> leader.word("srvr").contains("Outstanding: 1\n"), () -> "the leader has proposed it");
                assertEquals(0, reader.zk().exists("/counter", false).getVersion());
                assertFalse(answer.isDone());
                for (Member member : ensemble.members()) {
                    if (member.isPaused()) {
                        member.resume();
                    }
                }
                assertEquals(Code.OK.intValue(), answer.get(Running.PATIENCE.toSeconds(), TimeUnit.SECONDS));
            }
            for (Member member : ensemble.members()) {
                try (Client client = Client.connect(member.connectString())) {
                    sync(client.zk());
                    Stat stat = new Stat();
                    assertEquals("2", text(client.zk().getData("/counter", false, stat)));
                    assertEquals(1, stat.getVersion());
                }
            }
        }
    }

    @Test
    void pausedObserverDoesNotBlockWritesAndCatchesUp() throws Exception {
        try (Ensemble ensemble =
                Ensemble.ofOurs(directory, 4).observer(OBSERVER).startAll()) {
            Member observer = ensemble.member(OBSERVER);
            assertEquals("observer", observer.mode());
            observer.pause();
            try (Client client = Client.connect(ensemble.awaitFollower().connectString())) {
                for (int i = 0; i < 100; i++) {
                    create(client.zk(), "/n" + i);
                }
                // The observer is not part of any quorum. Without one voter, the others still form one.
                ensemble.awaitLeader().kill();
                ensemble.awaitLeader();
            }
            observer.resume();
            ensemble.awaitServes(OBSERVER);
            try (Client client = Client.connect(observer.connectString())) {
                sync(client.zk());
                assertNotNull(client.zk().exists("/n99", false));
                create(client.zk(), "/through-the-observer");
            }
            // Without two voters, the observer cannot complete a quorum.
            ensemble.awaitLeader().kill();
            Member left = ensemble.members().stream()
                    .filter(member -> member.lives() && member.id() != OBSERVER)
                    .findFirst()
                    .orElseThrow();
            Waiting.until(() -> left.mode().isEmpty() && observer.mode().isEmpty(), () -> "no member serves any more");
        }
    }

    @Test
    void everyLeaderRaisesTheEpochAndCountsFromOne() throws Exception {
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 3).startAll()) {
            long before = 0;
            for (int round = 0; round < 3; round++) {
                Member leader = ensemble.awaitLeader();
                try (Client client = Client.connect(ensemble.connectString())) {
                    create(client.zk(), "/round" + round);
                    long zxid = client.zk().exists("/round" + round, false).getCzxid();
                    long epoch = zxid >>> 32;
                    assertTrue(epoch > before, "epoch " + epoch + " after " + before);
                    assertTrue((zxid & 0xffff_ffffL) < 100, "a new epoch counts from one: " + Long.toHexString(zxid));
                    before = epoch;
                }
                leader.kill();
                ensemble.awaitLeader();
                ensemble.start(leader.id());
                ensemble.awaitAll();
            }
        }
    }

    @Test
    void twoServersDoNotSurviveTheLossOfOne() throws Exception {
        try (Ensemble two = Ensemble.ofOurs(directory, 2).startAll()) {
            two.member(1).kill();
            Member left = two.member(2);
            Waiting.until(() -> left.mode().isEmpty(), () -> "one of two serves no client");
            two.start(1);
            two.awaitAll();
        }
    }

    @Test
    void clientsUseOtherMembersIfLeaderServesIsOff() throws Exception {
        try (Ensemble ensemble =
                Ensemble.ofOurs(directory, 3).with("leaderServes=no").startAll()) {
            Member leader = ensemble.awaitLeader();
            // A client that tries the leader first connects to another member, and its writes are committed.
            StringBuilder hosts = new StringBuilder(leader.connectString());
            for (Member member : ensemble.members()) {
                if (member != leader) {
                    hosts.append(',').append(member.connectString());
                }
            }
            try (Client client = Client.connect(hosts.toString())) {
                create(client.zk(), "/a");
                assertNotNull(client.zk().exists("/a", false));
            }
            assertTrue(leader.word("srvr").contains("Mode: leader\n"), "it answers who asks about it");
            ZooKeeper refused = new ZooKeeper(leader.connectString(), Client.SESSION_TIMEOUT_MILLIS, event -> {});
            try {
                Waiting.until(
                        () -> leader.word("mntr")
                                .lines()
                                .anyMatch(line -> line.matches("zk_connection_request_count\t[1-9].*")),
                        () -> "the client has asked for a session");
                assertFalse(refused.getState().isConnected());
                assertNull(session(refused));
            } finally {
                refused.close(0);
            }
        }
    }

    private static Long session(ZooKeeper zk) {
        return zk.getSessionId() == 0 ? null : zk.getSessionId();
    }
}
