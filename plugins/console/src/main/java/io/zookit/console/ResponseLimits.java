package io.zookit.console;

import io.zookit.spi.MemoryBudget;

/** The limits that keep the memory of a console request independent of the size of the tree. */
final class ResponseLimits {
    /** The maximum total length of the names and paths in one response. */
    static final int PAGE_CHARS = 1 << 20;
    /** The length to which each name or path is truncated in a list that exceeds {@link #PAGE_CHARS}. */
    static final int NAME_CHARS = 2_048;
    /**
     * The memory limit that applies separately to the server responses of one batch, to all cached child lists, and to
     * all paused searches.
     */
    static final long BUFFER_BYTES = Math.max(2 << 20, MemoryBudget.ofThisJvm().managementBufferBytes());

    /** The memory limit for the names that a traversal has yet to visit. */
    static final long NAMES_BYTES = 2 * BUFFER_BYTES;

    private ResponseLimits() {}

    /** Truncates text to {@link #NAME_CHARS}, and appends its real length if it was longer. */
    static String abbreviate(String text) {
        return text.length() <= NAME_CHARS
                ? text
                : text.substring(0, NAME_CHARS) + "… (" + text.length() + " characters)";
    }
}
