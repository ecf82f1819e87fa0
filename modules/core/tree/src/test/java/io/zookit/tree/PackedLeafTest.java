package io.zookit.tree;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.model.PersistedStat;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.wire.BlockDecoder;
import io.zookit.wire.BlockEncoder;
import io.zookit.wire.LeafRecord;
import io.zookit.wire.Leaves;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Leaves in cells: their moves, their conversion to objects, and their storage in snapshot blocks. */
@Tag("slow")
class PackedLeafTest extends DataTreeFixture {
    private static final PersistedStat LEAF = new PersistedStat(3, 4, 5, 6, 7, 0, 0, 0, 3);

    private long zxid;

    private record Proposal(TxnHeader header, Txn txn) {}

    /** A snapshot in progress, whose blocks are loaded into another tree. */
    private static final class Copy {
        final DataTree tree;
        final TreeLoader loader;
        final BlockEncoder blocks;
        final SnapshotWalk walk;

        Copy(DataTree source, TreeOptions options) {
            tree = new DataTree(options);
            loader = tree.startLoad();
            blocks = new BlockEncoder(source.hashSalt(), new BlockDecoder(loader)::decode);
            walk = source.startWalk(NodeCapture.into(blocks));
        }

        DataTree finish() {
            while (!walk.isComplete()) {
                walk.step(1_000);
            }
            blocks.flush();
            loader.finish(walk.zxid());
            return tree;
        }
    }

    private void add(String path, int dataBytes, List<Acl> acl) {
        apply(++zxid, new Txn.Create(OpCode.CREATE, path, new byte[dataBytes], acl, false, 0, -1));
    }

    private static List<Acl> aclOf(int user) {
        return List.of(new Acl(31, new Id("digest", user + ":h")));
    }

    private static void assertMatches(TreeModel model, DataTree tree) {
        RandomHistoryTest.compareWhole(tree, model);
        assertEquals(HeapUsageTest.recount(tree), tree.heapBytes(HeapUsageTest.WIDE));
    }

    /** Each round applies 6,000 random transactions during a snapshot. The tree must match the model, and the snapshot its initial state. */
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {51, 52, 53})
    void wideDirectoriesAndTheirSnapshotsFollowTheModel(long seed) {
        Random random = new Random(seed);
        DataTree current = new DataTree(new TreeOptions(true, true, seed));
        for (int round = 0; round < 12; round++) {
            TreeModel atStart = TreeModel.of(current);
            TreeModel model = atStart.copy();
            PendingTree pending = new PendingTree(current);
            Deque<Proposal> inFlight = new ArrayDeque<>();
            Copy copy = new Copy(current, new TreeOptions(true, true, 99));
            for (int txnsLeft = 6_000; txnsLeft > 0 || !inFlight.isEmpty(); txnsLeft--) {
                if (txnsLeft > 0) {
                    zxid++;
                    Proposal next = new Proposal(
                            new TxnHeader(SESSION, 0, zxid, zxid), randomTxn(random, pending, round % 4 < 2));
                    pending.add(next.header, next.txn);
                    model.apply(next.header, next.txn);
                    inFlight.add(next);
                }
                if (txnsLeft <= 0 || inFlight.size() > 20) {
                    Proposal next = inFlight.remove();
                    pending.apply(next.header, next.txn, TreeListener.NONE);
                    pending.applied(next.header.zxid());
                }
                if (txnsLeft % 40 == 0) {
                    copy.walk.step(10);
                    for (String path : pending.changedPaths()) {
                        PendingZnode predicted = pending.find(path);
                        assertEquals(model.nodes.get(path), predicted == null ? null : TreeModel.of(predicted));
                    }
                }
            }
            assertMatches(model, current);
            assertMatches(atStart, copy.finish());
            assertEquals(seed, copy.tree.hashSalt());
            // Every third round continues with the loaded snapshot.
            current = round % 3 == 2 ? copy.tree : current;
        }
    }

    private static Txn randomTxn(Random random, PendingTree pending, boolean growing) {
        String directory = "/d" + random.nextInt(2);
        String leaf = directory + "/" + random.nextInt(random.nextInt(4) == 0 ? 8 : 1_200);
        String path = pending.find(directory) == null ? directory : random.nextInt(25) == 0 ? leaf + "/c" : leaf;
        byte[] data = new byte[random.nextInt(5) == 0 ? random.nextInt(560) : 100];
        random.nextBytes(data);
        List<Acl> acl = random.nextInt(10) == 0 ? aclOf(random.nextInt(100)) : OPEN;
        PendingZnode node = pending.find(path);
        if (node == null) {
            return growing || random.nextInt(20) == 0
                    ? new Txn.Create(OpCode.CREATE, path, data, acl, false, 0, -1)
                    : new Txn.Check(path, 0);
        }
        if (node.childCount() == 0 && random.nextInt(10) < (growing ? 1 : 7)) {
            return delete(path);
        }
        return random.nextInt(20) == 0
                ? new Txn.SetAcl(path, acl, node.aversion() + 1)
                : new Txn.SetData(OpCode.SET_DATA, path, random.nextInt(20) == 0 ? null : data, node.version() + 1);
    }

    @Test
    void scatteredDeletesAndResizesLeaveNoSparsePages() {
        for (int i = 10_000; i < 30_000; i++) {
            add("/" + i, 100, OPEN);
        }
        LeafStore leaves = tree.znodes().leaves;
        assertEquals(187, leaves.pageCount(), 2);
        for (int i = 10_000; i < 30_000; i++) {
            if (i % 100 != 0) {
                apply(++zxid, i % 100 == 1 ? set("/" + i, 1) : delete("/" + i));
            }
        }
        assertTrue(leaves.pageCount() <= 6, "pages: " + leaves.pageCount());
        assertMatches(TreeModel.of(tree), tree);
    }

    @Test
    void aReplayedDeleteOfASubtreeFreesItsCellsAndAclsDuringAWalk() {
        for (String directory : List.of("/gone", "/kept", "/gone/deep")) {
            add(directory, 0, OPEN);
            for (int i = 0; i < 1_000; i++) {
                add(directory + "/" + i, 100, aclOf(directory.length() * 7 + i % 7));
            }
        }
        TreeModel atStart = TreeModel.of(tree);
        Copy copy = new Copy(tree, tree.options());
        copy.walk.step(10);
        apply(++zxid, delete("/gone"));
        assertMatches(atStart, copy.finish());
        assertMatches(TreeModel.of(tree), tree);
        assertEquals(1_005, tree.nodeCount());
        assertEquals(2, tree.znodes().leaves.tables.size());
        assertTrue(tree.znodes().leaves.pageCount() <= 13);
    }

    @ParameterizedTest
    @CsvSource({
        "a, 255, 511, 70368744177663, true",
        "a, 256, 0, 0, false",
        "a, 1, 512, 0, false",
        "a, 1, 0, 70368744177664, false",
        "a, 1, 0, -1, false",
        "é, 1, 0, 0, false"
    })
    // The first row has the largest name, data and time that a packed record holds. Each other row violates one limit.
    void aZnodeBeyondTheLimitsOfARecordIsAnObject(
            String letter, int nameLength, int dataBytes, long time, boolean packed) {
        String path = "/" + letter.repeat(nameLength);
        byte[] data = new byte[dataBytes];
        new Random(1).nextBytes(data);
        add(path, 0, OPEN);
        tree.apply(new TxnHeader(1, 0, -2, time), new Txn.SetData(OpCode.SET_DATA, path, data, -3), heard);
        for (DataTree each : List.of(tree, new Copy(tree, tree.options()).finish())) {
            Znode node = each.find(path);
            assertEquals(packed, node instanceof PackedLeaf);
            assertEquals(new PersistedStat(1, -2, 1001, time, -3, 0, 0, 0, 1), node.persistedStat());
            assertArrayEquals(data, node.copyData());
        }
    }

    @Test
    void leavesWhoseAclHasNoSmallIdAreObjects() {
        int count = PackedLeaf.ACL_ID_MAX + 100;
        for (int i = 0; i < count; i++) {
            add("/" + i, 0, aclOf(i));
        }
        assertInstanceOf(ZnodeObject.class, tree.find("/" + (count - 1)));
        DataTree copy = new Copy(tree, tree.options()).finish();
        for (int i = 0; i < count; i++) {
            assertEquals(aclOf(i), copy.find("/" + i).acl());
        }
        assertEquals(tree.digest(), copy.digest());
    }

    @Test
    void digestsCanBeDisabledAndEnabledBetweenSnapshots() {
        add("/a", 10, OPEN);
        DataTree without = new Copy(tree, new TreeOptions(false, true)).finish();
        assertEquals(0, without.digest());
        assertEquals(tree.digest(), new Copy(without, tree.options()).finish().digest());
    }

    @Test
    void aLargeDirectoryTakesNoMoreHeapAfterALoad() {
        for (int i = 0; i < 50_000; i++) {
            add("/" + i, 100, OPEN);
        }
        DataTree copy = new Copy(tree, tree.options()).finish();
        assertMatches(TreeModel.of(tree), copy);
        assertEquals(tree.heapBytes(HeapLayout.COMPACT), copy.heapBytes(HeapLayout.COMPACT));
    }

    @Test
    void aLoadDistinguishesDirectoriesWithACommonPrefix() {
        Random random = new Random(1);
        List<String> paths = new ArrayList<>(List.of(""));
        TreeLoader loader = tree.startLoad();
        loader.node("/", null, OPEN, LEAF);
        while (paths.size() < 2_000) {
            String path = paths.get(random.nextInt(paths.size())) + "/" + "aaé".substring(0, 1 + random.nextInt(3));
            if (!paths.contains(path)) {
                paths.add(path);
                loader.node(path, UTF_8.encode(path), OPEN, LEAF);
            }
        }
        loader.finish(4);
        for (String path : paths.subList(1, paths.size())) {
            assertEquals(path, new String(tree.find(path).copyData(), UTF_8));
        }
    }

    @Test
    void blocksWithoutASaltLeaveTheSaltOfTheTree() {
        assertEquals(7, new Copy(tree, new TreeOptions(true, true, 7)).finish().hashSalt());
    }

    @ParameterizedTest
    @CsvSource({"'', 0, is there twice", "/missing, 0, comes without its parent", "/a, 1, does not match its digest"})
    void invalidLeavesAreRejected(String parent, int digest, String problem) {
        TreeLoader loader = tree.startLoad();
        loader.node("/", null, OPEN, LEAF);
        loader.node("/a", null, OPEN, LEAF);
        byte[] record = new byte[LeafRecord.HEADER_BYTES + 1];
        LeafRecord.write(record, 0, "a", 0, null, LEAF);
        LeafRecord.setDigest(record, 0, digest);
        String message = assertThrows(
                        BrokenSnapshotException.class, () -> loader.leaves(new Leaves(parent, OPEN, record, 1)))
                .getMessage();
        assertTrue(message.startsWith("znode " + parent + "/a ") && message.contains(problem), message);
    }

    @Test
    void aListOfNamesIsModifiableAndFailsOnceLeavesHaveMoved() {
        List.of("/b", "/a", "/é").forEach(path -> add(path, 0, OPEN));
        List<String> sorted = tree.find("/").childNames();
        List<String> unread = tree.find("/").childNames();
        sorted.add("c");
        sorted.remove("zookeeper");
        sorted.sort(null);
        apply(++zxid, delete("/a"));
        assertEquals(List.of("a", "b", "c", "é"), sorted);
        assertThrows(IllegalStateException.class, () -> new ArrayList<>(unread));
    }
}
