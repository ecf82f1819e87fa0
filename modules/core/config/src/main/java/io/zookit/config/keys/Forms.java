package io.zookit.config.keys;

import io.zookit.config.keys.ValueForm.Below;
import io.zookit.config.keys.ValueForm.Kind;

/** The types and ranges of values that the declarations use. */
public final class Forms {
    // Compare these constants with ==, as is done for Key instances, because the first call of a record's equals method
    // adds 30 ms to startup.
    static final ValueForm SWITCH = words(SwitchWords.ON_BY_TRUE);
    static final ValueForm STRICT_SWITCH = words(SwitchWords.TRUE_OR_FALSE);
    static final ValueForm OWN_SWITCH = words(SwitchWords.OWN);
    static final ValueForm PORT = range(0, 65535, "port");
    static final ValueForm COUNT = range(-1, Integer.MAX_VALUE, "");
    static final ValueForm ANY_COUNT = range(Integer.MIN_VALUE, Integer.MAX_VALUE, "");
    static final ValueForm MILLIS = range(-1, Integer.MAX_VALUE, "ms");
    /** A timeout in milliseconds. A timeout of 0 or less would expire immediately, so the default is used instead. */
    static final ValueForm DURATION = below(range(1, Integer.MAX_VALUE, "ms"), Below.DEFAULT);

    /** An interval in hours, or with one of the suffixes ms, s, m, h and d. */
    public static final ValueForm HOURS = below(range(0, Integer.MAX_VALUE, "hours"), Below.LEAST);

    static final ValueForm TICKS = range(0, Integer.MAX_VALUE, "ticks");
    static final ValueForm BYTES = range(-1, Long.MAX_VALUE, "bytes");
    static final ValueForm DECIMAL = new ValueForm(Kind.DECIMAL, 0, Long.MAX_VALUE, "");
    static final ValueForm PART = new ValueForm(Kind.DECIMAL, 0, 1, "");
    public static final ValueForm PATH = textOf("path");
    static final ValueForm ADDRESS = textOf("host name or address");
    static final ValueForm CLASS = textOf("class name");
    static final ValueForm TEXT = textOf("");

    private Forms() {}

    static ValueForm range(long min, long max, String unit) {
        return new ValueForm(Kind.NUMBER, min, max, unit);
    }

    static ValueForm textOf(String unit) {
        return new ValueForm(Kind.TEXT, 0, 0, unit);
    }

    static ValueForm words(SwitchWords words) {
        return new ValueForm(Kind.SWITCH, 0, 0, "", words, Below.REFUSED);
    }

    static ValueForm below(ValueForm form, Below below) {
        return new ValueForm(form.kind(), form.min(), form.max(), form.unit(), form.words(), below);
    }
}
