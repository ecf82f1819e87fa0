package io.zookit.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class PersistedStatTest {
    @Test
    void encodingIsThatOfStatPersisted() {
        PersistedStat stat = new PersistedStat(1, 2, 3, 4, 5, 6, -1, 8, 9);
        ByteBuffer buffer = ByteBuffer.allocate(PersistedStat.BYTES);

        stat.write(buffer);

        assertEquals(
                "0000000000000001000000000000000200000000000000030000000000000004" + "0000000500000006ffffffff"
                        + "00000000000000080000000000000009",
                HexFormat.of().formatHex(buffer.array()));
        assertEquals(stat, PersistedStat.read(buffer.flip()));
        assertEquals(0, buffer.remaining());
    }
}
