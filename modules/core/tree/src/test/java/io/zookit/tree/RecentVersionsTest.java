package io.zookit.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecentVersionsTest {
    private static final int CHANGES_BYTES = 50_000;

    private final DataTree tree = new DataTree(new TreeOptions(true, true, 0, CHANGES_BYTES));
    private final RecentVersions versions = tree.recentVersions();

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3})
    void everyZnodeCanBeReadAsItWasBeforeEachRetainedMark(long seed) {
        Random random = new Random(seed);
        Transactions transactions = new Transactions(random, 0, tree::find);
        Map<Long, Map<String, String>> statesBefore = new TreeMap<>();
        int changed = 0;
        for (int step = 0; step < 2_000; step++) {
            TxnHeader header = transactions.nextHeader();
            if (random.nextInt(20) == 0) {
                versions.mark(header.zxid());
                Map<String, String> states = new HashMap<>();
                Stream.generate(transactions::path)
                        .limit(30)
                        .filter(path -> !path.startsWith("/zookeeper"))
                        .forEach(path -> states.put(path, current(path)));
                statesBefore.put(header.zxid(), states);
            }
            tree.apply(header, transactions.next(), TreeListener.NONE);
            statesBefore.keySet().removeIf(mark -> !versions.covers(mark));
            if (step % 25 == 0) {
                for (var mark : statesBefore.entrySet()) {
                    for (var state : mark.getValue().entrySet()) {
                        assertEquals(state.getValue(), before(mark.getKey(), state.getKey()), state.getKey());
                        changed += state.getValue().equals(current(state.getKey())) ? 0 : 1;
                    }
                }
            }
            assertTrue(versions.bytes() <= 2 * CHANGES_BYTES);
        }
        assertTrue(changed > 100, "too few changed znodes were compared");
    }

    @Test
    void nothingIsCopiedWithoutAMarkOrAfterItsEviction() {
        apply(1, DataTreeFixture.create("/a", 1));
        assertEquals(0, versions.bytes());
        assertFalse(versions.covers(1));

        versions.mark(2);
        long zxid = 2;
        for (; versions.coversWithMargin(2); zxid++) {
            apply(zxid, DataTreeFixture.create("/n" + zxid, (int) zxid));
        }
        assertTrue(versions.covers(2));
        for (; versions.covers(2); zxid++) {
            apply(zxid, DataTreeFixture.create("/n" + zxid, (int) zxid));
        }
        apply(zxid, DataTreeFixture.set("/a", 1));
        assertEquals(0, versions.bytes());
    }

    @Test
    void aZnodeIsCopiedOnceForEachMark() {
        apply(1, DataTreeFixture.create("/a", 1));
        versions.mark(2);
        for (int zxid = 2; zxid < 10_000; zxid++) {
            apply(zxid, DataTreeFixture.set("/a", zxid));
        }
        assertEquals(0, versions.before(2, "/a").stat().version());
    }

    private void apply(long zxid, Txn txn) {
        tree.apply(new TxnHeader(DataTreeFixture.SESSION, 1, zxid, zxid), txn, TreeListener.NONE);
    }

    private String current(String path) {
        Znode node = tree.find(path);
        return node == null ? "absent" : node.stat() + Arrays.toString(node.copyData()) + node.acl();
    }

    private String before(long mark, String path) {
        RecentVersions.Version version = versions.before(mark, path);
        if (version == null) {
            return current(path);
        }
        return version.stat() == null ? "absent" : version.stat() + Arrays.toString(version.data()) + version.acl();
    }
}
