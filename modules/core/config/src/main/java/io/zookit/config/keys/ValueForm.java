package io.zookit.config.keys;

/**
 * The type and range of a key's value.
 *
 * @param kind the type of value
 * @param min the minimum of a number
 * @param max the maximum of a number
 * @param unit the unit of a number, or a description of a text value; may be empty
 * @param words the accepted spellings of a boolean value
 * @param below the handling of a number that is below the minimum
 */
public record ValueForm(Kind kind, long min, long max, String unit, SwitchWords words, Below below) {
    /** The types of value. */
    public enum Kind {
        /** An integer, in decimal or in hexadecimal with the prefix {@code 0x}. */
        NUMBER,
        /** A floating-point number. */
        DECIMAL,
        /** A boolean. */
        SWITCH,
        /** Any text. */
        TEXT
    }

    /** The handling of a number that is below the minimum. */
    public enum Below {
        /** Startup fails. */
        REFUSED,
        /** The minimum is used. */
        LEAST,
        /** The default is used, as if the key were not set. */
        DEFAULT
    }

    /** Creates a form that uses Zookit's own boolean syntax and rejects numbers below the minimum. */
    public ValueForm(Kind kind, long min, long max, String unit) {
        this(kind, min, max, unit, SwitchWords.OWN, Below.REFUSED);
    }
}
