package io.zookit.storage.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.tck.SimulatedDisk;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Syncs of single small records. */
class SmallSyncTest {
    private static final int RECORDS = 100;
    private static final int RECORD_BYTES = 150;
    private static final int ENTRY_BYTES = LogFormat.entryBytes(RECORD_BYTES);

    private final SimulatedDisk disk = new SimulatedDisk();
    private final TransactionLog log = Storages.openOn(disk).log();

    private void append(long zxid) {
        byte[] record = new byte[RECORD_BYTES];
        Arrays.fill(record, (byte) 1);
        log.append(zxid, ByteBuffer.wrap(record).putLong(12, zxid).array());
    }

    private void syncEach(int first, int last) {
        for (int zxid = first; zxid <= last; zxid++) {
            append(zxid);
            log.sync();
        }
    }

    private Path file() {
        return disk.files().stream()
                .filter(path -> path.endsWith("log.1"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aSyncIsTwoWritesAndOneForce() {
        syncEach(1, 1);
        int before = disk.calls();
        syncEach(2, RECORDS + 1);
        assertEquals(3, (disk.calls() - before) / (double) RECORDS, 0.1);
    }

    @Test
    void damageBeforeTheLastEntryIsReportedAfterACrash() {
        syncEach(1, RECORDS);
        for (int offset = LogFormat.HEADER_BYTES; offset < (RECORDS - 1) * ENTRY_BYTES; offset += 37) {
            SimulatedDisk left = disk.afterKill();
            left.flip(file(), offset);
            assertThrows(CorruptStorageException.class, () -> Storages.openOn(left), "offset " + offset);
        }
        SimulatedDisk left = disk.afterKill();
        left.content(file(), Arrays.copyOf(left.content(file()), (RECORDS - 1) * ENTRY_BYTES));
        assertThrows(CorruptStorageException.class, () -> Storages.openOn(left));
    }

    @Test
    void aTornBatchIsNotDamage() {
        syncEach(1, 3);
        for (int zxid = 4; zxid < 20; zxid++) {
            append(zxid);
        }
        disk.cutPowerAt(3);
        assertThrows(StorageException.class, log::sync);
        for (int seed = 0; seed < 200; seed++) {
            try (Storage storage = Storages.openOn(disk.afterPowerLoss(0.6, new Random(seed)))) {
                assertTrue(storage.log().lastZxid() >= 3, "seed " + seed);
            }
        }
    }
}
