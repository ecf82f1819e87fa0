package io.zookit.pipeline.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.lmax.disruptor.EventHandler;
import com.lmax.disruptor.ExceptionHandler;
import com.lmax.disruptor.RingBuffer;
import io.zookit.fixtures.NearlyFullStorage;
import io.zookit.jobs.JobRunner;
import io.zookit.model.Acl;
import io.zookit.model.OpCode;
import io.zookit.model.PersistedStat;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.monitoring.fourletter.ServerFacts.SnapshotAt;
import io.zookit.pipeline.limits.FreeSpaceFloor;
import io.zookit.pipeline.stage.log.DiskSpaceMonitor;
import io.zookit.pipeline.stage.log.LogGrowthCounter;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.pipeline.state.TxnHistory;
import io.zookit.pipeline.thread.Workers;
import io.zookit.session.SessionTable;
import io.zookit.snapshotting.LearnerSnapshot;
import io.zookit.snapshotting.ReplayBudget;
import io.zookit.snapshotting.RetentionPolicy;
import io.zookit.snapshotting.SnapshotPolicy;
import io.zookit.snapshotting.SnapshotPolicy.RestartRule;
import io.zookit.spi.ServerClock;
import io.zookit.spi.consensus.StreamedSnapshot;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.tree.ChildListCache;
import io.zookit.tree.DataTree;
import io.zookit.tree.TreeListener;
import io.zookit.tree.TreeLoader;
import io.zookit.tree.TreeOptions;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the snapshot scheduler under sustained writes, in one thread and with a simulated clock. */
@Tag("slow")
class SnapshotsTest {
    private static final int ZNODES = 300_000;
    private static final int RECORD_BYTES = 170;
    private static final Txn SET = new Txn.SetData(OpCode.SET_DATA, "/0", new byte[0], 1);
    private static final SnapshotPolicy MAPDB =
            SnapshotPolicy.byGrowth(100_000).with(RestartRule.SNAPSHOT_WHEN_SERVING);

    /** The simulated time between two reads of the clock, which is about one page of a traversal. */
    private static final long STEP_NANOS = 100_000;

    private final DataTree tree = new DataTree(new TreeOptions(false, false));
    private final LogGrowthCounter log = new LogGrowthCounter(0, 0);
    private final SteppedWorker worker = new SteppedWorker();
    private final NearlyFullStorage disk = new NearlyFullStorage();
    private final DiskSpaceMonitor diskSpace = new DiskSpaceMonitor(disk, log, FreeSpaceFloor.NONE, () -> 0);
    private final List<StreamedSnapshot> streams = new ArrayList<>();
    private RetentionPolicy retention = RetentionPolicy.KEEP_ALL;
    private boolean storageFails;
    private long nowNanos;
    private int startedSnapshots;
    private int completedSnapshots;
    private int logRolls;
    private long zxidBeforeRoll;
    private int logFilesBeforeRolls = 1;
    private long snapshotZxid;

    /** The most transactions that a crash would have had to replay. */
    private long longestReplay;

    @Test
    void replayStaysWithinTheBudget() {
        runCycles(scheduler(SnapshotPolicy.byGrowth(100_000), ZNODES), SET, RECORD_BYTES, 500, 7_000);

        assertWithinBudget(1, RECORD_BYTES);
        assertTrue(completedSnapshots >= 2 && completedSnapshots <= 3, completedSnapshots + " snapshots");
    }

    @Test
    void aSnapshotRollsTheLogOnce() {
        Snapshots snapshots = scheduler(SnapshotPolicy.byTransactions(1_000).with(RestartRule.SNAPSHOT_AT_ONCE), 1);
        snapshots.restart(1, RECORD_BYTES);
        runCycles(snapshots, SET, RECORD_BYTES, 1, 30);
        idle(snapshots, 1_000);

        assertEquals(List.of(1, 1), List.of(logRolls, completedSnapshots));
    }

    @ParameterizedTest
    @CsvSource({"30, false, 30", "9999, false, 501", "9999, true, 1"})
    void aSnapshotWaitsBrieflyForTheEndOfTheOldFileUnlessALearnerNeedsIt(
            long lastInFile, boolean forLearner, long expectedZxid) {
        Snapshots snapshots = scheduler(SnapshotPolicy.byGrowth(100_000), 1);
        zxidBeforeRoll = lastInFile;
        if (forLearner) {
            snapshots.request(1, streams::add);
        } else {
            snapshots.request(1);
        }
        runCycles(snapshots, SET, RECORD_BYTES, 1, 600);

        assertEquals(List.of(1, 1), List.of(logRolls, completedSnapshots));
        assertEquals(expectedZxid, snapshotZxid);
    }

    @ParameterizedTest
    @CsvSource({"BOUND_LOG_FILES, 2", "NONE, 5"})
    void failedSnapshotsAddNoFourthLogFile(RestartRule rule, int expectedRolls) {
        Snapshots snapshots = scheduler(SnapshotPolicy.byGrowth(100_000).with(rule), 1);
        storageFails = true;
        for (int attempt = 0; attempt < 5; attempt++) {
            snapshots.request(0);
            runCycles(snapshots, SET, RECORD_BYTES, 1, 10);
        }

        assertEquals(expectedRolls, logRolls);
    }

    @Test
    void aCrashLoopThatInterruptsEverySnapshotAddsNoFourthLogFile() {
        Snapshots snapshots = scheduler(MAPDB, 1);
        storageFails = true;
        for (int restart = 1; restart <= 5; restart++) {
            snapshots.restart(restart, RECORD_BYTES);
            runCycles(snapshots, SET, RECORD_BYTES, 1, 10);
        }

        assertEquals(List.of(5, 2), List.of(startedSnapshots, logRolls));
    }

    @Test
    void aLargeTreeServesBeforeAndDuringTheSnapshotAfterAReplay() {
        Snapshots snapshots = scheduler(MAPDB, ZNODES);
        snapshots.restart(1, RECORD_BYTES);
        runCycles(snapshots, SET, RECORD_BYTES, 1, 999);
        assertTrue(snapshots.isIdle() && startedSnapshots == 0);

        for (int cycle = 0; cycle < 60_000 && completedSnapshots == 0; cycle++) {
            long beforeNanos = nowNanos;
            runCycles(snapshots, SET, RECORD_BYTES, 1, 1);
            assertTrue(nowNanos - beforeNanos < 2_000_000 && !snapshots.delaysRequests());
        }
        assertEquals(1, completedSnapshots);
    }

    @ParameterizedTest
    @CsvSource({"40, false, 1", "8, false, 0", "8, true, 1"})
    void withoutPurgingTheSnapshotAfterAReplayNeedsRoomForFiveMore(long freeMiB, boolean purges, int expected) {
        retention = purges ? RetentionPolicy.ofCount(3) : RetentionPolicy.KEEP_ALL;
        setFreeSpace(freeMiB << 20);
        // The tree has about 2 MB.
        Snapshots snapshots = scheduler(MAPDB, 10_000);
        snapshots.restart(1, RECORD_BYTES);
        storageFails = true;
        idle(snapshots, 2_000);

        assertEquals(expected, startedSnapshots);
    }

    @Test
    void aSnapshotToReclaimSpaceAlwaysRolls() {
        Snapshots snapshots = scheduler(SnapshotPolicy.byGrowth(100_000).with(RestartRule.BOUND_LOG_FILES), 1);
        logFilesBeforeRolls = 3;
        assertTrue(snapshots.requestIfRoom(0, /* toReclaim= */ true));
        idle(snapshots, 10);

        assertEquals(List.of(1, 1), List.of(logRolls, completedSnapshots));
    }

    @ParameterizedTest
    @CsvSource({"3, 0", "4, 1"})
    void aFourthLogFileCausesASnapshotButNotOfTheRecoveredState(int files, int expected) {
        Snapshots snapshots = scheduler(SnapshotPolicy.byGrowth(100_000).with(RestartRule.BOUND_LOG_FILES), 1);
        logFilesBeforeRolls = files;
        snapshots.restart(1, RECORD_BYTES);
        idle(snapshots, 1_000);
        assertEquals(0, completedSnapshots);

        runCycles(snapshots, SET, RECORD_BYTES, 1, 1_000);
        assertEquals(List.of(0, expected), List.of(logRolls, completedSnapshots));
    }

    @Test
    void aSnapshotIsDueEarlierAfterBlocks() {
        Snapshots snapshots = scheduler(SnapshotPolicy.byGrowth(100_000), ZNODES);
        runCycles(snapshots, SET, RECORD_BYTES, 500, 1_600);
        assertTrue(snapshots.isIdle() && completedSnapshots == 0);

        snapshots.recoveredBlocks(true);
        idle(snapshots, 5_000);
        assertEquals(1, completedSnapshots);
    }

    @Test
    void everyOperationOfAMultiCountsTowardTheBudget() {
        Txn multi = new Txn.Multi(Collections.nCopies(100, SET));
        runCycles(scheduler(SnapshotPolicy.byGrowth(100_000), ZNODES), multi, 8_000, 20, 2_000);

        assertWithinBudget(100, 8_000);
    }

    @Test
    void multisCauseNoSnapshotLargerThanTheLogBeforeHalfOfSnapCount() {
        Snapshots snapshots = scheduler(SnapshotPolicy.byGrowth(100_000), ZNODES);
        Txn multi = new Txn.Multi(Collections.nCopies(100, SET));
        // The replay takes the whole budget, but the log has only 10 MB, and the tree 56 MB.
        runCycles(snapshots, multi, 400, 20, 1_250);
        assertTrue(snapshots.isIdle() && completedSnapshots == 0);

        // The log before a restart counts too.
        snapshots.restart(25_000, 10_000_000);
        idle(snapshots, 10);
        assertTrue(snapshots.isIdle() && completedSnapshots == 0);
        snapshots.restart(25_000, 110_000_000);
        idle(snapshots, 5_000);
        assertEquals(1, completedSnapshots);
    }

    @Test
    void aGrowingTreeIsComparedAtItsCurrentSize() {
        Snapshots snapshots = scheduler(SnapshotPolicy.byGrowth(100_000), ZNODES);
        Txn multi = new Txn.Multi(Collections.nCopies(100, SET));
        for (int number = 1; number <= 100; number++) {
            runCycles(snapshots, new Txn.SetData(OpCode.SET_DATA, "/" + number, new byte[700_000], 1), 700_000, 1, 1);
        }
        // The log has 110 MB. The tree has grown from 56 to 126 MB.
        runCycles(snapshots, multi, 2_000, 20, 1_000);

        assertTrue(snapshots.isIdle() && completedSnapshots == 0);
    }

    @Test
    void snapshotsFollowEachOtherIfSnapCountIsSmall() {
        // Three simulated seconds with 20,000 writes each.
        runCycles(scheduler(SnapshotPolicy.byTransactions(5_000), ZNODES), SET, RECORD_BYTES, 20, 3_000);

        assertTrue(completedSnapshots >= 5, completedSnapshots + " snapshots");
    }

    @Test
    void smallTreeIsNotWrittenBeforeTheLogHasGrownBy256Megabytes() {
        runCycles(scheduler(SnapshotPolicy.byGrowth(100_000), 1_000), SET, RECORD_BYTES, 500, 3_100);

        assertEquals(0, completedSnapshots);
    }

    @Test
    void logSizeLimitAppliesToFewLargeTransactions() {
        SnapshotPolicy policy = SnapshotPolicy.byTransactions(100_000).withLogLimit(100_000_000);
        runCycles(scheduler(policy, 10), SET, 1_000_000, 1, 1_000);

        assertTrue(longestReplay <= 102, longestReplay + " transactions");
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2"})
    void aRequestDuringASnapshotCausesAnotherOnlyIfItNeedsALaterZxid(long requestedZxid, int expectedSnapshots) {
        Snapshots snapshots = scheduler(SnapshotPolicy.byGrowth(100_000), 10_000);
        snapshots.request(1);
        runCycles(snapshots, SET, RECORD_BYTES, 1, 2);
        assertEquals(0, completedSnapshots);

        snapshots.request(requestedZxid);
        snapshots.request(0);
        idle(snapshots, 1_000);

        assertTrue(snapshots.isIdle());
        assertEquals(expectedSnapshots, completedSnapshots);
        assertEquals(requestedZxid, snapshotZxid);
    }

    @Test
    void aLearnerGetsAStoredSnapshotWhileThereIsFreeSpace() {
        requestForLearner(100);

        assertEquals(1, completedSnapshots);
        assertEquals(List.of(), streams);
    }

    @Test
    void aLearnerGetsASnapshotFromMemoryIfTheDiskIsFull() throws Exception {
        setFreeSpace(0);
        Snapshots snapshots = requestForLearner(50_000);
        StreamedSnapshot stream = streams.get(0);
        assertEquals(5, stream.zxid());
        assertTrue(stream.acls().contains(Acl.OPEN_UNSAFE));

        FutureTask<Void> reader = new FutureTask<>(() -> {
            stream.read(new CountingWriter(stream.zxid()));
            return null;
        });
        new Thread(reader).start();
        long fixedNowMillis = nowNanos / 1_000_000;
        while (!reader.isDone()) {
            snapshots.endCycle(fixedNowMillis);
            Thread.yield();
        }
        reader.get();
        assertEquals(1, completedSnapshots);

        setFreeSpace(1L << 30);
        idle(snapshots, 1_000);
        assertEquals(2, completedSnapshots, "the request for a stored snapshot remains");
        assertEquals(1, streams.size());
    }

    @Test
    void aLearnerGetsASnapshotFromMemoryIfStoringItFails() throws IOException {
        storageFails = true;
        requestForLearner(100);

        streams.get(0).read(new CountingWriter(5));
        assertEquals(1, completedSnapshots);
    }

    @Test
    void aLearnerThatDoesNotReadYieldsToTheNext() {
        setFreeSpace(0);
        Snapshots snapshots = requestForLearner(50_000);
        snapshots.request(5, streams::add);
        idle(snapshots, 10);
        assertEquals(1, streams.size());

        idle(snapshots, (int) LearnerSnapshot.STALL_MILLIS_MAX);
        assertEquals(2, streams.size());
        assertThrows(IOException.class, () -> streams.get(0).read(new CountingWriter(5)));
    }

    @Test
    void nothingIsSentFromMemoryAfterTheRoleHasEnded() {
        setFreeSpace(0);
        Snapshots snapshots = requestForLearner(100);
        snapshots.suspend();
        snapshots.request(5, streams::add);
        idle(snapshots, 10);

        assertEquals(1, streams.size());
        assertThrows(IOException.class, () -> streams.get(0).read(new CountingWriter(5)));
        assertEquals(0, completedSnapshots);
    }

    @ParameterizedTest
    @CsvSource({"1000, 4, true", "14, 1000, false"})
    void logGrowthCausesAnEarlySnapshotOnlyIfTheLogVolumeIsSmall(long dataMiB, long logMiB, boolean expected) {
        retention = RetentionPolicy.ofCount(3);
        disk.logBytes(logMiB << 20);
        setFreeSpace(dataMiB << 20);
        Snapshots snapshots = scheduler(SnapshotPolicy.byGrowth(100_000), 50_000);
        runCycles(snapshots, SET, 1 << 20, 3, 1);

        assertEquals(expected, !snapshots.isIdle());
    }

    private void setFreeSpace(long bytes) {
        disk.usableBytes(bytes);
        diskSpace.floor(FreeSpaceFloor.fixed(1 << 20));
        diskSpace.measure();
        diskSpace.update();
    }

    private Snapshots requestForLearner(int znodes) {
        Snapshots snapshots = scheduler(SnapshotPolicy.byGrowth(100_000), znodes);
        snapshots.request(5, streams::add);
        runCycles(snapshots, SET, RECORD_BYTES, 1, 20);
        return snapshots;
    }

    private void assertWithinBudget(int changes, int recordBytes) {
        long replayNanos =
                ReplayBudget.replayNanos(longestReplay, longestReplay * changes, longestReplay * recordBytes, ZNODES);
        assertTrue(replayNanos <= 5_000_000_000L, longestReplay + " transactions to replay");
    }

    private void idle(Snapshots snapshots, int millis) {
        runCycles(snapshots, SET, RECORD_BYTES, 0, millis);
    }

    /** Runs cycles of one millisecond. Each applies the writes, then lets the snapshot proceed. */
    private void runCycles(Snapshots snapshots, Txn txn, int recordBytes, int writesPerCycle, int cycles) {
        for (int cycle = 0; cycle < cycles; cycle++) {
            for (int write = 0; write < writesPerCycle; write++) {
                tree.apply(new TxnHeader(1, 1, tree.lastZxid() + 1, 1), txn, TreeListener.NONE);
                log.add(recordBytes);
            }
            longestReplay = Math.max(longestReplay, tree.lastZxid() - snapshotZxid);
            nowNanos += 1_000_000;
            snapshots.endCycle(nowNanos / 1_000_000);
            worker.run();
        }
    }

    private Snapshots scheduler(SnapshotPolicy policy, int znodes) {
        PersistedStat stat = new PersistedStat(0, 0, 0, 0, 0, 0, 0, 0, 0);
        TreeLoader loader = tree.startLoad();
        loader.node("/", null, Acl.OPEN_UNSAFE, stat);
        for (int number = 0; number < znodes; number++) {
            loader.node("/" + number, ByteBuffer.allocate(100), Acl.OPEN_UNSAFE, stat);
        }
        loader.finish(0);
        SnapshotStore store = stub(SnapshotStore.class, arguments -> {
            startedSnapshots++;
            if (storageFails) {
                throw new StorageException("Disk quota exceeded", null);
            }
            return new CountingWriter((Long) arguments[0]);
        });
        TransactionLog files =
                stub(TransactionLog.class, arguments -> completedSnapshots == 0 ? logFilesBeforeRolls + logRolls : 1);
        Storage storage = (Storage) Proxy.newProxyInstance(
                Storage.class.getClassLoader(),
                new Class<?>[] {Storage.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "log" -> files;
                    case "location" -> "the test's volume";
                    default -> store;
                });
        ReplicaState state = new ReplicaState(tree, new SessionTable<>(), 0, new ChildListCache(0, 0), TxnHistory.NONE);
        ServerContext server = ServerContext.of(state, new ServerRole(), new SteppingClock());
        return new Snapshots(
                server,
                diskSpace,
                storage,
                log,
                new Snapshots.Hooks(
                        () -> logRolls++,
                        () -> zxidBeforeRoll,
                        zxid -> false,
                        () -> Long.MAX_VALUE,
                        () -> {},
                        () -> {}),
                new SnapshotStatistics(server, new SnapshotAt(0, -1)),
                worker,
                new Random(1),
                new SnapshotOptions(policy, retention, false));
    }

    /** Implements an interface of which only one method is called. */
    private static <T> T stub(Class<T> type, Function<Object[], Object> answer) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> answer.apply(arguments)));
    }

    private final class SteppingClock implements ServerClock {
        @Override
        public long wallMillis() {
            return 0;
        }

        @Override
        public long monotonicMillis() {
            return nowNanos / 1_000_000;
        }

        @Override
        public long monotonicNanos() {
            nowNanos += STEP_NANOS;
            return nowNanos;
        }
    }

    private final class CountingWriter implements SnapshotWriter {
        private final long zxid;
        private int znodes;

        CountingWriter(long zxid) {
            this.zxid = zxid;
        }

        @Override
        public void session(long id, int timeoutMillis) {}

        @Override
        public void node(String path, ByteBuffer data, List<Acl> acl, PersistedStat stat) {
            znodes++;
        }

        @Override
        public void end(Long digest) {
            assertEquals(tree.nodeCount(), znodes);
            completedSnapshots++;
            snapshotZxid = zxid;
        }

        @Override
        public void close() {}
    }

    /** Runs a job only when the test calls {@link #run}. */
    private static final class SteppedWorker implements Workers, JobRunner.Handle {
        private Job job;

        void run() {
            long delay = 0;
            while (job != null && delay == 0) {
                delay = job.work();
            }
            if (delay == OVER) {
                job = null;
            }
        }

        @Override
        public Handle begin(String role, Job started) {
            job = started;
            return this;
        }

        @Override
        public <T> RingReader read(
                String role, RingBuffer<T> ring, EventHandler<T> handler, ExceptionHandler<T> failed) {
            throw new AssertionError("snapshots use no ring");
        }

        @Override
        public void pause() {}

        @Override
        public void wake() {}

        @Override
        public void join() {
            run();
        }
    }
}
