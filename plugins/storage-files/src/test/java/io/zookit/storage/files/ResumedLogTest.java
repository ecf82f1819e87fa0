package io.zookit.storage.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.tck.SimulatedDisk;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A restart continues the newest log file if it already needs three. */
class ResumedLogTest {
    private static void append(Storage storage) {
        long zxid = storage.log().lastZxid() + 1;
        byte[] record = new byte[3_000];
        Arrays.fill(record, (byte) 1);
        storage.log().append(zxid, ByteBuffer.wrap(record).putLong(12, zxid).array());
        storage.log().sync();
    }

    private static SimulatedDisk afterThreeKills() {
        SimulatedDisk disk = new SimulatedDisk();
        for (int run = 0; run < 3; run++) {
            append(Storages.openOn(disk));
            disk = disk.afterKill();
        }
        return disk;
    }

    @Test
    void aPowerFailureAtAnyStepLosesNoSyncedRecordAndAddsNoFile() {
        long synced = 0;
        for (int step = 0; synced < 6; step++) {
            SimulatedDisk disk = afterThreeKills();
            Storage storage = Storages.openOn(disk);
            disk.cutPowerAt(step);
            try {
                while (storage.log().lastZxid() < 6) {
                    append(storage);
                }
            } catch (StorageException powerCut) {
                assertInstanceOf(SimulatedDisk.PowerCut.class, powerCut.getCause());
            }
            synced = storage.log().lastZxid();
            for (int seed = 0; seed < 20; seed++) {
                assertContinues(disk.afterPowerLoss(new Random(seed)), synced, "step " + step + ", seed " + seed);
            }
        }
    }

    private static void assertContinues(SimulatedDisk disk, long synced, String context) {
        try (Storage storage = Storages.openOn(disk)) {
            append(storage);
            long last = 0;
            try (LogReader reader = storage.log().read(0)) {
                while (reader.next()) {
                    assertEquals(++last, reader.zxid(), context);
                }
            }
            assertTrue(last > synced, context);
            assertEquals(3, storage.log().filesNeededAfter(0), context);
        }
    }

    @Test
    void aFileOfApacheZooKeeperIsNotContinued() {
        SimulatedDisk disk = afterThreeKills();
        ByteBuffer newest = ByteBuffer.wrap(disk.content(Storages.logFile(3)));
        int end = LogFormat.HEADER_BYTES + LogFormat.entryBytes(3_000);
        disk.content(
                Storages.logFile(3),
                Arrays.copyOf(newest.putLong(LogFormat.SYNCED_OFFSET_AT, 0).array(), end));
        try (Storage storage = Storages.openOn(disk)) {
            append(storage);
            assertEquals(4, storage.log().filesNeededAfter(0));
        }
    }
}
