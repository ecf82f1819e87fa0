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
 *
 * <p>A slot holds the hash, so a failed lookup or a split does not read the znodes. A snapshot lists siblings in hash
 * order, and a tree that loads blocks adopts their salt, so it fills one page after another.
 */
final class ChildTable {
    private static final int LARGE_LISTING_BYTES = 1 << 20;

    /** The end position of a walk over the pages: one more than the largest hash. */
    static final long END = 1L << NameHash.BITS;

    /**
     * The maximum depth of a page, that is, the number of leading hash bits that select the page. A page that fills up
     * at this depth must hold names with colliding hashes, so it is enlarged instead of split.
     */
    private static final int DEPTH_MAX = 22;

    /** The smallest batch of children that gets a page of its own; see {@link #reserve}. */
    private static final int BATCH_CHILDREN_MIN = 64;

    /**
     * The pages, indexed by the {@link #depth} leading bits of a hash. A page of smaller depth occupies several
     * adjacent entries.
     */
    private ChildPage[] pages = {ChildPage.first()};

    private int depth;
    private int size;
    private long nameBytes;
    private boolean isLarge;

    /** The table that contains this table's znode, or {@code null} for the children of the root. */
    private final @Nullable ChildTable parent;

    private int descendantCount;
    private long descendantDataBytes;

    final LeafStore leaves;

    /** The id in {@link LeafStore#tables}, or 0 until the first packed leaf. */
    private int id;

    ChildTable(@Nullable ChildTable parent, LeafStore leaves) {
        this.parent = parent;
        this.leaves = leaves;
    }

    /** Returns the id by which packed leaves refer to this table. */
    int id() {
        if (id == 0) {
            id = leaves.tables.add(this);
        }
        return id;
    }

    /** Frees the packed leaves and the id of a table that is no longer in the tree. */
    void release() {
        if (isLarge) {
            leaves.largeTables.remove(this);
        }
        for (long position = 0; size > 0 && position < END; position = after(position)) {
            page(position).freeLeaves(leaves);
        }
        if (id != 0) {
            leaves.tables.release(id);
        }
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

    /** Returns the length of the encoded list of the names. */
    long listingBytes() {
        return (long) Integer.BYTES * size + nameBytes;
    }

    int size() {
        return size;
    }

    /** Adds the heap of this table, without its children, to a sum. A {@code count} of -1 subtracts it. */
    void count(HeapUsage usage, int count) {
        usage.add(HeapUsage.Part.CHILD_TABLE, count);
        usage.addReferences(pages.length, count);
        for (long position = 0; position < END; position = after(position)) {
            page(position).count(usage, count);
        }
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
            page(position).forEach(leaves, consumer);
        }
    }

    /** Finds the child whose name is the characters {@code from} to {@code to} of a path, given the name's hash. */
    @Nullable
    Znode find(String path, int from, int to, int hash) {
        return page(hash).find(path, from, to, hash, leaves);
    }

    /** Adds a child, given the hash of its name. No child with that name may exist. */
    void add(Znode child, int hash, HeapUsage usage) {
        admit(hash, child.nameLength(), usage).add(child, hash, usage);
    }

    /**
     * Prepares for a batch of children from a snapshot, given their hashes. A batch comes from one page, in slot order.
     * Added to a smaller page or to the children of another page, it would cause long probe sequences. The array of pages
     * never grows here, so no choice of names makes a loaded table much larger than the one that was stored.
     */
    void reserve(int[] hashes, HeapUsage usage) {
        int first = hashes[0];
        if (hashes.length >= BATCH_CHILDREN_MIN) {
            int differences = 0;
            for (int hash : hashes) {
                differences |= hash ^ first;
            }
            int sharedBits = Integer.numberOfLeadingZeros(differences) - (Integer.SIZE - NameHash.BITS);
            while (page(first).depth < Math.min(depth, sharedBits)) {
                split(first, page(first), usage);
            }
        }
        page(first).reserve(hashes.length, usage);
    }

    /** Counts a new child, and returns the page to which the caller must add it. */
    ChildPage admit(int hash, int nameLength, HeapUsage usage) {
        ChildPage page = page(hash);
        while (!page.hasRoom()) {
            if (page.isLarge() && page.depth < DEPTH_MAX) {
                split(hash, page, usage);
                page = page(hash);
            } else {
                page.grow(usage);
            }
        }
        size++;
        nameBytes += nameLength;
        if (!isLarge && listingBytes() >= LARGE_LISTING_BYTES) {
            isLarge = true;
            leaves.largeTables.add(this);
        }
        return page;
    }

    /** Removes a child, given the hash of its name. The child must be present. */
    void remove(Znode child, int hash, boolean mayShrink, HeapUsage usage) {
        ChildPage page = page(hash);
        page.remove(child, hash);
        size--;
        nameBytes -= child.nameLength();
        if (mayShrink) {
            while (page.depth > 0 && merge(hash, page, usage)) {
                page = page(hash);
            }
            if (page.depth == 0) {
                page.shrink(usage);
            }
        }
    }

    private void split(int hash, ChildPage page, HeapUsage usage) {
        if (page.depth == depth) {
            resizePages(depth + 1, usage);
        }
        ChildPage[] halves = page.split(usage);
        int count = 1 << (depth - page.depth);
        int first = firstPageIndex(hash, page.depth);
        for (int index = 0; index < count; index++) {
            pages[first + index] = halves[index < count / 2 ? 0 : 1];
        }
    }

    /** Merges a page with its sibling if they are small enough. Returns whether they are. */
    private boolean merge(int hash, ChildPage page, HeapUsage usage) {
        int count = 1 << (depth - page.depth + 1);
        int first = firstPageIndex(hash, page.depth - 1);
        ChildPage low = pages[first];
        ChildPage high = pages[first + count / 2];
        if (low.depth != high.depth || !low.fitsWith(high)) {
            return false;
        }
        ChildPage merged = low.mergedWith(high, usage);
        for (int index = 0; index < count; index++) {
            pages[first + index] = merged;
        }
        halvePages(usage);
        return true;
    }

    /** Returns the index of the first page whose hashes share the given number of leading bits with a hash. */
    private int firstPageIndex(int hash, int bits) {
        return (int) ((long) hash >>> (NameHash.BITS - bits)) << (depth - bits);
    }

    private void resizePages(int newDepth, HeapUsage usage) {
        ChildPage[] resized = new ChildPage[1 << newDepth];
        for (int index = 0; index < resized.length; index++) {
            resized[index] = page((long) index << (NameHash.BITS - newDepth));
        }
        usage.addReferences(pages.length, -1);
        usage.addReferences(resized.length, 1);
        pages = resized;
        depth = newDepth;
    }

    /**
     * Halves the page array for as long as no page uses the last index bit. To keep removals cheap, this condition is
     * checked only when the table has few children relative to the array's length.
     */
    private void halvePages(HeapUsage usage) {
        while (depth > 0 && size < pages.length * 8L && isLastIndexBitUnused()) {
            resizePages(depth - 1, usage);
        }
    }

    private boolean isLastIndexBitUnused() {
        for (int index = 0; index < pages.length; index += 2) {
            if (pages[index] != pages[index + 1]) {
                return false;
            }
        }
        return true;
    }
}
