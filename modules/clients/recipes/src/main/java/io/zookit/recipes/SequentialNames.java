package io.zookit.recipes;

import io.zookit.client.Children;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/** Parses and orders the names of sequential znodes. */
final class SequentialNames {
    private static final int DIGITS = 10;
    /**
     * Matches the suffixes of an overflowed counter: the largest int, then negative numbers. In the names that recipes
     * create, a dash or an underscore precedes the suffix.
     */
    private static final Pattern OVERFLOW = Pattern.compile("(2147483647|[-_]-[0-9]{9,10})$");

    private SequentialNames() {}

    /** Returns the sequence number at the end of a name or path, or -1 if it has none. */
    static long number(String name) {
        long number = name.length() < DIGITS ? -1 : 0;
        for (int i = name.length() - DIGITS; number >= 0 && i < name.length(); i++) {
            int digit = name.charAt(i) - '0';
            number = digit >= 0 && digit <= 9 ? 10 * number + digit : -1;
        }
        return number;
    }

    /** Returns whether the parent's counter had run out when the znode was created, so that its number does not reflect the order of creation. */
    static boolean hasOverflowed(String name) {
        return OVERFLOW.matcher(name).find();
    }

    /** Returns the children that have a sequence number, lowest first. */
    static List<String> sorted(Children children) {
        return children.names().stream()
                .filter(name -> number(name) >= 0)
                .sorted(Comparator.comparingLong(SequentialNames::number))
                .toList();
    }
}
