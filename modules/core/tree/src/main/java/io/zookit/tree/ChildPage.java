package io.zookit.tree;

import io.zookit.model.Check;
import io.zookit.tree.HeapUsage.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One page of a {@code ChildTable}: the children whose hashes share a prefix. It is an open-addressing hash table. A
 * slot holds the hash of a name, so neither a failed lookup nor moving entries has to read the znodes. The rest of the
 * slot is the address of a packed leaf, or {@link #OBJECT}.
 */
final class ChildPage {
    /** The value of {@link #listIndex} for a page that is new or has changed. */
    static final int CHANGED = -1;

    private static final int FIRST_SLOTS = 2;

    /** A full page of this many slots is split instead of enlarged. */
    private static final int SLOTS_MAX = 512;

    private static final long FREE = 0;

    /** Refers to the child at the same index of {@link #objects}. The address of a leaf is always greater. */
    private static final long OBJECT = 1;

    private static final long ADDRESS_MASK = (1L << LeafStore.ADDRESS_BITS) - 1;

    /** The number of leading bits that all hashes in this page share. */
    final int depth;

    /** The index of this page in the list that {@link ChildListCache} built last, or {@link #CHANGED}. */
    int listIndex = CHANGED;

    private long[] slots;

    /** Allocated for the first child that is an object, so the garbage collector need not scan a page of leaves. */
    private @Nullable Znode @Nullable [] objects;

    private int size;

    private ChildPage(int depth, int slotCount) {
        this.depth = depth;
        slots = new long[slotCount];
    }

    /** Returns the initial page of a table. */
    static ChildPage first() {
        return new ChildPage(0, FIRST_SLOTS);
    }

    private static long entry(int hash, long address) {
        return (long) hash << LeafStore.ADDRESS_BITS | address;
    }

    private static long entry(int hash, Znode child) {
        return entry(hash, child instanceof PackedLeaf leaf ? leaf.address : OBJECT);
    }

    private static int hash(long entry) {
        return (int) (entry >>> LeafStore.ADDRESS_BITS);
    }

    int size() {
        return size;
    }

    int slots() {
        return slots.length;
    }

    /** Adds the heap of this page, without its children, to a sum. A {@code count} of -1 subtracts it. */
    void count(HeapUsage usage, int count) {
        usage.add(Part.CHILD_PAGE, count);
        usage.add(Part.CHILD_SLOT, (long) slots.length * count);
        if (objects != null) {
            usage.addReferences(slots.length, count);
        }
    }

    /** Returns the child in a slot, or {@code null} if the slot is free. */
    @Nullable
    Znode slot(int index, LeafStore leaves) {
        long address = slots[index] & ADDRESS_MASK;
        return address > OBJECT ? PackedLeaf.at(leaves, address) : object(index);
    }

    private @Nullable Znode object(int index) {
        return objects == null ? null : objects[index];
    }

    /** Brings the cells of all leaves into the CPU cache; see {@link LeafStore#prefetch}. */
    void prefetch(LeafStore leaves) {
        for (long entry : slots) {
            if ((entry & ADDRESS_MASK) > OBJECT) {
                leaves.prefetch(entry & ADDRESS_MASK);
            }
        }
    }

    /** Passes each child to a consumer, in slot order. */
    void forEach(LeafStore leaves, Consumer<Znode> consumer) {
        for (int index = 0; index < slots.length; index++) {
            Znode child = slot(index, leaves);
            if (child != null) {
                consumer.accept(child);
            }
        }
    }

    /** Returns the children whose hashes are from {@code first} to {@code last}, inclusive. */
    List<Znode> between(long first, long last, LeafStore leaves) {
        List<Znode> children = new ArrayList<>();
        for (int index = 0; index < slots.length; index++) {
            Znode child = hash(slots[index]) >= first && hash(slots[index]) <= last ? slot(index, leaves) : null;
            if (child != null) {
                children.add(child);
            }
        }
        return children;
    }

    /** Finds the child whose name is the characters {@code from} to {@code to} of a path, given the name's hash. */
    @Nullable
    Znode find(String path, int from, int to, int hash, LeafStore leaves) {
        for (int index = probe(hash, hash); index >= 0; index = probe(hash, index + 1)) {
            Znode child = slot(index, leaves);
            if (child != null && child.isNamed(path, from, to)) {
                return child;
            }
        }
        return null;
    }

    /** Returns whether the name of any child has a hash. */
    boolean containsHash(int hash) {
        return probe(hash, hash) >= 0;
    }

    /** Returns the first slot with a hash from a start, modulo the number of slots, or -1 if a free slot comes first. */
    private int probe(int hash, int start) {
        int mask = slots.length - 1;
        for (int index = start & mask; slots[index] != FREE; index = (index + 1) & mask) {
            if (hash(slots[index]) == hash) {
                return index;
            }
        }
        return -1;
    }

    private int indexOf(long entry, @Nullable Znode child) {
        int index = hash(entry) - 1;
        do {
            index = probe(hash(entry), index + 1);
            Check.state(index >= 0, "a child is not in its page");
        } while (slots[index] != entry || (child instanceof ZnodeObject && object(index) != child));
        return index;
    }

    /** Returns whether one more child fits. */
    boolean hasRoom() {
        return size < capacity(slots());
    }

    /** Returns the number of children that a table holds. The maximum load factor is three quarters. */
    private static int capacity(int slotCount) {
        return (slotCount >>> 1) + (slotCount >>> 2);
    }

    /** Enlarges a small page at once for a number of further children. */
    void reserve(int count, HeapUsage usage) {
        int slotCount = slots();
        while (slotCount < SLOTS_MAX && capacity(slotCount) < size + count) {
            slotCount *= 2;
        }
        if (slotCount > slots()) {
            resize(slotCount, usage);
        }
    }

    /** Returns whether the page is large enough to be split. */
    boolean isLarge() {
        return slots() >= SLOTS_MAX;
    }

    /** Returns whether the two pages hold few enough children to be merged. */
    boolean fitsWith(ChildPage other) {
        return size + other.size <= SLOTS_MAX / 4;
    }

    /** Adds a child. The child must be absent and the page must have a free slot. */
    void add(Znode child, int hash, HeapUsage usage) {
        insert(entry(hash, child), accountForObject(child, usage));
    }

    /** Adds a packed leaf by its address, like {@link #add}. */
    void addLeaf(long address, int hash) {
        insert(entry(hash, address), null);
    }

    /** Replaces a child with another representation of the same znode. */
    void replace(Znode child, Znode replacement, int hash, HeapUsage usage) {
        set(indexOf(entry(hash, child), child), entry(hash, replacement), accountForObject(replacement, usage));
    }

    /** Returns the value to store in {@link #objects}: {@code null} for a packed leaf, or else the child. Counts that array if it is new. */
    private @Nullable Znode accountForObject(Znode child, HeapUsage usage) {
        if (child instanceof PackedLeaf) {
            return null;
        }
        usage.addReferences(slots.length, objects == null ? 1 : 0);
        return child;
    }

    /** Records that a leaf has moved to another address. */
    void moved(int hash, long from, long to) {
        slots[indexOf(entry(hash, from), null)] = entry(hash, to);
    }

    /** Frees the cells of all leaves. The page is unusable afterward. */
    void freeLeaves(LeafStore leaves) {
        for (int index = 0; index < slots.length; index++) {
            if (slot(index, leaves) instanceof PackedLeaf leaf) {
                // The slot stays occupied, because the leaves that this loop moves must still be found.
                slots[index] = entry(hash(slots[index]), OBJECT);
                leaves.free(leaf);
            }
        }
    }

    private void insert(long entry, @Nullable Znode object) {
        int mask = slots.length - 1;
        int index = hash(entry) & mask;
        while (slots[index] != FREE) {
            index = (index + 1) & mask;
        }
        set(index, entry, object);
        size++;
        listIndex = CHANGED;
    }

    private void set(int index, long entry, @Nullable Znode object) {
        slots[index] = entry;
        if (objects == null && object != null) {
            objects = new Znode[slots.length];
        }
        if (objects != null) {
            objects[index] = object;
        }
    }

    /** Removes a child, which must be present, and shifts later entries back to close the gap. */
    void remove(Znode child, int hash) {
        int mask = slots.length - 1;
        int gap = indexOf(entry(hash, child), child);
        for (int index = (gap + 1) & mask; slots[index] != FREE; index = (index + 1) & mask) {
            // Move the entry into the gap if its probe sequence starts at or before the gap.
            int home = hash(slots[index]) & mask;
            if (((index - home) & mask) >= ((index - gap) & mask)) {
                set(gap, slots[index], object(index));
                gap = index;
            }
        }
        set(gap, FREE, null);
        size--;
        listIndex = CHANGED;
    }

    /** Doubles the number of slots. */
    void grow(HeapUsage usage) {
        resize(slots() * 2, usage);
    }

    /** Halves the number of slots repeatedly, while less than an eighth of them are in use. */
    void shrink(HeapUsage usage) {
        int slotCount = slots();
        while (slotCount > FIRST_SLOTS && size < slotCount >>> 3) {
            slotCount >>>= 1;
        }
        if (slotCount < slots()) {
            resize(slotCount, usage);
        }
    }

    private void resize(int slotCount, HeapUsage usage) {
        ChildPage resized = new ChildPage(depth, slotCount);
        moveTo(resized, resized, usage);
        slots = resized.slots;
        objects = resized.objects;
        listIndex = CHANGED;
        count(usage, 1);
    }

    /** Places the children in other pages by the next bit of their hashes, and subtracts the heap of this page. */
    private void moveTo(ChildPage low, ChildPage high, HeapUsage usage) {
        for (int index = 0; index < slots.length; index++) {
            long entry = slots[index];
            if (entry != FREE) {
                // The hash is in the leading bits, so the shift moves its next bit to the sign.
                (entry << depth < 0 ? high : low).insert(entry, object(index));
            }
        }
        count(usage, -1);
    }

    /**
     * Distributes the children over two new pages by the next bit of their hashes.
     *
     * @return the page for bit 0 and the page for bit 1, each with as many slots as this page
     */
    ChildPage[] split(HeapUsage usage) {
        ChildPage[] halves = {new ChildPage(depth + 1, slots()), new ChildPage(depth + 1, slots())};
        moveTo(halves[0], halves[1], usage);
        halves[0].count(usage, 1);
        halves[1].count(usage, 1);
        return halves;
    }

    /** Returns a page that holds the children of this page and of its sibling; the inverse of a split. */
    ChildPage mergedWith(ChildPage other, HeapUsage usage) {
        ChildPage merged = new ChildPage(depth - 1, SLOTS_MAX);
        moveTo(merged, merged, usage);
        other.moveTo(merged, merged, usage);
        merged.count(usage, 1);
        return merged;
    }
}
