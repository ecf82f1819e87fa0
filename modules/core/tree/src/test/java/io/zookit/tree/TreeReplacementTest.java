package io.zookit.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.model.Permissions;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.model.ZnodePath;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TreeReplacementTest {
    private static final long SESSION = 7;
    private static final List<Acl> OWN = List.of(new Acl(Permissions.ALL, new Id("digest", "a:b")));
    private static final int IN_FLIGHT_MAX = 3;

    /** A tree with pending transactions. */
    private static final class Server {
        final DataTree tree = new DataTree(new TreeOptions(true, true));
        final PendingTree pending = new PendingTree(tree);
        private final Deque<Map.Entry<TxnHeader, Txn>> proposed = new ArrayDeque<>();
        private long zxid;

        void propose(long session, Txn txn) {
            TxnHeader header = new TxnHeader(session, 0, ++zxid, zxid);
            pending.add(header, txn);
            proposed.add(Map.entry(header, txn));
        }

        boolean hasRoom() {
            return proposed.size() < IN_FLIGHT_MAX;
        }

        void applyAll() {
            while (!proposed.isEmpty()) {
                Map.Entry<TxnHeader, Txn> next = proposed.remove();
                tree.apply(next.getKey(), next.getValue(), TreeListener.NONE);
                pending.applied(next.getKey().zxid());
            }
            assertEquals(tree.digest(), pending.digest());
        }

        /** Applies a change if it is valid. */
        void change(long session, Txn txn) {
            propose(session, txn);
            applyAll();
        }

        long become(DataTree wanted) {
            TreeReplacement replacement = new TreeReplacement(wanted);
            while (replacement.work(tree, pending, 5, this::hasRoom, txn -> propose(0, txn))) {
                applyAll();
            }
            applyAll();
            return replacement.changes();
        }

        /** Returns the state that must be equal, by path. */
        Map<String, String> lasting() {
            Map<String, String> all = new TreeMap<>();
            collect(ZnodePath.ROOT, all);
            return all;
        }

        private void collect(String path, Map<String, String> all) {
            Znode node = tree.find(path);
            if (node == null || node.isEphemeral()) {
                return;
            }
            byte[] data = Arrays.copyOfRange(
                    node.content(), node.dataOffset(), node.dataOffset() + Math.max(0, node.dataLength()));
            all.put(
                    path,
                    node.dataLength() + Arrays.toString(data) + node.version() + " " + node.aversion() + " "
                            + node.acl() + " " + node.ephemeralOwner());
            TreeModel.forEachChild(node, name -> collect(ZnodePath.child(path, name), all));
        }
    }

    private static Txn create(String path, OpCode type, boolean ephemeral) {
        long ttl = type == OpCode.CREATE_TTL ? 5_000 : 0;
        return new Txn.Create(type, path, new byte[] {1, 2}, Acl.OPEN_UNSAFE, ephemeral, ttl, -1);
    }

    /** Applies random changes with few names, so that two such trees overlap. */
    private static Server random(Random chance) {
        Server server = new Server();
        List<OpCode> kinds = List.of(OpCode.CREATE, OpCode.CREATE, OpCode.CREATE_CONTAINER, OpCode.CREATE_TTL);
        for (int i = 0; i < 300; i++) {
            StringBuilder path = new StringBuilder();
            for (int depth = chance.nextInt(3); depth >= 0; depth--) {
                path.append('/').append((char) ('a' + chance.nextInt(4)));
            }
            String at = path.toString();
            PendingZnode parent = server.pending.find(ZnodePath.parent(at));
            PendingZnode node = server.pending.find(at);
            if (node == null && parent != null && !parent.isEphemeral()) {
                OpCode kind = kinds.get(chance.nextInt(kinds.size()));
                server.change(SESSION, create(at, kind, kind == OpCode.CREATE && chance.nextInt(4) == 0));
            } else if (node != null && node.childCount() == 0 && chance.nextInt(4) == 0) {
                server.change(0, new Txn.Delete(OpCode.DELETE, at));
            } else if (node != null && chance.nextBoolean()) {
                byte[] data = chance.nextBoolean() ? null : new byte[chance.nextInt(3)];
                server.change(0, new Txn.SetData(OpCode.SET_DATA, at, data, node.version() + 1));
            } else if (node != null) {
                server.change(0, new Txn.SetAcl(at, OWN, node.aversion() + 1));
            }
        }
        return server;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void theReplacedTreeEqualsItsSource(long seed) {
        Random chance = new Random(seed);
        Server wanted = random(chance);
        Server server = random(chance);
        server.change(SESSION, new Txn.CloseSession(null));
        assertTrue(server.become(wanted.tree) > 0, () -> "seed " + seed);
        assertEquals(wanted.lasting(), server.lasting(), () -> "seed " + seed);
        assertEquals(0, server.become(wanted.tree), () -> "seed " + seed);
        List<String> behind = new ArrayList<>();
        wanted.lasting().keySet().forEach(path -> {
            if (server.tree.find(path).cversion() < wanted.tree.find(path).cversion()) {
                behind.add(path);
            }
        });
        assertEquals(List.of(), behind, () -> "seed " + seed);
    }

    @Test
    void sequenceNumbersContinueFromTheLastOne() {
        Server wanted = new Server();
        wanted.change(0, create("/queue", OpCode.CREATE, false));
        for (int i = 0; i < 40; i++) {
            wanted.change(0, create("/queue/next", OpCode.CREATE, false));
            wanted.change(0, new Txn.Delete(OpCode.DELETE, "/queue/next"));
        }
        Server server = new Server();
        server.become(wanted.tree);
        assertEquals(40, server.tree.find("/queue").cversion());
        assertEquals(0, server.tree.find("/queue").childCount());
    }

    @Test
    void ephemeralsOfLiveSessionsAreKept() {
        Server wanted = new Server();
        wanted.change(SESSION, create("/lock", OpCode.CREATE, true));
        wanted.change(0, create("/taken", OpCode.CREATE, false));
        Server server = new Server();
        server.change(SESSION + 1, create("/other", OpCode.CREATE, true));
        server.change(SESSION + 1, create("/taken", OpCode.CREATE, true));
        server.become(wanted.tree);
        assertNull(server.tree.find("/lock"));
        assertNotNull(server.tree.find("/other"));
        assertEquals(EphemeralOwner.PERSISTENT, server.tree.find("/taken").ephemeralOwner());
    }

    @Test
    void concurrentClientWritesAreTolerated() {
        Server wanted = new Server();
        for (int steps = 1; steps < 10; steps++) {
            Server server = new Server();
            server.change(0, create("/queue", OpCode.CREATE, false));
            TreeReplacement replacement = new TreeReplacement(wanted.tree);
            for (int i = 0; i < steps; i++) {
                replacement.work(server.tree, server.pending, 1, server::hasRoom, txn -> server.propose(0, txn));
            }
            if (server.pending.find("/queue") != null) {
                server.propose(0, create("/queue/next", OpCode.CREATE, false));
            }
            while (replacement.work(server.tree, server.pending, 1, server::hasRoom, txn -> server.propose(0, txn))) {
                server.applyAll();
            }
            server.applyAll();
            server.become(wanted.tree);
            assertNull(server.tree.find("/queue"));
        }
    }

    /** Ephemeral znodes are not restored, so they must not be counted. */
    @Test
    void quotaUsageIsRecounted() {
        Server wanted = new Server();
        wanted.change(0, create("/app", OpCode.CREATE, false));
        wanted.change(0, create("/app/lasting", OpCode.CREATE, false));
        wanted.change(SESSION, create("/app/lock", OpCode.CREATE, true));
        wanted.change(0, create("/zookeeper/quota/app", OpCode.CREATE, false));
        wanted.change(0, create("/zookeeper/quota/app/zookeeper_limits", OpCode.CREATE, false));
        wanted.change(0, create("/zookeeper/quota/app/zookeeper_stats", OpCode.CREATE, false));
        assertEquals("count=3,bytes=6", used(wanted));
        Server server = new Server();
        server.become(wanted.tree);
        assertEquals("count=2,bytes=4", used(server));
        assertEquals(0, server.become(wanted.tree));
        assertEquals("count=2,bytes=4", used(server));
    }

    private static String used(Server server) {
        Znode node = server.tree.find("/zookeeper/quota/app/zookeeper_stats");
        String text = new String(node.content(), node.dataOffset(), node.dataLength(), StandardCharsets.UTF_8);
        return text.replaceAll("=-1[^,;]*[,;]?", "");
    }

    @Test
    void ensembleMembershipIsNotReplacedWithTheData() {
        Server wanted = new Server();
        wanted.tree.storeConfig(new byte[] {1}, 1, 1, TreeListener.NONE);
        Server server = new Server();
        server.tree.storeConfig(new byte[] {2}, 2, 2, TreeListener.NONE);
        assertEquals(0, server.become(wanted.tree));
    }

    @Test
    void onePassReplacesDirectoriesWhosePagesMergeMeanwhile() {
        Server wanted = new Server();
        Server server = new Server();
        server.change(0, create("/gone", OpCode.CREATE, false));
        for (int i = 0; i < 5_000; i++) {
            server.change(0, create("/gone/" + i, OpCode.CREATE, false));
            server.change(0, create("/" + i, OpCode.CREATE, false));
            wanted.change(0, create("/" + 10 * i, OpCode.CREATE, false));
        }
        server.become(wanted.tree);
        assertEquals(wanted.lasting(), server.lasting());
    }
}
