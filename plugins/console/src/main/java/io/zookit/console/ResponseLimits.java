package io.zookit.console;

/** The limits that keep the memory of a console request independent of the size of the tree. */
final class ResponseLimits {
    /** The characters of names and paths in one response. */
    static final int PAGE_CHARS = 1 << 20;
    /** The characters of one name or path in a list that exceeds {@link #PAGE_CHARS}. */
    static final int NAME_CHARS = 2_048;
    /** The limit for the server responses of one batch, for all cached lists of children, and for all paused searches. */
    static final long BUFFER_BYTES = Math.max(2 << 20, Runtime.getRuntime().maxMemory() / 16);

    private ResponseLimits() {}

    /** Truncates text to {@link #NAME_CHARS}, and appends its real length if it was longer. */
    static String abbreviate(String text) {
        return text.length() <= NAME_CHARS
                ? text
                : text.substring(0, NAME_CHARS) + "… (" + text.length() + " characters)";
    }
}
