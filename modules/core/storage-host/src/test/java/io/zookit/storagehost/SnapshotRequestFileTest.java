package io.zookit.storagehost;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotRequestFileTest {
    private SnapshotRequestFile tool;
    private SnapshotRequestFile server;

    @BeforeEach
    void create(@TempDir Path directory) {
        tool = new SnapshotRequestFile(directory);
        server = new SnapshotRequestFile(directory);
    }

    @Test
    void aRequestCanBeWithdrawnUntilItIsAccepted() throws IOException {
        tool.submit();
        assertTrue(tool.withdraw());
        assertFalse(server.accept());

        tool.submit();
        assertTrue(server.accept());
        assertFalse(tool.withdraw());
        assertTrue(tool.isRunning());
        server.succeed();
        assertFalse(tool.isWaiting() || tool.isRunning());
        assertEquals(Optional.empty(), tool.takeFailure());
    }

    @Test
    void theReclaimOptionEndsWithItsRequest() throws IOException {
        tool.submitToReclaim();
        assertTrue(server.accept());
        assertTrue(server.takeReclaimOption());
        server.succeed();

        assertEquals(Optional.empty(), tool.takeFailure());
        assertFalse(server.takeReclaimOption());
    }

    @Test
    void aFailureIsReportedOnce() throws IOException {
        tool.submit();
        assertTrue(server.accept());
        server.fail("the disk is full");

        assertFalse(tool.isRunning());
        assertEquals(Optional.of("the disk is full"), tool.takeFailure());
        assertEquals(Optional.empty(), tool.takeFailure());
    }
}
