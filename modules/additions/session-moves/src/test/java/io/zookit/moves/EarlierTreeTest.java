package io.zookit.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.tree.DataTree;
import io.zookit.tree.TreeListener;
import io.zookit.tree.TreeOptions;
import io.zookit.tree.TreeReader;
import io.zookit.tree.Znode;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EarlierTreeTest {
    private static final List<String> PATHS =
            List.of("/", "/a", "/ab", "/b", "/a/a", "/a/b", "/a/c", "/b/a", "/a/a/a", "/a/a/b", "/a/", "a");
    private static final int VALID_PATHS = 10;

    private final DataTree tree = new DataTree(new TreeOptions(true, true, 0, 1 << 20));

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3})
    void everyReadSeesTheStateBeforeEachMark(long seed) {
        Random random = new Random(seed);
        Map<Long, List<String>> before = new TreeMap<>();
        for (long zxid = 1; zxid <= 400; zxid++) {
            if (random.nextInt(10) == 0) {
                tree.recentVersions().mark(zxid);
                before.put(zxid, readAll(() -> tree));
            }
            tree.apply(new TxnHeader(1 + random.nextInt(2), 1, zxid, zxid), next(random), TreeListener.NONE);
        }

        assertTrue(before.size() > 20);
        before.forEach((mark, expected) -> assertEquals(expected, readAll(() -> new EarlierTree(tree, mark))));
    }

    private Txn next(Random random) {
        String path = PATHS.get(1 + random.nextInt(VALID_PATHS - 1));
        Znode parent = tree.find(path.substring(0, Math.max(1, path.lastIndexOf('/'))));
        Znode node = tree.find(path);
        byte[] data = random.nextInt(4) == 0 ? null : new byte[random.nextInt(1_000)];
        if (node == null) {
            return parent == null || parent.isEphemeral()
                    ? new Txn.Check(path, -1)
                    : new Txn.Create(
                            OpCode.CREATE,
                            path,
                            data,
                            Acl.OPEN_UNSAFE,
                            random.nextInt(3) == 0,
                            0,
                            parent.cversion() + 1);
        } else if (node.childCount() == 0 && random.nextBoolean()) {
            return new Txn.Delete(OpCode.DELETE, path);
        }
        return random.nextBoolean()
                ? new Txn.SetData(OpCode.SET_DATA, path, data, node.version() + 1)
                : new Txn.SetAcl(path, random.nextBoolean() ? Acl.READ_UNSAFE : Acl.OPEN_UNSAFE, node.aversion() + 1);
    }

    private static List<String> readAll(Supplier<TreeReader> readers) {
        return PATHS.stream().map(path -> read(readers.get(), path)).toList();
    }

    private static String read(TreeReader reader, String path) {
        Znode node = reader.find(path);
        String state = node == null
                ? "absent"
                : List.of(
                                node.stat(),
                                node.acl(),
                                Arrays.hashCode(node.copyData()),
                                node.childNameBytes(),
                                node.childNames().stream().sorted().toList())
                        .toString();
        return path + " " + state + reader.descendantCount(path)
                + reader.ephemerals(1).stream().sorted().toList();
    }
}
