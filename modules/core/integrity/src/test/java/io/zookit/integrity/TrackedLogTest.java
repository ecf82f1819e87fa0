package io.zookit.integrity;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Zxid;
import io.zookit.spi.storage.StorageException;
import io.zookit.wire.DurablePosition;
import io.zookit.wire.StoredValue;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrackedLogTest {
    private final MemoryStorage storage = new MemoryStorage();
    private final ActiveData data = ActiveData.of(storage, Set.of(), origin -> {}, failure -> {});
    private final TrackedLog log = new TrackedLog(() -> data);

    private void append(long... zxids) {
        LongStream.of(zxids).forEach(zxid -> log.append(zxid, new byte[0]));
    }

    private DurablePosition stored() {
        return StoredValues.recordIn(storage).position();
    }

    @Test
    void theFirstTransactionOfAnEpochRecordsTheEndOfThePreviousOne() {
        storage.snapshots.add(Zxid.of(1, 9));
        append(Zxid.of(2, 1), Zxid.of(2, 2), Zxid.of(4, 1));
        data.position().save();
        assertEquals(List.of(Zxid.of(1, 9), Zxid.of(2, 2)), stored().epochEnds());
    }

    @Test
    void thePositionIsLoweredBeforeRecordsAreRemoved() {
        append(1, 2, 3, Zxid.of(1, 1));
        data.position().reached(Zxid.of(1, 1));
        data.position().save();
        storage.failures.put("truncate", new StorageException("killed", null));

        assertThrows(StorageException.class, () -> log.truncateAfter(2));

        assertEquals(new DurablePosition(2, 0, false, List.of()), stored());
    }

    @Test
    void aSnapshotFromTheLeaderIsDurablyUnconfirmed() {
        append(1, 2);
        storage.snapshots.add(9L);
        log.retire(2, 9);
        assertTrue(stored().unconfirmed());
        assertEquals(List.of(0L, 9L, 1L), List.of(log.lastZxid(), log.baseZxid(), log.truncations()));
    }

    @ParameterizedTest
    @CsvSource({"no, false", "yes, true"})
    void aWholeLogIsUnconfirmedOnlyOnAMemberThatHasLostItsData(String syncMark, boolean unconfirmed) {
        data.values().put(StoredValue.UNSYNCED.key(), syncMark.getBytes(UTF_8));
        append(Zxid.of(1, 1));
        assertEquals(unconfirmed, stored().unconfirmed());
    }

    @Test
    void aLogIsRetiredOnlyIfTheSnapshotHasAllItsRecords() {
        append(1, 2, 3);
        assertFalse(log.leaveCurrentFile(2));
        assertEquals(1, storage.rolls);
        assertEquals(3, log.lastZxid());

        assertFalse(log.leaveCurrentFile(3), "the snapshot no longer exists");
        storage.snapshots.add(3L);
        assertTrue(log.leaveCurrentFile(3));
        assertEquals(0, log.lastZxid());
    }

    @Test
    void aLogIsReleasedWithoutFreeSpace() {
        append(1, 2, 3);
        storage.snapshots.addAll(List.of(2L, 3L));
        storage.failures.put("leave", new StorageException("No space left on device", null));

        assertFalse(log.release(2));
        assertEquals(3, log.lastZxid());
        assertTrue(log.release(3));
        assertEquals(List.of(0L, 3L), List.of(log.lastZxid(), log.baseZxid()));
    }
}
