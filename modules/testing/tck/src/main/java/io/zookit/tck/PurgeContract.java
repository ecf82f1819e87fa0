package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.disk.DiskCalls;
import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.StorageInventory;
import io.zookit.spi.storage.TransactionLog;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Contract test for purging the oldest files of a storage that performs its file operations through {@link DiskCalls}.
 * It covers purging during disk failures, and purging by another process while a server has the storage open (skipped
 * unless {@link Storage#purgeBeside} is supported).
 *
 * <p>Optional, for storages that keep their log in several files.
 */
public abstract class PurgeContract {
    @RegisterExtension
    static final TimeLimitedContract RULES = TimeLimitedContract.within(Duration.ofMinutes(30));

    private static final int LAST = 50;
    private static final int STEP = 10;
    private static final int KEPT = 3;
    private static final int BODY_BYTES = 1_000;

    private static final int POWER_CUTS = 4;
    private static final int CRASHES = 20;
    private static final int CALLS_MAX = 1_000;
    private static final long COMMITTED = 35;
    private static final long INSTALLED = 100;

    /** Constructor for subclasses. */
    protected PurgeContract() {}

    /** Creates an unopened storage on the given disk. */
    protected abstract Storage newStorage(DiskCalls disk);

    private Storage openOn(DiskCalls disk) {
        Storage storage = newStorage(disk);
        storage.open();
        return storage;
    }

    private static void append(Storage storage, long zxid) {
        storage.log().append(zxid, LogRecords.transaction(zxid, BODY_BYTES));
        storage.log().sync();
    }

    private static List<Long> read(Storage storage, long after) {
        List<Long> zxids = new ArrayList<>();
        try (LogReader reader = storage.log().read(after)) {
            while (reader.next()) {
                zxids.add(reader.zxid());
            }
        }
        return zxids;
    }

    /**
     * The disk temporarily fails to make deletions durable. The log is purged again later, and then the power fails.
     */
    @Test
    @Remedy("In purgeBefore(), delete the oldest file first, and throw StorageException at the first failure.")
    void aPurgeThatFailsLeavesNoHole() {
        for (int cut = 1; cut <= POWER_CUTS; cut++) {
            SimulatedDisk disk = new SimulatedDisk();
            Storage storage = openOn(disk);
            TransactionLog log = storage.log();
            for (int zxid = 1; zxid <= LAST; zxid++) {
                append(storage, zxid);
                log.roll();
            }
            disk.failFrom(1);
            assertThrows(StorageException.class, () -> log.purgeBefore(LAST));
            disk.stopFailing();
            disk.cutPowerAt(cut);
            assertThrows(StorageException.class, () -> log.purgeBefore(LAST));
            for (int crash = 0; crash < CRASHES; crash++) {
                assertWhole(disk.afterPowerLoss(new Random(crash)), "power cut at call " + cut + ", seed " + crash);
            }
        }
    }

    /** Deletions that are not synced may leave gaps, but only in the purged part. */
    @Test
    @Remedy("Let open() and unbrokenFrom() accept a gap that an interrupted purge left before the snapshot.")
    void aPowerFailureInALargePurgeKeepsTheNeededRecords() {
        int last = 4 * LAST;
        SimulatedDisk disk = new SimulatedDisk();
        Storage storage = openOn(disk);
        for (int zxid = 1; zxid <= last; zxid++) {
            append(storage, zxid);
            storage.log().roll();
        }
        writeSnapshot(storage, last - STEP);
        disk.cutPowerAt(POWER_CUTS);
        assertThrows(StorageException.class, () -> storage.log().purgeBefore(last - STEP));
        for (int crash = 0; crash < POWER_CUTS; crash++) {
            try (Storage again = openOn(disk.afterPowerLoss(0.5, new Random(crash)))) {
                long from = again.log().unbrokenFrom();
                assertTrue(from <= last - STEP, "seed " + crash);
                assertEquals(last - from + 1, read(again, from - 1).size(), "seed " + crash);
                again.log().purgeBefore(last - STEP);
                assertEquals(last - again.log().firstZxid() + 1, read(again, 0).size(), "seed " + crash);
            }
        }
    }

    private void assertWhole(SimulatedDisk left, String moment) {
        try (Storage storage = openOn(left)) {
            List<Long> zxids = read(storage, 0);
            assertEquals(storage.log().firstZxid(), zxids.get(0), moment);
            assertEquals(LAST, zxids.get(zxids.size() - 1), moment);
            assertEquals(LAST - zxids.get(0) + 1, zxids.size(), () -> moment + " left a hole: " + zxids);
        }
    }

    /** Writes one log file and one snapshot for every ten transactions. */
    private static void write(Storage storage) {
        for (int zxid = 1; zxid <= LAST; zxid++) {
            append(storage, zxid);
            if (zxid % STEP == 0) {
                writeSnapshot(storage, zxid);
                storage.log().roll();
            }
        }
    }

    private static void writeSnapshot(Storage storage, long zxid) {
        PersistedStat stat = new PersistedStat(1, 1, 1, 1, 0, 0, 0, 0, 1);
        try (SnapshotWriter writer = storage.snapshots().write(zxid)) {
            writer.node("/", ByteBuffer.wrap(contentAt(zxid)), Acl.OPEN_UNSAFE, stat);
            writer.end(null);
        }
    }

    private static byte[] contentAt(long zxid) {
        return ("the state after transaction " + zxid).getBytes(StandardCharsets.US_ASCII);
    }

    private void purgeBeside(SimulatedDisk disk) {
        assumeTrue(newStorage(disk).purgeBeside(KEPT), "this storage is only purged while it is open");
    }

    @Test
    @Remedy("Tolerate files that another process has purged, in firstZxid(), in readers and in later purges.")
    void aServerContinuesAndRestartsAfterAnExternalPurge() {
        SimulatedDisk disk = new SimulatedDisk();
        try (Storage server = openOn(disk);
                LogReader early = server.log().read(0)) {
            write(server);
            purgeBeside(disk);
            assertEquals(List.of(50L, 40L, 30L), server.snapshots().zxids());
            List<Long> left = read(server, 0);
            assertEquals(LAST, left.get(left.size() - 1));
            assertTrue(left.get(0) <= 31, "the records after the oldest snapshot must be retained: " + left);
            assertEquals(LAST - left.get(0) + 1, left.size(), "without a gap: " + left);
            assertEquals(left.get(0), server.log().firstZxid(), "the server must see the result of the purge");
            assertEquals(left.get(0), server.log().unbrokenFrom());
            assertTrue(
                    early.next() && early.zxid() <= left.get(0), "a reader must continue with the remaining records");
            append(server, LAST + 1);
            server.snapshots().retain(KEPT);
            server.log().purgeBefore(31);
        }
        try (Storage again = openOn(disk)) {
            assertEquals(LAST + 1, again.log().lastZxid());
            assertEquals(21, read(again, 30).size());
        }
    }

    /** Logs up to {@link #LAST}, and stores the snapshot that a leader has sent. */
    private Storage beforeRetirement(SimulatedDisk disk) {
        Storage storage = openOn(disk);
        write(storage);
        writeSnapshot(storage, INSTALLED);
        return storage;
    }

    private static List<Long> archived(Storage storage) {
        StorageArchive archive = storage.archive().orElseThrow();
        List<Long> zxids = new ArrayList<>();
        for (StorageArchive.Segment segment : archive.segments()) {
            try (LogReader reader = archive.read(segment).orElseThrow()) {
                while (reader.next()) {
                    zxids.add(reader.zxid());
                }
            }
        }
        return zxids;
    }

    private static List<Long> upTo(long last) {
        return LongStream.rangeClosed(1, last).boxed().toList();
    }

    private void assumeRetiredLog() {
        try (Storage storage = beforeRetirement(new SimulatedDisk())) {
            storage.log().retire(COMMITTED, INSTALLED);
            assertEquals(List.of(), read(storage, 0), "a retired record must never be replayed");
            assumeTrue(
                    storage.archive().isPresent() && !archived(storage).isEmpty(), "this storage keeps no retired log");
        }
    }

    @Test
    @Remedy("In retire(), move the committed records to the archive, and keep them until purgeBefore().")
    void retiredRecordsAreOnlyInTheArchiveUntilTheyArePurged() {
        assumeRetiredLog();
        SimulatedDisk disk = new SimulatedDisk();
        try (Storage storage = beforeRetirement(disk)) {
            storage.log().retire(COMMITTED, INSTALLED);
            assertEquals(upTo(COMMITTED), archived(storage));
            append(storage, INSTALLED + 1);
        }
        try (Storage storage = openOn(disk)) {
            assertEquals(List.of(INSTALLED + 1), read(storage, 0));
            assertEquals(INSTALLED + 1, storage.log().unbrokenFrom());
            storage.log().purgeBefore(COMMITTED);
            assertTrue(archived(storage).contains(COMMITTED));
            storage.log().purgeBefore(INSTALLED + 1);
            assertEquals(List.of(INSTALLED + 1), archived(storage));
        }
    }

    @Test
    @Remedy("Make retire() a series of durable steps that a later call can repeat.")
    void aRetirementCanBeRepeatedAfterThePowerFailedAtAnyCall() {
        assumeRetiredLog();
        boolean interrupted = true;
        for (int cut = 1; interrupted; cut++) {
            SimulatedDisk disk = new SimulatedDisk();
            Storage storage = beforeRetirement(disk);
            disk.cutPowerAt(cut);
            try {
                storage.log().retire(COMMITTED, INSTALLED);
                interrupted = false;
            } catch (StorageException powerCut) {
                assertTrue(cut < CALLS_MAX, "the retirement never succeeds");
            }
            for (int crash = 0; crash < POWER_CUTS; crash++) {
                String moment = "power cut at call " + cut + ", seed " + crash;
                try (Storage again = openOn(disk.afterPowerLoss(new Random(crash)))) {
                    assertEquals(upTo(interrupted ? again.log().lastZxid() : 0), read(again, 0), moment);
                    again.log().retire(COMMITTED, INSTALLED);
                    assertEquals(0, again.log().lastZxid(), moment);
                    assertEquals(upTo(COMMITTED), archived(again), moment);
                }
            }
        }
    }

    @Test
    @Remedy("In inventory(), report the size of each file, and delete only the requested one.")
    void theInventoryMeasuresAndDeletesSingleFiles() {
        try (Storage storage = openOn(new SimulatedDisk())) {
            assumeTrue(storage.inventory().isPresent(), "this storage has no inventory");
            StorageInventory inventory = storage.inventory().orElseThrow();
            write(storage);
            assertEquals(1, inventory.logFiles().get(0));
            long logBytes = inventory.logBytes(inventory.logFiles()).stream()
                    .mapToLong(Long::longValue)
                    .sum();
            assertTrue(logBytes > 0);
            assertTrue(inventory.snapshotBytes(20) > 0);
            inventory.deleteSnapshot(20);
            assertEquals(0, inventory.snapshotBytes(20));
            assertEquals(
                    List.of(50L, 40L, 30L, 10L), storage.snapshots().zxids().subList(0, 4));
        }
    }

    @Test
    @Remedy("In a purge, verify each snapshot before you count it as retained.")
    void aCorruptSnapshotDoesNotCountAsRetained() {
        SimulatedDisk disk = new SimulatedDisk();
        try (Storage server = openOn(disk)) {
            write(server);
            disk.damage(contentAt(50));
            purgeBeside(disk);
            assertEquals(List.of(50L, 40L, 30L, 20L), server.snapshots().zxids());
        }
    }
}
