package io.zookit.pipeline.limits;

import io.zookit.tree.HeapLayout;

/**
 * The memory limits that are derived from the size of this server's Java heap.
 *
 * @param heapBytes the maximum heap size in bytes, or 0 if no limit depends on it
 * @param compressedReferences whether the JVM uses compressed object references; used to estimate the size of the data
 * @param regionBytes the region size of the garbage collector, or 0 if it has no regions; used for the same estimate
 * @param dataBytes the maximum memory for znodes and sessions, or 0 for no limit ({@code limits.dataBytes})
 * @param scalesResponses whether the memory limit for responses that clients have not yet read shrinks as the heap
 *     fills; {@code false} if that limit is configured explicitly
 */
public record HeapSettings(
        long heapBytes, boolean compressedReferences, long regionBytes, long dataBytes, boolean scalesResponses) {
    /** No limits. */
    public static final HeapSettings NONE = new HeapSettings(0, true, 0, 0, false);

    /** Returns the layout of the heap. */
    public HeapLayout layout() {
        return new HeapLayout(compressedReferences, regionBytes);
    }
}
