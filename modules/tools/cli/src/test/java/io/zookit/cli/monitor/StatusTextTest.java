package io.zookit.cli.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Locale;
import org.junit.jupiter.api.Test;

class StatusTextTest {
    @Test
    void sizesAreRoundedAsByTheJdk() {
        for (long kibi = 1_024; kibi < 8_192; kibi++) {
            assertEquals(String.format(Locale.ROOT, "%.1f MiB", kibi / 1024.0), StatusText.bytes(kibi << 10));
        }
    }

    @Test
    void sizesUseTheLargestUnitThatFits() {
        assertEquals("-", StatusText.bytes(null));
        assertEquals("1023 B", StatusText.bytes(1_023L));
        assertEquals("1.0 KiB", StatusText.bytes(1_024L));
        assertEquals("1024.0 KiB", StatusText.bytes((1L << 20) - 1));
        assertEquals("8.0 EiB", StatusText.bytes(Long.MAX_VALUE));
    }
}
