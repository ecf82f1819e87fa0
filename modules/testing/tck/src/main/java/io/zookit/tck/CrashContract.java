package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.disk.DiskCalls;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import java.time.Duration;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Crash recovery contract for a storage that performs its file operations through {@link DiskCalls}. The test simulates
 * power loss, a failed force or a full disk at each file operation in turn. An arbitrary part of the data that was not forced to disk
 * survives. The storage must reopen without manual repair and contain everything that it reported as durable.
 */
public abstract class CrashContract {
    @RegisterExtension
    static final TimeLimitedContract RULES = TimeLimitedContract.within(Duration.ofMinutes(30));

    private static final int STEPS = 30;
    private static final int SEEDS = 5;

    /** Constructor for subclasses. */
    protected CrashContract() {}

    /** Creates an unopened storage on the given disk. */
    protected abstract Storage newStorage(DiskCalls disk);

    /** Returns whether the records appended for one sync survive a crash atomically. */
    protected boolean keepsBatchesWhole() {
        return true;
    }

    private Storage openOn(DiskCalls disk) {
        Storage storage = newStorage(disk);
        storage.open();
        return storage;
    }

    private CrashWorkload newWorkload(long seed) {
        return new CrashWorkload(seed, keepsBatchesWhole());
    }

    @Test
    @Remedy("Force files and directories before a call promises durability, and discard torn writes in open().")
    void durableDataSurvivesPowerLossAtAnyCall() {
        int states = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            int calls = callsOf(seed);
            for (int cut = 1; cut <= calls; cut++) {
                for (int variant = 0; variant < 2; variant++) {
                    crash(seed, cut, variant, 0);
                    states++;
                }
            }
        }
        assertTrue(states > 1_000, "only " + states + " states were tried");
    }

    @Test
    @Remedy("Give up the log in durable steps that leave it readable, and let a later transaction follow the snapshot.")
    void reclaimingTheLogLosesNothingIfThePowerFailsAtAnyCall() {
        boolean isComplete = false;
        for (int cut = 1; !isComplete; cut++) {
            for (int variant = 0; variant < 4; variant++) {
                SimulatedDisk disk = new SimulatedDisk();
                isComplete = reclaimUntilPowerFails(disk, cut);
                Random random = new Random(cut * 31L + variant);
                try {
                    SimulatedDisk after = disk.afterPowerLoss(random);
                    long last = ReclaimWorkload.verifyAndAppend(openOn(after), isComplete ? 1 : 0);
                    ReclaimWorkload.verifyAndAppend(openOn(after.afterPowerLoss(random)), last);
                } catch (RuntimeException | AssertionError e) {
                    throw new AssertionError("power cut at call " + cut + ", variant " + variant, e);
                }
            }
        }
    }

    private boolean reclaimUntilPowerFails(SimulatedDisk disk, int cut) {
        Storage storage = openOn(disk);
        ReclaimWorkload.prepare(storage);
        disk.cutPowerAt(cut);
        try {
            ReclaimWorkload.reclaimAndAppend(storage);
            return true;
        } catch (StorageException e) {
            assertTrue(causedByPowerCut(e), () -> "failure not caused by the simulated power loss: " + e);
            closeQuietly(storage);
            return false;
        }
    }

    @Test
    @Remedy("In open(), repair in durable steps that the next open() can repeat.")
    void thePowerMayFailAgainDuringRecovery() {
        for (long seed = 101; seed <= 101 + SEEDS; seed++) {
            int calls = callsOf(seed);
            Random random = new Random(seed);
            for (int i = 0; i < 40; i++) {
                crash(seed, 1 + random.nextInt(calls), i, 1 + random.nextInt(12));
            }
        }
    }

    @Test
    @Remedy(
            "In the first TransactionLog.sync(), write the records again that an earlier process may have failed to force.")
    void whatARestartFindsAfterAFailedForceSurvivesPowerLoss() {
        for (long seed = 301; seed <= 303; seed++) {
            int forces = completeRun(seed).forces();
            for (int failing = 1; failing <= forces; failing++) {
                for (int variant = 0; variant < 4; variant++) {
                    CrashWorkload workload = newWorkload(seed);
                    try {
                        restartAfterFailedForce(
                                workload, failing, variant, new Random(seed * 1_000_003 + failing * 31L + variant));
                    } catch (RuntimeException | AssertionError e) {
                        throw workload.failure("seed " + seed + ", force " + failing + " fails, variant " + variant, e);
                    }
                }
            }
        }
    }

    /** In variant 1, a tool opens the storage before the restart. In variant 2, a force of the restart fails too. */
    private void restartAfterFailedForce(CrashWorkload workload, int failing, int variant, Random random) {
        SimulatedDisk disk = new SimulatedDisk();
        disk.failForce(failing, random);
        disk = runUntilForceFails(disk, storage -> workload.run(storage, STEPS));
        if (variant == 1) {
            openOn(disk).close();
        } else if (variant == 2) {
            disk.failForce(1 + random.nextInt(4), random);
            disk = runUntilForceFails(disk, storage -> storage.log().sync());
        }
        Storage restarted = openOn(disk);
        restarted.log().sync();
        workload.verify(restarted);
        workload.run(restarted, random.nextInt(3));
        verifyAndGoOn(disk.afterPowerLoss(random), workload);
    }

    /** Returns the disk as the next process finds it. */
    private SimulatedDisk runUntilForceFails(SimulatedDisk disk, Consumer<Storage> work) {
        try (Storage storage = newStorage(disk)) {
            storage.open();
            work.accept(storage);
        } catch (StorageException e) {
            assertTrue(disk.hasFailed(), () -> "failure not caused by the failed force: " + e);
        }
        return disk.afterKill();
    }

    @Test
    @Remedy("Write and force all files through the given DiskCalls.")
    void thisTestNoticesAFileThatWasNotForced() {
        assertTrue(noticed(SimulatedDisk::lieAboutForces), "no state showed that files were never forced");
    }

    @Test
    @Remedy("Create files and force their directories through the given DiskCalls.")
    void thisTestNoticesADirectoryThatWasNotForced() {
        assertTrue(noticed(SimulatedDisk::lieAboutDirectories), "no state showed that directories were never forced");
    }

    private boolean noticed(Consumer<SimulatedDisk> lie) {
        for (int seed = 1; seed <= 50; seed++) {
            CrashWorkload workload = newWorkload(seed);
            SimulatedDisk disk = new SimulatedDisk();
            lie.accept(disk);
            try (Storage storage = openOn(disk)) {
                workload.run(storage, STEPS);
            }
            try (Storage storage = openOn(disk.afterPowerLoss(new Random(seed)))) {
                workload.verify(storage);
            } catch (StorageException | AssertionError e) {
                return true;
            }
        }
        return false;
    }

    private int callsOf(long seed) {
        return completeRun(seed).calls();
    }

    private SimulatedDisk completeRun(long seed) {
        SimulatedDisk disk = new SimulatedDisk();
        try (Storage storage = openOn(disk)) {
            newWorkload(seed).run(storage, STEPS);
        }
        return disk;
    }

    private void crash(long seed, int cut, int variant, int cutInRecovery) {
        CrashWorkload workload = newWorkload(seed);
        try {
            Random random = new Random(seed * 1_000_003 + cut * 31L + variant);
            SimulatedDisk disk = new SimulatedDisk();
            disk.cutPowerAt(cut);
            runUntilPowerFails(disk, workload);
            disk = disk.afterPowerLoss(random);
            if (cutInRecovery > 0) {
                disk.cutPowerAt(cutInRecovery);
                openUntilPowerFails(disk);
                disk = disk.afterPowerLoss(random);
            }
            verifyAndGoOn(disk, workload);
            verifyAndGoOn(disk.afterPowerLoss(random), workload);
        } catch (RuntimeException | AssertionError e) {
            throw workload.failure(
                    "seed " + seed + ", power cut at call " + cut + ", variant " + variant + ", in recovery "
                            + cutInRecovery,
                    e);
        }
    }

    private void runUntilPowerFails(SimulatedDisk disk, CrashWorkload workload) {
        Storage storage = newStorage(disk);
        try {
            storage.open();
            workload.run(storage, STEPS);
            storage.close();
        } catch (StorageException e) {
            assertTrue(causedByPowerCut(e), () -> "failure not caused by the simulated power loss: " + e);
            closeQuietly(storage);
        }
    }

    private void openUntilPowerFails(SimulatedDisk disk) {
        Storage storage = newStorage(disk);
        try {
            storage.open();
            storage.log().sync();
            disk.cutPowerAt(0);
        } catch (StorageException e) {
            assertTrue(causedByPowerCut(e), () -> "failure not caused by the simulated power loss: " + e);
        }
        closeQuietly(storage);
    }

    private void verifyAndGoOn(SimulatedDisk disk, CrashWorkload workload) {
        Storage storage = openOn(disk);
        workload.verify(storage);
        workload.run(storage, 3);
        disk.heal();
        storage = openOn(disk);
        workload.verify(storage);
    }

    private static boolean causedByPowerCut(Throwable e) {
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (cause instanceof SimulatedDisk.PowerCut) {
                return true;
            }
        }
        return false;
    }

    private static void closeQuietly(Storage storage) {
        try {
            storage.close();
        } catch (StorageException e) {
            // Closing may fail, because the simulated disk has failed.
        }
    }

    @Test
    @Remedy("Throw StorageException from the call whose write fails, and keep the old data until the new is durable.")
    void aFullDiskAtAnyCallIsReportedAndLosesNothing() {
        for (long seed = 201; seed <= 203; seed++) {
            int calls = callsOf(seed);
            for (int full = 1; full <= calls; full++) {
                CrashWorkload workload = newWorkload(seed);
                try {
                    fillDisk(workload, seed, full);
                } catch (RuntimeException | AssertionError e) {
                    throw workload.failure("seed " + seed + ", disk full at call " + full, e);
                }
            }
        }
    }

    private void fillDisk(CrashWorkload workload, long seed, int full) {
        SimulatedDisk disk = new SimulatedDisk();
        disk.failFrom(full);
        Storage storage = newStorage(disk);
        assertThrows(StorageException.class, () -> {
            storage.open();
            workload.run(storage, STEPS);
            storage.close();
            // Deletion and truncation succeed on a full disk, so the workload may have ended without a failure. In that
            // case, this additional write must fail.
            openOn(disk).values().put("epoch", new byte[10]);
        });
        closeQuietly(storage);
        SimulatedDisk afterPowerLoss = disk.afterPowerLoss(new Random(seed + full));
        disk.heal();
        try (Storage freed = openOn(disk)) {
            workload.verify(freed);
            workload.run(freed, 3);
        }
        try (Storage freed = openOn(afterPowerLoss)) {
            freed.log().lastZxid();
        }
    }
}
