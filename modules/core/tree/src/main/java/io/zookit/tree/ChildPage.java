package io.zookit.tree;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One page of a {@code ChildTable}: the children whose hashes share a prefix. It is an open-addressing hash table that
 * stores the hashes in a parallel array, so a failed lookup does not have to read the znodes, and neither does moving
 * entries.
 */
final class ChildPage {
    /** The value of {@link #listIndex} for a page that is new or has changed. */
    static final int CHANGED = -1;

    private static final int FIRST_SLOTS = 2;

    /** A full page of this many slots is split instead of enlarged. */
    private static final int SLOTS_MAX = 512;

    /** Set in every stored hash, so that an occupied slot is never 0. */
    private static final int TAKEN = 1 << NameHash.BITS;

    /** The number of leading bits that all hashes in this page share. */
    final int depth;

    /** The index of this page in the list that {@link ChildListCache} built last, or {@link #CHANGED}. */
    int listIndex = CHANGED;

    private int[] hashes;
    private @Nullable Znode[] nodes;
    private int size;

    private ChildPage(int depth, int slots) {
        this.depth = depth;
        hashes = new int[slots];
        nodes = new Znode[slots];
    }

    /** Returns the initial page of a table. */
    static ChildPage first() {
        return new ChildPage(0, FIRST_SLOTS);
    }

    int size() {
        return size;
    }

    int slots() {
        return nodes.length;
    }

    /** Returns the child in a slot, or {@code null} if the slot is free. */
    @Nullable
    Znode slot(int index) {
        return nodes[index];
    }

    /** Passes each child to a consumer, in slot order. */
    void forEach(Consumer<Znode> consumer) {
        for (Znode child : nodes) {
            if (child != null) {
                consumer.accept(child);
            }
        }
    }

    /** Finds the child whose name is the characters {@code from} to {@code to} of a path, given the name's hash. */
    @Nullable
    Znode find(String path, int from, int to, int hash) {
        int[] taken = hashes;
        int mask = taken.length - 1;
        int wanted = hash | TAKEN;
        for (int index = hash & mask; taken[index] != 0; index = (index + 1) & mask) {
            if (taken[index] == wanted) {
                Znode child = nodes[index];
                if (child != null && child.isNamed(path, from, to)) {
                    return child;
                }
            }
        }
        return null;
    }

    /** Returns whether a child has the same name as a znode. Reads the znodes only if their hashes are equal. */
    boolean containsNameOf(Znode node, int hash) {
        int mask = hashes.length - 1;
        for (int index = hash & mask; hashes[index] != 0; index = (index + 1) & mask) {
            if (hashes[index] == (hash | TAKEN)) {
                Znode child = nodes[index];
                if (child != null && child.name().equals(node.name())) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns whether one more child fits. The maximum load factor is three quarters. */
    boolean hasRoom() {
        return size < slots() - (slots() >>> 2) - (slots() == FIRST_SLOTS ? 1 : 0);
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
    void add(Znode child, int hash) {
        place(child, hash | TAKEN);
    }

    private void place(Znode child, int taken) {
        int mask = hashes.length - 1;
        int index = taken & mask;
        while (hashes[index] != 0) {
            index = (index + 1) & mask;
        }
        hashes[index] = taken;
        nodes[index] = child;
        size++;
        listIndex = CHANGED;
    }

    /** Removes a child, which must be present, and shifts later entries back to close the gap. */
    void remove(Znode child, int hash) {
        int mask = hashes.length - 1;
        int gap = hash & mask;
        while (nodes[gap] != child) {
            if (hashes[gap] == 0) {
                throw new IllegalStateException("the child " + child.name() + " is not in its page");
            }
            gap = (gap + 1) & mask;
        }
        for (int index = (gap + 1) & mask; hashes[index] != 0; index = (index + 1) & mask) {
            // Move the entry into the gap if its probe sequence starts at or before the gap.
            int home = hashes[index] & mask;
            if (((index - home) & mask) >= ((index - gap) & mask)) {
                hashes[gap] = hashes[index];
                nodes[gap] = nodes[index];
                gap = index;
            }
        }
        hashes[gap] = 0;
        nodes[gap] = null;
        size--;
        listIndex = CHANGED;
    }

    /** Doubles the number of slots. */
    void grow() {
        moveTo(slots() * 2);
    }

    /** Halves the number of slots repeatedly, while less than an eighth of them are in use. */
    void shrink() {
        int slots = slots();
        while (slots > FIRST_SLOTS && size < slots >>> 3) {
            slots >>>= 1;
        }
        if (slots < slots()) {
            moveTo(slots);
        }
    }

    private void moveTo(int slots) {
        int[] formerHashes = hashes;
        @Nullable Znode[] formerNodes = nodes;
        hashes = new int[slots];
        nodes = new Znode[slots];
        size = 0;
        placeAll(formerHashes, formerNodes);
    }

    private void placeAll(int[] otherHashes, @Nullable Znode[] otherNodes) {
        for (int index = 0; index < otherHashes.length; index++) {
            Znode child = otherNodes[index];
            if (child != null) {
                place(child, otherHashes[index]);
            }
        }
    }

    /**
     * Distributes the children over two new pages by the next bit of their hashes.
     *
     * @return the page for bit 0 and the page for bit 1, each with as many slots as this page
     */
    ChildPage[] split() {
        ChildPage[] halves = {new ChildPage(depth + 1, slots()), new ChildPage(depth + 1, slots())};
        for (int index = 0; index < hashes.length; index++) {
            Znode child = nodes[index];
            if (child != null) {
                halves[(hashes[index] >>> (NameHash.BITS - 1 - depth)) & 1].place(child, hashes[index]);
            }
        }
        return halves;
    }

    /** Returns a page that holds the children of this page and of its sibling; the inverse of a split. */
    ChildPage mergedWith(ChildPage other) {
        ChildPage merged = new ChildPage(depth - 1, SLOTS_MAX);
        merged.placeAll(hashes, nodes);
        merged.placeAll(other.hashes, other.nodes);
        return merged;
    }
}
