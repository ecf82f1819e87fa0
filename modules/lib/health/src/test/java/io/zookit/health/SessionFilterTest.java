package io.zookit.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SessionFilterTest {
    @ParameterizedTest
    @CsvSource({
        "72057594037927937, 0x100000000000001, true",
        "0X0100000000000001, 0x100000000000001, true",
        "-72057594037927935, 0xff00000000000001, true",
        "72057594037927938, 0x100000000000001, false",
        "::1, [0:0:0:0:0:0:0:1]:5000, true",
        "[::1]:5000, [0:0:0:0:0:0:0:1]:5000, true",
        "[::1]:5001, [0:0:0:0:0:0:0:1]:5000, false",
        "2001:DB8::5, [2001:db8:0:0:0:0:0:5]:5000, true",
        "::ffff:10.0.0.7, 10.0.0.7:5000, true",
        "/10.0.0.7:5000, 10.0.0.7:5000, true",
        "app1/10.0.0.7, 10.0.0.7:5000, true",
        "10.0.0.8, 10.0.0.7:5000, false",
        "Billing, digest:billing, true",
        "99999999999999999999, 0x1, false"
    })
    void anyUsualSpellingMatches(String filter, String text, boolean matches) {
        assertEquals(matches, new SessionFilter(filter).test(text));
    }
}
