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
import io.zookit.model.SequenceNumbers;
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
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TreeReplacementTest {
    private static final long SESSION = 7;
    private static final List<Acl> DIGEST_ACL = List.of(new Acl(Permissions.ALL, new Id("digest", "a:b")));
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

        boolean canPropose() {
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

        /** Proposes a transaction and applies it at once. */
        void commit(long session, Txn txn) {
            propose(session, txn);
            applyAll();
        }

        /** Replaces the tree with the given one, and returns the number of changes. */
        long replaceWith(DataTree source) {
            TreeReplacement replacement = new TreeReplacement(source);
            while (replacement.work(tree, pending, 5, this::canPropose, txn -> propose(0, txn))) {
                applyAll();
            }
            applyAll();
            return replacement.changes();
        }

        /** Returns the state that must be equal, by path. */
        Map<String, String> persistentZnodes() {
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
            all.put(path, node.dataLength() + Arrays.toString(data) + node.acl() + " " + node.ephemeralOwner());
            TreeModel.forEachChild(node, name -> collect(ZnodePath.child(path, name), all));
        }
    }

    private static Txn create(String path, OpCode type, boolean ephemeral) {
        long ttl = type == OpCode.CREATE_TTL ? 5_000 : 0;
        return new Txn.Create(type, path, new byte[] {1, 2}, Acl.OPEN_UNSAFE, ephemeral, ttl, -1);
    }

    /** Applies random changes with few names, so that two such trees overlap. */
    private static Server randomServer(Random random) {
        Server server = new Server();
        List<OpCode> kinds = List.of(OpCode.CREATE, OpCode.CREATE, OpCode.CREATE_CONTAINER, OpCode.CREATE_TTL);
        for (int i = 0; i < 300; i++) {
            StringBuilder path = new StringBuilder();
            for (int depth = random.nextInt(3); depth >= 0; depth--) {
                path.append('/').append((char) ('a' + random.nextInt(4)));
            }
            String znodePath = path.toString();
            PendingZnode parent = server.pending.find(ZnodePath.parent(znodePath));
            PendingZnode node = server.pending.find(znodePath);
            if (node == null && parent != null && !parent.isEphemeral()) {
                OpCode kind = kinds.get(random.nextInt(kinds.size()));
                server.commit(SESSION, create(znodePath, kind, kind == OpCode.CREATE && random.nextInt(4) == 0));
            } else if (node != null && node.childCount() == 0 && random.nextInt(4) == 0) {
                server.commit(0, new Txn.Delete(OpCode.DELETE, znodePath));
            } else if (node != null && random.nextBoolean()) {
                byte[] data = random.nextBoolean() ? null : new byte[random.nextInt(3)];
                server.commit(0, new Txn.SetData(OpCode.SET_DATA, znodePath, data, node.version() + 1));
            } else if (node != null) {
                server.commit(0, new Txn.SetAcl(znodePath, DIGEST_ACL, node.aversion() + 1));
            }
        }
        return server;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void theReplacedTreeEqualsItsSource(long seed) {
        Random random = new Random(seed);
        Server source = randomServer(random);
        Server server = randomServer(random);
        server.commit(SESSION, new Txn.CloseSession(null));
        assertTrue(server.replaceWith(source.tree) > 0, () -> "seed " + seed);
        assertEquals(source.persistentZnodes(), server.persistentZnodes(), () -> "seed " + seed);
        assertEquals(0, server.replaceWith(source.tree), () -> "seed " + seed);
        List<String> tooLow = new ArrayList<>();
        source.persistentZnodes().keySet().forEach(path -> {
            int saved = source.tree.find(path).cversion();
            int margin = saved == 0 || path.startsWith(ZnodePath.ZOOKEEPER) ? 0 : SequenceNumbers.RESTORE_MARGIN;
            int version = source.tree.find(path).version();
            if (server.tree.find(path).cversion() < saved + margin
                    || server.tree.find(path).version() < (version == 0 ? 0 : version + SequenceNumbers.RESTORE_MARGIN)
                    || server.tree.find(path).aversion()
                            < source.tree.find(path).aversion()) {
                tooLow.add(path);
            }
        });
        assertEquals(List.of(), tooLow, () -> "seed " + seed);
    }

    /** Returns a server whose {@code /a} has a value and a data version. */
    private static Server withVersion(int value, int version) {
        Server server = new Server();
        server.commit(0, create("/a", OpCode.CREATE, false));
        server.commit(0, new Txn.SetData(OpCode.SET_DATA, "/a", new byte[] {(byte) value}, version));
        return server;
    }

    /** The saved value is 1. */
    @ParameterizedTest
    @CsvSource({
        "5, 2, 9, 1000005",
        "5, 1, 5, 1000005",
        "5, 2, 1000005, 1000006",
        "5, 1, 1000007, 1000007",
        "0, 2, 9, 10",
        "0, 1, 0, 0",
        "2146483647, 2, 9, 2147483647",
        "2146483648, 2, 9, 2146483648"
    })
    void noDataVersionIsIssuedAgain(int saved, int liveValue, int live, int expected) {
        Server source = withVersion(1, saved);
        Server server = withVersion(liveValue, live);

        server.replaceWith(source.tree);

        assertEquals(0, server.replaceWith(source.tree));
        assertEquals(expected, server.tree.find("/a").version());
        assertEquals(source.persistentZnodes(), server.persistentZnodes());
    }

    @Test
    void aClientsWriteBetweenAnyTwoStepsKeepsItsVersion() {
        Server server = withVersion(2, 5);
        server.commit(0, new Txn.SetAcl("/a", DIGEST_ACL, 1));
        TreeReplacement replacement = new TreeReplacement(withVersion(1, 0).tree);
        int writes = 0;

        while (replacement.work(server.tree, server.pending, 1, () -> true, txn -> server.commit(0, txn))) {
            PendingZnode live = server.pending.find("/a");
            server.commit(SESSION, new Txn.SetData(OpCode.SET_DATA, "/a", new byte[] {2}, live.version() + 1));
            server.commit(SESSION, new Txn.SetAcl("/a", DIGEST_ACL, live.aversion() + 1));
            writes++;
        }

        assertEquals(5 + writes + 1, server.tree.find("/a").version());
        assertEquals(1 + writes + 1, server.tree.find("/a").aversion());
    }

    @Test
    void aRestoredAclGetsANewVersion() {
        Server server = withVersion(1, 0);
        server.commit(0, new Txn.SetAcl("/a", DIGEST_ACL, 1));

        server.replaceWith(withVersion(1, 0).tree);

        assertEquals(Acl.OPEN_UNSAFE, server.tree.find("/a").acl());
        assertEquals(2, server.tree.find("/a").aversion());
    }

    @Test
    void sequenceNumbersContinueAboveTheMargin() {
        Server source = new Server();
        source.commit(0, create("/queue", OpCode.CREATE, false));
        for (int i = 0; i < 40; i++) {
            source.commit(0, create("/queue/next", OpCode.CREATE, false));
            source.commit(0, new Txn.Delete(OpCode.DELETE, "/queue/next"));
        }
        Server server = new Server();
        server.replaceWith(source.tree);
        assertEquals(
                40 + SequenceNumbers.RESTORE_MARGIN, server.tree.find("/queue").cversion());
        assertEquals(0, server.tree.find("/queue").childCount());
    }

    /** Returns a server whose {@code /queue} has one child and a sequence counter. */
    private static Server withQueue(String child, int counter) {
        Server server = new Server();
        server.commit(0, create("/queue", OpCode.CREATE, false));
        server.commit(0, new Txn.Create(OpCode.CREATE, "/queue/" + child, null, Acl.OPEN_UNSAFE, false, 0, counter));
        return server;
    }

    /** The name {@code restored} is also that of the temporary child. */
    @ParameterizedTest
    @CsvSource({
        "item, 5, 9, 1000005",
        "restored, 5, 9, 1000005",
        "item, 5, 3000000, 3000000",
        "item, 2146483647, 9, 2147483647",
        "item, 2146483648, 9, 2146483648"
    })
    void onlyTheSavedCounterGetsTheMargin(String child, int saved, int live, int expected) {
        Server source = withQueue(child, saved);
        Server server = withQueue(child, live);
        server.replaceWith(source.tree);
        assertEquals(0, server.replaceWith(source.tree));
        assertEquals(expected, server.tree.find("/queue").cversion());
        assertEquals(0, server.tree.find("/queue/" + child).cversion());
        assertEquals(source.persistentZnodes(), server.persistentZnodes());
    }

    @Test
    void ephemeralsOfLiveSessionsAreKept() {
        Server source = new Server();
        source.commit(SESSION, create("/lock", OpCode.CREATE, true));
        source.commit(0, create("/taken", OpCode.CREATE, false));
        Server server = new Server();
        server.commit(SESSION + 1, create("/other", OpCode.CREATE, true));
        server.commit(SESSION + 1, create("/taken", OpCode.CREATE, true));
        server.replaceWith(source.tree);
        assertNull(server.tree.find("/lock"));
        assertNotNull(server.tree.find("/other"));
        assertEquals(EphemeralOwner.PERSISTENT, server.tree.find("/taken").ephemeralOwner());
    }

    @Test
    void concurrentClientWritesAreTolerated() {
        Server source = new Server();
        for (int steps = 1; steps < 10; steps++) {
            Server server = new Server();
            server.commit(0, create("/queue", OpCode.CREATE, false));
            TreeReplacement replacement = new TreeReplacement(source.tree);
            for (int i = 0; i < steps; i++) {
                replacement.work(server.tree, server.pending, 1, server::canPropose, txn -> server.propose(0, txn));
            }
            if (server.pending.find("/queue") != null) {
                server.propose(0, create("/queue/next", OpCode.CREATE, false));
            }
            while (replacement.work(
                    server.tree, server.pending, 1, server::canPropose, txn -> server.propose(0, txn))) {
                server.applyAll();
            }
            server.applyAll();
            server.replaceWith(source.tree);
            assertNull(server.tree.find("/queue"));
        }
    }

    /** Ephemeral znodes are not restored, so they must not be counted. */
    @Test
    void quotaUsageIsRecounted() {
        Server source = new Server();
        source.commit(0, create("/app", OpCode.CREATE, false));
        source.commit(0, create("/app/lasting", OpCode.CREATE, false));
        source.commit(SESSION, create("/app/lock", OpCode.CREATE, true));
        source.commit(0, create("/zookeeper/quota/app", OpCode.CREATE, false));
        source.commit(0, create("/zookeeper/quota/app/zookeeper_limits", OpCode.CREATE, false));
        source.commit(0, create("/zookeeper/quota/app/zookeeper_stats", OpCode.CREATE, false));
        assertEquals("count=3,bytes=6", quotaUsage(source));
        Server server = new Server();
        server.replaceWith(source.tree);
        assertEquals("count=2,bytes=4", quotaUsage(server));
        assertEquals(0, server.replaceWith(source.tree));
        assertEquals("count=2,bytes=4", quotaUsage(server));
    }

    private static String quotaUsage(Server server) {
        Znode node = server.tree.find("/zookeeper/quota/app/zookeeper_stats");
        String text = new String(node.content(), node.dataOffset(), node.dataLength(), StandardCharsets.UTF_8);
        return text.replaceAll("=-1[^,;]*[,;]?", "");
    }

    @Test
    void ensembleMembershipIsNotReplacedWithTheData() {
        Server source = new Server();
        source.tree.storeConfig(new byte[] {1}, 1, 1, TreeListener.NONE);
        Server server = new Server();
        server.tree.storeConfig(new byte[] {2}, 2, 2, TreeListener.NONE);
        assertEquals(0, server.replaceWith(source.tree));
    }

    @Test
    void onePassReplacesDirectoriesWhosePagesMergeMeanwhile() {
        Server source = new Server();
        Server server = new Server();
        server.commit(0, create("/gone", OpCode.CREATE, false));
        for (int i = 0; i < 5_000; i++) {
            server.commit(0, create("/gone/" + i, OpCode.CREATE, false));
            server.commit(0, create("/" + i, OpCode.CREATE, false));
            source.commit(0, create("/" + 10 * i, OpCode.CREATE, false));
        }
        server.replaceWith(source.tree);
        assertEquals(source.persistentZnodes(), server.persistentZnodes());
    }
}
