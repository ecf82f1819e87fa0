package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.tree.DataTree;
import io.zookit.tree.HeapLayout;

/**
 * Limits the work that protocol extensions may do for one request. Work is counted in units: one for each znode lookup,
 * each listed child, and each 64 bytes of paths, names or data. The first listing of children is not counted, because a
 * standard getChildren request can do the same work. Not thread-safe.
 */
final class ExtensionWork {

    static final long UNITS_MAX = 1_000_000;

    private static final int BYTES_PER_UNIT = 64;

    /** Long paths count up to this multiple of the tree's heap. Below a long name, they can be far larger than that. */
    private static final int PATH_EXPANSION_MAX = 4;

    private static final int DECODED_NAME_BYTES_MAX = 8 << 20;

    private long unitsLeft = UNITS_MAX;
    private boolean listed;

    /**
     * Returns the limit for a read. It suffices to visit the whole tree once, because a client without the extension
     * could read the same znodes with separate requests. A visit lists a znode and looks it up at most three times.
     */
    static ExtensionWork forRead(DataTree tree) {
        ExtensionWork work = new ExtensionWork();
        long bytes = Math.min(tree.approximateDataBytes(), PATH_EXPANSION_MAX * tree.heapBytes(HeapLayout.COMPACT));
        work.unitsLeft = Math.max(UNITS_MAX, 4 * (tree.nodeCount() + bytes / BYTES_PER_UNIT));
        return work;
    }

    /** Thrown to abort a request that has exceeded the work limit. */
    static final class Exceeded extends RuntimeException {

        private static final long serialVersionUID = 1L;

        Exceeded() {
            super(null, null, false, false);
        }
    }

    void spend(long items, long bytes) {
        unitsLeft -= items + bytes / BYTES_PER_UNIT;
        if (unitsLeft < 0) {
            throw new Exceeded();
        }
    }

    /** Checks the size of a list of names that is about to be copied as a whole. */
    void checkNameBytes(long nameBytes) {
        if (nameBytes > DECODED_NAME_BYTES_MAX) {
            throw new Exceeded();
        }
    }

    void list(long names, long bytes) {
        if (listed) {
            spend(names, bytes);
        }
        listed = true;
    }

    /** Reports a request that has exceeded the limit, and returns its error code. */
    static ErrorCode refuse(RequestLimits limits, long sessionId) {
        limits.listener()
                .exceeded(
                        Limit.EXTENSION_WORK,
                        () -> "Extended request too expensive: session 0x" + Long.toHexString(sessionId)
                                + " would visit more than " + UNITS_MAX + " znodes, or copy too much data; refused");
        return ErrorCode.BAD_ARGUMENTS;
    }

    /** Returns the length of a string in UTF-8, or slightly more. */
    static long encodedLength(String text) {
        long bytes = text.length();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            bytes += c < 0x80 ? 0 : c < 0x800 ? 1 : 2;
        }
        return bytes;
    }
}
