package io.zookit.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Txn;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChildListCacheTest extends DataTreeFixture {
    private long zxid;

    private void createDirectory(String path, int children) {
        apply(++zxid, create(path, -1));
        for (int i = 0; i < children; i++) {
            apply(++zxid, create(path + "/child-" + i, -1));
        }
    }

    private static List<String> decode(byte[][] list) {
        List<String> names = new ArrayList<>();
        ByteArrayOutputStream joined = new ByteArrayOutputStream();
        Arrays.stream(list).forEach(joined::writeBytes);
        ByteBuffer bytes = ByteBuffer.wrap(joined.toByteArray());
        while (bytes.hasRemaining()) {
            byte[] name = new byte[bytes.getInt()];
            bytes.get(name);
            names.add(new String(name, StandardCharsets.UTF_8));
        }
        return names;
    }

    @Test
    void theCacheShrinksAndGrowsWithTheAvailableMemory() {
        ChildListCache cache = new ChildListCache(400, 1 << 20);
        createDirectory("/old", 100);
        createDirectory("/new", 100);
        byte[][] older = cache.names(tree.find("/old"));
        byte[][] newer = cache.names(tree.find("/new"));
        long both = cache.bytes();

        cache.availableBytes(both - 1);
        assertEquals(both / 2, cache.bytes());
        assertSame(newer, cache.names(tree.find("/new")));

        cache.availableBytes(Long.MAX_VALUE);
        assertNotSame(older, cache.names(tree.find("/old")));
        assertEquals(both, cache.bytes());
    }

    /** The directories grow and shrink, so pages are split and merged, and lists enter and leave the cache. */
    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"400, 100000000", "1, 100000000", "400, 20000", "0, 100000000"})
    void aListAlwaysEqualsTheChildrenInTableOrder(int listsMax, long bytesMax) {
        ChildListCache cache = new ChildListCache(listsMax, bytesMax);
        Random random = new Random(listsMax + bytesMax);
        List<String> directories = List.of("/a", "/b");
        directories.forEach(directory -> createDirectory(directory, 0));
        List<String> paths = new ArrayList<>();
        for (int step = 0; step < 24_000; step++) {
            boolean growing = step % 12_000 < 5_500;
            if (paths.isEmpty() || random.nextInt(10) < (growing ? 9 : 1)) {
                paths.add(directories.get(random.nextInt(2)) + (random.nextBoolean() ? "/n" : "/é漢") + step);
                apply(++zxid, create(paths.get(paths.size() - 1), -1));
            } else {
                apply(++zxid, delete(paths.remove(random.nextInt(paths.size()))));
            }
            if (random.nextInt(12) == 0) {
                Znode node = tree.find(directories.get(random.nextInt(2)));
                assertEquals(node.childNames(), decode(cache.names(node)));
                assertTrue(cache.bytes() <= bytesMax);
            }
        }
    }

    @Test
    void anUnchangedListIsSharedAndAChangeLeavesItIntact() {
        ChildListCache cache = new ChildListCache(400, 1 << 20);
        createDirectory("/a", 1000);
        Znode node = tree.find("/a");
        byte[][] first = cache.names(node);
        List<String> before = List.copyOf(node.childNames());
        apply(++zxid, set("/a/child-1", 1));
        assertSame(first, cache.names(node));

        // One transaction that replaces a name with another of the same length.
        apply(++zxid, new Txn.Multi(List.of(delete("/a/child-1"), create("/a/child-x", -1))));
        assertEquals(node.childNames(), decode(cache.names(node)));
        assertEquals(before, decode(first));
        assertEquals(1, cache.hits());
        assertEquals(2, cache.misses());
        assertEquals(2L * first[0].length, cache.builtBytes());
    }

    /** The lengths let an array end within a name, within a length field, and between two names. */
    @ParameterizedTest
    @CsvSource({"996, 600", "997, 600", "255994, 20", "600000, 3"})
    void aLongListIsSplitIntoArrays(int nameLength, int children) {
        ChildListCache cache = new ChildListCache(400, 100 << 20);
        createDirectory("/a", 0);
        for (int i = 0; i < children; i++) {
            apply(++zxid, create("/a/" + (1000 + i) + "n".repeat(nameLength - 4), -1));
            byte[][] list = cache.names(tree.find("/a"));
            assertTrue(Arrays.stream(list).allMatch(piece -> piece.length <= EncodedNames.PIECE_BYTES));
        }
        assertEquals(tree.find("/a").childNames(), decode(cache.names(tree.find("/a"))));
    }

    @Test
    void theListOfChildNamesCanBeModified() {
        createDirectory("/a", 3);
        List<String> names = tree.find("/a").childNames();
        names.remove("child-1");
        names.add("added");
        names.sort(null);
        assertEquals(List.of("added", "child-0", "child-2"), names);
    }

    @Test
    void aRecreatedZnodeDoesNotGetTheListOfItsPredecessor() {
        ChildListCache cache = new ChildListCache(400, 1 << 20);
        createDirectory("/a", 30);
        cache.names(tree.find("/a"));
        List.copyOf(tree.find("/a").childNames()).forEach(name -> apply(++zxid, delete("/a/" + name)));
        apply(++zxid, delete("/a"));
        createDirectory("/a", 20);
        assertEquals(20, decode(cache.names(tree.find("/a"))).size());
    }

    @Test
    void theLeastRecentlyUsedListIsEvicted() {
        ChildListCache cache = new ChildListCache(2, 1 << 20);
        List.of("/a", "/b", "/c").forEach(path -> createDirectory(path, 20));
        byte[][] a = cache.names(tree.find("/a"));
        byte[][] b = cache.names(tree.find("/b"));
        cache.names(tree.find("/a"));
        cache.names(tree.find("/c"));
        assertSame(a, cache.names(tree.find("/a")));
        assertNotSame(b, cache.names(tree.find("/b")));
        cache.clear();
        assertEquals(0, cache.bytes());
        assertNotSame(a, cache.names(tree.find("/a")));
    }

    @Test
    void aListThatExceedsTheBudgetEvictsNothing() {
        ChildListCache cache = new ChildListCache(400, 2000);
        createDirectory("/small", 20);
        createDirectory("/large", 1000);
        byte[][] small = cache.names(tree.find("/small"));
        assertEquals(1000, decode(cache.names(tree.find("/large"))).size());
        assertSame(small, cache.names(tree.find("/small")));
    }
}
