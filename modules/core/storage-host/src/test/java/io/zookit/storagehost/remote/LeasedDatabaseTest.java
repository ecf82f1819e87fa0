package io.zookit.storagehost.remote;

import static io.zookit.storagehost.remote.MemoryDatabase.LEASE_MILLIS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.remote.MemoryDatabase.Fault;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Runs owners of one database on one thread. Time passes only while an owner sleeps, or when a test advances it. */
class LeasedDatabaseTest implements ServerClock {
    private static final List<Integer> DELAYS = List.of(-1, 0, 1, 2, 3, 4, 5, 6, 1_000);

    private MemoryDatabase database = new MemoryDatabase();
    private long nowMillis = -1_000_000;
    private Runnable whileSleeping = () -> {};
    private int owners;

    @Override
    public long wallMillis() {
        throw new AssertionError("a lease must not depend on the wall clock");
    }

    @Override
    public long monotonicNanos() {
        return nowMillis * 1_000_000;
    }

    private LeasedDatabase newOwner() {
        return new LeasedDatabase(database, ++owners, this, millis -> {
            nowMillis += millis;
            whileSleeping.run();
        });
    }

    private LeasedDatabase server() {
        LeasedDatabase server = newOwner();
        server.acquire(true);
        return server;
    }

    private static void append(LeasedDatabase owner, String blob, String text) {
        owner.append(blob, owner.lengths(false).getOrDefault(blob, 0L), text.getBytes(UTF_8));
    }

    private Map<String, String> content() {
        Map<String, String> content = new TreeMap<>();
        database.blobs.forEach((name, bytes) -> content.put(name, new String(bytes, UTF_8)));
        return content;
    }

    private static void assertFails(String text, Executable action) {
        String message = assertThrows(StorageException.class, action).getMessage();
        assertTrue(message.contains(text), message);
    }

    /** Uses every operation, including those whose repetition or delay would do harm. */
    private void runWorkload(String faults) {
        LeasedDatabase server = server();
        append(server, "1/log", "ab");
        append(server, "1/log", "cd");
        server.renew();
        server.truncate("1/log", 2);
        append(server, "1/log", "ef");
        append(server, "1/value", "x");
        server.truncate("1/value", 0);
        append(server, "1/value", "y");
        assertEquals("ef", new String(server.read("1/log", 2), UTF_8), faults);
        append(server, "2/log", "new");
        server.switchTo(2);
        append(server, "2/log", "er");
        assertNotEquals(0, server.term(), faults);
        server.release();
        database.deliverDelayed();
        assertEquals(Map.of("1/log", "abef", "1/value", "y", "2/log", "newer"), content(), faults);
        assertTrue(database.lease.endsWith("copy=2 lost=false"), faults);
        assertEquals(0, database.openConnections, faults);
    }

    @Test
    void noLostConnectionLosesOrDuplicatesAChange() {
        runWorkload("none");
        int steps = database.steps;
        for (int first = 1; first <= steps; first++) {
            for (int firstDelay : DELAYS) {
                // The second fault hits each step of the reconnect and of the repetition.
                for (int second = first; second <= first + 7; second++) {
                    for (int secondDelay : DELAYS) {
                        database = new MemoryDatabase();
                        database.faults.putAll(Map.of(second, new Fault(secondDelay)));
                        database.faults.put(first, new Fault(firstDelay));
                        runWorkload(database.faults.toString());
                    }
                }
            }
        }
    }

    @Test
    void anAppendIsOneStatement() {
        LeasedDatabase server = server();
        int before = database.steps;
        append(server, "1/log", "a");
        assertEquals(before + 1, database.steps);
    }

    @Test
    void theLeaseCountsFromSendingTheRenewal() {
        LeasedDatabase server = server();
        long sentMillis = nowMillis;
        database.actions.put(database.steps + 1, () -> nowMillis += 1_000);
        server.renew();
        nowMillis = sentMillis + LEASE_MILLIS - 1;
        assertEquals(1, server.term());
        nowMillis++;
        assertEquals(0, server.term());
    }

    @Test
    void aLapseStartsANewTermEvenIfNobodyHasSeenIt() {
        LeasedDatabase server = server();
        nowMillis += LEASE_MILLIS - 1;
        server.renew();
        assertEquals(1, server.term());
        nowMillis += LEASE_MILLIS;
        server.renew();
        assertEquals(2, server.term());
    }

    @Test
    void aSuccessorWaitsLongerThanTheLastRenewalLasts() {
        LeasedDatabase first = server();
        long lastRenewalMillis = nowMillis + 10 * LEASE_MILLIS;
        whileSleeping = () -> {
            if (nowMillis <= lastRenewalMillis) {
                first.renew();
            }
        };
        LeasedDatabase second = server();
        assertEquals(lastRenewalMillis + LEASE_MILLIS * 5 / 4, nowMillis);
        assertEquals(0, first.term());
        assertEquals(1, second.term());
    }

    @Test
    void aWaitingServerIsAStandbyOnlyWhileItReachesTheDatabase() {
        var _ = server();
        LeasedDatabase second = newOwner();
        long beganMillis = nowMillis;
        Map<Long, Boolean> isStandby = new TreeMap<>();
        whileSleeping = () -> {
            long leases = (nowMillis - beganMillis) / LEASE_MILLIS;
            isStandby.put(leases, second.isStandby());
            database.outage = leases == 1 || leases == 2 ? new IOException("refused") : null;
        };
        assertFalse(second.isStandby());
        second.acquire(true);
        assertEquals(Map.of(0L, true, 1L, false, 2L, false, 3L, true, 4L, true), isStandby);
    }

    @Test
    void aSuccessorWaitsForTheDurationOfTheOwnersLease() {
        database.lease = new LeaseRecord(77, 5, 60_000, false, 1, false).text();
        long beganMillis = nowMillis;
        var _ = server();
        assertEquals(beganMillis + 75_000, nowMillis);
    }

    @Test
    void anOutageRestartsTheWaitOfASuccessor() {
        var _ = server();
        long restartMillis = nowMillis + LEASE_MILLIS;
        whileSleeping = () -> {
            if (nowMillis == restartMillis) {
                database.restart();
            }
        };
        var _ = server();
        assertEquals(restartMillis + LEASE_MILLIS * 5 / 4, nowMillis);
    }

    @Test
    void aReleasedLeaseIsTakenAtOnce() {
        LeasedDatabase first = server();
        first.release();
        assertEquals(0, first.term());
        long releasedMillis = nowMillis;
        assertEquals(1, server().term());
        assertEquals(releasedMillis, nowMillis);
    }

    @Test
    void aFormerOwnerCannotWriteEvenAfterItsSuccessorHasLeft() {
        for (boolean reconnects : List.of(false, true)) {
            database = new MemoryDatabase();
            LeasedDatabase first = server();
            append(first, "1/log", "a");
            server().release();
            String lease = database.lease;
            if (reconnects) {
                database.restart();
            }
            assertFails("has taken over", () -> append(first, "1/log", "b"));
            assertFails("has taken over", first::renew);
            assertFails("has taken over", first::term);
            first.release();
            assertEquals(Map.of("1/log", "a"), content());
            assertEquals(lease, database.lease);
        }
    }

    @Test
    void aSuccessorSeesEachWriteOfTheFormerOwnerThatCommits() {
        for (int step = 1; step < 40; step++) {
            database = new MemoryDatabase();
            LeasedDatabase first = server();
            first.stopRetrying();
            database.faults.put(database.steps + 1, new Fault(step));
            assertFails("connection reset", () -> append(first, "1/log", "late"));
            LeasedDatabase second = server();
            database.deliverDelayed();
            assertEquals(content().containsKey("1/log"), second.lengths(false).containsKey("1/log"), "step " + step);
        }
    }

    @Test
    void aMissingWriteMarksTheDatabaseWhateverFailsMeanwhile() {
        for (int step = 1; step < 10; step++) {
            for (int delay : DELAYS) {
                database = new MemoryDatabase();
                LeasedDatabase server = server();
                append(server, "1/log", "a");
                Runnable restore = database.backup();
                append(server, "1/log", "b");
                restore.run();
                database.faults.put(database.steps + step, new Fault(delay));
                assertFails("has lost acknowledged writes", () -> append(server, "1/log", "c"));
                assertFails("has lost acknowledged writes", server::term);
                server.release();
                database.faults.clear();
                database.deliverDelayed();
                assertEquals(Map.of("1/log", "a"), content());
                assertTrue(server().lease().hasLostWrites());
            }
        }
    }

    @Test
    void aDatabaseThatPredatesTheOwnerIsMarked() {
        Runnable empty = database.backup();
        server().release();
        for (Runnable restore : List.of(database.backup(), empty)) {
            LeasedDatabase server = server();
            restore.run();
            assertFails("has lost acknowledged writes", server::renew);
            assertTrue(database.lease.endsWith("lost=true"));
        }
    }

    @Test
    void aWaitingServerMarksADatabaseThatReturnsToAnEarlierState() {
        Runnable empty = database.backup();
        server().release();
        for (Runnable restore : List.of(database.backup(), empty)) {
            LeasedDatabase first = server();
            append(first, "1/log", "a");
            whileSleeping = () -> {
                whileSleeping = () -> {};
                restore.run();
            };
            assertTrue(server().lease().hasLostWrites());
            assertEquals(0, first.term(), "the owner's lease has ended before the takeover");
        }
    }

    @Test
    void aWaitingServerAcceptsAnEarlierStateThatTheOwnerHasVerified() {
        LeasedDatabase first = server();
        append(first, "1/log", "a");
        Runnable restore = database.backup();
        first.renew();
        whileSleeping = () -> {
            whileSleeping = () -> {
                whileSleeping = () -> {};
                first.renew();
            };
            restore.run();
        };
        assertFalse(server().lease().hasLostWrites());
    }

    @Test
    void aLostSwitchIsMarked() {
        LeasedDatabase tool = server();
        append(tool, "2/log", "a");
        Runnable restore = database.backup();
        tool.switchTo(2);
        restore.run();
        assertFails("has lost acknowledged writes", tool::renew);
    }

    @Test
    void lostRenewalsAreNoLoss() {
        LeasedDatabase server = server();
        append(server, "1/log", "a");
        Runnable restore = database.backup();
        server.renew();
        server.renew();
        restore.run();
        append(server, "1/log", "b");
        assertEquals(Map.of("1/log", "ab"), content());
        assertFalse(server.lease().hasLostWrites());
    }

    @Test
    void aDeletedLeaseDoesNotRevealAnOldCopy() {
        LeasedDatabase first = server();
        append(first, "1/log", "old");
        append(first, "2/log", "new");
        first.switchTo(2);
        first.release();
        database.lease = "";
        LeaseRecord lease = server().lease();
        assertEquals(2, lease.copy());
        assertTrue(lease.hasLostWrites());
    }

    @Test
    void aLeaseWithoutItsBlobsIsMarked() {
        server().release();
        LeasedDatabase first = server();
        assertFalse(first.lease().hasLostWrites(), "no data was written yet");
        append(first, "1/log", "a");
        first.release();
        database.blobs.clear();
        server().release();
        assertTrue(server().lease().hasLostWrites());
    }

    @Test
    void aServerWaitsOutAnOutageAndAToolDoesNot() {
        database.outage = new IOException("connection refused");
        assertFails("connection refused", () -> newOwner().acquire(false));
        long endMillis = nowMillis + 1_000 * LEASE_MILLIS;
        whileSleeping = () -> database.outage = nowMillis < endMillis ? database.outage : null;
        assertEquals(1, server().term());
    }

    @Test
    void aPermanentFailureEndsTheOwnership() {
        LeasedDatabase server = server();
        database.outage = new IllegalStateException("permission denied");
        assertFails("permission denied", () -> append(server, "1/log", "a"));
        database.outage = null;
        assertFails("permission denied", () -> append(server, "1/log", "a"));
        assertFails("permission denied", server::term);
        assertEquals(Map.of(), content());
    }

    @Test
    void aFullDatabaseSuspendsTheServingUntilTheWriteSucceeds() {
        LeasedDatabase server = server();
        long endMillis = nowMillis + 3 * LEASE_MILLIS;
        database.isFull = true;
        whileSleeping = () -> database.isFull = nowMillis < endMillis;
        append(server, "1/log", "a");
        assertEquals(0, server.term());
        server.renew();
        assertEquals(2, server.term());
        assertEquals(Map.of("1/log", "a"), content());
    }

    @Test
    void aShutdownEndsTheRetries() {
        LeasedDatabase server = server();
        database.outage = new IOException("connection refused");
        whileSleeping = server::stopRetrying;
        assertFails("connection refused", () -> append(server, "1/log", "a"));
    }

    @Test
    void aToolRefusesARenewedLeaseAndWaitsForAnAbandonedOne() {
        LeasedDatabase server = server();
        whileSleeping = server::renew;
        assertFails("is in use", () -> newOwner().acquire(false));
        assertEquals(1, database.openConnections);
        whileSleeping = () -> {};
        newOwner().acquire(false);
        assertEquals(0, server.term());
    }

    @Test
    void aLeaseOfAnotherFormatIsRefused() {
        database.lease = "format=2 owner=1";
        assertFails("needs a later release", this::server);
    }
}
