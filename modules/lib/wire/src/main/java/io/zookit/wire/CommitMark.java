package io.zookit.wire;

import java.util.Optional;

/**
 * The content of {@link StoredValue#COMMITTED}, stored as two hexadecimal numbers.
 *
 * @param floor the highest zxid that is committed and durable on this member
 * @param origin identifies the history, or 0 if it is unknown
 */
public record CommitMark(long floor, long origin) {
    /** The mark of a member without a history. */
    public static final CommitMark NONE = new CommitMark(0, 0);

    private static final int HEX = 16;

    /** Returns empty if the text is malformed. */
    public static Optional<CommitMark> parse(String text) {
        if (!text.matches("[0-9a-f]{1,16} [0-9a-f]{1,16}")) {
            return Optional.empty();
        }
        String[] numbers = text.split(" ", -1);
        return Optional.of(
                new CommitMark(Long.parseUnsignedLong(numbers[0], HEX), Long.parseUnsignedLong(numbers[1], HEX)));
    }

    /** Returns the stored form. */
    public String text() {
        return Long.toHexString(floor) + " " + Long.toHexString(origin);
    }
}
