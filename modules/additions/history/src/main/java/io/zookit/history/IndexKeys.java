package io.zookit.history;

import java.util.HexFormat;

/**
 * Defines the keys in the index of one transaction log file (segment). The table below lists the keys in sort order.
 * Numbers are fixed-width hexadecimal.
 *
 * <pre>
 * p BATCH PATH \0 CHUNK   the positions and zxids of the records that change PATH, as differences in variable-length encoding
 * r NUMBER                a run of consecutive zxids: first, last, previous
 * s                       the summary: fingerprint, number of batches, earliest and latest time, time of the last record
 * </pre>
 *
 * <p>Path keys are grouped into batches. A batch covers as many consecutive log records as can be sorted in memory, so
 * a segment of any size is indexed without an external merge sort.
 */
final class IndexKeys {
    /** The version of the index layout. An index of another version is rebuilt. */
    static final String VERSION = "2 ";

    static final String RUN = "r";
    static final String SUMMARY = "s";

    /** The placeholder path for a closeSession that does not list its ephemeral znodes. */
    static final String UNLISTED = "?";

    static final char PATH_END = '\0';

    /**
     * The maximum number of path characters in a key. Longer paths with the same prefix share a key, which is harmless
     * because the records are filtered by path after decoding.
     */
    private static final int PATH_CHARS_MAX = 200;

    private IndexKeys() {}

    static String shortened(String path) {
        return path.length() <= PATH_CHARS_MAX ? path : path.substring(0, PATH_CHARS_MAX);
    }

    static String path(int batch, String path) {
        return "p" + number(batch) + shortened(path);
    }

    static String number(int number) {
        return HexFormat.of().toHexDigits(number);
    }
}
