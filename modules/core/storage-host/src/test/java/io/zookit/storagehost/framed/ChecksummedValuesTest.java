package io.zookit.storagehost.framed;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertThrowsExactly;

import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.UnreadableStorageException;
import io.zookit.spi.storage.ValueStore;
import io.zookit.storagehost.MemoryByteStorage;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChecksummedValuesTest {
    private final MemoryByteStorage bytes = new MemoryByteStorage();
    private final ValueStore values = bytes.openFramed().values();

    @Test
    void anEmptyValueDiffersFromAMissingOne() {
        values.put("empty", new byte[0]);
        assertArrayEquals(new byte[0], values.get("empty"));
        assertNull(values.get("missing"));
    }

    @Test
    void aValueUnderAnotherNameOrWithoutItsChecksumIsCorrupt() throws IOException {
        values.put("acceptedEpoch", new byte[] {5});
        bytes.put("currentEpoch", bytes.get("acceptedEpoch"));
        bytes.put("committed", new byte[0]);

        assertArrayEquals(new byte[] {5}, values.get("acceptedEpoch"));
        assertThrows(CorruptStorageException.class, () -> values.get("currentEpoch"));
        assertThrows(CorruptStorageException.class, () -> values.get("committed"));
    }

    @Test
    void invalidNamesAndOversizedValuesDoNotReachThePlugin() {
        assertThrows(IllegalArgumentException.class, () -> values.put("a/b", new byte[1]));
        assertThrows(IllegalArgumentException.class, () -> values.put("large", new byte[(64 << 10) + 1]));
        assertEquals(List.of(), bytes.names());
    }

    @Test
    void onlyADeviceErrorCountsAsUnreadableData() {
        bytes.failGets(new IOException("Input/output error"));
        assertThrowsExactly(UnreadableStorageException.class, () -> values.get("epoch"));
        bytes.failGets(new IOException("Permission denied"));
        assertThrowsExactly(StorageException.class, () -> values.get("epoch"));
    }
}
