package io.zookit.pipeline.stage.propose;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.fixtures.ManualClock;
import io.zookit.model.Acl;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.pipeline.Accounts;
import io.zookit.pipeline.connection.PendingTxn;
import io.zookit.pipeline.setup.ReaperPolicy;
import io.zookit.pipeline.stage.log.LogGrowthCounter;
import io.zookit.pipeline.stage.log.RecordRing;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.pipeline.state.TxnHistory;
import io.zookit.session.SessionTable;
import io.zookit.spi.consensus.Consensus;
import io.zookit.spi.consensus.Replica;
import io.zookit.spi.consensus.Role;
import io.zookit.tree.ChildListCache;
import io.zookit.tree.DataTree;
import io.zookit.tree.TreeListener;
import io.zookit.tree.TreeOptions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ContainerReaperTest {
    private static final int CREDITS = 2_000;
    private static final long INTERVAL = 60_000;

    private final ManualClock clock = new ManualClock(-100_000);
    private final DataTree tree = new DataTree(new TreeOptions(true, true));
    private final ReplicaState state =
            new ReplicaState(tree, new SessionTable<>(), 0, new ChildListCache(0, 0), TxnHistory.NONE);
    private final ServerContext server = ServerContext.of(state, leading(), clock);
    private final OutstandingProposals proposals =
            new OutstandingProposals(server, Accounts.unlimited(), CREDITS, new LogGrowthCounter(0, 0), 0);
    private final ProposeStage propose =
            new ProposeStage(server, new IgnoringConsensus(), proposals, true, new RecordRing(RecordRing.BYTES));
    private ContainerReaper reaper = startReaper(10_000, 0);

    private ContainerReaper startReaper(int perMinute, long neverUsedMillis) {
        ContainerReaper reaper =
                new ContainerReaper(server, proposals, propose, new ReaperPolicy(INTERVAL, perMinute, neverUsedMillis));
        reaper.begin(clock.monotonicMillis());
        return reaper;
    }

    private static ServerRole leading() {
        ServerRole role = new ServerRole();
        role.become(Role.LEADING, 0);
        return role;
    }

    private void create(OpCode type, String path, long ttlMillis) {
        proposeTxn(new Txn.Create(type, path, null, Acl.OPEN_UNSAFE, false, ttlMillis, -1));
    }

    private void proposeTxn(Txn txn) {
        propose.propose(propose.nextHeader(7, 0), txn);
    }

    /** Applies all proposals, and returns the paths that the sweep has deleted. */
    private List<String> applyAll() {
        List<String> removed = new ArrayList<>();
        PendingTxn next;
        while ((next = proposals.queue().poll()) != null) {
            tree.apply(next.header(), next.txn(), TreeListener.NONE);
            if (next.txn() instanceof Txn.Delete delete && delete.type() == OpCode.DELETE_CONTAINER) {
                assertEquals(
                        new TxnHeader(0, 0, next.header().zxid(), next.header().timeMillis()), next.header());
                removed.add(delete.path());
            }
        }
        state.pending().applied(tree.lastZxid());
        return removed;
    }

    private void runReaper() {
        reaper.run(clock.monotonicMillis());
    }

    /** Advances the time, and runs each sweep when it is due. */
    private List<String> sweepFor(long millis) {
        List<String> removed = new ArrayList<>();
        long end = clock.monotonicMillis() + millis;
        for (int cycles = 0; clock.monotonicMillis() < end; cycles++) {
            assertTrue(cycles < 100_000, "the reaper spins");
            long due = Math.min(reaper.nextDeadlineMillis(clock.monotonicMillis()), end);
            clock.forward(Math.max(0, due - clock.monotonicMillis()));
            runReaper();
            removed.addAll(applyAll());
        }
        return removed;
    }

    private void emptyContainer(String path) {
        create(OpCode.CREATE_CONTAINER, path, 0);
        create(OpCode.CREATE, path + "/child", 0);
        proposeTxn(new Txn.Delete(OpCode.DELETE, path + "/child"));
        applyAll();
    }

    @Test
    void containerIsDeletedAtTheFirstCheckAfterItBecomesEmpty() {
        emptyContainer("/c");
        assertEquals(List.of(), sweepFor(INTERVAL - 1));
        assertEquals(List.of("/c"), sweepFor(1));
        assertEquals(0, tree.containers().size());
    }

    @Test
    void nonEmptyAndNeverUsedContainersAreKept() {
        create(OpCode.CREATE_CONTAINER, "/used", 0);
        create(OpCode.CREATE, "/used/child", 0);
        create(OpCode.CREATE_CONTAINER, "/new", 0);
        create(OpCode.CREATE, "/plain", 0);
        applyAll();
        assertEquals(List.of(), sweepFor(10 * INTERVAL));
    }

    @Test
    void neverUsedContainerIsDeletedAtTheConfiguredAge() {
        create(OpCode.CREATE_CONTAINER, "/new", 0);
        applyAll();
        reaper = startReaper(10_000, 2 * INTERVAL);
        assertEquals(List.of(), sweepFor(2 * INTERVAL), "not older than that");
        assertEquals(List.of("/new"), sweepFor(INTERVAL));
    }

    @Test
    void ttlZnodeIsDeletedWhenUnmodifiedForItsTtl() {
        create(OpCode.CREATE_TTL, "/t", INTERVAL);
        create(OpCode.CREATE_TTL, "/long", 100 * INTERVAL);
        create(OpCode.CREATE_TTL, "/parent", 1);
        create(OpCode.CREATE, "/parent/child", 0);
        applyAll();
        assertEquals(List.of(), sweepFor(INTERVAL), "not expired at exactly its TTL");
        proposeTxn(new Txn.SetData(OpCode.SET_DATA, "/t", null, 1));
        applyAll();
        assertEquals(List.of(), sweepFor(INTERVAL));
        assertEquals(List.of("/t"), sweepFor(INTERVAL));
        assertNotNull(tree.find("/parent"));
    }

    @Test
    void sweepSeesPendingProposals() {
        emptyContainer("/c");
        create(OpCode.CREATE_TTL, "/t", 1);
        applyAll();
        clock.forward(INTERVAL);
        create(OpCode.CREATE, "/c/again", 0);
        proposeTxn(new Txn.SetData(OpCode.SET_DATA, "/t", null, 1));
        runReaper();
        assertEquals(List.of(), applyAll());
    }

    @Test
    void removalsAreSpreadOverTime() {
        for (int i = 0; i < 100; i++) {
            emptyContainer("/c" + i);
        }
        reaper = startReaper(60, 0);
        sweepFor(INTERVAL - 1);
        List<String> first = sweepFor(10_001);
        assertTrue(first.size() >= 10 && first.size() <= 12, first.size() + " in ten seconds at sixty a minute");
        assertEquals(100 - first.size(), sweepFor(100_000).size());
    }

    @Test
    void lateSweepCatchesUpByAtMostOneSecond() {
        for (int i = 0; i < 1_000; i++) {
            emptyContainer("/c" + i);
        }
        reaper = startReaper(6_000, 0);
        clock.forward(INTERVAL);
        runReaper();
        applyAll();
        clock.forward(30_000);
        runReaper();
        assertEquals(101, applyAll().size(), "one deletion, and a second at 100 a second");
    }

    @Test
    void withoutCreditsNothingIsProposedOrScheduled() {
        emptyContainer("/c");
        for (int i = 0; i < CREDITS; i++) {
            proposeTxn(new Txn.Rejected(-101));
        }
        clock.forward(INTERVAL);
        runReaper();
        assertEquals(Long.MAX_VALUE, reaper.nextDeadlineMillis(clock.monotonicMillis()));
        assertEquals(List.of(), applyAll());
        runReaper();
        assertEquals(List.of("/c"), applyAll());
    }

    @Test
    void sweepExaminesABoundedBatchAndResumesSoon() {
        for (int i = 0; i < 1_800; i++) {
            create(OpCode.CREATE_TTL, "/t" + i, 100 * INTERVAL);
        }
        applyAll();
        clock.forward(INTERVAL);
        runReaper();
        assertEquals(
                clock.monotonicMillis(),
                reaper.nextDeadlineMillis(clock.monotonicMillis()),
                "the sweep continues at once");
        runReaper();
        assertEquals(clock.monotonicMillis() + INTERVAL, reaper.nextDeadlineMillis(clock.monotonicMillis()));
    }

    @Test
    void noWakeupIsScheduledWithNothingToSweep() {
        runReaper();
        assertEquals(Long.MAX_VALUE, reaper.nextDeadlineMillis(clock.monotonicMillis()));
        create(OpCode.CREATE_CONTAINER, "/c", 0);
        applyAll();
        assertEquals(-100_000 + INTERVAL, reaper.nextDeadlineMillis(clock.monotonicMillis()));
    }

    /** Ignores proposals, because the test applies them. */
    private static final class IgnoringConsensus implements Consensus {
        @Override
        public void start(Replica replica, long lastZxid) {}

        @Override
        public void propose(long zxid, byte[] record) {}

        @Override
        public void logged(long zxid) {}

        @Override
        public String mode() {
            return "deaf";
        }

        @Override
        public void close() {}
    }
}
