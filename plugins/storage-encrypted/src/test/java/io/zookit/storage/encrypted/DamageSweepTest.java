package io.zookit.storage.encrypted;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFile;
import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.tck.SimulatedDisk;
import io.zookit.tck.internal.FileDamage;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Crosses every file of every storage format with every kind of damage. */
@Tag("full")
class DamageSweepTest {
    /** Five records fill a log file. Each file but the third starts an epoch. */
    private static final List<Long> ZXIDS = Stream.of(Zxid.of(1, 1), Zxid.of(2, 1), Zxid.of(2, 6), Zxid.of(3, 1))
            .flatMap(first -> LongStream.range(first, first + 5).boxed())
            .toList();

    private static final long SNAPSHOT = Zxid.of(2, 10);
    private static final long LAST = Zxid.of(3, 5);
    private static final List<String> VALUES = List.of("currentEpoch", "other");
    private static final byte[] VALUE = {'3'};
    private static final String CORRUPT = "corrupt";

    @TempDir
    Path directory;

    @BeforeEach
    void writeKey() {
        KeyFile.write(directory, 1);
    }

    private Storage create(SweptStorage kind, DiskCalls disk) {
        return kind.on(disk, directory.resolve("keys"));
    }

    private Storage open(SweptStorage kind, DiskCalls disk) {
        Storage storage = create(kind, disk);
        storage.open();
        return storage;
    }

    private static byte[] record(long zxid) {
        byte[] bytes = new byte[680];
        new Random(zxid).nextBytes(bytes);
        return ByteBuffer.wrap(bytes).putLong(12, zxid).array();
    }

    private static void append(Storage storage, long zxid) {
        storage.log().append(zxid, record(zxid));
        storage.log().sync();
    }

    private static void snapshot(Storage storage, long zxid) {
        try (SnapshotWriter writer = storage.snapshots().write(zxid)) {
            writer.session(1, 1_000);
            writer.node("/", ByteBuffer.wrap(record(0)), Acl.READ_UNSAFE, new PersistedStat(1, 1, 1, 1, 0, 0, 0, 0, 1));
            writer.end(7L);
        }
    }

    private Storage openAndFill(SweptStorage kind, SimulatedDisk disk) {
        Storage storage = open(kind, disk);
        VALUES.forEach(name -> storage.values().put(name, VALUE));
        for (long zxid : ZXIDS) {
            if (Zxid.counter(zxid) % 5 == 1) {
                storage.log().roll();
            }
            append(storage, zxid);
        }
        snapshot(storage, SNAPSHOT);
        assertEquals(4, logs(disk).size());
        return storage;
    }

    /** Returns a disk with four log files, a snapshot and the values, after a kill or a clean shutdown. */
    private SimulatedDisk filledDisk(SweptStorage kind, boolean killed) {
        SimulatedDisk disk = new SimulatedDisk();
        Storage storage = openAndFill(kind, disk);
        SimulatedDisk atKill = disk.afterKill();
        storage.close();
        return killed ? atKill : disk;
    }

    private static List<Path> logs(SimulatedDisk disk) {
        return disk.files().stream()
                .filter(file -> file.getFileName().toString().startsWith("log."))
                .sorted()
                .toList();
    }

    private static List<Long> zxidsAfter(long zxid) {
        return ZXIDS.stream().filter(each -> each > zxid).toList();
    }

    private static List<Long> read(Storage storage, long afterZxid) {
        List<Long> zxids = new ArrayList<>();
        try (LogReader reader = storage.log().read(afterZxid)) {
            while (reader.next()) {
                assertEquals(ByteBuffer.wrap(record(reader.zxid())), reader.record());
                zxids.add(reader.zxid());
            }
        }
        return zxids;
    }

    private static Object resultOrCorrupt(Supplier<Object> action) {
        try {
            return action.get();
        } catch (CorruptStorageException corrupt) {
            return CORRUPT;
        }
    }

    /** Opens the storage and returns the result of each possible read, or {@link #CORRUPT} if it cannot be opened. */
    private static Object readEverything(Storage storage) {
        try (storage) {
            return resultOrCorrupt(() -> {
                storage.open();
                List<Object> found = new ArrayList<>(List.of(
                        storage.log().unbrokenFrom(),
                        resultOrCorrupt(() -> read(storage, 0)),
                        resultOrCorrupt(() -> read(storage, SNAPSHOT))));
                VALUES.forEach(name -> found.add(
                        resultOrCorrupt(() -> Arrays.toString(storage.values().get(name)))));
                for (long zxid : storage.snapshots().zxids()) {
                    found.add(resultOrCorrupt(() -> {
                        storage.snapshots().read(zxid, SnapshotSink.discarding(() -> {}));
                        return zxid;
                    }));
                }
                return found;
            });
        }
    }

    private interface DamageCheck {
        void check(SimulatedDisk damaged, Path file, SweptDamage damage) throws IOException;
    }

    /** Applies each kind of damage to each file, on a fresh copy of the disk, and runs the check. */
    private static void sweep(SimulatedDisk intact, List<Path> files, DamageCheck check) throws IOException {
        for (Path file : files) {
            for (SweptDamage damage : SweptDamage.all(intact.content(file))) {
                SimulatedDisk disk = intact.afterKill();
                damage.apply(disk, file);
                try {
                    check.check(disk, file, damage);
                } catch (RuntimeException | AssertionError failure) {
                    throw new AssertionError(file + ", " + damage + ": " + failure, failure);
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource(SweptStorage.class)
    void damageIsOnlyEverCorruptionAndTheViewAgreesWithARestart(SweptStorage kind) throws IOException {
        for (boolean killed : List.of(false, true)) {
            SimulatedDisk intact = filledDisk(kind, killed);
            Path newest = logs(intact).get(3);
            sweep(intact, intact.files(), (disk, file, damage) -> {
                int calls = disk.calls();
                Object viewed = readEverything(create(kind, disk).readOnlyView().orElseThrow());
                assertEquals(calls, disk.calls(), "the view has written");
                assertEquals(readEverything(create(kind, disk)), viewed);
                assertTrue(file.equals(newest) || !viewed.equals(CORRUPT), "only the newest log file can fail open");
                if (!file.endsWith("value.other")) {
                    StorageArchive archive = create(kind, disk).archive().orElseThrow();
                    assertArrayEquals(VALUE, archive.values().orElseThrow().get("other"));
                }
            });
        }
    }

    @ParameterizedTest
    @EnumSource(SweptStorage.class)
    void damagedHistoryCostsOnlyHistory(SweptStorage kind) throws IOException {
        SimulatedDisk intact = filledDisk(kind, false);
        sweep(intact, logs(intact).subList(0, 3), (disk, file, damage) -> {
            List<Path> before = logs(disk);
            try (Storage storage = open(kind, disk)) {
                assertEquals(before, logs(disk));
                long from = storage.log().unbrokenFrom();
                assertEquals(zxidsAfter(from - 1), read(storage, from - 1));
                long endOfFile = ZXIDS.get(5 * logs(intact).indexOf(file) + 4);
                assertEquals(zxidsAfter(endOfFile), read(storage, endOfFile));
                Object all = resultOrCorrupt(() -> read(storage, 0));
                // ZooKeeper's format permits a gap that the zxids show.
                boolean gapIsPermitted = !kind.isMapdb() && endOfFile == Zxid.of(2, 5);
                assertTrue(
                        gapIsPermitted
                                || all.equals(CORRUPT)
                                || all.equals(zxidsAfter(storage.log().precedingZxid())),
                        all::toString);
            }
            for (Consumer<TransactionLog> removal : List.<Consumer<TransactionLog>>of(
                    log -> log.purgeBefore(LAST), log -> log.truncateAfter(0), log -> log.retire(SNAPSHOT, SNAPSHOT))) {
                SimulatedDisk copy = disk.afterKill();
                try (Storage storage = open(kind, copy)) {
                    removal.accept(storage.log());
                }
                assertFalse(logs(copy).contains(file));
            }
            try (Storage storage = open(kind, disk)) {
                storage.log().truncateAfter(SNAPSHOT);
                append(storage, Zxid.of(4, 1));
            }
            try (Storage storage = open(kind, disk)) {
                assertEquals(List.of(Zxid.of(4, 1)), read(storage, SNAPSHOT));
            }
        });
    }

    @ParameterizedTest
    @EnumSource(SweptStorage.class)
    void damageBeforeTheSnapshotInTheNewestFileCostsNothing(SweptStorage kind) throws IOException {
        SimulatedDisk intact = filledDisk(kind, true);
        try (Storage storage = open(kind, intact)) {
            snapshot(storage, LAST - 2);
        }
        for (int offset = 64; offset < 1_500; offset += 13) {
            for (SweptDamage damage : List.of(
                    new SweptDamage(FileDamage.FLIP, offset), new SweptDamage(FileDamage.ZEROED_BLOCK, offset))) {
                SimulatedDisk disk = intact.afterKill();
                damage.apply(disk, logs(disk).get(3));
                try (Storage storage = open(kind, disk)) {
                    assertEquals(zxidsAfter(LAST - 2), read(storage, LAST - 2));
                    long from = storage.log().unbrokenFrom();
                    assertEquals(zxidsAfter(from - 1), read(storage, from - 1));
                    storage.log().truncateAfter(LAST - 1);
                    append(storage, LAST);
                }
                try (Storage storage = open(kind, disk)) {
                    assertEquals(zxidsAfter(LAST - 2), read(storage, LAST - 2));
                    Object all = resultOrCorrupt(() -> read(storage, 0));
                    assertTrue(all.equals(CORRUPT) || all.equals(ZXIDS), damage::toString);
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource(SweptStorage.class)
    void aRunningLogHealsWithASnapshot(SweptStorage kind) throws IOException {
        SimulatedDisk intact = filledDisk(kind, true);
        sweep(intact, logs(intact).subList(3, 4), (unused, file, damage) -> {
            for (boolean retires : List.of(false, true)) {
                SimulatedDisk disk = new SimulatedDisk();
                try (Storage storage = openAndFill(kind, disk)) {
                    storage.log().truncateAfter(SNAPSHOT);
                    // Leaves space in the file, so that only the roll can end it.
                    zxidsAfter(SNAPSHOT).subList(0, 4).forEach(zxid -> append(storage, zxid));
                    damage.apply(disk, file);
                    storage.log().roll();
                    snapshot(storage, LAST - 1);
                    if (retires) {
                        storage.log().retire(LAST - 1, LAST - 1);
                    }
                    append(storage, LAST);
                    try (Storage restarted = open(kind, disk.afterKill())) {
                        assertEquals(List.of(LAST), read(restarted, LAST - 1));
                    }
                }
            }
        });
    }

    @ParameterizedTest
    @EnumSource(SweptStorage.class)
    void damagedSnapshotsAndValuesCanBeOverwritten(SweptStorage kind) throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        try (Storage storage = openAndFill(kind, disk)) {
            for (Path file : disk.files()) {
                if (file.startsWith("/data")) {
                    new SweptDamage(FileDamage.ZEROED_BLOCK, 0).apply(disk, file);
                }
            }
            snapshot(storage, SNAPSHOT);
            VALUES.forEach(name -> storage.values().put(name, VALUE));
        }
        try (Storage storage = open(kind, disk)) {
            assertFalse(storage.repairs().isEmpty());
            assertEquals(Optional.empty(), SnapshotStore.verify(storage.snapshots(), SNAPSHOT, () -> {}));
            VALUES.forEach(name -> assertArrayEquals(VALUE, storage.values().get(name)));
        }
        try (Storage storage = open(kind, disk)) {
            assertEquals(List.of(), storage.repairs());
        }
    }

    @ParameterizedTest
    @EnumSource(SweptStorage.class)
    void aTruncatedNewestFileIsCorruptAfterAKill(SweptStorage kind) throws IOException {
        for (int length : new int[] {0, 10, 16, 64, 100, 1_000, 2_048}) {
            SimulatedDisk disk = filledDisk(kind, true);
            Path file = logs(disk).get(3);
            new SweptDamage(FileDamage.TRUNCATION, length).apply(disk, file);
            assertEquals(CORRUPT, readEverything(create(kind, disk)), "length " + length);
            assertEquals(length, disk.content(file).length);
        }
    }

    @ParameterizedTest
    @EnumSource(SweptStorage.class)
    void anEmptiedLogDirectoryIsCorruptButAMissingOneIsNot(SweptStorage kind) throws IOException {
        SimulatedDisk disk = filledDisk(kind, false);
        for (Path file : logs(disk)) {
            disk.delete(file);
        }
        assertEquals(CORRUPT, readEverything(create(kind, disk)));
        // Copies only the files, so that the empty log directory is missing, as if its volume were not mounted.
        SimulatedDisk unmounted = new SimulatedDisk();
        for (Path file : disk.files()) {
            unmounted.createDirectories(file.getParent());
            unmounted.open(file, DiskCalls.Access.CREATE).close();
            unmounted.content(file, disk.content(file));
        }
        for (int startup = 0; startup < 2; startup++) {
            assertThrows(
                    StorageException.class,
                    () -> readEverything(create(kind, unmounted).readOnlyView().orElseThrow()));
            assertThrows(StorageException.class, () -> readEverything(create(kind, unmounted)));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"ENCRYPTED_MAPDB", "ENCRYPTED_FILES"})
    void aWrongKeyIsNotCorruption(SweptStorage kind) {
        SimulatedDisk disk = filledDisk(kind, false);
        KeyFile.write(directory, 2);
        assertThrows(StorageException.class, () -> readEverything(create(kind, disk)));
        StorageArchive archive = create(kind, disk).archive().orElseThrow();
        assertThrows(
                StorageException.class,
                () -> resultOrCorrupt(() -> archive.values().orElseThrow().get("currentEpoch")));
        assertEquals(
                StorageException.class,
                SnapshotStore.verify(archive.snapshots(), SNAPSHOT, () -> {})
                        .orElseThrow()
                        .getClass());
    }

    @ParameterizedTest
    @EnumSource(SweptStorage.class)
    void aWriterBetweenAnyTwoCallsOfAViewIsNotCorruption(SweptStorage kind) {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            SimulatedDisk disk = new SimulatedDisk();
            try (Storage writer = openAndFill(kind, disk)) {
                DiskCalls racingDisk = interleaved(DiskCalls.class, disk, () -> {
                    while (random.nextInt(3) == 0) {
                        append(writer, writer.log().lastZxid() + 1);
                        if (random.nextInt(8) == 0) {
                            writer.log().roll();
                        }
                    }
                });
                try (Storage view = create(kind, racingDisk).readOnlyView().orElseThrow()) {
                    view.open();
                    assertTrue(view.log().lastZxid() >= LAST);
                    assertEquals(
                            view.log().lastZxid() - LAST + ZXIDS.size(),
                            read(view, 0).size());
                } catch (RuntimeException | AssertionError failure) {
                    throw new AssertionError("seed " + seed + ": " + failure, failure);
                }
            }
        }
    }

    /** Runs an action before each call of a disk and of its files. */
    private static <T> T interleaved(Class<T> type, T target, Runnable action) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    action.run();
                    try {
                        Object result = method.invoke(target, arguments);
                        return result instanceof DiskFile file ? interleaved(DiskFile.class, file, action) : result;
                    } catch (InvocationTargetException failure) {
                        throw failure.getCause();
                    }
                }));
    }
}
