package io.zookit.integrity;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.wire.StoredValue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScrubberTest {
    private final InMemoryStorageLocation location = new InMemoryStorageLocation();
    private final MemoryStorage storage = location.current;
    private DataRepair repair;
    private Scrubber scrubber;
    private int snapshotsTaken;
    private Runnable duringSnapshot = () -> {};

    @BeforeEach
    void open() {
        storage.addRecords(1, 5);
        storage.snapshots.add(2L);
        repair = location.open(new IntegrityOptions(0, true));
        scrubber = new Scrubber(repair, this::takeSnapshot, () -> {});
    }

    private long takeSnapshot() {
        snapshotsTaken++;
        duringSnapshot.run();
        storage.snapshots.add(5L);
        return 5;
    }

    private boolean scrub() {
        return scrubber.run(() -> {});
    }

    private void assertOutcome(DataState state, int damageCount, int snapshots) {
        assertEquals(state, repair.state());
        assertEquals(damageCount, repair.damageCount(), "damageCount");
        assertEquals(snapshots, snapshotsTaken, "snapshots");
    }

    @Test
    void filesThatARestartDoesNotNeedAreIgnored() {
        storage.corrupt("record 1");
        assertTrue(scrub());
        assertOutcome(DataState.OK, 0, 0);
        assertEquals(1, repair.checkCount());
    }

    @Test
    void aDamagedValueIsRewrittenWithoutASnapshot() {
        repair.storage().values().put(StoredValue.SESSION_SECRET.key(), "secret".getBytes(UTF_8));
        storage.corrupt(StoredValue.SESSION_SECRET.key());
        assertTrue(scrub());
        assertOutcome(DataState.OK, 1, 0);
        assertEquals("secret", storage.text(StoredValue.SESSION_SECRET.key()));
    }

    @ParameterizedTest
    @CsvSource({"snapshot 2, 5", "record 4, 0"})
    void aNewSnapshotReplacesTheDamageAndOnlyADamagedLogIsRetired(String part, long lastLoggedZxid) {
        storage.corrupt(part);
        assertTrue(scrub());
        assertTrue(scrub());
        assertOutcome(DataState.OK, 1, 1);
        assertEquals(lastLoggedZxid, storage.lastZxid());
    }

    @Test
    void theLogIsKeptIfTheNewSnapshotsAreDamagedToo() {
        storage.corrupt("record 4");
        storage.corrupt("snapshot 5");
        assertFalse(scrub());
        assertOutcome(DataState.AT_RISK, 1, 3);
        assertEquals(5, storage.lastZxid());
    }

    @Test
    void theDataIsAtRiskUntilASnapshotSucceeds() {
        storage.corrupt("record 4");
        duringSnapshot = () -> {
            throw new ServerBusyException("no thread");
        };
        assertTrue(scrub());
        assertEquals(DataState.AT_RISK, repair.state());

        duringSnapshot = () -> {};
        assertTrue(scrub());
        assertEquals(DataState.OK, repair.state());
    }

    @Test
    void aPurgeDuringTheCheckIsNoDamage() {
        assertTrue(scrubber.run(() -> {
            storage.snapshots.add(4L);
            storage.purgeBefore(5);
        }));
        assertOutcome(DataState.OK, 0, 0);
    }
}
