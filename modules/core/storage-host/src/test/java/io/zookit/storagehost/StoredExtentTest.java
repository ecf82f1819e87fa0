package io.zookit.storagehost;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.storage.Storage;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredExtentTest {
    @TempDir
    Path directory;

    private StoredExtent extent(String id, long zxid, Map<String, String> values) {
        try (Storage storage = new MemoryProvider(id).storage(directory, directory)) {
            storage.open();
            new ExpectedLog().write(storage.log(), zxid, zxid, 0);
            values.forEach((name, value) -> storage.values().put(name, value.getBytes(UTF_8)));
            return StoredExtent.of(storage);
        }
    }

    private static void assertOnlyLeftIsStale(StoredExtent left, StoredExtent right, String text) {
        assertTrue(left.isOlderThan(right));
        assertFalse(right.isOlderThan(left));
        assertTrue((left + "; " + right).contains(text), left + "; " + right);
    }

    @Test
    void equalCopiesAreBothCurrent() {
        assertFalse(extent("left", 5, Map.of()).isOlderThan(extent("right", 5, Map.of())));
    }

    @Test
    void aHigherZxidIsNewer() {
        assertOnlyLeftIsStale(extent("left", 5, Map.of()), extent("right", 6, Map.of()), "0x6, epoch 0");
    }

    @Test
    void aHigherAcceptedEpochIsNewer() {
        assertOnlyLeftIsStale(
                extent("left", 5, Map.of()), extent("right", 5, Map.of("acceptedEpoch", "2")), "0x5, epoch 2");
    }

    @Test
    void theTargetOfAConversionIsNewerThanItsSource() {
        assertOnlyLeftIsStale(
                extent("left", 5, Map.of(StoredExtent.GIVEN_TO, "right")),
                extent("right", 5, Map.of()),
                "converted since");
    }

    @Test
    void aLaterWriteIsNewerOnlyBeyondTheClockSkew() {
        StoredExtent own = new StoredExtent(9, 0, 1_000, false);
        assertFalse(own.isOlderThan(new StoredExtent(5, 0, 301_000, false)));
        assertTrue(own.isOlderThan(new StoredExtent(5, 0, 301_001, false)));
    }
}
