package io.zookit.storage.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PendingEntriesTest {
    private final PendingEntries pending = new PendingEntries();

    @Test
    void smallAndLargeRecordsKeepTheirOrderAcrossBuffersAndBatches() {
        Random random = new Random(1);
        for (int entries = 1; entries < 30; entries++) {
            ByteBuffer expected = ByteBuffer.allocate(entries * LogFormat.entryBytes(100_000));
            for (int i = 0; i < entries; i++) {
                byte[] record = new byte[random.nextInt(32, 100_000)];
                random.nextBytes(record);
                pending.add(record, 0, record.length);
                LogFormat.putEntry(expected, record, 0, record.length);
                assertFalse(pending.isEmpty());
            }
            ByteBuffer actual = ByteBuffer.allocate(expected.capacity());
            pending.parts().forEach(actual::put);

            assertEquals(expected.flip(), actual.flip());
            pending.clear();
            assertTrue(pending.isEmpty());
        }
    }

    @Test
    void aLargeRecordIsNotCopied() {
        byte[] record = new byte[1 << 20];
        pending.add(record, 0, record.length);

        assertTrue(pending.parts().stream().anyMatch(part -> part.array() == record));
    }
}
