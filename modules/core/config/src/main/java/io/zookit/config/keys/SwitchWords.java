package io.zookit.config.keys;

import java.util.Optional;

/**
 * The words that turn a boolean key on or off. Apache ZooKeeper parses different boolean keys by different rules. For
 * example, some keys are disabled only by {@code no}, so {@code false} enables those keys. Zookit applies the same rule
 * to each key as Apache ZooKeeper does.
 */
public enum SwitchWords {
    /**
     * The syntax of Zookit's own keys: {@code true}, {@code yes} or {@code on}, and {@code false}, {@code no} or
     * {@code off}.
     */
    OWN("true", "false", true),
    /**
     * Accepts {@code true} and {@code false}. Apache ZooKeeper fails to start with any other value, but Zookit also
     * accepts the values of {@link #OWN}.
     */
    TRUE_OR_FALSE("true", "false", true),
    /** Only {@code true}, in any case, enables the setting. Any other value disables it. */
    ON_BY_TRUE("true", "false", true),
    /** Only lowercase {@code true} enables the setting. Any other value disables it. */
    ON_BY_SMALL_TRUE("true", "false", false),
    /** Only lowercase {@code false} disables the setting. Any other value enables it. */
    OFF_BY_SMALL_FALSE("true", "false", false),
    /** Only lowercase {@code yes} enables the setting. Any other value disables it. */
    ON_BY_YES("yes", "no", false),
    /** Only lowercase {@code no} disables the setting. Any other value enables it. */
    OFF_BY_NO("yes", "no", false);

    private final String on;
    private final String off;
    private final boolean anyCase;

    SwitchWords(String on, String off, boolean anyCase) {
        this.on = on;
        this.off = off;
        this.anyCase = anyCase;
    }

    /** Returns the boolean value of a text, or empty if the text must fail startup. */
    public Optional<Boolean> meaningOf(String text) {
        return switch (this) {
            case OWN, TRUE_OR_FALSE -> ValueText.flag(text);
            case ON_BY_TRUE -> Optional.of(text.equalsIgnoreCase(on));
            case ON_BY_SMALL_TRUE, ON_BY_YES -> Optional.of(text.equals(on));
            case OFF_BY_SMALL_FALSE, OFF_BY_NO -> Optional.of(!text.equals(off));
        };
    }

    /** Returns whether a text is one of the recognized boolean values. */
    public boolean has(String text) {
        if (this == OWN) {
            return meaningOf(text).isPresent();
        }
        return anyCase ? text.equalsIgnoreCase(on) || text.equalsIgnoreCase(off) : text.equals(on) || text.equals(off);
    }

    /** Returns the canonical text for a boolean value. */
    public String word(boolean state) {
        return state ? on : off;
    }

    /** Returns a clause that explains how an unexpected value is interpreted. */
    public String reason() {
        return switch (this) {
            case OWN, TRUE_OR_FALSE -> "but not with Apache ZooKeeper";
            case ON_BY_TRUE, ON_BY_SMALL_TRUE, ON_BY_YES -> "because only " + on + " enables it";
            case OFF_BY_SMALL_FALSE, OFF_BY_NO -> "because only " + off + " disables it";
        };
    }

    /** Returns the two canonical values for a message, such as {@code true or false}. */
    public String both() {
        return on + " or " + off;
    }
}
