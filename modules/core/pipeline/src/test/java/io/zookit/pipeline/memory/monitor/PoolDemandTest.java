package io.zookit.pipeline.memory.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.operation.DataLimit;
import io.zookit.pipeline.StandaloneFixture;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.memory.HeapSettings;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.memory.MemoryLimits;
import io.zookit.spi.MemoryBudget;
import io.zookit.spi.consensus.Role;
import io.zookit.tree.HeapLayout;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PoolDemandTest {
    private static final int MEGABYTE = 1 << 20;

    private final StandaloneFixture fixture = new StandaloneFixture();
    private final MemoryBudget budget = MemoryBudget.of(64 * MEGABYTE);
    private final MemoryAccount memory = new MemoryAccount(new MemoryLimits(budget, MEGABYTE, 1, MEGABYTE, true));
    private final List<ClientConnection> connections = new ArrayList<>();
    private long reportedBytes;
    private long nowMillis;
    private PoolDemand demand;

    @BeforeEach
    void start() {
        fixture.role.become(Role.LEADING, 1);
        reportedBytes = 0;
        StoredDemand stored = new StoredDemand(fixture.core.parts.storage().values(), Runnable::run);
        demand = new PoolDemand(fixture.core.server, memory, stored, 30_000, bytes -> reportedBytes = bytes);
    }

    private long measure() {
        memory.update(0, fixture.state.watches().bytes());
        nowMillis += 1_000;
        demand.run(nowMillis);
        return reportedBytes;
    }

    private void connect(int clients, int watchesEach) {
        for (int client = 0; client < clients; client++) {
            ClientConnection connection = new StandaloneFixture.Client().connection;
            connections.add(connection);
            for (int i = 0; i < watchesEach; i++) {
                fixture.state.watches().addData("/" + connections.size() + "/" + i, connection);
            }
        }
    }

    @Test
    void allWatchesCountUntilTheirClientsHaveHadTimeToReconnect() {
        connect(10, 10);
        assertEquals(0, measure(), "a small demand is not reported");
        connect(1, 60_000);
        connect(200, 300);
        long watchBytes = fixture.state.watches().bytes();
        assertEquals(watchBytes + watchBytes / 15, measure());

        connections.forEach(fixture.state.watches()::removeAll);
        for (int seconds = 0; seconds < 30; seconds++) {
            assertEquals(watchBytes + watchBytes / 15, measure());
        }
        nowMillis += 30_000;
        assertEquals(0, measure());
    }

    @Test
    void theDemandLowersTheReportedHeadroom() {
        HeapSettings heap = new HeapSettings(budget, true, 0, -1, false, true);
        DataLimit limit = new DataLimit((exceeded, message) -> {});
        HeapMonitor monitor = new HeapMonitor(heap, fixture.state, limit, memory, bytes -> {});

        limit.budgets(heap.dataBudget(8 * MEGABYTE));
        monitor.demand(8 * MEGABYTE);

        assertEquals(monitor.headroomBytes(), monitor.ownHeadroomBytes());
    }

    @Test
    void theLargestDirectoryCanBeListedAtTheLimit() {
        String name = "/" + "n".repeat(10_000);
        for (int i = 1; fixture.state.tree().heapBytes(HeapLayout.COMPACT) < budget.dataBytes() - measure(); i++) {
            fixture.commit(new Txn.Create(OpCode.CREATE, name + i, null, Acl.OPEN_UNSAFE, false, 0, i));
        }
        memory.update(fixture.state.tree().heapBytes(HeapLayout.COMPACT), 0);
        long listingBytes = fixture.state.tree().largestListingBytes();
        assertTrue(listingBytes > 10 * MEGABYTE);
        assertTrue(listingBytes <= memory.responseBytesMax(false));
    }

    @Test
    void theLargestValueCanBeReadAtTheLimitAndItsMemoryReturns() {
        int length = 12 * MEGABYTE;
        fixture.commit(new Txn.Create(OpCode.CREATE, "/a", new byte[length], Acl.OPEN_UNSAFE, false, 0, 1));
        memory.update(budget.dataBytes() - measure(), 0);
        assertTrue(2L * length <= memory.freeBytes());

        fixture.commit(new Txn.SetData(OpCode.SET_DATA, "/a", new byte[2 * MEGABYTE], 1));
        assertEquals(2, fixture.state.tree().largestValueBytes() / MEGABYTE);
        fixture.commit(new Txn.Delete(OpCode.DELETE, "/a"));
        assertEquals(0, fixture.state.tree().largestValueBytes());
        assertEquals(0, measure());
    }

    @Test
    void watchesStillCountAfterARestartAndALongElection() {
        connect(1, 60_000);
        long bytes = measure();
        assertTrue(bytes > 6 * MEGABYTE);
        connections.forEach(fixture.state.watches()::removeAll);

        start();
        assertEquals(bytes, reportedBytes, "before the first write");
        fixture.role.become(Role.LOOKING, 1);
        for (int seconds = 0; seconds < 200; seconds++) {
            assertEquals(bytes, measure());
        }
        fixture.role.become(Role.LEADING, 2);
        for (int seconds = 0; seconds < 30; seconds++) {
            assertEquals(bytes, measure());
        }
        assertEquals(0, measure());
        start();
        assertEquals(0, reportedBytes);
    }
}
