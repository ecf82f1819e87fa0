package io.zookit.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeapUsageTest extends DataTreeFixture {
    static final HeapLayout WIDE = new HeapLayout(false, 1 << 20);

    /** Computes the heap of a tree from scratch. */
    static long recount(DataTree tree) {
        HeapUsage usage = new HeapUsage();
        Set<List<Acl>> acls = new HashSet<>();
        Deque<String> paths = new ArrayDeque<>(List.of("/"));
        while (!paths.isEmpty()) {
            String path = paths.remove();
            Znode node = tree.find(path);
            node.count(usage, 1);
            acls.add(node.acl());
            if (node.ephemeralOwner() != EphemeralOwner.PERSISTENT) {
                usage.addIndexEntry(path, 1);
            }
            TreeModel.forEachChild(node, name -> paths.add((path.length() == 1 ? "" : path) + "/" + name));
        }
        acls.forEach(acl -> usage.addAcl(acl, 1));
        usage.add(HeapUsage.Part.SESSION_INDEX, tree.ephemeralsBySession().size());
        return usage.bytes(WIDE);
    }

    @ParameterizedTest
    @CsvSource({
        "600000, 0, 600016",
        "600000, 1048576, 1048576",
        "1048575, 1048576, 2097152",
        "350000, 1048576, 524288",
        "600000, 4194304, 699050",
        "1000, 1048576, 1016"
    })
    void aLargeValueCountsWithThePartOfItsRegionThatStaysUnused(int length, long regionBytes, long expected) {
        HeapUsage usage = new HeapUsage();
        usage.addArray(length, 1);
        assertEquals(expected, usage.bytes(new HeapLayout(true, regionBytes)));
    }

    @Test
    void deletingEverythingReleasesEverything() {
        apply(1, create("/parent", 1));
        apply(2, create("/parent/first", 1));
        apply(3, delete("/parent/first"));
        long before = tree.heapBytes(WIDE);
        int count = 5_000;
        for (int i = 0; i < count; i++) {
            apply(
                    4 + i,
                    new Txn.Create(
                            OpCode.CREATE, "/parent/" + i, new byte[i * 7 % 20_000], DIGEST, i % 2 == 0, 0, i + 2));
        }
        assertEquals(recount(tree), tree.heapBytes(WIDE));
        assertTrue(tree.heapBytes(HeapLayout.COMPACT) < tree.heapBytes(WIDE));

        for (int i = 0; i < count; i++) {
            apply(10_000 + i, delete("/parent/" + i));
            if (i % 1_000 == 999) {
                assertEquals(recount(tree), tree.heapBytes(WIDE));
            }
        }
        assertEquals(before, tree.heapBytes(WIDE));
        assertEquals(0, tree.znodes().transientUsage.bytes(WIDE));
    }

    @Test
    void thePredictionIsCloseToTheResult() {
        PendingTree pending = new PendingTree(tree);
        List<Txn> parts = new ArrayList<>();
        for (int i = 0; i < 3_000; i++) {
            parts.add(new Txn.Create(OpCode.CREATE, "/n" + i, new byte[i % 700], OPEN, i % 3 == 0, 0, i + 1));
        }
        Txn.Multi multi = new Txn.Multi(parts);
        pending.addTentatively(new TxnHeader(SESSION, 1, 1, 0), multi);
        long predicted = pending.tentativeHeapBytes(WIDE);
        assertEquals(
                predicted - tree.heapBytes(WIDE), pending.tentativeGrowth(WIDE).totalBytes());

        apply(1, multi);
        assertEquals(1, (double) predicted / tree.heapBytes(WIDE), 0.06);
    }

    @Test
    void aLeafThatGrowsAndShrinksIsPredictedToRemainAnObject() {
        apply(1, create("/a", 1));
        PendingTree pending = new PendingTree(tree);
        Txn grow = new Txn.SetData(OpCode.SET_DATA, "/a", new byte[600], 1);
        pending.addTentatively(new TxnHeader(SESSION, 1, 2, 0), new Txn.Multi(List.of(grow, set("/a", 2))));
        assertTrue(pending.tentativeGrowth(WIDE).persistentBytes() >= 50);
    }

    @Test
    void aSnapshotStepCapturesABoundedAmountOfData() {
        for (int i = 0; i < 100; i++) {
            apply(i + 1, new Txn.Create(OpCode.CREATE, "/n" + i, new byte[100_000], OPEN, false, 0, i + 1));
        }
        List<String> captured = new ArrayList<>();
        SnapshotWalk walk = tree.startWalk((path, content, offset, length, acl, stat) -> captured.add(path.toString()));
        while (!walk.isComplete()) {
            int before = captured.size();
            walk.step(1_000);
            assertTrue(captured.size() - before <= 3 + 4, "three values and the built-in znodes");
        }
        assertEquals(104, captured.size());
        assertEquals(104, new HashSet<>(captured).size());
    }
}
