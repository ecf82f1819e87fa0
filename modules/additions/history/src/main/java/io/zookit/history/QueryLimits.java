package io.zookit.history;

/**
 * The resource limits of a history query.
 *
 * @param heapBytesMax the memory for the znodes that the query holds
 * @param remedy the advice to show if the query exceeds the memory limit, as a full sentence
 * @param checkpoint called regularly; it ends the query by throwing an exception
 */
public record QueryLimits(long heapBytesMax, String remedy, Runnable checkpoint) {}
