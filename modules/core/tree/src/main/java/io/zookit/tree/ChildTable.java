package io.zookit.tree;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The children of one znode, indexed by name with extendible hashing. The leading bits of a hash select a
 * {@link ChildPage}. A full page is split on one more bit, and only the small array of page references is ever copied
 * in full. A znode with a million children therefore never pauses the server to rehash, and its table releases memory
 * as its children are deleted.
 *
 * <p>Children may be added while a snapshot iterates over the pages in hash order. Splitting a page is safe during the
 * iteration, because the two halves cover the same hash range as the original. Merging pages could mix visited with
 * unvisited children, and is deferred until the iteration ends.
 *
 * <p>A table also keeps the totals of all descendants, so that no request has to traverse a subtree to count it.
 */
final class ChildTable {
    /** The end position of a walk over the pages: one more than the largest hash. */
    static final long END = 1L << NameHash.BITS;

    /**
     * The maximum depth of a page, that is, the number of leading hash bits that select the page. A page that fills up
     * at this depth must hold names with colliding hashes, so it is enlarged instead of split.
     */
    private static final int DEPTH_MAX = 22;

    /**
     * The pages, indexed by the {@link #depth} leading bits of a hash. A page of smaller depth occupies several
     * adjacent entries.
     */
    private ChildPage[] pages = {ChildPage.first()};

    private int depth;
    private int size;
    private long nameBytes;

    /** The table that contains this table's znode, or {@code null} for the children of the root. */
    private final @Nullable ChildTable parent;

    private int descendantCount;
    private long descendantDataBytes;

    ChildTable(@Nullable ChildTable parent) {
        this.parent = parent;
    }

    /** Returns the number of the children and all their descendants. */
    int descendantCount() {
        return descendantCount;
    }

    /** Returns the total length of the data of the children and all their descendants. */
    long descendantDataBytes() {
        return descendantDataBytes;
    }

    /** Adds to the totals of this table and of its ancestors. The amounts may be negative. */
    void addToTotals(int count, long dataBytes) {
        for (ChildTable table = this; table != null; table = table.parent) {
            table.descendantCount += count;
            table.descendantDataBytes += dataBytes;
        }
    }

    /** Returns the total length of the children's names in UTF-8. */
    long nameBytes() {
        return nameBytes;
    }

    int size() {
        return size;
    }

    /** Returns the number of slots in all pages, a measure of the table's memory use. */
    int slotCount() {
        int slots = 0;
        for (long position = 0; position < END; position = after(position)) {
            slots += page(position).slots();
        }
        return slots;
    }

    /** Returns the number of distinct pages. */
    int pageCount() {
        int count = 0;
        for (long position = 0; position < END; position = after(position)) {
            count++;
        }
        return count;
    }

    /** Returns the page for a hash or a walk position. */
    ChildPage page(long hash) {
        return pages[(int) (hash >>> (NameHash.BITS - depth))];
    }

    /**
     * Returns the position of the page that follows the one at the given position.
     *
     * @param position 0, or an earlier result of this method; the table may have grown since then
     * @return the next position, or {@link #END} after the last page
     */
    long after(long position) {
        return position + (END >>> page(position).depth);
    }

    /** Passes each child to a consumer, in no particular order. The table must not change during the call. */
    void forEach(Consumer<Znode> consumer) {
        for (long position = 0; position < END; position = after(position)) {
            page(position).forEach(consumer);
        }
    }

    /** Finds the child whose name is the characters {@code from} to {@code to} of a path, given the name's hash. */
    @Nullable
    Znode find(String path, int from, int to, int hash) {
        return page(hash).find(path, from, to, hash);
    }

    /** Adds a child, given the hash of its name, and returns the number of new slots. No child with that name may exist. */
    int add(Znode child, int hash) {
        nameBytes += child.nameLength();
        return place(child, hash);
    }

    /**
     * Adds the children at the indexes {@code from} (inclusive) to {@code to} (exclusive). The hashes and the name
     * lengths are passed in so that the znodes need not be read, which would cause a CPU cache miss for each znode.
     *
     * @param hashes the hashes of their names
     * @param totalNameBytes the amount by which {@link #nameBytes} grows
     * @param usage receives the heap usage of the new slots
     * @return {@code null}, or a child whose name was already taken, in which case the table must be discarded
     */
    @Nullable
    Znode addAll(Znode[] children, int[] hashes, int from, int to, long totalNameBytes, HeapUsage usage) {
        nameBytes += totalNameBytes;
        for (int index = from; index < to; index++) {
            if (page(hashes[index]).containsNameOf(children[index], hashes[index])) {
                return children[index];
            }
            usage.add(HeapUsage.Part.CHILD_SLOT, place(children[index], hashes[index]));
        }
        return null;
    }

    private int place(Znode child, int hash) {
        ChildPage page = page(hash);
        int slotsAdded = 0;
        while (!page.hasRoom()) {
            slotsAdded += page.slots();
            if (page.isLarge() && page.depth < DEPTH_MAX) {
                split(hash, page);
                page = page(hash);
            } else {
                page.grow();
            }
        }
        page.add(child, hash);
        size++;
        return slotsAdded;
    }

    /** Removes a child, given the hash of its name, and returns the number of released slots. The child must be present. */
    int remove(Znode child, int hash, boolean mayShrink) {
        ChildPage page = page(hash);
        page.remove(child, hash);
        size--;
        nameBytes -= child.nameLength();
        int slotsReleased = 0;
        if (mayShrink) {
            int released;
            while (page.depth > 0 && (released = merge(hash, page)) > 0) {
                slotsReleased += released;
                page = page(hash);
            }
            if (page.depth == 0) {
                int slots = page.slots();
                page.shrink();
                slotsReleased += slots - page.slots();
            }
        }
        return slotsReleased;
    }

    private void split(int hash, ChildPage page) {
        if (page.depth == depth) {
            doublePages();
        }
        ChildPage[] halves = page.split();
        int count = 1 << (depth - page.depth);
        int first = firstOf(hash, page.depth);
        for (int index = 0; index < count; index++) {
            pages[first + index] = halves[index < count / 2 ? 0 : 1];
        }
    }

    /**
     * Tries to merge a page with its sibling and returns the number of released slots, or 0 if the pages were not
     * merged.
     */
    private int merge(int hash, ChildPage page) {
        int count = 1 << (depth - page.depth + 1);
        int first = firstOf(hash, page.depth - 1);
        ChildPage low = pages[first];
        ChildPage high = pages[first + count / 2];
        if (low.depth != high.depth || !low.fitsWith(high)) {
            return 0;
        }
        ChildPage merged = low.mergedWith(high);
        for (int index = 0; index < count; index++) {
            pages[first + index] = merged;
        }
        halvePages();
        return low.slots() + high.slots() - merged.slots();
    }

    /** Returns the index of the first page whose hashes share the given number of leading bits with a hash. */
    private int firstOf(int hash, int bits) {
        return (int) ((long) hash >>> (NameHash.BITS - bits)) << (depth - bits);
    }

    private void doublePages() {
        ChildPage[] doubled = new ChildPage[pages.length * 2];
        for (int index = 0; index < doubled.length; index++) {
            doubled[index] = pages[index >>> 1];
        }
        pages = doubled;
        depth++;
    }

    /**
     * Halves the page array for as long as no page uses the last index bit. To keep removals cheap, this condition is
     * checked only when the table has few children relative to the array's length.
     */
    private void halvePages() {
        while (depth > 0 && size < pages.length * 8L && isEveryPageDouble()) {
            ChildPage[] halved = new ChildPage[pages.length / 2];
            for (int index = 0; index < halved.length; index++) {
                halved[index] = pages[index * 2];
            }
            pages = halved;
            depth--;
        }
    }

    private boolean isEveryPageDouble() {
        for (int index = 0; index < pages.length; index += 2) {
            if (pages[index] != pages[index + 1]) {
                return false;
            }
        }
        return true;
    }
}
