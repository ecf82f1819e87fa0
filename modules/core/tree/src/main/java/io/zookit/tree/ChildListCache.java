package io.zookit.tree;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Caches the encoded child names of the most recently listed znodes. An encoded list is never modified, so it
 * can be sent to any number of clients. After a change, only the affected {@link ChildPage} is encoded again; the other
 * pages are copied from the previous list. The order of the names does not depend on the state of the cache.
 *
 * <p>Not thread-safe. A tree may be used with only one cache, because each page records its position in the cached
 * list.
 */
public final class ChildListCache {
    /**
     * The minimum number of children for a list to be cached. Encoding a shorter list is faster than maintaining a
     * cache entry.
     */
    private static final int CHILDREN_MIN = 16;

    /**
     * The heap usage of an entry without its arrays. It includes the child table, in case only the cache still
     * references that table.
     */
    private static final int ENTRY_BYTES = 256;

    private final int listsMax;
    private final long configuredBytesMax;
    private long bytesMax;

    /** The entries, from the least recently used to the most recently used. */
    private final Map<ChildTable, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);

    private long bytes;
    private long hits;
    private long misses;
    private long builtBytes;

    /**
     * Creates an empty cache.
     *
     * @param listsMax the maximum number of cached lists; 0 or less disables caching
     * @param bytesMax the maximum heap of all cached lists
     */
    public ChildListCache(int listsMax, long bytesMax) {
        this.listsMax = listsMax;
        this.configuredBytesMax = bytesMax;
        this.bytesMax = bytesMax;
    }

    /** Sets the heap that is currently available to the cache, and evicts what does not fit. The initial maximum still applies. */
    public void availableBytes(long available) {
        bytesMax = Math.min(configuredBytesMax, available);
        if (bytes > bytesMax) {
            evict();
        }
    }

    /**
     * A cached list. {@code names} holds the encoded names. {@code offsets} holds the offset of each page in that
     * list, and the list's length as its last element.
     */
    private static final class Entry {
        final byte[][] names;
        final int[] offsets;

        Entry(byte[][] names, int[] offsets) {
            this.names = names;
            this.offsets = offsets;
        }

        long length() {
            return offsets[offsets.length - 1];
        }

        long heapBytes() {
            return ENTRY_BYTES + length() + (long) Integer.BYTES * offsets.length;
        }
    }

    /**
     * Returns the names of a znode's children, in no particular order. Each name is a four-byte big-endian length
     * followed by that many bytes of UTF-8. A name may continue in the next array. The caller must not modify the
     * arrays.
     */
    public byte[][] names(Znode node) {
        ChildTable table = node.children();
        if (table == null) {
            return new byte[0][];
        }
        if (table.size() < CHILDREN_MIN) {
            EncodedNames names = new EncodedNames(table);
            table.forEach(names::add);
            return names.pieces();
        }
        Entry previous = entries.get(table);
        if (previous != null && isUnchanged(table)) {
            hits++;
            return previous.names;
        }
        misses++;
        if (previous != null) {
            entries.remove(table);
            bytes -= previous.heapBytes();
        }
        Entry current = build(table, previous);
        builtBytes += current.length();
        retain(table, current);
        return current.names;
    }

    private static boolean isUnchanged(ChildTable table) {
        for (long position = 0; position < ChildTable.END; position = table.after(position)) {
            if (table.page(position).listIndex == ChildPage.CHANGED) {
                return false;
            }
        }
        return true;
    }

    private static Entry build(ChildTable table, @Nullable Entry previous) {
        EncodedNames names = new EncodedNames(table);
        int[] offsets = new int[table.pageCount() + 1];
        int index = 0;
        for (long position = 0; position < ChildTable.END; position = table.after(position)) {
            ChildPage page = table.page(position);
            if (previous == null || page.listIndex == ChildPage.CHANGED) {
                page.forEach(table.leaves, names::add);
            } else {
                names.copy(previous.names, previous.offsets[page.listIndex], previous.offsets[page.listIndex + 1]);
            }
            page.listIndex = index++;
            offsets[index] = names.position();
        }
        return new Entry(names.pieces(), offsets);
    }

    private void retain(ChildTable table, Entry entry) {
        if (listsMax <= 0 || entry.heapBytes() > bytesMax) {
            return;
        }
        entries.put(table, entry);
        bytes += entry.heapBytes();
        evict();
    }

    private void evict() {
        Iterator<Entry> oldestFirst = entries.values().iterator();
        while (entries.size() > listsMax || bytes > bytesMax) {
            bytes -= oldestFirst.next().heapBytes();
            oldestFirst.remove();
        }
    }

    /** Drops all entries. Call this when the tree is replaced, because the entries keep its znodes reachable. */
    public void clear() {
        entries.clear();
        bytes = 0;
    }

    /** Returns the heap that the cached lists use. */
    public long bytes() {
        return bytes;
    }

    /** Returns how often a cached list was returned. */
    public long hits() {
        return hits;
    }

    /** Returns how often a list that is long enough to be cached was built or updated. */
    public long misses() {
        return misses;
    }

    /** Returns the total length of the lists that were built or updated, which measures the work of the misses. */
    public long builtBytes() {
        return builtBytes;
    }
}
