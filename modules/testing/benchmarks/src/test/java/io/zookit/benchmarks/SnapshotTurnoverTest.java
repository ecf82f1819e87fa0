package io.zookit.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotTurnoverTest {
    @TempDir
    Path data;

    @Test
    void aSnapshotThatStartedEarlierDoesNotCount() throws IOException {
        write(1, 2, 3);
        SnapshotTurnover turnover = SnapshotTurnover.begin(data, 5);
        write(5);
        Files.delete(file(1));
        assertFalse(turnover.isComplete());
        write(6);
        assertTrue(turnover.isComplete());
        assertEquals(1, turnover.snapshots());
    }

    @Test
    void aPurgeThatWasAlreadyDueDoesNotCount() throws IOException {
        write(1, 2, 3, 4);
        SnapshotTurnover turnover = SnapshotTurnover.begin(data, 5);
        write(6);
        Files.delete(file(1));
        assertFalse(turnover.isComplete());
        Files.delete(file(2));
        assertTrue(turnover.isComplete());
    }

    @Test
    void aServerWithNothingToPurgeIsRejected() throws IOException {
        write(1, 2);
        assertThrows(IOException.class, () -> SnapshotTurnover.begin(data, 5));
    }

    private void write(int... zxids) throws IOException {
        Files.createDirectories(data.resolve("version-2"));
        for (int zxid : zxids) {
            Files.writeString(file(zxid), "ZKSN and the tree\0\0\0\1/");
        }
    }

    private Path file(int zxid) {
        return data.resolve("version-2/snapshot." + zxid);
    }
}
