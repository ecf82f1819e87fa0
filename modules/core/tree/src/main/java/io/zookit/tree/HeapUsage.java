package io.zookit.tree;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Accumulates the heap usage of tree components, such as znodes, data arrays and ACLs. The sum can be evaluated for any
 * {@link HeapLayout}, so a leader can compute how much heap its tree takes on a member with a different JVM. Adding a
 * component with a negative count subtracts its usage. Not thread-safe.
 */
final class HeapUsage {
    private static final int ARRAY_HEADER_BYTES = 16;
    private static final int ALIGNMENT_BYTES = 8;
    private static final char LATIN_1_MAX = 0xff;

    /** Regions have sizes from 256 KiB to 32 MiB. */
    private static final int REGION_BITS_MIN = 18;

    private static final int REGION_SIZES = 8;

    /**
     * The array size from which unused region space is tracked. Smaller arrays leave at most a sixteenth of the smallest region unused.
     */
    private static final int LARGE_ARRAY_BYTES = 16 << 10;

    private static final int HUGE_ARRAY_BYTES = 1 << 20;

    /** Each distinct ACL counts twice: the tree holds one copy, and decoding a snapshot to verify or transfer it creates another. */
    private static final int ACL_COPIES = 2;

    /** The objects of fixed size, with their bytes for four-byte and for eight-byte references. */
    enum Part {
        ZNODE(72, 88),
        DETAILS(40, 48),
        /** A child table with its id, without its array of pages. */
        CHILD_TABLE(64, 80),
        /** A page of a child table, without the slots and the array of objects. */
        CHILD_PAGE(48, 56),
        CHILD_SLOT(8, 8),
        REFERENCE(4, 8),
        STRING(24, 32),
        /** An entry in the index of ephemeral, container or TTL znodes. */
        INDEX_ENTRY(56, 88),
        /** The set of one session's ephemeral znodes. */
        SESSION_INDEX(232, 368),

        ACL(108, 132),
        ACL_ENTRY(28, 32),
        /** The id of an ACL entry with its string, without the text. */
        ACL_ID(48, 64);

        private final int compressedBytes;
        private final int wideExtraBytes;

        Part(int compressedBytes, int wideBytes) {
            this.compressedBytes = compressedBytes;
            this.wideExtraBytes = wideBytes - compressedBytes;
        }
    }

    private long compressedBytes;
    private long wideExtraBytes;

    /** The bytes that large arrays leave unused, for each region size; {@code null} until there is a large array. */
    private long @Nullable [] unusedBytes;

    /** The number of arrays of each size from a megabyte; {@code null} until there is one. */
    private @Nullable NavigableMap<Long, Integer> hugeArrays;

    /** Returns the sum for a layout. */
    long bytes(HeapLayout layout) {
        long bytes = layout.compressedReferences() ? compressedBytes : compressedBytes + wideExtraBytes;
        long[] unused = unusedBytes;
        if (unused == null || layout.regionBytes() == 0) {
            return bytes;
        }
        int bits = Long.SIZE - 1 - Long.numberOfLeadingZeros(layout.regionBytes());
        return bytes + unused[Math.max(0, Math.min(REGION_SIZES - 1, bits - REGION_BITS_MIN))];
    }

    void add(Part part, long count) {
        compressedBytes += part.compressedBytes * count;
        wideExtraBytes += part.wideExtraBytes * count;
    }

    void add(HeapUsage other, int count) {
        compressedBytes += other.compressedBytes * count;
        wideExtraBytes += other.wideExtraBytes * count;
        long[] otherUnused = other.unusedBytes;
        if (otherUnused != null) {
            long[] unusedByRegionSize = unusedBytesOrCreate();
            for (int i = 0; i < REGION_SIZES; i++) {
                unusedByRegionSize[i] += otherUnused[i] * count;
            }
        }
        if (other.hugeArrays != null) {
            other.hugeArrays.forEach((bytes, arrays) -> countHuge(bytes, arrays * count));
        }
    }

    /** Adds arrays with a given number of references. */
    void addReferences(int length, int count) {
        compressedBytes += (long) ARRAY_HEADER_BYTES * count;
        add(Part.REFERENCE, (long) length * count);
    }

    /** Adds packed leaves with a given total length of name and data. */
    void addCell(int contentBytes, int count) {
        compressedBytes += (long) LeafStore.cellBytes(contentBytes) * count;
    }

    /** Adds byte arrays of a given length. */
    void addArray(long length, int count) {
        long bytes = (ARRAY_HEADER_BYTES + length + ALIGNMENT_BYTES - 1) & -ALIGNMENT_BYTES;
        compressedBytes += bytes * count;
        if (bytes >= LARGE_ARRAY_BYTES) {
            long[] unusedByRegionSize = unusedBytesOrCreate();
            for (int i = 0; i < REGION_SIZES; i++) {
                unusedByRegionSize[i] += (occupiedBytes(bytes, 1L << (REGION_BITS_MIN + i)) - bytes) * count;
            }
            if (bytes >= HUGE_ARRAY_BYTES) {
                countHuge(bytes, count);
            }
        }
    }

    private void countHuge(long bytes, int count) {
        if (hugeArrays == null) {
            hugeArrays = new TreeMap<>();
        }
        if (hugeArrays.merge(bytes, count, Integer::sum) == 0) {
            hugeArrays.remove(bytes);
        }
    }

    /** Returns the size of the largest array, or 0 if it is below a megabyte. */
    long largestArrayBytes() {
        return hugeArrays == null || hugeArrays.isEmpty() ? 0 : hugeArrays.lastKey();
    }

    /**
     * Returns the memory that an array occupies in a heap with regions. An array larger than half a region is humongous
     * and gets whole regions. Smaller arrays share a region.
     */
    private static long occupiedBytes(long bytes, long regionBytes) {
        return bytes > regionBytes / 2 ? (bytes + regionBytes - 1) & -regionBytes : regionBytes / (regionBytes / bytes);
    }

    private long[] unusedBytesOrCreate() {
        if (unusedBytes == null) {
            unusedBytes = new long[REGION_SIZES];
        }
        return unusedBytes;
    }

    /** Adds the entry of an ephemeral, container or TTL znode in the {@link OwnerIndex}, which holds its full path. */
    void addIndexEntry(String path, int count) {
        add(Part.INDEX_ENTRY, count);
        add(Part.STRING, count);
        addArray(isLatin1(path) ? path.length() : 2L * path.length(), count);
    }

    private static boolean isLatin1(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > LATIN_1_MAX) {
                return false;
            }
        }
        return true;
    }

    /** Adds one ACL in constant time, given the approximate heap of its list. */
    void addAclEstimate(int listBytes, int count) {
        add(Part.ACL, (long) ACL_COPIES * count);
        compressedBytes += (long) listBytes * ACL_COPIES * count;
    }

    /** Adds one distinct ACL. The schemes and the id {@code world:anyone} are shared. */
    void addAcl(List<Acl> acl, int count) {
        int copies = ACL_COPIES * count;
        add(Part.ACL, copies);
        add(Part.ACL_ENTRY, (long) acl.size() * copies);
        for (Acl entry : acl) {
            if (!entry.id().equals(Id.ANYONE)) {
                String id = entry.id().id();
                add(Part.ACL_ID, copies);
                addArray(isLatin1(id) ? id.length() : 2L * id.length(), copies);
            }
        }
    }
}
