package io.zookit.config;

import io.zookit.config.keys.ValueText;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A rate limit in the configuration, such as {@code limits.path.1=500 /app}.
 *
 * @param key the full key
 * @param perSecond the number of requests per second, at least 1
 * @param name the path or the user to which the limit applies
 */
public record RateLine(String key, int perSecond, String name) {
    /** The prefix of the keys that limit requests for a path and its descendants. */
    public static final String PATHS = "limits.path.";
    /** The prefix of the keys that limit the requests of a user. */
    public static final String USERS = "limits.user.";

    private static final int PER_SECOND_MAX = 1_000_000_000;

    /**
     * Returns the limits of one kind, in configuration order. Invalid lines are skipped; they are reported in the
     * configuration's problems.
     *
     * @param kind {@link #PATHS} or {@link #USERS}
     */
    public static List<RateLine> all(Config config, String kind) {
        return config.entries().stream()
                .filter(entry -> entry.key().startsWith(kind))
                .flatMap(entry -> parse(entry).stream())
                .toList();
    }

    /** Parses an entry, or returns empty if it is invalid. */
    static Optional<RateLine> parse(ConfigEntry entry) {
        String[] parts = entry.value().split("\\s+", 2);
        OptionalLong perSecond = ValueText.number(parts[0]);
        if (parts.length < 2 || perSecond.isEmpty()) {
            return Optional.empty();
        }
        String name = parts[1].trim();
        boolean path = entry.key().startsWith(PATHS);
        boolean known = path
                ? name.startsWith("/") && (name.length() == 1 || !name.endsWith("/"))
                : name.equals("*") || name.indexOf(':') > 0;
        boolean inRange = perSecond.getAsLong() >= 1 && perSecond.getAsLong() <= PER_SECOND_MAX;
        return known && inRange
                ? Optional.of(new RateLine(entry.key(), (int) perSecond.getAsLong(), name))
                : Optional.empty();
    }
}
