package io.zookit.integrity;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.StorageInventory;
import io.zookit.wire.Branches;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.StoredValue;
import io.zookit.wire.TxnCodec;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DataRepairTest {
    private static final IntegrityOptions STANDALONE = new IntegrityOptions(0, true);
    private static final IntegrityOptions MEMBER = new IntegrityOptions(3, true);

    private final InMemoryStorageLocation location = new InMemoryStorageLocation();
    private final MemoryStorage original = location.current;

    @BeforeEach
    void fill() {
        original.addRecords(1, 5);
        original.putText(StoredValue.ACCEPTED_EPOCH.key(), "7");
    }

    @Test
    void aStandaloneServerDoesNotStartWithAShortenedLog() {
        try (DataRepair repair = location.open(STANDALONE)) {
            assertEquals(DataState.OK, repair.state());
            repair.savePosition(true);
        }
        original.truncateAfter(4);
        assertThrows(CorruptStorageException.class, () -> location.open(STANDALONE));
    }

    @Test
    void onlyAStartupThatSucceedsSyncsTheLogAndItFailsIfTheSyncDoes() {
        StorageException diskError = new StorageException("the disk has failed", null);
        original.failures.put("sync", diskError);
        try (DataRepair repair = new DataRepair(original, location, MEMBER)) {
            repair.open();
            assertThrows(
                    IllegalStateException.class,
                    () -> repair.recover(() -> {
                        throw new IllegalStateException("refused");
                    }));
            assertSame(diskError, assertThrows(StorageException.class, () -> repair.recover(() -> "the state")));
        }
    }

    @Test
    void aStandaloneServerMarksOnlyTheDataOfAMemberAndOnlyAtAWrite() {
        try (DataRepair repair = location.open(STANDALONE)) {
            commit(repair, new Txn.Delete(OpCode.DELETE, "/a"));
            assertNull(repair.storage().values().get(StoredValue.FORKED.key()));
        }
        // The only sign of an ensemble in the data of Apache ZooKeeper.
        original.putText(StoredValue.CURRENT_EPOCH.key(), "1");
        try (DataRepair repair = location.open(STANDALONE)) {
            commit(repair, new Txn.CreateSession(4_000));
            commit(repair, new Txn.CloseSession(List.of("/locks/a")));
            commit(repair, new Txn.Delete(OpCode.DELETE_CONTAINER, "/locks"));
            commit(repair, new Txn.Multi(List.of(new Txn.Check("/zookeeper", 1))));
            assertNull(repair.storage().values().get(StoredValue.FORKED.key()));
            commit(repair, new Txn.Delete(OpCode.DELETE, "/b"));
            assertEquals("standalone 0", original.text(StoredValue.FORKED.key()));
        }
    }

    @Test
    void eachRunAfterTheFirstWriteHasItsOwnBranch() {
        original.putText("currentEpoch", "1");
        long first = original.lastZxid() + 1;
        Txn session = new Txn.CreateSession(4_000);
        for (Txn txn : List.of(session, new Txn.Delete(OpCode.DELETE, "/a"), session)) {
            try (DataRepair repair = location.open(STANDALONE)) {
                commit(repair, txn);
                repair.storage().log().sync();
            }
        }
        assertEquals(
                List.of(first, first + 1, first + 2),
                Branches.parse(original.text("branches")).all().stream()
                        .map(Branches.Branch::firstZxid)
                        .toList());
    }

    @Test
    void aBranchThatStartsWithASessionRecordsItsFirstWrite() {
        original.putText("currentEpoch", "1");
        original.putText("forked", "standalone 0");
        try (DataRepair repair = location.open(STANDALONE)) {
            commit(repair, new Txn.CreateSession(4_000));
            append(repair, new Txn.CreateSession(4_000));
            String withoutWrites = original.text("branches");
            append(repair, new Txn.Delete(OpCode.DELETE, "/a"));
            assertEquals(withoutWrites, original.text("branches") + "s", "the suffix s marks a branch without writes");
            assertEquals(1, Branches.parse(withoutWrites).all().size());
        }
    }

    private void commit(DataRepair repair, Txn txn) {
        repair.runsStandalone();
        append(repair, txn);
    }

    private void append(DataRepair repair, Txn txn) {
        long zxid = original.lastZxid() + 1;
        JuteWriter writer = new JuteWriter(64);
        TxnCodec.write(writer, new TxnHeader(1, 1, zxid, 0), txn, null);
        repair.storage().log().append(zxid, writer.toByteArray());
    }

    @Test
    void aMemberHidesDamagedDataAndKeepsItsEpochWhenItSetsItAside() {
        original.corrupt(StoredValue.COMMITTED.key());
        DataRepair repair = location.open(MEMBER);
        assertEquals(DataState.DAMAGED, repair.state());
        assertEquals(0, repair.storage().log().lastZxid());
        assertTrue(repair.maySetAside());

        assertEquals(InMemoryStorageLocation.OLD_FILES, repair.setAside());
        repair.storage().log().append(1, new byte[0]);

        assertEquals(DataState.COPYING, repair.state());
        assertEquals("7", location.current.text(StoredValue.ACCEPTED_EPOCH.key()));
        assertEquals(List.of(5L, 1L), List.of(original.lastZxid(), location.current.lastZxid()));
        assertNull(location.unfinished);
    }

    @Test
    void aRecoveryThatFindsDamageIsRepeatedWithoutTheData() {
        original.corrupt("record 3");
        DataRepair repair = new DataRepair(original, location, MEMBER);
        repair.open();
        long recovered =
                repair.recover(() -> new StateReader(repair.storage(), skipped -> {}).replay((zxid, record) -> {}));
        assertEquals(0, recovered);
        assertEquals(DataState.DAMAGED, repair.state());

        assertFalse(repair.recheck(() -> {}));
        assertEquals(OptionalLong.of(2), repair.readableZxid());
        original.failures.clear();
        assertTrue(repair.recheck(() -> {}));
    }

    /** A restart would only find the same damage again, and would keep the repair from starting. */
    @Test
    void aCheckThatCannotSeeTheDamageDoesNotEndTheWait() {
        DataRepair repair = new DataRepair(original, location, MEMBER);
        repair.open();
        var unused = repair.recover(() -> {
            if (repair.state() == DataState.OK) {
                throw new CorruptStorageException("a record is not a transaction");
            }
            return "nothing";
        });
        assertFalse(repair.recheck(() -> {}));
    }

    @Test
    void deletingTheFilesDoesNotEndTheWait() {
        original.putText(StoredValue.COMMITTED.key(), "9 a");
        DataRepair repair = location.open(MEMBER);
        original.values.clear();
        assertFalse(repair.recheck(() -> {}));
        original.addRecords(6, 9);
        assertTrue(repair.recheck(() -> {}));
    }

    @Test
    void aWaitingMemberKeepsItsOriginAndCommitFloorFromEitherRecord() {
        original.putText(StoredValue.COMMITTED.key(), "4 a");
        original.snapshots.add(3L);
        location.open(MEMBER).close();
        original.putText(StoredValue.COMMITTED.key(), "9 a");
        assertEquals("9 a", committedOf(location.open(MEMBER)));
        original.corrupt(StoredValue.COMMITTED.key());
        assertEquals("3 a", committedOf(location.open(MEMBER)));
    }

    private static String committedOf(DataRepair repair) {
        return new String(repair.storage().values().get(StoredValue.COMMITTED.key()), UTF_8);
    }

    @Test
    void aMemberWhoseFilesCannotBeMovedWaitsForAnotherAttempt() {
        original.corrupt(StoredValue.COMMITTED.key());
        location.movesFail = true;
        DataRepair repair = location.open(MEMBER);
        assertThrows(StorageException.class, repair::setAside);
        assertEquals(DataState.DAMAGED, repair.state());

        // The same holds for a restart after some of the files have been moved.
        location.unfinished = Map.of(StoredValue.ACCEPTED_EPOCH.key(), "7".getBytes(UTF_8));
        repair = location.open(MEMBER);
        assertEquals(DataState.DAMAGED, repair.state());

        location.movesFail = false;
        assertEquals(InMemoryStorageLocation.OLD_FILES, repair.setAside());
        assertEquals(DataState.COPYING, repair.state());
        assertEquals("7", location.current.text(StoredValue.ACCEPTED_EPOCH.key()));
    }

    @Test
    void theConfigurationCanForbidARepair() {
        original.corrupt("open");
        assertFalse(location.open(new IntegrityOptions(3, false)).maySetAside());
        location.atRepairLimit = true;
        assertFalse(location.open(MEMBER).maySetAside());
    }

    @Test
    void aLogThatThePluginDoesNotSyncMayLoseItsEnd() {
        original.syncsLog = false;
        original.putText(StoredValue.COMMITTED.key(), "5 0");
        original.truncateAfter(4);
        try (DataRepair repair = location.open(MEMBER)) {
            assertEquals(DataState.OK, repair.state());
        }
    }

    @Test
    void theDataIsAtRiskWhileDamagePreventsFreeingSpace() {
        original.failures.put("reclaim", new StorageException("busy", null));
        original.inventory = new StorageInventory() {
            @Override
            public List<Long> logFiles() {
                return List.of();
            }

            @Override
            public List<Long> logBytes(List<Long> firstZxids) {
                return List.of();
            }

            @Override
            public long snapshotBytes(long zxid) {
                return 0;
            }

            @Override
            public void deleteSnapshot(long zxid) {}

            @Override
            public void reclaimSpace() {
                original.access("reclaim");
            }
        };
        try (DataRepair repair = location.open(STANDALONE)) {
            StorageInventory inventory = repair.storage().inventory().orElseThrow();
            assertThrows(StorageException.class, inventory::reclaimSpace);
            assertEquals(DataState.OK, repair.state());
            original.corrupt("reclaim");
            assertThrows(CorruptStorageException.class, inventory::reclaimSpace);
            assertEquals(DataState.AT_RISK, repair.state());
            original.failures.clear();
            inventory.reclaimSpace();
            assertEquals(DataState.OK, repair.state());
        }
    }
}
