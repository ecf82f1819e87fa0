package io.zookit.storagehost.layout;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class StoredDataTest {
    @Test
    void onlyLogsAndSnapshotsHaveAZxid() {
        for (String name :
                List.of("log.aB", "log.00000000000000ab", "snapshot.ab", "snapshot.ab.gz", "snapshot.ab.snappy")) {
            assertEquals(0xab, StoredData.zxidOf(name), name);
        }
        for (String name : List.of(
                "log.00",
                "log.",
                "log.1.gz",
                "log.+1",
                "log.000000000000000ab",
                "snapshot.gz",
                "snapshot.-2",
                "value.1")) {
            assertEquals(-1, StoredData.zxidOf(name), name);
        }
    }
}
