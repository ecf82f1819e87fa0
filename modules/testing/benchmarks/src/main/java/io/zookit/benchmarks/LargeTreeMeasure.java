package io.zookit.benchmarks;

import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The measurements of the {@link LargeTreeTrial}, in the order in which a round takes them. */
enum LargeTreeMeasure {
    RESTART,
    FOLLOWER,
    SNAPSHOT,
    STALL,
    HEAP,
    CRASH;

    /** The default selection. The heap hardly varies, and a full collection of a large tree is slow. */
    static final String STANDARD = "restart,follower,snapshot,stall,heap:1,crash";

    private static final Pattern FORM =
            Pattern.compile("(restart|follower|snapshot|stall|heap|crash)(?::([1-9]\\d{0,3}))?");

    /**
     * Parses a comma-separated list of {@code name[:rounds]}, and returns the rounds of each selected measure.
     *
     * @throws IllegalArgumentException if an element has another format
     */
    static Map<LargeTreeMeasure, Integer> parseAll(String list, int defaultRounds) {
        Map<LargeTreeMeasure, Integer> rounds = new EnumMap<>(LargeTreeMeasure.class);
        for (String element : list.split(",", -1)) {
            Matcher matcher = FORM.matcher(element);
            if (!matcher.matches()) {
                throw new IllegalArgumentException(
                        "'%s' is not a measure of --large; select from %s".formatted(element, STANDARD));
            }
            rounds.put(
                    valueOf(matcher.group(1).toUpperCase(Locale.ROOT)),
                    matcher.group(2) == null ? defaultRounds : Integer.parseInt(matcher.group(2)));
        }
        return rounds;
    }
}
