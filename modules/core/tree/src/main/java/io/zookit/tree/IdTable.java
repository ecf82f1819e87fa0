package io.zookit.tree;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Gives objects small positive ids, by which bytes can refer to them. Released ids are reused. The table grows in
 * segments, so it never copies the references.
 */
final class IdTable<T> {
    private static final int SEGMENT_BITS = 10;
    private static final int SEGMENT_MASK = (1 << SEGMENT_BITS) - 1;

    private @Nullable Object[][] segments = {new Object[SEGMENT_MASK + 1]};
    private int highestId;
    private int[] released = new int[1];
    private int releasedCount;

    /** Returns the number of objects. No id exceeds the largest size that the table has had. */
    int size() {
        return highestId - releasedCount;
    }

    /** Adds an object and returns its id. */
    int add(T value) {
        int id = releasedCount > 0 ? released[--releasedCount] : ++highestId;
        if (id >>> SEGMENT_BITS == segments.length) {
            segments = Arrays.copyOf(segments, segments.length + 1);
            segments[id >>> SEGMENT_BITS] = new Object[SEGMENT_MASK + 1];
        }
        segments[id >>> SEGMENT_BITS][id & SEGMENT_MASK] = value;
        return id;
    }

    @SuppressWarnings("unchecked")
    T get(int id) {
        return (T) Objects.requireNonNull(segments[id >>> SEGMENT_BITS][id & SEGMENT_MASK], "released id");
    }

    void release(int id) {
        segments[id >>> SEGMENT_BITS][id & SEGMENT_MASK] = null;
        if (releasedCount == released.length) {
            released = Arrays.copyOf(released, 2 * releasedCount);
        }
        released[releasedCount++] = id;
    }
}
