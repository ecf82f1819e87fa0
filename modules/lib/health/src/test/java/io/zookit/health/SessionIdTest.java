package io.zookit.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class SessionIdTest {
    @Test
    void acceptsTheFormsThatToolsPrint() {
        for (long id : List.of(0x1000a2b3c4d0001L, 0xfe000a2b3c4d0001L)) {
            String hex = Long.toHexString(id);
            for (String text : List.of(
                    "0x" + hex,
                    hex,
                    ("0x" + hex).toUpperCase(Locale.ROOT),
                    " " + id + " ",
                    Long.toUnsignedString(id))) {
                assertEquals(List.of(id), SessionId.candidates(text), text);
            }
        }
    }

    @Test
    void aHexadecimalIdWithoutLettersHasTwoMeanings() {
        assertEquals(List.of(100001234560001L, 0x100001234560001L), SessionId.candidates("100001234560001"));
    }

    @Test
    void rejectsOtherText() {
        for (String text : List.of("", "0x", "zk1:2181", "0x10000000000000000", "-0x1")) {
            assertThrows(IllegalArgumentException.class, () -> SessionId.candidates(text), text);
        }
    }
}
