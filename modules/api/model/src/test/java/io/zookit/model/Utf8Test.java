package io.zookit.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class Utf8Test {
    @Test
    void theReplacementCharacterIsValidText() {
        for (String text : List.of("", "plain", "é" + Character.toString(0xfffd) + Character.toString(0x1f600))) {
            assertEquals(Optional.of(text), Utf8.decode(text.getBytes(StandardCharsets.UTF_8)));
        }
    }

    @Test
    void invalidBytesAreNoText() {
        for (String hex : List.of("ff", "c080", "eda080", "f09f98", "efbfbd80", "f4908080")) {
            assertEquals(Optional.empty(), Utf8.decode(HexFormat.of().parseHex(hex)), hex);
        }
    }
}
