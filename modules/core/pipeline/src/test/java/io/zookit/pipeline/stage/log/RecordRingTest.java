package io.zookit.pipeline.stage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class RecordRingTest {
    private record Kept(int offset, int length, byte mark) {}

    private final RecordRing ring = new RecordRing(RecordRing.BYTES);

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4})
    void retainedRecordsAreNotOverwrittenUntilReleased(long seed) {
        Random random = new Random(seed);
        Queue<Kept> kept = new ArrayDeque<>();
        int refused = 0;
        for (int i = 0; i < 20_000; i++) {
            int length = 1 + random.nextInt(random.nextInt(10) == 0 ? 300_000 : 3000);
            int offset = ring.allocate(length);
            if (offset >= 0) {
                byte mark = (byte) i;
                Arrays.fill(ring.bytes(), offset, offset + length, mark);
                if (random.nextInt(8) > 0) {
                    ring.keep(offset + length);
                    kept.add(new Kept(offset, length, mark));
                }
            } else {
                refused++;
                assertTrue(!kept.isEmpty() || length > ring.bytes().length / 2, "an empty ring has no room");
            }
            while (!kept.isEmpty() && random.nextInt(1 + kept.size()) > 20) {
                release(kept.remove());
            }
        }
        assertTrue(refused > 0);
        kept.forEach(this::release);
    }

    private void release(Kept record) {
        for (int i = record.offset; i < record.offset + record.length; i++) {
            assertEquals(record.mark, ring.bytes()[i]);
        }
        ring.release(record.offset + record.length);
    }

    @Test
    void unretainedRecordsUseNoSpace() {
        for (int i = 0; i < 10; i++) {
            assertEquals(0, ring.allocate(900_000));
        }
    }

    @Test
    void aRecordLargerThanTheRingDoesNotFit() {
        assertEquals(-1, ring.allocate(1 << 20));
    }

    @Test
    void anEmptyRingHasNoCapacity() {
        RecordRing none = new RecordRing(0);
        assertEquals(-1, none.allocate(1));
        assertEquals(0, none.bytes().length);
    }
}
