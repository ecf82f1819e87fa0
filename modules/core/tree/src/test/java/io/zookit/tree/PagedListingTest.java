package io.zookit.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class PagedListingTest {
    private static final String PATH = "/queue";

    /** A tree with one wide znode. */
    private static final class Queue {
        final DataTree tree;
        final List<String> names = new ArrayList<>();
        int created;

        Queue(long salt) {
            tree = new DataTree(new TreeOptions(false, false, salt, 8 << 20));
            apply(DataTreeFixture.create(PATH, -1));
        }

        void apply(Txn txn) {
            tree.apply(new TxnHeader(1, 1, tree.lastZxid() + 1, 0), txn, TreeListener.NONE);
        }

        /** Adds packed leaves and objects. */
        void add(int count, int padding) {
            for (int i = 0; i < count; i++) {
                String name = "x".repeat(padding) + created++;
                String path = PATH + "/" + name;
                apply(i % 5 == 0 ? DataTreeFixture.ephemeral(path, -1) : DataTreeFixture.create(path, -1));
                names.add(name);
            }
        }

        String remove(int index) {
            String name = names.set(index, names.getLast());
            names.removeLast();
            apply(DataTreeFixture.delete(PATH + "/" + name));
            return name;
        }

        Znode parent() {
            return Objects.requireNonNull(tree.find(PATH));
        }

        ChildTable table() {
            return Objects.requireNonNull(parent().children());
        }

        PagedListing page(String cursor) {
            return Objects.requireNonNull(PagedListing.of(tree, PATH, parent(), cursor));
        }

        List<PagedListing> pages(Znode parent) {
            List<PagedListing> pages = new ArrayList<>();
            String cursor = "";
            do {
                pages.add(Objects.requireNonNull(PagedListing.of(tree, PATH, parent, cursor)));
                cursor = pages.getLast().cursor();
            } while (!cursor.isEmpty());
            return pages;
        }
    }

    private static void assertListsOnce(List<String> expected, List<PagedListing> pages) {
        assertEquals(
                expected.stream().sorted().toList(),
                pages.stream().flatMap(page -> page.names().stream()).sorted().toList());
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3})
    void aLastingChildAppearsExactlyOnceWhileTheTableSplitsAndMerges(long seed) {
        Random random = new Random(seed);
        int splits = 0;
        int cursorsInsideMergedPages = 0;
        for (int round = 0; round < 8; round++) {
            Queue queue = new Queue(random.nextLong());
            int padding = 100 + random.nextInt(300);
            queue.add(3_000, padding);
            Set<String> lasting = new HashSet<>(queue.names);
            Set<String> seen = new HashSet<>();
            String cursor = "";
            do {
                PagedListing page = queue.page(cursor);
                assertTrue(new HashSet<>(queue.names).containsAll(page.names()), "a deleted child is listed");
                page.names().forEach(name -> assertTrue(seen.add(name), "twice: " + name));
                cursor = page.cursor();
                int pagesBefore = queue.table().pageCount();
                boolean shrinks = queue.names.size() > 1_000 && random.nextInt(3) == 0;
                if (shrinks) {
                    for (int left = 50 + random.nextInt(300); queue.names.size() > left; ) {
                        lasting.remove(queue.remove(random.nextInt(queue.names.size())));
                    }
                } else if (queue.names.size() < 6_000) {
                    queue.add(random.nextInt(3_000), padding);
                }
                splits += queue.table().pageCount() > pagesBefore ? 1 : 0;
                if (shrinks && !cursor.isEmpty()) {
                    int bound = HexFormat.fromHexDigits(cursor, 16, 24);
                    cursorsInsideMergedPages +=
                            queue.table().page(bound) == queue.table().page(bound - 1) ? 1 : 0;
                }
            } while (!cursor.isEmpty());
            lasting.removeAll(seen);
            assertEquals(Set.of(), lasting, "never listed");
        }
        assertTrue(splits > 0 && cursorsInsideMergedPages > 0, splits + " and " + cursorsInsideMergedPages);
    }

    @ParameterizedTest(name = "names of {0} bytes")
    @ValueSource(ints = {1, 400, 20_000, 200_000})
    void aPageIsBoundedWhateverTheLengthOfTheNames(int length) {
        Queue queue = new Queue(7);
        queue.add(2_000_000 / (length + 80), length);
        List<PagedListing> pages = queue.pages(queue.parent());
        assertListsOnce(queue.names, pages);
        for (PagedListing page : pages) {
            int bytes =
                    page.names().stream().mapToInt(name -> 4 + name.length()).sum();
            assertTrue(bytes <= PagedListing.BYTES + Math.max(PagedListing.BYTES, length + 10), bytes + " bytes");
        }
    }

    @Test
    void onlyATreeWithTheSameSaltAcceptsACursor() {
        long salt = 0x0123_4567_89ab_cdefL;
        List<Queue> queues = List.of(new Queue(salt), new Queue(salt), new Queue(salt + 1));
        queues.forEach(queue -> queue.add(2_000, 200));
        String cursor = queues.get(0).page("").cursor();
        assertFalse(cursor.contains("01234567") || cursor.contains("89abcdef"), cursor);
        assertEquals(queues.get(0).page(cursor), queues.get(1).page(cursor));
        assertNull(PagedListing.of(queues.get(2).tree, PATH, queues.get(2).parent(), cursor));
        String id = cursor.substring(0, 16);
        for (String malformed : List.of("x", id, id + "80000000", id + "-0000001", cursor + "0")) {
            assertNull(PagedListing.of(queues.get(0).tree, PATH, queues.get(0).parent(), malformed), malformed);
        }
    }

    @Test
    void aListingEndsWhenAllChildrenAreGone() {
        Queue queue = new Queue(7);
        queue.add(2_000, 200);
        String cursor = queue.page("").cursor();
        while (!queue.names.isEmpty()) {
            queue.remove(0);
        }
        assertEquals(new PagedListing(List.of(), ""), queue.page(cursor));
    }

    /** After a session move, a read that preceded a write is served with the earlier state. */
    @Test
    void anEarlierStateListsItsOwnChildren() {
        Queue queue = new Queue(7);
        queue.add(2_000, 200);
        List<String> earlier = List.copyOf(queue.names);
        long mark = queue.tree.lastZxid() + 1;
        queue.tree.recentVersions().mark(mark);
        queue.remove(0);
        queue.add(100, 200);
        Znode parent = Objects.requireNonNull(queue.tree.recentVersions().before(mark, PATH))
                .toZnode(() -> earlier);
        List<PagedListing> pages = queue.pages(Objects.requireNonNull(parent));
        assertTrue(pages.size() > 1);
        assertListsOnce(earlier, pages);
    }
}
