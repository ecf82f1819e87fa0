package io.zookit.model;

/**
 * Computes a znode's sequence counter, which numbers its sequential children. Clients cannot read the counter, so this
 * class derives it from the znode's stat and the names of its children.
 */
public final class SequenceNumbers {
    /** The amount that a restore adds to a saved counter or data version by default, so that the values issued since do not repeat. */
    public static final int RESTORE_MARGIN = 1_000_000;

    private static final int DIGITS = 10;
    private static final int FIRST_WITHOUT_PADDING = 1_000_000_000;
    private static final int LAG_MAX = 1_000_000;

    private SequenceNumbers() {}

    /**
     * Returns the number that the next sequential child gets. The counter advances only on creation, while the cversion that clients see also
     * counts deletions and may have overflowed.
     */
    public static int counter(Stat stat) {
        return (stat.cversion() + stat.numChildren()) >>> 1;
    }

    /**
     * Returns the sequence number in a child's name plus one, which is a lower bound for the parent's counter. Returns
     * 0 if the name has no sequence number.
     *
     * <p>A suffix of exactly ten digits with a leading zero is always a sequence number. Other digits may be a
     * timestamp or an id, and are treated as a sequence number only if their value is less than a million above the
     * known counter.
     *
     * @param name the name or path of the child
     * @param counter the parent's counter as far as it is known; it may be too low
     */
    public static int counterAbove(String name, int counter) {
        int start = name.length() - DIGITS;
        if (start < 0) {
            return 0;
        }
        long number = 0;
        for (int i = start; i < name.length(); i++) {
            if (!isDigit(name.charAt(i))) {
                return 0;
            }
            number = number * 10 + (name.charAt(i) - '0');
        }
        boolean padded = number < FIRST_WITHOUT_PADDING && (start == 0 || !isDigit(name.charAt(start - 1)));
        return number < Integer.MAX_VALUE && (padded || number - counter < LAG_MAX) ? (int) number + 1 : 0;
    }

    /** Adds a margin to a saved counter or data version. A value that is still 0, has overflowed or would overflow is kept. */
    public static int withMargin(int saved, int margin) {
        return saved > 0 && saved <= Integer.MAX_VALUE - margin ? saved + margin : saved;
    }

    private static boolean isDigit(char character) {
        return character >= '0' && character <= '9';
    }
}
