package io.zookit.storage.mapdb;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.model.Zxid;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.tck.SimulatedDisk;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

/** A log that skips from one epoch to a later one, with a leader's snapshot in between. */
class SnapshotGapTest {
    private final SimulatedDisk disk = new SimulatedDisk();

    private static void write(Storage storage, long... zxids) {
        for (long zxid : zxids) {
            storage.log().append(zxid, ByteBuffer.allocate(40).putLong(12, zxid).array());
            storage.log().sync();
        }
    }

    private static void snapshot(Storage storage, long zxid) {
        try (SnapshotWriter writer = storage.snapshots().write(zxid)) {
            writer.end(null);
        }
    }

    private long unbrokenFrom() {
        try (Storage storage = Storages.openOn(disk)) {
            return storage.log().unbrokenFrom();
        }
    }

    @Test
    void rangeCoveredByASnapshotIsALogGap() {
        try (Storage storage = Storages.openOn(disk)) {
            write(storage, Zxid.of(1, 1), Zxid.of(1, 2));
            snapshot(storage, Zxid.of(2, 5));
            write(storage, Zxid.of(3, 1), Zxid.of(3, 2), Zxid.of(4, 1));
            assertEquals(Zxid.of(3, 1), storage.log().unbrokenFrom());
        }
        assertEquals(Zxid.of(3, 1), unbrokenFrom());
    }

    @Test
    void aCorruptValueOnlyShortensTheHistory() {
        rangeCoveredByASnapshotIsALogGap();
        disk.flip(Storages.DATA.resolve(MapdbStorage.DIRECTORY).resolve("value." + SnapshotGap.NAME), 20);
        try (Storage storage = Storages.openOn(disk)) {
            assertEquals(1, storage.repairs().size());
        }
        assertEquals(Zxid.of(4, 1), unbrokenFrom());
    }

    @Test
    void aSnapshotOfTheServersOwnStateLeavesNoGap() {
        try (Storage storage = Storages.openOn(disk)) {
            write(storage, Zxid.of(1, 1), Zxid.of(1, 2));
            snapshot(storage, Zxid.of(1, 2));
            write(storage, Zxid.of(2, 1));
        }
        assertEquals(Zxid.of(1, 1), unbrokenFrom());
    }

    @Test
    void gapIsRemovedWithTheRecordsAfterIt() {
        try (Storage storage = Storages.openOn(disk)) {
            write(storage, Zxid.of(1, 1), Zxid.of(1, 2));
            snapshot(storage, Zxid.of(2, 5));
            write(storage, Zxid.of(3, 1));
            storage.log().truncateAfter(Zxid.of(1, 2));
            assertEquals(Zxid.of(1, 2), storage.log().unbrokenFrom());
            storage.log().truncateAfter(0);
            write(storage, Zxid.of(3, 1), Zxid.of(3, 2));
            assertEquals(Zxid.of(3, 1), storage.log().unbrokenFrom());
        }
        assertEquals(Zxid.of(3, 1), unbrokenFrom());
    }

    /** The second gap is recorded before the record after it is written. */
    @Test
    void anOlderGapAppliesWhenTheRecordAfterTheNewestOneIsLost() {
        try (Storage storage = Storages.openOn(disk)) {
            write(storage, Zxid.of(1, 1), Zxid.of(1, 2));
            snapshot(storage, Zxid.of(2, 5));
            write(storage, Zxid.of(3, 1), Zxid.of(3, 2));
            snapshot(storage, Zxid.of(4, 7));
            storage.log().append(Zxid.of(5, 1), new byte[8]);
            try (Storage after = Storages.openOn(disk.afterKill())) {
                assertEquals(Zxid.of(3, 2), after.log().unbrokenFrom());
            }
        }
    }

    @Test
    void anOlderGapAppliesAfterATruncationBeforeTheNewestOne() {
        try (Storage storage = Storages.openOn(disk)) {
            write(storage, Zxid.of(1, 1));
            snapshot(storage, Zxid.of(2, 5));
            write(storage, Zxid.of(3, 1), Zxid.of(3, 2));
            snapshot(storage, Zxid.of(4, 7));
            write(storage, Zxid.of(5, 1));
            storage.log().truncateAfter(Zxid.of(3, 2));
            assertEquals(Zxid.of(3, 2), storage.log().unbrokenFrom());
        }
        assertEquals(Zxid.of(3, 2), unbrokenFrom());
    }
}
