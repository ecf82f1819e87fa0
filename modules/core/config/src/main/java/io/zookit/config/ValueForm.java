package io.zookit.config;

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

    // Compare these constants with ==, as is done for Key instances, because the first call of a record's equals method
    // adds 30 ms to startup.
    static final ValueForm SWITCH = words(SwitchWords.ON_BY_TRUE);
    static final ValueForm STRICT_SWITCH = words(SwitchWords.TRUE_OR_FALSE);
    static final ValueForm OWN_SWITCH = words(SwitchWords.OWN);
    static final ValueForm PORT = number(0, 65535, "port");
    static final ValueForm COUNT = number(-1, Integer.MAX_VALUE, "");
    static final ValueForm ANY_COUNT = number(Integer.MIN_VALUE, Integer.MAX_VALUE, "");
    static final ValueForm MILLIS = number(-1, Integer.MAX_VALUE, "ms");
    /** A timeout in milliseconds. A timeout of 0 or less would expire immediately, so the default is used instead. */
    static final ValueForm DURATION = number(1, Integer.MAX_VALUE, "ms").orDefault();

    /** An interval in hours, or with one of the suffixes ms, s, m, h and d. */
    static final ValueForm HOURS = number(0, Integer.MAX_VALUE, "hours").orLeast();

    static final ValueForm TICKS = number(0, Integer.MAX_VALUE, "ticks");
    static final ValueForm BYTES = number(-1, Long.MAX_VALUE, "bytes");
    static final ValueForm DECIMAL = new ValueForm(Kind.DECIMAL, 0, Long.MAX_VALUE, "");
    static final ValueForm PART = new ValueForm(Kind.DECIMAL, 0, 1, "");
    static final ValueForm PATH = text("path");
    static final ValueForm ADDRESS = text("host name or address");
    static final ValueForm CLASS = text("class name");
    static final ValueForm TEXT = text("");

    /** Creates a form that uses Zookit's own boolean syntax and rejects numbers below the minimum. */
    public ValueForm(Kind kind, long min, long max, String unit) {
        this(kind, min, max, unit, SwitchWords.OWN, Below.REFUSED);
    }

    static ValueForm number(long min, long max, String unit) {
        return new ValueForm(Kind.NUMBER, min, max, unit);
    }

    static ValueForm text(String unit) {
        return new ValueForm(Kind.TEXT, 0, 0, unit);
    }

    static ValueForm words(SwitchWords words) {
        return new ValueForm(Kind.SWITCH, 0, 0, "", words, Below.REFUSED);
    }

    /** Returns a copy of this form that replaces a number below the minimum with the minimum. */
    ValueForm orLeast() {
        return new ValueForm(kind, min, max, unit, words, Below.LEAST);
    }

    /** Returns a copy of this form that replaces a number below the minimum with the default. */
    ValueForm orDefault() {
        return new ValueForm(kind, min, max, unit, words, Below.DEFAULT);
    }
}
