package io.zookit.watch;

import org.jspecify.annotations.Nullable;

/**
 * An identity hash set with open addressing. It takes about 8 bytes per element, and adds and removes in constant time.
 * Its order depends only on the hashes and the sequence of operations. Iteration is by slot index and does not
 * allocate.
 *
 * @param <E> the element type
 */
final class OpenHashSet<E extends Hashed> {
    private static final int SLOTS_MIN = 4;
    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    private @Nullable Hashed[] slots = new Hashed[SLOTS_MIN];
    private int size;

    /**
     * Selects the order of the hashes, and changes with each resize. If two sets had the same order, filling or
     * emptying one in the order of the other would crowd its elements into one long probe run.
     */
    private int seed;

    int size() {
        return size;
    }

    /** Returns the number of slots to iterate over: at most eight per element, or the minimum table size. */
    int slotCount() {
        return slots.length;
    }

    /** Returns the element in a slot, or {@code null} if the slot is empty. */
    @SuppressWarnings("unchecked")
    @Nullable
    E at(int slot) {
        return (E) slots[slot];
    }

    /** Returns the first slot to probe for a hash. */
    int firstSlot(int hash) {
        return mix(hash) >>> (Integer.numberOfLeadingZeros(slots.length) + 1);
    }

    private int mix(int hash) {
        long mixed = (((long) seed << Integer.SIZE) ^ hash) * MULTIPLIER;
        return (int) (((mixed ^ (mixed >>> Integer.SIZE)) * MULTIPLIER) >>> Integer.SIZE);
    }

    /** Returns the next slot to probe. An empty slot ends the search. */
    int nextSlot(int slot) {
        return (slot + 1) & (slots.length - 1);
    }

    boolean contains(E element) {
        return slots[slotOf(element)] != null;
    }

    /** Adds an element. Returns false if it was already present. */
    boolean add(E element) {
        int slot = slotOf(element);
        if (slots[slot] != null) {
            return false;
        }
        slots[slot] = element;
        size++;
        if (size * 3L > slots.length * 2L) {
            resize(slots.length * 2, element);
        }
        return true;
    }

    /** Removes an element. Returns false if it was absent. */
    boolean remove(E element) {
        int slot = slotOf(element);
        if (slots[slot] == null) {
            return false;
        }
        closeGap(slot);
        size--;
        if (size * 8L < slots.length && slots.length > SLOTS_MIN) {
            resize(slots.length / 2, element);
        }
        return true;
    }

    private int slotOf(Hashed element) {
        int slot = firstSlot(element.hash);
        while (slots[slot] != null && slots[slot] != element) {
            slot = nextSlot(slot);
        }
        return slot;
    }

    /** Shifts later elements of the same probe run into the gap, so that no search stops early at the freed slot. */
    private void closeGap(int gap) {
        int mask = slots.length - 1;
        for (int slot = nextSlot(gap); ; slot = nextSlot(slot)) {
            Hashed candidate = slots[slot];
            if (candidate == null) {
                slots[gap] = null;
                return;
            }
            int distanceFromHome = (slot - firstSlot(candidate.hash)) & mask;
            if (distanceFromHome >= ((slot - gap) & mask)) {
                slots[gap] = candidate;
                gap = slot;
            }
        }
    }

    /**
     * Moves the elements to a new table, with a new seed. The element that causes the resize makes the seeds of different sets differ, without a
     * source of randomness.
     */
    private void resize(int slotCount, Hashed cause) {
        seed = mix(cause.hash + slotCount);
        @Nullable Hashed[] old = slots;
        slots = new Hashed[slotCount];
        for (Hashed element : old) {
            if (element != null) {
                slots[slotOf(element)] = element;
            }
        }
    }
}
