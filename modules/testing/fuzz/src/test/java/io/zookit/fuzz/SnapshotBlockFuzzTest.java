package io.zookit.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.tree.BrokenSnapshotException;
import io.zookit.tree.DataTree;
import io.zookit.tree.NodeCapture;
import io.zookit.tree.SnapshotWalk;
import io.zookit.tree.TreeLoader;
import io.zookit.tree.TreeOptions;
import io.zookit.wire.BlockContent;
import io.zookit.wire.BlockDecoder;
import io.zookit.wire.BlockEncoder;
import io.zookit.wire.WireFormatException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Loads corrupt snapshot blocks, as if their checksums were valid. Each is rejected or yields a consistent tree. */
class SnapshotBlockFuzzTest {
    private final long seed = Long.getLong("fuzz.seed", 20261227L);
    private final long executions = Long.getLong("fuzz.executions", 100_000) / 40;
    private final RandomValues random = new RandomValues(seed);

    @Test
    void aCorruptBlockIsRejectedOrYieldsAConsistentTree() {
        ByteMutator damage = new ByteMutator(random);
        byte[] valid = {};
        int accepted = 0;
        for (int i = 0; i < executions; i++) {
            if (i % 50 == 0) {
                valid = block();
                assertTrue(loads(valid), "-Dfuzz.seed=" + seed);
            }
            byte[] input = damage.of(valid);
            try {
                accepted += loads(input) ? 1 : 0;
            } catch (RuntimeException | AssertionError failure) {
                throw new AssertionError(
                        "-Dfuzz.seed=" + seed + ", input " + HexFormat.of().formatHex(input), failure);
            }
        }
        assertTrue(accepted > executions / 20 && accepted < executions / 20 * 19, "accepted " + accepted);
    }

    /** Returns the only block of a small tree with one larger directory. */
    private byte[] block() {
        DataTree tree = new DataTree(new TreeOptions(true, true));
        TreeLoader loader = tree.startLoad();
        List<String> paths = new ArrayList<>(List.of("/", "/d"));
        for (int i = random.of(3, 10, 100); i > 0; i--) {
            paths.add((random.oneIn(4) ? paths.get(1 + random.below(paths.size() - 1)) : "/d") + "/" + i);
        }
        for (String path : paths) {
            loader.node(
                    path,
                    random.oneIn(4) ? null : ByteBuffer.allocate(random.below(8)),
                    random.oneIn(8) ? Acl.READ_UNSAFE : Acl.OPEN_UNSAFE,
                    new PersistedStat(1, 2, 3, 4, 5, 0, 0, random.oneIn(8) ? random.anyLong() : 0, 1));
        }
        loader.finish(2);
        ByteBuffer block = ByteBuffer.allocate(BlockEncoder.BLOCK_BYTES);
        BlockEncoder encoder = new BlockEncoder(tree.hashSalt(), block::put);
        walk(tree, encoder);
        encoder.flush();
        return Arrays.copyOf(block.array(), block.position());
    }

    private static boolean loads(byte[] block) {
        DataTree tree = new DataTree(new TreeOptions(true, true));
        TreeLoader loader = tree.startLoad();
        try {
            new BlockDecoder(loader).decode(ByteBuffer.wrap(block));
            loader.finish(2);
        } catch (WireFormatException | BrokenSnapshotException rejected) {
            return false;
        }
        List<String> paths = new ArrayList<>();
        walk(tree, (path, data, acl, stat) -> paths.add(path));
        paths.forEach(path -> assertNotNull(tree.find(path), path));
        assertEquals(paths.size(), paths.stream().distinct().count());
        assertEquals(paths.size() - 1, tree.descendantCount("/"));
        return true;
    }

    private static void walk(DataTree tree, BlockContent content) {
        SnapshotWalk walk = tree.startWalk(NodeCapture.into(content));
        boolean complete = false;
        while (!complete) {
            complete = walk.step(1_000);
        }
    }
}
