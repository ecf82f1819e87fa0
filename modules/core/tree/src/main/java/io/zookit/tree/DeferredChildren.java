package io.zookit.tree;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Loaded children of a large directory that are not in its {@link ChildTable} yet. A snapshot lists children in an order
 * unrelated to this process's hashes. Adding them one by one would miss the CPU caches for each child, and would make the
 * garbage collector rescan a part of an old page each time. They are therefore collected and added in hash order.
 */
final class DeferredChildren {
    private static final int FIRST_CAPACITY = 16;

    /**
     * The base-2 logarithm of the approximate size of the groups into which children are sorted. A group is smaller
     * than the capacity of a page.
     */
    private static final int GROUP_SIZE_BITS = 7;

    final String parentPath;

    private final Znode parent;
    private Znode[] nodes = new Znode[FIRST_CAPACITY];
    private int[] hashes = new int[FIRST_CAPACITY];
    private int size;
    private int linked;
    private long nameBytes;

    DeferredChildren(Znode parent, String parentPath) {
        this.parent = parent;
        this.parentPath = parentPath;
    }

    /** Collects a child, given the hash of its name. */
    void add(Znode child, int hash) {
        if (size == nodes.length) {
            nodes = Arrays.copyOf(nodes, 2 * size);
            hashes = Arrays.copyOf(hashes, 2 * size);
        }
        nodes[size] = child;
        hashes[size++] = hash;
        nameBytes += child.nameLength();
    }

    /**
     * Adds the next children to their parent. No further child may be collected afterward.
     *
     * @return a child whose name was already taken, or {@code null} if there is none
     */
    @Nullable
    Znode link(ZnodeStore znodes, int countMax) {
        int from = linked;
        if (from == 0) {
            sort();
        }
        linked += Math.min(countMax, size - from);
        return znodes.linkAll(parent, nodes, hashes, from, linked, from == 0 ? nameBytes : 0);
    }

    /** Returns whether all children have been added to their parent. */
    boolean isLinked() {
        return linked == size;
    }

    /** Sorts by the leading bits of the hashes with a counting sort, and trims the arrays. */
    private void sort() {
        int bits = Math.max(0, Integer.SIZE - Integer.numberOfLeadingZeros(size) - GROUP_SIZE_BITS);
        int shift = NameHash.BITS - bits;
        int[] starts = new int[(1 << bits) + 1];
        for (int index = 0; index < size; index++) {
            starts[(hashes[index] >>> shift) + 1]++;
        }
        for (int group = 1; group < starts.length; group++) {
            starts[group] += starts[group - 1];
        }
        // Write only primitives in random order, and copy the references sequentially afterward. Each random reference
        // store into a large array would make the garbage collector scan another card.
        int[] sources = new int[size];
        int[] sortedHashes = new int[size];
        for (int index = 0; index < size; index++) {
            int target = starts[hashes[index] >>> shift]++;
            sources[target] = index;
            sortedHashes[target] = hashes[index];
        }
        Znode[] sortedNodes = new Znode[size];
        for (int index = 0; index < size; index++) {
            sortedNodes[index] = nodes[sources[index]];
        }
        nodes = sortedNodes;
        hashes = sortedHashes;
    }
}
