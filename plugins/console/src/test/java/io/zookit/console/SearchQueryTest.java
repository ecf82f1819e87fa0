package io.zookit.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchQueryTest {
    @ParameterizedTest
    @CsvSource({
        "b, /a/Bcd, true",
        "a, /a/bcd, false",
        "A/B, /a/bcd, true",
        "b*, /a/bcd, true",
        "*c, /a/bcd, false",
        "b?d, /a/bcd, true",
        "b?, /a/bcd, false",
        "*b*d*, /a/bcd, true",
        "*ab, /aaab, true",
        "/a/*, /a/b/c, true",
        "*, /, true"
    })
    void aTextMatchesASubstringAndAPatternTheWholeName(String text, String path, boolean called) {
        assertEquals(called, new SearchQuery(text).isCalled(path));
    }

    /** Backtracking over the wildcards would take exponential time. */
    @Test
    void noPatternTakesLong() {
        assertFalse(new SearchQuery("*a".repeat(50) + "*b").isCalled("/" + "a".repeat(5_000)));
    }
}
