package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.disk.DiskCalls;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Contract test for a storage that is configured not to force its log, as with {@code forceSync=no}, and that performs
 * its file operations through {@link DiskCalls}. Power loss may lose the last transactions of the newest file, but
 * nothing else. The remainder must be a gap-free prefix of the log that accepts further appends.
 *
 * <p>Optional, for storages that have such a setting. A storage that always forces its writes fails this test.
 */
public abstract class UnforcedLogContract {
    @RegisterExtension
    static final TimeLimitedContract RULES = TimeLimitedContract.within(Duration.ofMinutes(30));

    private static final int BODY_BYTES = 400;
    /** The last zxid before the log rolls to a new file. */
    private static final int ROLLED = 20;

    private static final int LAST = 50;
    private static final int SEEDS = 300;

    /** Constructor for subclasses. */
    protected UnforcedLogContract() {}

    /** Creates an unopened storage on the given disk, configured not to force its log. */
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

    /** Reads the whole log, which must be contiguous from the first transaction, and returns the last zxid. */
    private static long countedLast(Storage storage) {
        long last = 0;
        try (LogReader reader = storage.log().read(0)) {
            while (reader.next()) {
                last++;
                assertEquals(last, reader.zxid(), "the log has a gap");
            }
        }
        return last;
    }

    /** Writes a log, simulates power loss, and returns the last surviving zxid. */
    private long lastAfterPowerLoss(SimulatedDisk disk, long seed) {
        Storage running = openOn(disk);
        for (long zxid = 1; zxid <= LAST; zxid++) {
            append(running, zxid);
            if (zxid == ROLLED) {
                running.log().roll();
            }
        }
        try (Storage found = openOn(disk.afterPowerLoss(new Random(seed)))) {
            long last = countedLast(found);
            append(found, last + 1);
            assertEquals(last + 1, countedLast(found), "the log does not continue");
            return last;
        }
    }

    @Test
    @Remedy("Force a log file through DiskCalls only before you start the next, and truncate a torn end in open().")
    void powerLossLeavesAPrefixOfTheLog() {
        int shorter = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            long last = lastAfterPowerLoss(new SimulatedDisk(), seed);
            assertTrue(last >= ROLLED, "seed " + seed + ": a completed file must be intact, but got " + last);
            shorter += last < LAST ? 1 : 0;
        }
        assertTrue(shorter > 0, "no power loss lost any record: this storage forces its log");
    }

    @Test
    @Remedy("Write and force all files through the given DiskCalls.")
    void thisTestNoticesAnEndedFileThatWasNotForced() {
        boolean noticed = false;
        for (long seed = 1; seed <= SEEDS && !noticed; seed++) {
            SimulatedDisk disk = new SimulatedDisk();
            disk.lieAboutForces();
            try {
                noticed = lastAfterPowerLoss(disk, seed) < ROLLED;
            } catch (StorageException | AssertionError refusedOrBroken) {
                noticed = true;
            }
        }
        assertTrue(noticed, "no state showed that files were never forced");
    }
}
