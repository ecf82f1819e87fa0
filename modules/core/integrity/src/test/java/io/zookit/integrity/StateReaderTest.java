package io.zookit.integrity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.StorageException;
import io.zookit.wire.DurablePosition;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.LoggedTxn;
import io.zookit.wire.StoredValue;
import io.zookit.wire.TxnCodec;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StateReaderTest {
    private static final Txn SESSION = new Txn.CreateSession(30_000);
    private static final String NO_SNAPSHOT = "the snapshot of the state before it is missing";

    private final MemoryStorage storage = new MemoryStorage();
    private final List<StorageException> skipped = new ArrayList<>();
    private final List<Long> replayed = new ArrayList<>();

    private long recover() {
        skipped.clear();
        replayed.clear();
        StateReader reader = new StateReader(storage, skipped::add);
        reader.loadSnapshot(zxid -> {
            storage.read(zxid, SnapshotSink.discarding(() -> {}));
            return zxid;
        });
        return reader.replay((zxid, record) -> replayed.add(zxid));
    }

    private void assertMissing(String problem) {
        String message =
                assertThrows(CorruptStorageException.class, this::recover).getMessage();
        assertTrue(message.contains(problem), message);
    }

    private void addCorruptSnapshot(long zxid) {
        storage.snapshots.add(zxid);
        storage.corrupt("snapshot " + zxid);
    }

    @Test
    void theLogIsReplayedAfterTheNewestValidSnapshot() {
        assertEquals(0, recover());
        storage.addRecords(1, 5);
        storage.snapshots.addAll(List.of(1L, 3L));
        addCorruptSnapshot(4);

        assertEquals(5, recover());
        assertEquals(List.of(4L, 5L), replayed);
        assertEquals(List.of(storage.failures.get("snapshot 4")), skipped);
    }

    @Test
    void noRecordAfterAGapIsPassedOn() {
        storage.records.addAll(List.of(1L, 2L, 4L));
        assertMissing("the log goes from 0x2 to 0x4");
        assertEquals(List.of(1L, 2L), replayed);
    }

    @Test
    void theLogMustContinueTheSnapshot() {
        storage.addRecords(4, 5);
        assertMissing("the log begins with 0x4");
        storage.snapshots.add(3L);
        assertEquals(5, recover());
    }

    /** Replaces the log with one that starts in epoch 3. */
    private void log(Long digest, Txn... txns) {
        logOfSession(1, digest, txns);
    }

    private void logOfSession(long sessionId, Long digest, Txn... txns) {
        storage.records.clear();
        for (Txn txn : txns) {
            long zxid = Zxid.of(3, storage.records.size() + 1);
            JuteWriter writer = new JuteWriter(64);
            TxnCodec.write(writer, new TxnHeader(sessionId, 1, zxid, 0), txn, digest);
            storage.records.add(zxid);
            storage.contents.put(zxid, writer.toByteArray());
        }
    }

    private static Txn create(String path, int parentCversion) {
        return new Txn.Create(OpCode.CREATE, path, null, Acl.OPEN_UNSAFE, false, 0, parentCversion);
    }

    @Test
    void withoutASnapshotTheFirstDigestMustBeThatOfTheEmptyTree() {
        log(LoggedTxn.Digest.OF_EMPTY_TREE, SESSION);
        assertEquals(Zxid.of(3, 1), recover());
        log(7L, SESSION);
        assertMissing(NO_SNAPSHOT);
        storage.snapshots.add(0L);
        assertEquals(Zxid.of(3, 1), recover());
    }

    @Test
    void withoutDigestsAsInZooKeeper34TheFirstChangeMustFitTheEmptyTree() {
        log(
                null,
                SESSION,
                new Txn.SetAcl("/", Acl.OPEN_UNSAFE, 1),
                create("/zookeeper/quota/a", 1),
                create("/a", 1),
                create("/b", 2));
        assertEquals(Zxid.of(3, 5), recover());
        storage.putText(StoredValue.ACCEPTED_EPOCH.key(), "3");
        for (Txn later : List.of(
                create("/zookeepers", 2),
                create("/a/b", 1),
                new Txn.Delete(OpCode.DELETE, "/a"),
                new Txn.SetAcl("/a", Acl.OPEN_UNSAFE, 1),
                new Txn.Multi(List.of(new Txn.SetData(OpCode.SET_DATA, "/a", null, 1))))) {
            log(null, SESSION, later);
            assertMissing(NO_SNAPSHOT);
            assertEquals(List.of(), replayed);
        }
    }

    @Test
    void aLogMayBeginWithTheRestoreOfASnapshotIntoTheEmptyTree() {
        logOfSession(0, 7L, create("/a", 40), create("/a/b", 3));
        assertEquals(Zxid.of(3, 2), recover());
        logOfSession(0, 7L, create("/a/b", 3));
        assertMissing(NO_SNAPSHOT);
        logOfSession(0, 7L, new Txn.Delete(OpCode.DELETE, "/a"));
        assertMissing(NO_SNAPSHOT);
    }

    @Test
    void aLogMayBeginWithTheRestoredCounterOfAnEmptyTree() {
        log(null, new Txn.Multi(List.of(create("/c", 40), new Txn.Delete(OpCode.DELETE, "/c"))), create("/a", 41));
        assertMissing(NO_SNAPSHOT);
        storage.putText(StoredValue.ACCEPTED_EPOCH.key(), "3");
        assertEquals(Zxid.of(3, 2), recover());
    }

    @Test
    void aLogWithoutDigestsAndChangesNeedsTheEpochOfItsDataDirectory() {
        log(null, SESSION);
        assertMissing(NO_SNAPSHOT);
        storage.putText(StoredValue.ACCEPTED_EPOCH.key(), "3");
        assertEquals(Zxid.of(3, 1), recover());
    }

    @Test
    void theLogShowsThatThePreviousEpochWasLonger() {
        storage.snapshots.add(3L);
        storage.records.add(Zxid.of(1, 1));
        storage.precedingZxid = 3;
        assertEquals(Zxid.of(1, 1), recover());
        storage.precedingZxid = 4;
        assertMissing("the log begins with 0x100000001");
    }

    @Test
    void thePositionShowsThatAnEpochLacksItsEnd() {
        storage.records.addAll(List.of(1L, 2L, Zxid.of(1, 1)));
        storage.putText(
                StoredValue.POSITION.key(),
                DurablePosition.UNKNOWN.withEpochEnd(2).text());
        assertEquals(Zxid.of(1, 1), recover());
        storage.putText(
                StoredValue.POSITION.key(),
                DurablePosition.UNKNOWN.withEpochEnd(3).text());
        assertMissing("the log goes from 0x2 to 0x100000001");
    }

    @Test
    void aCorruptSnapshotShowsThatTheLogLacksItsTransaction() {
        storage.addRecords(1, 2);
        addCorruptSnapshot(3);
        assertMissing("the snapshot of 0x3 is corrupt");
        storage.records.add(Zxid.of(1, 1));
        assertMissing("the snapshot of 0x3 is corrupt");
    }

    @Test
    void aCorruptSnapshotAtTheStartOfAnEpochIsIgnoredOnlyIfThereIsALog() {
        addCorruptSnapshot(Zxid.of(1, 0));
        assertMissing("the snapshot of 0x100000000 is corrupt");
        storage.addRecords(1, 2);
        assertEquals(2, recover());
    }

    @Test
    void anUnreadableSnapshotIsReportedInsteadOfDataLoss() {
        StorageException denied = new StorageException("permission denied", null);
        storage.snapshots.add(3L);
        storage.failures.put("snapshot 3", denied);
        storage.addRecords(4, 5);
        assertSame(denied, assertThrows(StorageException.class, this::recover));
    }
}
