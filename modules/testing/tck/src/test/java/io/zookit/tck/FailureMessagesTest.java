package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.storage.Storage;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailureMessagesTest {
    @Test
    void aFailedWorkloadNamesTheBrokenGuaranteeAndItsLastCalls() {
        CrashWorkload workload = InterruptedWorkload.after(1, 100, Integer.MAX_VALUE);
        try (Storage empty = DiskByteStorage.framed(new SimulatedDisk())) {
            empty.open();
            List<String> lines = workload.failure(
                            "seed 1", assertThrows(AssertionError.class, () -> workload.verify(empty)))
                    .getMessage()
                    .lines()
                    .toList();
            assertTrue(lines.get(0).startsWith("seed 1: synced records are lost"), lines::toString);
            assertTrue(lines.stream().anyMatch(line -> line.endsWith("log.sync()")), lines::toString);
            assertEquals(22, lines.size());
        }
    }
}
