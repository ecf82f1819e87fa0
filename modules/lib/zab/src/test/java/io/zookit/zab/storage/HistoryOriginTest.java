package io.zookit.zab.storage;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class HistoryOriginTest {
    @Test
    void aRecordWhoseHashIsZeroHasAKnownOrigin() {
        // The 64-bit FNV-1a hash of these eight bytes is 0, and further zero bytes leave it so.
        byte[] header = HexFormat.of().parseHex("d56bb95342870836" + "00".repeat(24));
        assertNotEquals(HistoryOrigin.UNKNOWN, HistoryOrigin.of(header));
    }
}
