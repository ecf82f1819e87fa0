package io.zookit.storage.mapdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.disk.DiskBlocks;
import io.zookit.disk.DiskCalls;
import io.zookit.disk.RealDisk;
import io.zookit.disk.internal.LogOptions;
import io.zookit.spi.ServerClock;
import io.zookit.spi.Setting;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.tck.PluginUnderTest;
import io.zookit.tck.SimulatedDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MapdbStorageTest {
    private final SimulatedDisk disk = new SimulatedDisk();

    private static void appendAndSync(Storage storage, long zxid) {
        storage.log().append(zxid, new byte[100]);
        storage.log().sync();
    }

    @Test
    void aSecondServerIsLockedOut(@TempDir Path directory) {
        Storage first = create(directory, directory);
        first.open();
        Storage second = create(directory, directory);
        StorageException e = assertThrows(StorageException.class, second::open);
        assertTrue(e.getMessage().contains("in use by another server"), e.getMessage());
        assertTrue(e.getMessage().contains(directory.toString()), e.getMessage());
        second.close();
        appendAndSync(first, 1);
        first.close();
        try (Storage third = create(directory, directory)) {
            third.open();
            assertEquals(1, third.log().lastZxid());
        }
    }

    @Test
    void usableBytesComesFromTheDiskWhenAvailable() {
        try (MapdbStorage storage = Storages.openOn(disk)) {
            disk.usableBytes(12_345);
            assertEquals(12_345, storage.usableBytes());
        }
        assertThrows(IllegalStateException.class, () -> Storages.on(disk).usableBytes());
    }

    @Test
    void aDirectoryThatCannotBeCreatedIsReported(@TempDir Path directory) throws Exception {
        Path file = Files.createFile(directory.resolve("file"));
        Storage storage = create(directory, file);
        StorageException e = assertThrows(StorageException.class, storage::open);
        assertTrue(e.getMessage().contains("cannot create and write " + file.resolve("mapdb-1")), e.getMessage());
        storage.close();
        try (Storage other = create(directory, directory)) {
            other.open();
        }
    }

    @Test
    void logAndSnapshotsUseTheConfiguredDirectories(@TempDir Path directory) {
        Path data = directory.resolve("data");
        Path log = directory.resolve("log");
        try (Storage storage = create(data, log)) {
            storage.open();
            appendAndSync(storage, 0x1_0000_0001L);
            storage.values().put("currentEpoch", new byte[] {1});
            try (SnapshotWriter writer = storage.snapshots().write(0)) {
                writer.end(null);
            }
            assertTrue(Files.exists(log.resolve("mapdb-1/log.0000000100000001")));
            assertTrue(Files.exists(data.resolve("mapdb-1/value.currentEpoch")));
            assertTrue(Files.exists(data.resolve("mapdb-1/snapshot.0000000000000000")));
            assertTrue(storage.location().contains(data.toString())
                    && storage.location().contains(log.toString()));
        }
    }

    /** A directory for the log that is configured later must not hide what was acknowledged since the last snapshot. */
    @Test
    void aLogThatWasLeftBehindIsRefusedUntilItIsMoved(@TempDir Path directory) throws Exception {
        Path data = directory.resolve("data");
        Path log = directory.resolve("log");
        try (Storage storage = create(data, data)) {
            storage.open();
            appendAndSync(storage, 1);
            try (SnapshotWriter writer = storage.snapshots().write(1)) {
                writer.end(null);
            }
            appendAndSync(storage, 2);
        }
        try (Storage storage = create(data, log)) {
            StorageException refused = assertThrows(StorageException.class, storage::open);
            assertTrue(refused.getMessage().contains("with dataLogDir such files belong to"), refused.getMessage());
            assertTrue(refused.getMessage().contains("log.* there"), refused.getMessage());
        }
        try (Storage storage = create(log, data)) {
            StorageException refused = assertThrows(StorageException.class, storage::open);
            assertTrue(refused.getMessage().contains("with dataDir such files belong to"), refused.getMessage());
        }
        String file = "mapdb-1/log.0000000000000001";
        Files.move(data.resolve(file), log.resolve(file));
        try (Storage storage = create(data, log)) {
            storage.open();
            assertEquals(2, storage.log().lastZxid());
        }
        // Stale files in the other directory are ignored once the configured one has a log.
        Files.copy(log.resolve(file), data.resolve(file));
        try (Storage storage = create(data, log)) {
            storage.open();
            assertEquals(2, storage.log().lastZxid());
        }
    }

    /** Without its dataLogDir, the server must neither revert to its newest snapshot nor start empty. */
    @Test
    void theAdvisedLogDirectoryOmitsTheSubdirectoryOfACodec(@TempDir Path directory) throws Exception {
        Path data = Files.createDirectories(directory.resolve("data/encrypted+mapdb"));
        Path log = Files.createDirectories(directory.resolve("log/encrypted+mapdb"))
                .toRealPath();
        try (Storage storage = create(data, log)) {
            storage.open();
            appendAndSync(storage, 1);
        }
        try (Storage storage = create(data, data)) {
            String refused = assertThrows(StorageException.class, storage::open).getMessage();
            assertTrue(refused.contains("Set dataLogDir=" + log.getParent() + " "), refused);
        }
    }

    @Test
    void startupFailsWithoutTheSeparateLogDirectory(@TempDir Path directory) throws Exception {
        Path data = Files.createDirectory(directory.resolve("data")).toRealPath();
        Path log = Files.createDirectory(directory.resolve("log")).toRealPath();
        Path logDirRecord = data.resolve("mapdb-1/dataLogDir");
        try (Storage storage = create(data, log)) {
            storage.open();
            assertFalse(Files.exists(logDirRecord), "there is no log yet");
            appendAndSync(storage, 1);
        }
        for (Path elsewhere : List.of(data, directory.resolve("not-mounted"))) {
            try (Storage storage = create(data, elsewhere)) {
                String refused =
                        assertThrows(StorageException.class, storage::open).getMessage();
                assertTrue(
                        refused.contains("Set dataLogDir=" + log + " ") && refused.contains(logDirRecord + " "),
                        refused);
            }
        }
        try (Storage storage = create(data, log)) {
            storage.open();
            assertEquals(1, storage.log().lastZxid());
        }
        String file = "mapdb-1/log.0000000000000001";
        Files.move(log.resolve(file), data.resolve(file));
        try (Storage storage = create(data, data)) {
            storage.open();
            assertEquals(1, storage.log().lastZxid());
            assertFalse(Files.exists(logDirRecord), "the log is here now");
        }
    }

    @Test
    void aLogThatIsLostOrEmptyIsNotMissed(@TempDir Path directory) throws Exception {
        Path data = directory.resolve("data");
        Path log = directory.resolve("log");
        try (Storage storage = create(data, log)) {
            storage.open();
            appendAndSync(storage, 1);
            storage.log().truncateAfter(0);
        }
        try (Storage storage = create(data, data)) {
            storage.open();
        }
        try (Storage storage = create(data, log)) {
            storage.open();
            appendAndSync(storage, 2);
        }
        Files.delete(data.resolve("mapdb-1/dataLogDir"));
        try (Storage storage = create(data, data)) {
            storage.open();
            assertEquals(0, storage.log().lastZxid());
        }
    }

    @Test
    void theSameDirectoryByAnotherPathIsOneDirectory(@TempDir Path directory) throws Exception {
        Path real = Files.createDirectory(directory.resolve("real"));
        Path link = Files.createSymbolicLink(directory.resolve("link"), real);
        try (Storage storage = create(real, link)) {
            storage.open();
            appendAndSync(storage, 1);
        }
    }

    @Test
    void unfinishedFilesAreRemoved() {
        Storages.openOn(disk).close();
        Path leftover = Storages.snapshotFile(9).resolveSibling("unfinished.snapshot.0000000000000009");
        DiskVolume.open(disk, leftover, DiskCalls.Access.CREATE).close();
        try (MapdbStorage storage = Storages.openOn(disk)) {
            assertFalse(disk.files().contains(leftover));
            assertEquals(0, storage.snapshots().zxids().size());
        }
    }

    @Test
    void aStopWithoutAFirstWriteLeavesAnEmptyLog() {
        Storages.openOn(disk).close();
        try (MapdbStorage storage = Storages.openOn(disk)) {
            assertEquals(0, storage.log().lastZxid());
        }
    }

    @Test
    void openingAndClosingDoesNotGrowTheLog() {
        try (MapdbStorage storage = Storages.openOn(disk)) {
            appendAndSync(storage, 1);
        }
        byte[] content = disk.content(Storages.logFile(1));
        Storages.openOn(disk).close();
        Storages.openOn(disk).close();
        org.junit.jupiter.api.Assertions.assertArrayEquals(content, disk.content(Storages.logFile(1)));
    }

    @Test
    void oneSyncIsOneWriteAndOneForce() {
        try (MapdbStorage storage = Storages.openOn(disk)) {
            appendAndSync(storage, 1);
            int calls = disk.calls();
            int forces = disk.forces();
            for (int zxid = 2; zxid <= 11; zxid++) {
                storage.log().append(zxid, new byte[50]);
            }
            storage.log().sync();
            assertEquals(2, disk.calls() - calls);
            assertEquals(1, disk.forces() - forces);
            storage.log().sync();
            assertEquals(2, disk.calls() - calls);
        }
    }

    @Test
    void forcesCanBeSwitchedOff() {
        LogOptions options = new LogOptions(Storages.SEGMENT_BYTES, Storages.SEGMENT_BYTES, false, 1_000);
        MapdbStorage storage = Storages.with(disk, options);
        storage.open();
        appendAndSync(storage, 1);
        int forces = disk.forces();
        for (int zxid = 2; zxid <= 20; zxid++) {
            appendAndSync(storage, zxid);
        }
        assertEquals(forces, disk.forces());
        storage.close();
        try (MapdbStorage again = Storages.openOn(disk)) {
            assertEquals(20, again.log().lastZxid());
        }
    }

    @Test
    void withoutForcesAPowerFailureStillLeavesAPrefix() {
        LogOptions options = new LogOptions(Storages.SEGMENT_BYTES, Storages.SEGMENT_BYTES, false, 1_000);
        for (int seed = 0; seed < 200; seed++) {
            SimulatedDisk unforced = new SimulatedDisk();
            MapdbStorage storage = Storages.with(unforced, options);
            storage.open();
            for (int zxid = 1; zxid <= 40; zxid++) {
                storage.log().append(zxid, new byte[1 + zxid * 37 % 900]);
                storage.log().sync();
            }
            unforced.cutPowerAt(0);
            SimulatedDisk afterPowerLoss = unforced.afterPowerLoss(new java.util.Random(seed));
            try (MapdbStorage again = Storages.with(afterPowerLoss, options)) {
                again.open();
                appendAndSync(again, 41);
                long last = 0;
                try (var reader = again.log().read(0)) {
                    while (reader.next()) {
                        assertTrue(reader.zxid() == last + 1 || reader.zxid() == 41, "seed " + seed);
                        last = reader.zxid();
                    }
                }
                assertEquals(41, last, "seed " + seed);
            }
        }
    }

    @Test
    void tooLittleSpaceForTheNextLogFileIsReportedBeforeAnythingIsAcknowledged() {
        disk.usableBytes(DiskBlocks.BYTES - 1);
        MapdbStorage storage = Storages.openOn(disk);
        StorageException e = assertThrows(StorageException.class, () -> appendAndSync(storage, 1));
        assertTrue(e.getMessage().contains("disk space for the next log segment in /log/mapdb-1"), e.getMessage());
        assertEquals(0, storage.log().lastZxid());
        storage.close();
    }

    @Test
    void usingAnUnopenedStorageIsAProgrammingError() {
        MapdbStorage storage = Storages.on(disk);
        assertThrows(IllegalStateException.class, storage::log);
        storage.close();
        storage.close();
    }

    @Test
    void itsSettingsAreThoseOfTheStandardConfiguration() {
        MapdbStorageProvider provider = new MapdbStorageProvider();
        assertEquals("mapdb", provider.id());
        assertEquals(
                java.util.List.of("preAllocSize", "txnLogSizeLimitInKb", "forceSync", "fsync.warningthresholdms"),
                provider.settings().stream()
                        .flatMap(setting -> setting.aliases().stream())
                        .toList());
        for (Setting setting : provider.settings()) {
            assertTrue(setting.description().endsWith("."), setting.name());
        }
    }

    private static Storage create(Path data, Path log) {
        return PluginUnderTest.create(
                new MapdbStorageProvider(), Map.of("preAllocSize", "64", "txnLogSizeLimitInKb", "64"), data, log);
    }

    @Test
    void theFlatLayoutIsRecordedInBothDirectoriesAndIgnoresOtherNames(@TempDir Path data, @TempDir Path log)
            throws Exception {
        for (String foreign : List.of("log.9", "snapshot.9", "snapshot.-2")) {
            Files.createFile((foreign.startsWith("log") ? log : data).resolve(foreign));
        }
        try (Storage storage = new MapdbStorage(
                new MapdbArchive(new RealDisk(false), data, log),
                true,
                Storages.OPTIONS,
                ServerClock.system(),
                1,
                Thread::new)) {
            try (Storage view = storage.readOnlyView().orElseThrow()) {
                view.open();
            }
            assertFalse(Files.exists(data.resolve("value.layout")));

            storage.open();
            assertTrue(Files.exists(data.resolve("value.layout")) && Files.exists(log.resolve("value.layout")));
            assertEquals(List.of(), storage.snapshots().zxids());
            appendAndSync(storage, 1);
            assertTrue(Files.exists(log.resolve("log.0000000000000001")));
        }
    }
}
