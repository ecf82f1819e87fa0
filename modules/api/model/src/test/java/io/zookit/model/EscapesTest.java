package io.zookit.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class EscapesTest {
    private static final String TEXT = "\na\u009b\u2028\u202e\u00fc";

    @Test
    void onlySelectedCharactersAreEscaped() {
        assertEquals("\\u000aa\\u009b\\u2028\u202e\u00fc", Escapes.controls(TEXT));
        assertEquals("\\u000aa\\u009b\\u2028\\u202e\u00fc", Escapes.unprintable(TEXT));
        assertEquals("a\\b", Escapes.unprintable("a\\b"));
    }

    @Test
    void maskReplacesCodePointsAndLimitsTheLength() {
        assertEquals("?a???\u00fc", Escapes.mask(TEXT, 6));
        assertEquals("?a...", Escapes.mask(TEXT, 2));
        assertEquals("?", Escapes.mask(Character.toString(0xe0041), 2));
    }
}
