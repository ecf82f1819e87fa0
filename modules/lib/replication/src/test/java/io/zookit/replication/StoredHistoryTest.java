package io.zookit.replication;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.OpCode;
import io.zookit.model.PersistedStat;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.storage.mapdb.MapdbStorageProvider;
import io.zookit.storage.memory.MemoryStorageProvider;
import io.zookit.tck.PluginUnderTest;
import io.zookit.wire.Branches;
import io.zookit.wire.EpochIds;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.TxnCodec;
import io.zookit.wire.Unsynced;
import io.zookit.zab.storage.EmptyVote;
import io.zookit.zab.storage.History;
import io.zookit.zab.storage.HistoryOrigin;
import io.zookit.zab.storage.StoredState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredHistoryTest {
    private final Storage storage =
            PluginUnderTest.create(new MemoryStorageProvider(), Map.of(), Path.of("history"), Path.of("history"));
    private final StoredHistory history = new StoredHistory(storage);

    @BeforeEach
    void open() {
        storage.open();
    }

    @AfterEach
    void close() {
        storage.close();
    }

    private StoredState storedState() {
        return history.read(EmptyVote.ALWAYS);
    }

    private History readHistory() {
        return storedState().history();
    }

    private void appendRange(long epoch, int from, int to) {
        for (int counter = from; counter <= to; counter++) {
            storage.log().append(Zxid.of(epoch, counter), new byte[32]);
        }
        storage.log().sync();
    }

    private void writeSnapshot(long zxid) {
        try (SnapshotWriter writer = storage.snapshots().write(zxid)) {
            writer.end(null);
        }
    }

    @Test
    void emptyStorageYieldsEmptyState() {
        assertEquals(StoredState.empty(), storedState());
    }

    /** Such a gap is left where a server has installed its leader's snapshot and kept its older files. */
    @Test
    void logCanBeTruncatedInAGapCoveredByASnapshot() {
        appendRange(1, 1, 5);
        writeSnapshot(Zxid.of(3, 7));
        appendRange(3, 8, 9);
        history.cutAfter(Zxid.of(3, 7));
        assertEquals(0, storage.log().lastZxid());
        assertEquals(History.startingAt(Zxid.of(3, 7)), readHistory());
    }

    @Test
    void aStandaloneHistoryHasAnOriginDespiteASnapshot() {
        appendRange(0, 1, 5);
        writeSnapshot(4);
        assertEquals(HistoryOrigin.of(new byte[32]), storedState().origin());
    }

    @Test
    void aPurgedStandaloneHistoryHasNoOrigin() {
        writeSnapshot(4);
        appendRange(0, 5, 6);
        assertEquals(HistoryOrigin.UNKNOWN, storedState().origin());
    }

    @Test
    void truncationToAnUnknownZxidFails() {
        appendRange(1, 1, 5);
        appendRange(3, 8, 9);
        assertThrows(StorageException.class, () -> history.cutAfter(Zxid.of(3, 7)));
        assertEquals(Zxid.of(3, 9), storage.log().lastZxid());
    }

    @Test
    void epochsAreReadAsTheyWereSaved() {
        history.saveEpochs(7, 5);
        assertEquals(new StoredState(7, 5, History.EMPTY), storedState());
    }

    @Test
    void malformedEpochsFailTheStartup() {
        storage.values().put("currentEpoch", new byte[3]);
        assertThrows(CorruptStorageException.class, this::storedState);
    }

    @Test
    void epochsAreStoredUnderApachesNames() {
        history.saveEpochs(12, 11);
        assertArrayEquals("12".getBytes(US_ASCII), storage.values().get("acceptedEpoch"));
        assertArrayEquals("11".getBytes(US_ASCII), storage.values().get("currentEpoch"));
        storage.values().put("acceptedEpoch", "13\n".getBytes(US_ASCII));
        assertEquals(new StoredState(13, 11, History.EMPTY), storedState());
    }

    @Test
    void anIncompleteSynchronizationIsRecorded() {
        for (Unsynced unsynced : List.of(Unsynced.YES, Unsynced.PART)) {
            history.values().saveUnsynced(unsynced);
            assertEquals(new StoredState(0, 0, History.EMPTY, EmptyVote.ALWAYS, unsynced), storedState());
        }
        history.values().saveUnsynced(Unsynced.NO);
        assertEquals(StoredState.empty(), storedState());
    }

    /** A learner that is sent the first transaction of the new epoch would lack the end of the previous one. */
    @Test
    void purgedTransactionsCountAsAGapAtAnEpochBoundary() {
        appendRange(1, 1, 9);
        writeSnapshot(Zxid.of(1, 9));
        appendRange(2, 1, 3);
        assertTrue(history.isNext(Zxid.of(1, 6), Zxid.of(1, 5)));
        assertFalse(history.isNext(Zxid.of(1, 7), Zxid.of(1, 5)));
        storage.log().purgeBefore(Zxid.of(2, 1));
        assertFalse(history.isNext(Zxid.of(2, 1), Zxid.of(1, 5)));
        assertTrue(history.isNext(Zxid.of(2, 1), Zxid.of(1, 9)));
        assertTrue(history.isNext(Zxid.of(2, 2), Zxid.of(2, 1)));
    }

    @Test
    void committedZxidIsPersisted() {
        history.saveEpochs(1, 1);
        appendRange(1, 1, 9);
        assertEquals(0, storedState().committedZxid());
        history.saveCommitted(Zxid.of(1, 7), 42);
        assertEquals(Zxid.of(1, 7), storedState().committedZxid());
        assertEquals(42, storedState().origin());
        writeSnapshot(Zxid.of(1, 8));
        assertEquals(Zxid.of(1, 8), storedState().committedZxid());
        assertEquals(42, storedState().origin());
    }

    @Test
    void dataWithoutACommitMarkerIsReportedAsUnmarked() {
        appendRange(1, 1, 9);
        history.saveEpochs(2, 1);
        assertEquals(StoredState.UNMARKED, storedState().committedZxid());
        assertEquals(HistoryOrigin.of(new byte[32]), storedState().origin());
        writeSnapshot(Zxid.of(1, 8));
        assertEquals(Zxid.of(1, 8), storedState().committedZxid());
        assertEquals(HistoryOrigin.UNKNOWN, storedState().origin());
    }

    @Test
    void onlyCommittedClientWritesCountAsData() {
        append(Zxid.of(1, 1), new Txn.CreateSession(4_000));
        append(Zxid.of(1, 2), new Txn.Create(OpCode.CREATE, "/a", null, Acl.OPEN_UNSAFE, false, 0, -1));
        history.saveCommitted(Zxid.of(1, 1), 42);
        assertFalse(history.hasWrittenZnodes());
        history.saveCommitted(Zxid.of(1, 2), 42);
        assertTrue(history.hasWrittenZnodes());
    }

    @Test
    void dataMayBeOnlyInASnapshot() {
        writeSnapshot(Zxid.of(1, 1));
        assertFalse(history.hasWrittenZnodes());
        try (SnapshotWriter writer = storage.snapshots().write(Zxid.of(1, 2))) {
            writer.node("/", null, Acl.OPEN_UNSAFE, new PersistedStat(0, 0, 0, 0, 0, 1, 0, 0, Zxid.of(1, 2)));
            writer.end(null);
        }
        assertTrue(history.hasWrittenZnodes());
    }

    @Test
    void theLogSuppliesTheEpochIds() {
        appendRange(1, 1, 5);
        appendRange(3, 1, 2);
        String id = Long.toHexString(HistoryOrigin.of(new byte[32]));
        assertEquals(
                "1:" + id + ":0 3:" + id + ":100000005",
                storedState().epochIds().text());
    }

    @Test
    void savedEpochIdsApplyOnlyWhileTheHistoryContinuesTheirSnapshot() {
        writeSnapshot(Zxid.of(2, 4));
        appendRange(2, 5, 9);
        history.values().saveEpochIds(EpochIds.parse("1:a:0 2:b:100000005 3:c:200000009"), Zxid.of(2, 4));
        writeSnapshot(Zxid.of(2, 7));
        assertEquals("1:a:0 2:b:100000005", storedState().epochIds().text());

        history.saveCommitted(Zxid.of(2, 7), 0xf);
        assertEquals(EpochIds.NONE, storedState().epochIds(), "the history has another origin");
        history.saveCommitted(Zxid.of(2, 7), 0xa);

        writeSnapshot(Zxid.of(2, 20));
        history.finishInstallation();
        assertEquals(EpochIds.NONE, storedState().epochIds(), "a leader's snapshot has replaced the history");
    }

    @Test
    void aStandaloneRunWithoutWritesIsDiscardedWithItsSnapshots() {
        history.saveEpochs(1, 1);
        appendRange(1, 1, 5);
        writeSnapshot(Zxid.of(1, 5));
        append(Zxid.of(1, 6), new Txn.CreateSession(4_000));
        writeSnapshot(Zxid.of(1, 6));
        history.values().saveBranches(Branches.parse("a:100000006-1ffffffffs"));

        history.finishInstallation();
        assertEquals(Zxid.of(1, 5), storedState().keptZxid());
        assertEquals(Zxid.of(1, 5), storedState().committedZxid());

        history.saveEpochs(2, 2);
        assertEquals(Zxid.of(1, 5), storedState().keptZxid(), "the member has not voted since the run");

        history.values().saveBranches(Branches.parse("a:100000006-100000006s"));
        assertEquals(Zxid.of(1, 6), storedState().keptZxid(), "a quorum may have adopted the run");
    }

    @Test
    void aStandaloneRunWithoutWritesIsDiscardedAfterASnapshotWithCounterZero() {
        history.saveEpochs(2, 2);
        appendRange(1, 1, 5);
        writeSnapshot(Zxid.of(2, 0));
        append(Zxid.of(2, 1), new Txn.CreateSession(4_000));
        history.values().saveBranches(Branches.parse("a:200000001-2ffffffffs"));
        assertEquals(Zxid.of(2, 0), storedState().keptZxid());

        history.cutAfter(Zxid.of(2, 0));
        assertEquals(History.startingAt(Zxid.of(2, 0)), readHistory());
    }

    @Test
    void aSnapshotAtTheEndOfAMembersLogProvesNoCommit() {
        history.saveEpochs(1, 1);
        appendRange(1, 1, 6);
        writeSnapshot(Zxid.of(1, 3));
        writeSnapshot(Zxid.of(1, 6));
        assertEquals(Zxid.of(1, 3), storedState().committedZxid());
        assertThrows(StorageException.class, () -> history.cutAfter(Zxid.of(1, 2)));

        history.saveCommitted(Zxid.of(1, 6), 42);
        assertThrows(StorageException.class, () -> history.cutAfter(Zxid.of(1, 5)));

        history.saveCommitted(Zxid.of(1, 4), 42);
        history.cutAfter(Zxid.of(1, 5));
        assertEquals(List.of(Zxid.of(1, 3)), storage.snapshots().zxids());
        assertEquals(Zxid.of(1, 5), readHistory().lastZxid());
    }

    @Test
    void aWriteAfterAStandaloneRunIsKept() {
        history.saveEpochs(1, 1);
        appendRange(1, 1, 5);
        append(Zxid.of(1, 6), new Txn.CreateSession(4_000));
        history.values().saveBranches(Branches.parse("a:100000006-1ffffffffs"));
        append(Zxid.of(1, 7), new Txn.Delete(OpCode.DELETE, "/a"));
        assertEquals(Zxid.of(1, 7), storedState().keptZxid());
    }

    private void append(long zxid, Txn txn) {
        storage.log().append(zxid, record(new TxnHeader(1, 1, zxid, 1), txn));
        storage.log().sync();
    }

    private static byte[] record(TxnHeader header, Txn txn) {
        JuteWriter writer = new JuteWriter(64);
        TxnCodec.write(writer, header, txn, null);
        return writer.toByteArray();
    }

    @Test
    void aMalformedMarkerFailsTheStartup() {
        storage.values().put("committed", "100000007".getBytes(US_ASCII));
        assertThrows(CorruptStorageException.class, this::storedState);
    }

    @Test
    void theEndOfEachEpochIsFound() {
        appendRange(1, 1, 9);
        appendRange(2, 1, 1);
        appendRange(5, 1, 300);
        assertEquals(
                new History(0, Zxid.of(5, 300), List.of(Zxid.of(1, 9), Zxid.of(2, 1), Zxid.of(5, 300))), readHistory());
    }

    @Test
    void theWholeLogIsOfferedIfRecoverySkippedEverySnapshot() {
        for (long epoch = 1; epoch <= 4; epoch++) {
            appendRange(epoch, 1, 2);
            writeSnapshot(Zxid.of(epoch, 2));
        }
        assertEquals(Zxid.of(2, 1), readHistory().afterZxid());
        history.recoveredFrom(0);
        assertEquals(0, readHistory().afterZxid());
    }

    @Test
    void theLogAfterAnOlderSnapshotIsOfferedUntilItIsPurged() {
        writeSnapshot(Zxid.of(1, 9));
        appendRange(2, 1, 4);
        writeSnapshot(Zxid.of(2, 4));
        appendRange(3, 1, 2);
        writeSnapshot(Zxid.of(3, 2));
        assertEquals(Zxid.of(2, 1), history.afterZxid());
        history.recoveredFrom(Zxid.of(1, 9));
        assertEquals(Zxid.of(1, 9), readHistory().afterZxid());
        storage.log().purgeBefore(Zxid.of(3, 1));
        assertEquals(Zxid.of(3, 1), history.afterZxid());
    }

    @Test
    void theFallbackDoesNotApplyToAnotherHistory() {
        appendRange(2, 1, 4);
        writeSnapshot(Zxid.of(2, 4));
        history.recoveredFrom(0);
        history.discard();
        writeSnapshot(Zxid.of(1, 9));
        appendRange(2, 1, 4);
        assertEquals(Zxid.of(1, 9), history.afterZxid());
    }

    @Test
    void theFallbackEndsWhenALeadersSnapshotIsInstalled() {
        appendRange(2, 1, 4);
        writeSnapshot(Zxid.of(2, 4));
        history.recoveredFrom(0);
        history.retireLog(Zxid.of(2, 4));
        appendRange(2, 1, 4);
        assertEquals(Zxid.of(2, 1), history.afterZxid());
    }

    @Test
    void aNewerSnapshotIsUsedIfTheLogAfterTheFallbackHasAGap() {
        writeSnapshot(Zxid.of(1, 2));
        appendRange(1, 3, 4);
        writeSnapshot(Zxid.of(1, 4));
        appendRange(1, 7, 9);
        writeSnapshot(Zxid.of(1, 9));
        appendRange(3, 1, 2);
        TransactionLog logWithGap = StateTransferTest.of(TransactionLog.class, (method, arguments) -> switch (method) {
            case "unbrokenFrom" -> Zxid.of(3, 1);
            case "firstZxid" -> storage.log().firstZxid();
            case "read" -> storage.log().read((Long) arguments[0]);
            default -> throw new AssertionError(method);
        });
        StoredHistory damaged = new StoredHistory(StateTransferTest.of(
                Storage.class, (method, arguments) -> method.equals("log") ? logWithGap : storage.snapshots()));
        damaged.recoveredFrom(Zxid.of(1, 2));
        assertEquals(Zxid.of(1, 9), damaged.afterZxid());
    }

    @Test
    void aPurgedLogBeginsAtTheSnapshotBeforeItOrAtItsFirstRecord() {
        appendRange(1, 1, 9);
        writeSnapshot(Zxid.of(1, 9));
        appendRange(2, 1, 4);
        storage.log().purgeBefore(Zxid.of(2, 1));
        assertEquals(new History(Zxid.of(1, 9), Zxid.of(2, 4), List.of(Zxid.of(2, 4))), readHistory());
        storage.log().purgeBefore(Zxid.of(2, 3));
        assertEquals(new History(Zxid.of(2, 3), Zxid.of(2, 4), List.of(Zxid.of(2, 4))), readHistory());
    }

    @Test
    void possibleGapBetweenAnOldSnapshotAndTheLogIsExcludedFromHistory() {
        appendRange(1, 1, 9);
        writeSnapshot(Zxid.of(1, 5));
        appendRange(2, 1, 4);
        writeSnapshot(Zxid.of(2, 2));
        storage.log().purgeBefore(Zxid.of(2, 1));
        assertEquals(Zxid.of(2, 1), readHistory().afterZxid());
    }

    @Test
    void historyExcludesTransactionsBeforeAGap() {
        appendRange(1, 1, 9);
        writeSnapshot(Zxid.of(1, 400));
        appendRange(1, 401, 410);
        appendRange(2, 1, 4);
        assertEquals(
                new History(Zxid.of(1, 400), Zxid.of(2, 4), List.of(Zxid.of(1, 410), Zxid.of(2, 4))), readHistory());
        appendRange(3, 2, 4);
        assertEquals(
                new History(Zxid.of(3, 2), Zxid.of(3, 4), List.of(Zxid.of(3, 4))),
                readHistory(),
                "the beginning of an epoch is missing");
    }

    /**
     * A power failure can bring back files that a leader's snapshot has replaced. If the history started after that
     * snapshot, this server could not lead an empty one, because the snapshot to send would be older than its log.
     */
    @Test
    void anOlderLogBeforeALeadersSnapshotDoesNotShortenTheHistory(@TempDir Path directory) {
        try (Storage disk = PluginUnderTest.create(new MapdbStorageProvider(), Map.of(), directory, directory)) {
            disk.open();
            disk.log().append(Zxid.of(2, 1), new byte[32]);
            disk.log().sync();
            try (SnapshotWriter writer = disk.snapshots().write(Zxid.of(2, 9))) {
                writer.end(null);
            }
            disk.log().append(Zxid.of(3, 1), new byte[32]);
            disk.log().sync();
            assertEquals(Zxid.of(3, 1), disk.log().unbrokenFrom());
            assertEquals(
                    new History(Zxid.of(2, 9), Zxid.of(3, 1), List.of(Zxid.of(3, 1))),
                    new StoredHistory(disk).read(EmptyVote.ALWAYS).history());
        }
    }

    @Test
    void aGapAfterTheSnapshotIsNoHistory() {
        appendRange(2, 50, 59);
        writeSnapshot(Zxid.of(2, 55));
        appendRange(2, 80, 90);
        assertEquals(Zxid.of(2, 80), readHistory().afterZxid());
    }

    @Test
    void aSnapshotWithoutALogIsACompleteHistory() {
        writeSnapshot(Zxid.of(3, 0));
        assertEquals(History.startingAt(Zxid.of(3, 0)), readHistory());
        appendRange(3, 1, 2);
        assertEquals(new History(Zxid.of(3, 0), Zxid.of(3, 2), List.of(Zxid.of(3, 2))), readHistory());
    }

    @Test
    void anInstallationThatWasInterruptedIsCompleted() {
        appendRange(1, 1, 9);
        writeSnapshot(Zxid.of(2, 5));
        history.finishInstallation();
        assertEquals(0, storage.log().lastZxid());
        assertEquals(History.startingAt(Zxid.of(2, 5)), readHistory());
    }

    /** Another implementation leaves one when it is killed, and only the log may have the acknowledged writes. */
    @Test
    void aDamagedSnapshotDoesNotReplaceTheLog(@TempDir Path directory) throws IOException {
        MapdbStorageProvider storages = new MapdbStorageProvider();
        try (Storage disk = PluginUnderTest.create(storages, Map.of(), directory, directory)) {
            disk.open();
            disk.log().append(Zxid.of(1, 1), new byte[32]);
            disk.log().sync();
            try (SnapshotWriter writer = disk.snapshots().write(Zxid.of(2, 0))) {
                writer.end(null);
            }
            try (Stream<Path> files = Files.walk(directory)) {
                Path snapshot = files.filter(
                                file -> file.getFileName().toString().startsWith("snapshot."))
                        .findFirst()
                        .orElseThrow();
                Files.write(snapshot, new byte[100]);
            }
            new StoredHistory(disk).finishInstallation();
            assertEquals(Zxid.of(1, 1), disk.log().lastZxid());
        }
    }

    @Test
    void aLogThatGoesBeyondItsSnapshotIsLeftAlone() {
        appendRange(1, 1, 9);
        writeSnapshot(Zxid.of(1, 5));
        history.finishInstallation();
        assertEquals(Zxid.of(1, 9), storage.log().lastZxid());
    }

    @Test
    void epochsThatAPurgeWouldDeleteAreNotSearched() {
        for (int epoch = 1; epoch <= 5; epoch++) {
            appendRange(epoch, 1, 9);
            writeSnapshot(Zxid.of(epoch, 4));
        }
        assertEquals(
                new History(Zxid.of(3, 1), Zxid.of(5, 9), List.of(Zxid.of(3, 9), Zxid.of(4, 9), Zxid.of(5, 9))),
                readHistory());
    }

    @Test
    void aSnapshotOfATruncatedTransactionAddsNothingToTheHistory() {
        appendRange(1, 1, 9);
        writeSnapshot(Zxid.of(1, 4));
        writeSnapshot(Zxid.of(2, 4));
        appendRange(3, 1, 9);
        writeSnapshot(Zxid.of(3, 4));
        writeSnapshot(Zxid.of(3, 8));
        assertEquals(new History(Zxid.of(3, 1), Zxid.of(3, 9), List.of(Zxid.of(3, 9))), readHistory());
    }
}
