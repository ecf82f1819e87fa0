package io.zookit.tree;

import io.zookit.model.ZnodePath;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.SortedMap;
import java.util.StringTokenizer;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The values in one of a quota's two znodes: either the limits or the usage. The text form is {@code count=4,bytes=5},
 * optionally followed by further values, such as {@code =;byteHardLimit=9;countHardLimit=9}. A missing value is -1.
 *
 * @param count the number of znodes
 * @param bytes the number of data bytes
 * @param others further values by name
 */
public record QuotaValues(long count, long bytes, SortedMap<String, Long> others) {
    /** The name of the child of a quota's znode that holds the limits. */
    public static final String LIMITS = "zookeeper_limits";
    /** The name of the child of a quota's znode that holds the usage. */
    public static final String USED = "zookeeper_stats";
    /** The value of a number that is not set. */
    public static final long NONE = -1;

    /** The maximum length of the text form. The four values that ZooKeeper defines take at most 130 bytes. */
    private static final int TEXT_BYTES_MAX = 512;

    private static final String COUNT = "count";
    private static final String BYTES = "bytes";
    private static final String COUNT_HARD_LIMIT = "countHardLimit";
    private static final String BYTE_HARD_LIMIT = "byteHardLimit";

    /** Copies the map. */
    public QuotaValues {
        others = Collections.unmodifiableSortedMap(new TreeMap<>(others));
    }

    /** Returns an instance with only a znode count and a byte count. */
    public static QuotaValues of(long count, long bytes) {
        return new QuotaValues(count, bytes, Collections.emptySortedMap());
    }

    /**
     * Parses the data of a quota znode. Older servers allowed arbitrary data in such a znode, so a malformed number is
     * treated as missing. The data is parsed for every write below the quota, so pairs that end after
     * {@link #TEXT_BYTES_MAX} bytes are ignored.
     */
    static QuotaValues of(PendingZnode node) {
        if (node.dataLength() <= 0) {
            return of(NONE, NONE);
        }
        boolean tooLong = node.dataLength() > TEXT_BYTES_MAX;
        int length = tooLong ? TEXT_BYTES_MAX : node.dataLength();
        String text = new String(node.content(), node.dataOffset(), length, StandardCharsets.UTF_8);
        return parse(tooLong ? text.substring(0, Math.max(text.lastIndexOf(','), text.lastIndexOf(';')) + 1) : text);
    }

    /**
     * Parses the text form.
     *
     * @param text {@code name=number} pairs, separated by commas or semicolons
     */
    public static QuotaValues parse(String text) {
        SortedMap<String, Long> numbers = new TreeMap<>();
        StringTokenizer parts = new StringTokenizer(text, ",;");
        while (parts.hasMoreTokens()) {
            String part = parts.nextToken();
            int equals = part.indexOf('=');
            if (equals > 0) {
                int end = part.indexOf('=', equals + 1);
                numbers.put(
                        part.substring(0, equals), toLong(part.substring(equals + 1, end < 0 ? part.length() : end)));
            }
        }
        Long count = numbers.remove(COUNT);
        Long bytes = numbers.remove(BYTES);
        return new QuotaValues(count == null ? NONE : count, bytes == null ? NONE : bytes, numbers);
    }

    /**
     * Returns whether a client may store data at a path. The limits and usage znodes of a quota need well-formed
     * numbers, as in ZooKeeper 3.9.7, and the root cannot have a quota. Any other path may have any data.
     */
    public static boolean allows(String path, byte @Nullable [] data) {
        if (!path.startsWith(ZnodePath.QUOTA + "/") || !(path.endsWith("/" + LIMITS) || path.endsWith("/" + USED))) {
            return true;
        }
        if (ZnodePath.parent(path).equals(ZnodePath.QUOTA) || data == null || data.length > TEXT_BYTES_MAX) {
            return false;
        }
        return data.length == 0
                || Arrays.stream(new String(data, StandardCharsets.UTF_8).split("[,;]+"))
                        .allMatch(QuotaValues::isPair);
    }

    /** Accepts {@code name=number}. Text after a second equals sign is ignored, as it is when parsing. */
    private static boolean isPair(String part) {
        String[] fields = part.split("=", -1);
        if (fields.length < 2 || fields[0].isEmpty()) {
            return false;
        }
        try {
            Long.parseLong(fields[1]);
            return true;
        } catch (NumberFormatException malformed) {
            return false;
        }
    }

    /** Returns {@link #NONE} for a malformed number. */
    private static long toLong(String digits) {
        try {
            return Long.parseLong(digits);
        } catch (NumberFormatException unreadable) {
            return NONE;
        }
    }

    /** Returns the znode count above which writes fail, or -1 if there is no such limit. */
    public long countHardLimit() {
        return others.getOrDefault(COUNT_HARD_LIMIT, NONE);
    }

    /** Returns the byte count above which writes fail, or -1 if there is no such limit. */
    public long byteHardLimit() {
        return others.getOrDefault(BYTE_HARD_LIMIT, NONE);
    }

    /** Returns a copy with new soft and hard limits, keeping all other values. */
    public QuotaValues withLimits(long otherCount, long otherBytes, long otherCountHard, long otherBytesHard) {
        SortedMap<String, Long> changed = new TreeMap<>(others);
        changed.put(COUNT_HARD_LIMIT, otherCountHard);
        changed.put(BYTE_HARD_LIMIT, otherBytesHard);
        return new QuotaValues(otherCount, otherBytes, changed);
    }

    QuotaValues plus(long countAdded, long bytesAdded) {
        return new QuotaValues(count + countAdded, bytes + bytesAdded, others);
    }

    /**
     * Returns the stored text form. If there are further values, an equals sign separates them from the count and bytes
     * values, because the oldest parsers understand only those two values.
     */
    public String text() {
        StringBuilder text = new StringBuilder()
                .append(COUNT)
                .append('=')
                .append(count)
                .append(',')
                .append(BYTES)
                .append('=')
                .append(bytes);
        if (!others.isEmpty()) {
            text.append('=');
            others.forEach(
                    (name, number) -> text.append(';').append(name).append('=').append(number));
        }
        return text.toString();
    }
}
