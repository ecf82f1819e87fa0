package io.zookit.pipeline.limits;

import io.zookit.pipeline.memory.HeapSettings;

/**
 * The limits on the memory that requests can make the server allocate. Unless stated otherwise, a value of 0 disables
 * a limit.
 *
 * @param watchBytesPerConnection the memory for the watches of one connection, or -1 for the default
 * @param watchBytes the memory for the watches of all connections, or -1 for what is left of the pool
 * @param multiReadOps the number of reads in one multiRead
 * @param multiReadBytes the size of the data and child names that one multiRead returns
 * @param childLists the number of cached getChildren responses; 0 disables the cache
 * @param childListBytes the memory for those responses; 0 disables the cache
 * @param heap the heap and the part of it that data may take
 */
public record SizeLimits(
        long watchBytesPerConnection,
        long watchBytes,
        int multiReadOps,
        long multiReadBytes,
        int childLists,
        long childListBytes,
        HeapSettings heap) {
    /** No limits. */
    public static final SizeLimits NONE =
            new SizeLimits(0, 0, 0, 0, Integer.MAX_VALUE, Long.MAX_VALUE, HeapSettings.NONE);
}
