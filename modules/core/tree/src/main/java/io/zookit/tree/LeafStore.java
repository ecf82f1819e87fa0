package io.zookit.tree;

import io.zookit.wire.LeafRecord;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Allocates the cells of a tree's {@linkplain PackedLeaf packed leaves}. A page is a byte array with cells of one size.
 * The cells of each size have no gaps: a new leaf takes the cell after the last one, and the last one moves into a cell
 * that is freed. Every operation therefore takes constant time, and no choice of names, sizes or deletions fragments the
 * pages. Each size has at most two pages of unused cells.
 *
 * <p>The <em>address</em> of a cell consists of the id of its page and its offset.
 */
final class LeafStore {
    static final int ADDRESS_BITS = 33;

    /** With its array header, a page takes at most 16 KiB. */
    private static final int PAGE_BYTES_MAX = (16 << 10) - 16;

    private static final int OFFSET_BITS = 12;
    private static final int PAGES_MAX = (1 << (ADDRESS_BITS - OFFSET_BITS)) - 1;

    /** The size of a cell is a multiple of this, and above {@link #SMALL_CELL_BYTES_MAX} of {@link #LARGE_STEP_BYTES}. */
    private static final int STEP_BYTES = 4;

    private static final int LARGE_STEP_BYTES = 16;
    private static final int SMALL_CELL_BYTES_MAX = 256;

    private static final int CACHE_LINE_BYTES = 64;

    final AclTable acls;
    final boolean digestEnabled;

    /** The child tables that have had a packed leaf. A cell refers to its table, whose slot must follow a move. */
    final IdTable<ChildTable> tables = new IdTable<>();

    private final NameHash names;
    private final IdTable<byte[]> pages = new IdTable<>();
    private final @Nullable Cells[] bySize =
            new Cells[cellBytes(LeafRecord.NAME_BYTES_MAX + LeafRecord.DATA_BYTES_MAX) / STEP_BYTES + 1];

    private long generation;

    /** Keeps the compiler from removing the reads of {@link #prefetch}. */
    @SuppressWarnings("UnusedVariable")
    private int prefetched;

    /** The child tables whose listing has been large at some time. */
    final Set<ChildTable> largeTables = new HashSet<>();

    LeafStore(NameHash names, AclTable acls, boolean digestEnabled) {
        this.names = names;
        this.acls = acls;
        this.digestEnabled = digestEnabled;
    }

    /** Returns the size of the cell for a leaf, given the total length of its name and data. */
    static int cellBytes(int contentBytes) {
        int bytes = PackedLeaf.PREFIX_BYTES + LeafRecord.HEADER_BYTES + contentBytes;
        int step = bytes <= SMALL_CELL_BYTES_MAX ? STEP_BYTES : LARGE_STEP_BYTES;
        return (bytes + step - 1) & -step;
    }

    /** Returns a number that changes whenever existing addresses may have become invalid. */
    long generation() {
        return generation;
    }

    /** Returns the number of pages. */
    int pageCount() {
        return pages.size();
    }

    /** Returns whether a number of leaves with an ACL fit within the limits of addresses and ids. */
    boolean hasRoom(AclTable.SharedAcl acl, int count) {
        return acl.id <= PackedLeaf.ACL_ID_MAX
                && tables.size() < PackedLeaf.TABLE_ID_MAX
                && pages.size() <= PAGES_MAX - count;
    }

    byte[] page(long address) {
        return pages.get((int) (address >>> OFFSET_BITS));
    }

    static int offset(long address) {
        return ((int) address & ((1 << OFFSET_BITS) - 1)) * STEP_BYTES;
    }

    /**
     * Reads the first cache lines of a cell. In a loop that does nothing else, the CPU waits for many cells at once,
     * instead of for one after the other.
     */
    void prefetch(long address) {
        byte[] page = page(address);
        int offset = offset(address);
        prefetched += page[offset];
        if (offset + 3 * CACHE_LINE_BYTES <= page.length) {
            prefetched += page[offset + CACHE_LINE_BYTES] + page[offset + 2 * CACHE_LINE_BYTES];
        }
    }

    /** Returns the address of a new cell with arbitrary content, given the total length of its name and data. */
    long allocate(int contentBytes) {
        return cells(cellBytes(contentBytes)).addLast();
    }

    /** Frees the cell of a leaf that is no longer in its table. Invalidates the views of all leaves of that size. */
    void free(PackedLeaf leaf) {
        Cells cells = cells(leaf.cellBytes());
        long last = cells.removeLast();
        if (last != leaf.address) {
            System.arraycopy(page(last), offset(last), leaf.content(), offset(leaf.address), cells.cellBytes);
            PackedLeaf moved = PackedLeaf.at(this, leaf.address);
            int hash = moved.nameHash(names);
            moved.table().page(hash).moved(hash, last, leaf.address);
        }
        generation++;
    }

    private Cells cells(int cellBytes) {
        Cells cells = bySize[cellBytes / STEP_BYTES];
        if (cells == null) {
            cells = new Cells(cellBytes);
            bySize[cellBytes / STEP_BYTES] = cells;
        }
        return cells;
    }

    /** The cells of one size, in order. */
    private final class Cells {
        private final int cellBytes;
        private final int pageBytes;
        private int[] pageIds = new int[1];
        private int pageCount;

        /** The index in {@link #pageIds} and the offset of the first unused cell. */
        private int nextPage;

        private int nextOffset;

        Cells(int cellBytes) {
            this.cellBytes = cellBytes;
            pageBytes = PAGE_BYTES_MAX / cellBytes * cellBytes;
        }

        long addLast() {
            if (nextPage == pageCount) {
                if (pageCount == pageIds.length) {
                    pageIds = Arrays.copyOf(pageIds, 2 * pageCount);
                }
                pageIds[pageCount++] = pages.add(new byte[pageBytes]);
            }
            long address = nextAddress();
            nextOffset += cellBytes;
            if (nextOffset == pageBytes) {
                nextPage++;
                nextOffset = 0;
            }
            return address;
        }

        /** Keeps one empty page, so that alternating creates and deletes allocate none. */
        long removeLast() {
            if (nextOffset == 0) {
                if (pageCount > nextPage + 1) {
                    pages.release(pageIds[--pageCount]);
                }
                nextPage--;
                nextOffset = pageBytes;
            }
            nextOffset -= cellBytes;
            return nextAddress();
        }

        private long nextAddress() {
            return (long) pageIds[nextPage] << OFFSET_BITS | nextOffset / STEP_BYTES;
        }
    }
}
