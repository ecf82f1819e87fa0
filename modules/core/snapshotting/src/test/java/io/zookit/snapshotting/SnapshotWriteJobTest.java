package io.zookit.snapshotting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.jobs.JobRunner;
import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.FreeSpace;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.StorageInventory;
import io.zookit.spi.storage.TransactionLog;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Which errors fail a snapshot. */
class SnapshotWriteJobTest {
    private static final long ZXID = 5;

    private final List<String> calls = new ArrayList<>();
    private final PersistenceMetrics metrics = new PersistenceMetrics() {
        @Override
        public void snapshotWritten(long zxid, long tookMillis) {
            calls.add("written " + zxid);
        }

        @Override
        public void snapshotFailed() {
            calls.add("failed");
        }

        @Override
        public void historyStart(long millis) {}

        @Override
        public void purgeFailing(boolean failing) {
            purgeFailing = failing;
        }
    };
    private boolean logReachedSnapshot = true;
    private boolean purgeFailing;
    private boolean deletable;

    /** Returns a stub that records every call in {@link #calls}, and implements only the named methods. */
    private <T> T stub(Class<T> type, Map<String, Supplier<Object>> resultsByMethod) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    calls.add(method.getName());
                    return resultsByMethod
                            .getOrDefault(method.getName(), () -> null)
                            .get();
                }));
    }

    private Object recordWriter() {
        return stub(SnapshotWriter.class, Map.of("acceptsBlocks", () -> false));
    }

    private static Object throwIoError() {
        throw new StorageException("the disk refuses", new IOException("Input/output error"));
    }

    private SnapshotWriteJob writeJobWith(Map<String, Supplier<Object>> snapshots) {
        SnapshotStore store = stub(SnapshotStore.class, snapshots);
        Storage storage = stub(
                Storage.class,
                Map.of(
                        "inventory",
                        Optional::empty,
                        "snapshots",
                        () -> store,
                        "log",
                        () -> stub(TransactionLog.class, Map.of())));
        return new SnapshotWriteJob(
                storage,
                new Purger(storage, RetentionPolicy.ofCount(3), ServerClock.system(), metrics, zxid -> false),
                ZXID,
                0,
                () -> logReachedSnapshot,
                List.of(),
                ServerClock.system(),
                metrics,
                () -> {},
                () -> calls.add("taken"));
    }

    private static void runToCompletion(SnapshotWriteJob writeJob) {
        writeJob.finish();
        while (writeJob.work() != JobRunner.OVER) {
            assertTrue(!writeJob.isOver());
        }
        assertTrue(writeJob.isOver());
    }

    @Test
    void aFailedPurgeDoesNotFailTheSnapshot() {
        runToCompletion(writeJobWith(Map.of(
                "write", this::recordWriter,
                "zxids", () -> List.of(ZXID),
                "retain", SnapshotWriteJobTest::throwIoError)));
        assertTrue(calls.indexOf("taken") < calls.indexOf("retain") && calls.contains("taken"), calls::toString);
        assertEquals(0, Collections.frequency(calls, "failed"));
        assertTrue(calls.contains("written " + ZXID));
    }

    @Test
    void spaceIsReclaimedEvenIfThePurgeFails() {
        StorageInventory inventory =
                stub(StorageInventory.class, Map.of("logFiles", SnapshotWriteJobTest::throwIoError));
        Storage storage = stub(
                Storage.class,
                Map.of("inventory", () -> Optional.of(inventory), "snapshots", SnapshotWriteJobTest::throwIoError));
        new Purger(storage, RetentionPolicy.ofCount(3), ServerClock.system(), metrics, zxid -> false)
                .start((role, job) -> {
                    assertTrue(job.work() > 0);
                    return stub(JobRunner.Handle.class, Map.of());
                });
        assertTrue(calls.contains("reclaimSpace"), calls::toString);
    }

    @Test
    void repeatedFailureToReclaimIsReportedUntilItSucceeds() {
        StorageInventory inventory = stub(
                StorageInventory.class,
                Map.of("logFiles", List::of, "logBytes", List::of, "reclaimSpace", this::deleteOrFail));
        Purger purger = purger(Optional.of(inventory), Map.of("zxids", List::of));
        JobRunner.Job periodic = periodicJob(purger);
        assertTrue(periodic.work() > 0);
        assertFalse(purgeFailing);
        assertTrue(periodic.work() > 0);
        purger.afterSnapshot();
        assertTrue(purgeFailing);
        deletable = true;
        assertTrue(periodic.work() > 0);
        assertFalse(purgeFailing);
    }

    @Test
    void repeatedFailureToDeleteOutlastsRunsThatDeleteNothing() {
        Purger purger = purger(Optional.empty(), Map.of("zxids", () -> List.of(ZXID), "retain", this::deleteOrFail));
        purger.afterSnapshot();
        assertFalse(purgeFailing);
        purger.afterSnapshot();
        assertTrue(periodicJob(purger).work() > 0);
        assertTrue(purgeFailing);
        deletable = true;
        purger.afterSnapshot();
        assertFalse(purgeFailing);
    }

    private Object deleteOrFail() {
        return deletable ? ZXID : throwIoError();
    }

    private Purger purger(Optional<StorageInventory> inventory, Map<String, Supplier<Object>> snapshots) {
        Storage storage = stub(
                Storage.class,
                Map.of(
                        "inventory",
                        () -> inventory,
                        "snapshots",
                        () -> stub(SnapshotStore.class, snapshots),
                        "freeSpace",
                        () -> FreeSpace.shared(1L << 40)));
        return new Purger(storage, RetentionPolicy.ofCount(3), ServerClock.system(), metrics, zxid -> false);
    }

    private JobRunner.Job periodicJob(Purger purger) {
        List<JobRunner.Job> jobs = new ArrayList<>();
        purger.start((role, job) -> {
            jobs.add(job);
            return stub(JobRunner.Handle.class, Map.of());
        });
        return jobs.get(0);
    }

    @Test
    void aSnapshotIsCompletedOnlyWhenTheLogHasReachedIt() {
        logReachedSnapshot = false;
        SnapshotWriteJob job = writeJobWith(Map.of("write", this::recordWriter, "zxids", List::of));
        job.finish();
        assertTrue(job.work() > 0);
        assertFalse(calls.contains("end"));
        logReachedSnapshot = true;
        runToCompletion(job);
        assertTrue(calls.contains("end"));
    }

    private boolean purgesLogWith(List<Long> snapshots) {
        calls.clear();
        runToCompletion(
                writeJobWith(Map.of("write", this::recordWriter, "zxids", () -> snapshots, "retain", () -> 3L)));
        assertTrue(calls.contains("retain"), calls::toString);
        return calls.contains("purgeBefore");
    }

    /** The log must be able to replace a snapshot that is corrupt at the next startup. */
    @Test
    void logIsPurgedOnceTheRetainCountIsReached() {
        assertFalse(purgesLogWith(List.of(ZXID)));
        assertFalse(purgesLogWith(List.of(ZXID, 4L)));
        assertTrue(purgesLogWith(List.of(ZXID, 4L, 3L)));
        assertTrue(purgesLogWith(List.of(ZXID, 4L, 3L, 2L)));
    }

    /** The state thread starts a snapshot, and must survive this failure. */
    @Test
    void aFailedThreadStartFailsOnlyTheSnapshot() {
        SnapshotWriteJob writeJob = writeJobWith(Map.of());
        writeJob.start(stub(JobRunner.class, Map.of("begin", () -> {
            throw new OutOfMemoryError("unable to create native thread, as a test wants it");
        })));
        assertTrue(writeJob.isOver());
        writeJob.abort();
        writeJob.join();
        assertEquals(1, Collections.frequency(calls, "failed"));
    }

    @Test
    void aSnapshotThatCannotBeWrittenIsAFailure() {
        runToCompletion(writeJobWith(Map.of("write", SnapshotWriteJobTest::throwIoError)));
        assertEquals(1, Collections.frequency(calls, "failed"));
        assertTrue(!calls.contains("taken"), calls::toString);
    }
}
