package io.zookit.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.watch.WatchTable;
import io.zookit.watch.WatcherType;
import org.junit.jupiter.api.Test;

class WatchLimitsTest {
    private static final long TOTAL = 4 << 20;

    private WatchLimits budget = new WatchLimits(TOTAL / 2, TOTAL);
    private final WatchTable<Caller> watches = new WatchTable<>(0);
    private int nextPath;

    /** Sets watches on new paths until one is refused, and returns the limit that refused it. */
    private Limit fill(Caller caller) {
        while (true) {
            String path = "/" + nextPath++;
            Limit exceeded = budget.exceededBy(watches, path, WatcherType.DATA, caller);
            if (exceeded != null) {
                return exceeded;
            }
            watches.addData(path, caller);
        }
    }

    @Test
    void sixtyGreedyConnectionsLeaveCapacityForOthers() {
        assertEquals(Limit.CONNECTION_WATCH_BYTES, fill(new RecordingCaller()));
        for (int i = 1; i < 60; i++) {
            assertEquals(Limit.WATCH_BYTES, fill(new RecordingCaller()));
        }
        assertNull(budget.exceededBy(watches, "/lock", WatcherType.DATA, new RecordingCaller()));
    }

    @Test
    void theTotalHoldsForAnyNumberOfConnections() {
        for (int i = 0; i < 1_000; i++) {
            fill(new RecordingCaller());
        }
        assertTrue(watches.bytes() <= TOTAL);
        assertEquals(
                Limit.WATCH_BYTES,
                budget.exceededBy(watches, "/a-longer-path", WatcherType.DATA, new RecordingCaller()));
    }

    @Test
    void aPathThatManyConnectionsWatchCountsOnce() {
        String path = "/" + "n".repeat(100_000);
        for (int i = 0; i < 1_000; i++) {
            Caller caller = new RecordingCaller();
            assertNull(budget.exceededBy(watches, path, WatcherType.DATA, caller));
            watches.addData(path, caller);
        }
    }

    @Test
    void oneClientGetsMostOfThePoolButLeavesCapacityForOthers() {
        budget = new WatchLimits(-1, -1, () -> TOTAL);
        assertEquals(Limit.CONNECTION_WATCH_BYTES, fill(new RecordingCaller()));
        assertTrue(watches.bytes() > TOTAL * 4 / 5);
        Caller second = new RecordingCaller();
        fill(second);
        assertTrue(watches.bytes(second) > TOTAL / 12);
        for (int i = 2; i < 60; i++) {
            fill(new RecordingCaller());
        }
        assertNull(budget.exceededBy(watches, "/lock", WatcherType.DATA, new RecordingCaller()));
    }

    @Test
    void oneClientGetsHalfOfAnExplicitTotal() {
        budget = new WatchLimits(-1, TOTAL, () -> 0);
        assertEquals(Limit.CONNECTION_WATCH_BYTES, fill(new RecordingCaller()));
        assertEquals(TOTAL / 2.0, watches.bytes(), 200);
    }
}
