package io.zookit.pipeline.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.MemoryBudget;
import org.junit.jupiter.api.Test;

class MemoryAccountTest {
    private static final long MEGABYTE = 1 << 20;
    private static final long HEAP = 256 * MEGABYTE;

    private final MemoryAccount memory =
            new MemoryAccount(new MemoryLimits(MemoryBudget.of(HEAP), 8 * MEGABYTE, 4_096, HEAP / 4, true));

    private ConnectionMemory fill(int length) {
        ConnectionMemory owner = new ConnectionMemory();
        while (memory.admitsRequest(owner, length, 0)) {
            memory.chargeRequest(owner, length);
        }
        return owner;
    }

    @Test
    void eachConnectionLeavesRequestMemoryForTheNext() {
        assertEquals(4 * MEGABYTE, fill(1_024).requestBytes());
        assertEquals(2 * MEGABYTE, fill(1_024).requestBytes());
    }

    @Test
    void aFullAccountAdmitsOneSmallRequestForEachConnection() {
        memory.chargeRequest(new ConnectionMemory(), 8 * MEGABYTE);
        assertEquals(0, fill(5_000).requestBytes());
        assertEquals(4_000, fill(4_000).requestBytes());
        memory.chargeRequest(new ConnectionMemory(), 8 * MEGABYTE);
        assertEquals(0, fill(4_000).requestBytes());
        assertEquals(8, fill(8).requestBytes());
    }

    @Test
    void aFrameOnTheHeapDoesNotLowerTheLimitForItselfOrTheNext() {
        long idleBytes = memory.frameBytesMax();
        ConnectionMemory sender = new ConnectionMemory();

        memory.chargeInput(sender, (int) idleBytes);
        memory.update(0, 0);
        assertEquals(idleBytes, memory.frameBytesMax());

        memory.chargeInput(sender, 0);
        assertEquals(idleBytes, memory.frameBytesMax());
    }

    @Test
    void longIdentitiesAreRefusedButOrdinaryOnesAreNot() {
        int admitted = 0;
        while (memory.chargeIdentities(new ConnectionMemory(), 2 * MEGABYTE)) {
            admitted++;
        }
        assertEquals(12, admitted);
        assertTrue(memory.chargeIdentities(new ConnectionMemory(), 200));
    }

    @Test
    void connectionsAreLimitedByDescriptorsAndByMemory() {
        assertTrue(memory.openConnection(1));
        assertFalse(memory.openConnection(1));
        memory.closeConnection();
        while (memory.openConnection(Long.MAX_VALUE)) {
            assertTrue(memory.clientBytes() < HEAP * 3 / 4);
        }
    }

    @Test
    void theLargestResponseShrinksAsTheDataGrowsButNeverToNothing() {
        assertEquals(HEAP / 4, memory.responseBytesMax(true));
        memory.update(HEAP / 2, 0);
        assertTrue(memory.responseBytesMax(true) < HEAP / 8);
        memory.update(HEAP, HEAP / 4);
        assertEquals(16 * MEGABYTE / 3, memory.responseBytesMax(true));
    }

    @Test
    void pluginsAndOutputTakeMemoryFromEachOther() {
        memory.chargeOutput(60 * MEGABYTE);
        memory.update(84 * MEGABYTE, 0);
        assertFalse(memory.tryChargePlugin(21 * MEGABYTE));
        assertTrue(memory.tryChargePlugin(20 * MEGABYTE));
        assertEquals(75 * MEGABYTE, memory.responseBytesMax(false));

        memory.update(84 * MEGABYTE, 0);
        assertEquals(100 * MEGABYTE / 8 * 5, memory.responseBytesMax(false));
        assertTrue(memory.tryChargePlugin(200));
    }

    @Test
    void undecodedInputIsChargedAtItsLatestSize() {
        ConnectionMemory owner = new ConnectionMemory();
        memory.chargeInput(owner, 1_000);
        memory.chargeInput(owner, 3_000);
        assertEquals(3_000, memory.clientBytes());
        assertEquals(3_000, owner.totalBytes());
        memory.chargeInput(owner, 0);
        assertEquals(0, memory.clientBytes());
    }

    @Test
    void aResponseAlwaysFitsAFrame() {
        memory.limits(new MemoryLimits(MemoryBudget.of(1L << 38), MEGABYTE, 1, 1L << 36, true));
        assertEquals(1L << 30, memory.responseBytesMax(false));
    }

    @Test
    void theBacklogForPausedMembersUsesOnlyWhatThePoolLeaves() {
        long free = memory.freeBytes();
        assertTrue(memory.reserveBacklog(120 * MEGABYTE));
        assertFalse(memory.reserveBacklog(160 * MEGABYTE));
        memory.update(0, 0);
        assertEquals(free - 120 * MEGABYTE, memory.freeBytes());

        memory.update(memory.budget().poolBytes(), 0);
        assertTrue(memory.reserveBacklog(MEGABYTE), "a decrease always succeeds");
        assertFalse(memory.reserveBacklog(MEGABYTE), "the data has taken the memory");
        assertTrue(memory.reserveBacklog(0));
        assertEquals(0, memory.transientCharges().get("backlog"));
    }

    @Test
    void tlsSessionsCountTowardTheMemoryOfTheConnections() {
        ConnectionMemory secure = new ConnectionMemory();
        assertTrue(memory.chargeTransport(secure, 6_000));
        assertEquals(6_000, memory.residentClientBytes());

        assertFalse(memory.chargeTransport(secure, Integer.MAX_VALUE));
        assertFalse(memory.openConnection(1));

        assertTrue(memory.chargeTransport(secure, 0));
        assertTrue(memory.openConnection(1));
    }

    @Test
    void clientsKeepTheirMemoryAndTheirReserveWhenTheDataGrowsBeyondThePool() {
        long watchBytes = 100 * MEGABYTE;
        memory.update(0, watchBytes);
        memory.update(memory.budget().poolBytes(), watchBytes);

        assertTrue(memory.watchBytesMax() / 16 * 15 > watchBytes + MEGABYTE);
        memory.update(memory.budget().poolBytes(), memory.watchBytesMax());
        assertTrue(memory.watchBytesMax() < watchBytes + 16 * MEGABYTE, "the reserve is granted only once");
        assertTrue(memory.openConnection(Long.MAX_VALUE));
    }
}
