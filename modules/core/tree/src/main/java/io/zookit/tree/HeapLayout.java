package io.zookit.tree;

/**
 * The properties of a JVM that determine how much memory a data tree uses.
 *
 * @param compressedReferences whether a reference takes four bytes instead of eight
 * @param regionBytes the size of the garbage collector's regions, or 0 if the heap is contiguous. Only an object that
 *     starts a region may extend beyond it, so large values leave part of a region unused.
 */
public record HeapLayout(boolean compressedReferences, long regionBytes) {
    /** A contiguous heap with compressed references, in which a tree takes the least memory. */
    public static final HeapLayout COMPACT = new HeapLayout(true, 0);
}
