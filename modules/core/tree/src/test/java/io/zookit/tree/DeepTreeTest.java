package io.zookit.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.model.ZnodePath;
import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Traversals of trees whose full paths take far more memory than the tree itself. */
@Tag("slow")
class DeepTreeTest extends DataTreeFixture {
    private static final int DEPTH = 300;
    private static final String LEVEL = "/" + "d".repeat(600);

    /** The full paths of the chain take 27 MB. */
    private static final long RETAINED_BYTES_MAX = 4 << 20;

    private final List<LinkedPath> captured = new ArrayList<>();
    private long zxid;

    private void change(Txn txn) {
        zxid++;
        tree.apply(new TxnHeader(SESSION, 0, zxid, zxid), txn, TreeListener.NONE);
    }

    private void add(String path) {
        change(create(path, -1));
    }

    private String addChain(String top, String level, int depth) {
        for (int i = 1; i <= depth; i++) {
            add(top + level.repeat(i));
        }
        return top + level.repeat(depth);
    }

    private SnapshotWalk startWalk() {
        return tree.startWalk((path, content, offset, length, acl, stat) -> captured.add(path));
    }

    private static long liveBytes() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    private void assertRetainsLittleSince(long before) {
        long retained = liveBytes() - before;
        assertTrue(retained < RETAINED_BYTES_MAX, "retained bytes: " + retained);
        Reference.reachabilityFence(this);
    }

    @Test
    void theStackAndTheCapturedPathsOfAWalkAreSmall() {
        String deepest = addChain("", LEVEL, DEPTH);
        long before = liveBytes();
        SnapshotWalk walk = startWalk();
        while (captured.stream().noneMatch(path -> path.length() == deepest.length())) {
            assertFalse(walk.step(1));
        }
        assertRetainsLittleSince(before);
        assertTrue(walk.step(Integer.MAX_VALUE));
        assertEquals(tree.nodeCount(), captured.size());
    }

    @Test
    void aWriteToTheDeepestZnodeCapturesItsAncestorsInLittleMemory() {
        String deepest = addChain("", LEVEL, DEPTH);
        long before = liveBytes();
        SnapshotWalk walk = startWalk();
        change(set(deepest, 1));
        assertRetainsLittleSince(before);
        assertTrue(walk.step(Integer.MAX_VALUE));
        assertEquals(tree.nodeCount(), captured.size());
        for (int depth = 1; depth <= DEPTH; depth++) {
            assertEquals(LEVEL.repeat(depth), captured.get(depth).toString());
        }
    }

    @Test
    void earlyCapturesInAlternatingBranchesShareTheirAncestors() {
        List<String> branches = List.of(addChain("", "/a", 1000), addChain("", "/b", 1000));
        List<String> leaves = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            leaves.add(branches.get(i % 2) + "/" + i);
        }
        leaves.forEach(this::add);
        long before = liveBytes();
        startWalk();
        leaves.forEach(leaf -> change(set(leaf, 1)));
        assertRetainsLittleSince(before);
        Set<String> paths = new HashSet<>();
        captured.forEach(path -> paths.add(path.toString()));
        assertTrue(paths.containsAll(leaves));
    }

    @Test
    void aCapturedPathSurvivesChangesToItsZnodes() {
        add("/é");
        add("/é/名前");
        startWalk();
        change(set("/é/名前", 1));
        change(set("/é", 1));
        change(delete("/é/名前"));
        assertEquals("[/, /é, /é/名前]", captured.toString());
        assertEquals(List.of(1, 2, 5), captured.stream().map(LinkedPath::length).toList());
    }

    @Test
    void aTraversalOfDescendantsHoldsOneFullPath() {
        String directory = "/" + "w".repeat(50_000);
        add(directory);
        for (int i = 0; i < 500; i++) {
            add(directory + "/" + i);
        }
        long before = liveBytes();
        Set<String> names = new HashSet<>();
        ZnodeStore.forEachBelow(tree.find(directory), directory, (node, path) -> {
            if (names.isEmpty()) {
                assertRetainsLittleSince(before);
            }
            assertEquals(directory + "/" + node.name(), path);
            names.add(node.name());
        });
        assertEquals(500, names.size());
    }

    @Test
    void aRestoreHoldsNoFullPathPerLevel() {
        String deepest = addChain("", LEVEL, DEPTH);
        DataTree restored = new DataTree(new TreeOptions(true, false));
        PendingTree pending = new PendingTree(restored);
        long before = liveBytes();
        TreeReplacement replacement = new TreeReplacement(tree);
        boolean[] reached = {false};
        while (!reached[0]) {
            assertTrue(replacement.work(restored, pending, 1, () -> true, txn -> {
                zxid++;
                restored.apply(new TxnHeader(0, 0, zxid, zxid), txn, TreeListener.NONE);
                reached[0] = txn instanceof Txn.Create create && create.path().equals(deepest);
            }));
        }
        assertRetainsLittleSince(before);
        assertEquals(DEPTH, replacement.changes());
    }

    @Test
    void nestedQuotasHoldNoFullPathsAndTheDeepestOneCovers() {
        int depth = DEPTH / 2;
        addChain(ZnodePath.QUOTA, LEVEL, depth);
        long before = liveBytes();
        for (int i = 2; i <= depth; i++) {
            add(ZnodePath.QUOTA + LEVEL.repeat(i) + "/zookeeper_limits");
        }
        assertRetainsLittleSince(before);
        Quotas quotas = tree.znodes().quotas;
        assertNull(quotas.covering(LEVEL));
        assertEquals(LEVEL.repeat(depth), quotas.covering(LEVEL.repeat(DEPTH)).path());
        assertEquals(LEVEL.repeat(5), quotas.covering(LEVEL.repeat(6) + "x").path());
        change(delete(ZnodePath.QUOTA + LEVEL.repeat(3)));
        assertEquals(LEVEL.repeat(2), quotas.covering(LEVEL.repeat(DEPTH)).path());
        assertFalse(quotas.isEmpty());
        change(delete(ZnodePath.QUOTA + LEVEL));
        assertTrue(quotas.isEmpty());
    }
}
