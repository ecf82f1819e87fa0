package io.zookit.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.operation.DataLimit.Budget;
import io.zookit.tree.DataTree;
import io.zookit.tree.HeapLayout;
import io.zookit.tree.PendingTree;
import io.zookit.tree.TreeListener;
import io.zookit.tree.TreeOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DataLimitTest {
    private static final long LIMIT = 1 << 20;
    private static final long RESERVE = LIMIT / 16;
    private static final long SESSION = 0x1_0000_0001L;

    private final DataTree tree = new DataTree(new TreeOptions(true, true));
    private final PendingTree pending = new PendingTree(tree);
    private final List<Limit> violations = new ArrayList<>();
    private final DataLimit limit = new DataLimit((exceeded, message) -> violations.add(exceeded));
    private long zxid;

    @BeforeEach
    void setLimit() {
        limit.budgets(List.of(new Budget(LIMIT, HeapLayout.COMPACT)));
    }

    private static Txn create(String path, int bytes) {
        return new Txn.Create(OpCode.CREATE, path, new byte[bytes], Acl.OPEN_UNSAFE, false, 0, -1);
    }

    private static Txn ephemeral(String path, List<Acl> acl) {
        return new Txn.Create(OpCode.CREATE, path, null, acl, true, 0, -1);
    }

    private static Txn set(String path, int bytes) {
        return new Txn.SetData(OpCode.SET_DATA, path, new byte[bytes], 1);
    }

    private static Txn delete(String path) {
        return new Txn.Delete(OpCode.DELETE, path);
    }

    private static List<Acl> aclOf(String user) {
        return List.of(new Acl(31, new Id("digest", user)));
    }

    private Txn propose(Txn txn) {
        TxnHeader header = new TxnHeader(SESSION, 1, ++zxid, 0);
        Txn decided = limit.admit(pending, header, txn, 1);
        pending.add(header, decided);
        return decided;
    }

    private boolean write(Txn txn) {
        Txn decided = propose(txn);
        pending.apply(new TxnHeader(SESSION, 1, zxid, 0), decided, TreeListener.NONE);
        pending.applied(zxid);
        assertEquals(tree.digest(), pending.digest());
        return decided == txn;
    }

    /** Writes until the first refusal, and returns the number of successful writes. */
    private int fill(IntFunction<Txn> writes) {
        int count = 0;
        while (write(writes.apply(count))) {
            assertTrue(++count < 20_000, "nothing was refused");
        }
        return count;
    }

    /** Opens sessions until one is refused, and returns their number. */
    private int openSessions(int existing) {
        int sessions = existing;
        while (limit.admitsSession(tree, sessions)) {
            assertTrue(++sessions < 100_000, "no session was refused");
        }
        return sessions - existing;
    }

    private int takeLocks(String prefix) {
        return fill(i -> ephemeral(prefix + i, Acl.OPEN_UNSAFE));
    }

    private long used() {
        return DataLimit.usedBytes(tree, 1, HeapLayout.COMPACT);
    }

    @Test
    void onlyGrowthIsRefusedAtTheLimit() {
        fill(i -> create("/n" + i, 1_000));
        assertEquals(LIMIT, used(), 5_000);
        assertEquals(List.of(Limit.DATA_BYTES), violations);
        limit.budgets(List.of(new Budget(LIMIT / 2, HeapLayout.COMPACT)));

        assertFalse(write(create("/new", 0)));
        assertFalse(write(set("/n1", 1_100)));
        assertFalse(write(new Txn.SetAcl("/n1", aclOf("new"), 1)));
        assertTrue(write(set("/n1", 1_000)));
        assertTrue(write(set("/n1", 10)));
        assertTrue(write(delete("/n2")));
        assertTrue(write(new Txn.Multi(List.of(create("/m3", 1_000), delete("/n3")))));
        assertFalse(write(new Txn.Multi(List.of(create("/m4", 1_100), delete("/n4")))));
    }

    @Test
    void writesInFlightCount() {
        assertTrue(propose(create("/a", 600_000)) instanceof Txn.Create);
        assertEquals(new Txn.Rejected(-100), propose(create("/b", 600_000)));
        propose(delete("/a"));
        assertTrue(propose(create("/b", 600_000)) instanceof Txn.Create);
    }

    @Test
    void aRefusedMultiHasAResultForEachPart() {
        Txn check = new Txn.Check("/", 0);
        Txn decided = propose(new Txn.Multi(List.of(check, create("/a", 600_000), create("/b", 600_000))));
        assertEquals(new Txn.Multi(List.of(check, new Txn.Rejected(-100), new Txn.Rejected(-2))), decided);
        assertEquals(tree.digest(), pending.digest());
    }

    @Test
    void ephemeralsAndSessionsHaveSeparateReserves() {
        fill(i -> create("/n" + i, 1_000));
        assertTrue(write(new Txn.Create(OpCode.CREATE_CONTAINER, "/lock", null, Acl.OPEN_UNSAFE, false, 0, -1)));
        assertTrue(fill(i -> ephemeral("/lock/" + i, Acl.OPEN_UNSAFE)) > 50);
        assertEquals(LIMIT + RESERVE * 3 / 4, used(), RESERVE / 4.0);
        assertFalse(
                write(new Txn.Multi(List.of(delete("/lock/1"), create("/p", 0)))), "the reserve cannot be converted");

        assertEquals(RESERVE / 512, openSessions(1));
    }

    @Test
    void theReservesExistWhenTheDataIsFarAboveTheLimit() {
        limit.budgets(List.of());
        assertTrue(write(create("/large", 3_000_000)));
        setLimit();
        long before = used();

        assertTrue(fill(i -> ephemeral("/e" + i, aclOf(i + "x".repeat(500)))) > 10);
        assertEquals(before + RESERVE, used(), RESERVE / 4.0);
        assertEquals(RESERVE / 512, openSessions(5_000));
    }

    @Test
    void theDataMustFitIntoEveryBudgetWithItsOwnLayout() {
        limit.budgets(List.of(
                new Budget(8 * LIMIT, HeapLayout.COMPACT), new Budget(9 * LIMIT, new HeapLayout(true, 1 << 20))));
        assertEquals(8, fill(i -> create("/n" + i, 600_000)));
        assertEquals(LIMIT, limit.headroomBytes(tree, 1), 10_000);
    }

    @Test
    void aLeafWhoseDataGrowsAndShrinksCountsAsGrowth() {
        fill(i -> create("/n" + i, 20));
        limit.budgets(List.of(new Budget(LIMIT / 2, HeapLayout.COMPACT)));
        assertTrue(write(new Txn.Multi(List.of(set("/n1", 500), set("/n1", 20)))));
        assertFalse(write(new Txn.Multi(List.of(set("/n1", 600), set("/n1", 30), set("/n1", 20)))));
    }

    @Test
    void releasedLocksBelowEveryLeafAddABoundedAmount() {
        int leaves = fill(i -> create("/n" + i, 20));
        for (int i = 0; i < leaves && write(ephemeral("/n" + i + "/lock", Acl.OPEN_UNSAFE)); i++) {
            assertTrue(write(delete("/n" + i + "/lock")));
        }
        assertEquals(LIMIT + RESERVE / 2, used(), RESERVE / 2.0);
    }

    @Test
    void existingEphemeralsDoNotCountAgainstTheReserveWhenTheLimitDrops() {
        for (int i = 0; i < 2_000; i++) {
            assertTrue(write(ephemeral("/instance" + i, Acl.OPEN_UNSAFE)));
        }
        limit.budgets(List.of(new Budget(LIMIT, HeapLayout.COMPACT).minus(LIMIT * 3 / 4)));
        assertTrue(takeLocks("/lock") > 100);

        limit.budgets(List.of(new Budget(LIMIT, HeapLayout.COMPACT).minus(LIMIT)));
        assertFalse(write(ephemeral("/another-lock", Acl.OPEN_UNSAFE)), "a further drop does not renew the reserve");
        assertTrue(write(delete("/instance1000")));
        assertTrue(write(ephemeral("/lock", Acl.OPEN_UNSAFE)));
    }

    @Test
    void aLeaderCountsOnlyTheGrowthThatItHasAdmitted() {
        fill(i -> create("/n" + i, 1_000));
        assertTrue(write(ephemeral("/first", Acl.OPEN_UNSAFE)));
        limit.budgets(List.of());
        assertTrue(write(create("/of-another-leader", 500_000)));

        setLimit();
        zxid += 1L << 32;
        assertTrue(takeLocks("/lock") > 100);
        zxid += 1L << 32;
        assertFalse(write(ephemeral("/another-lock", Acl.OPEN_UNSAFE)), "an election does not renew the reserve");
    }

    @Test
    void theSessionsThatExistedAtTheLimitCanReturnAfterAnOutage() {
        limit.budgets(List.of());
        assertTrue(write(create("/large", 3_000_000)));
        setLimit();
        limit.update(tree, 4_700);
        limit.update(tree, 0);

        assertEquals(4_700 + RESERVE / 512, openSessions(0));
    }

    @Test
    void theReserveForLocksReturnsAfterTheLimitHasBeenDisabled() {
        fill(i -> create("/n" + i, 1_000));
        takeLocks("/before");
        limit.budgets(List.of());
        assertTrue(write(create("/large", 3_000_000)));
        setLimit();

        assertTrue(takeLocks("/after") > 50);
    }

    @Test
    void theReserveForSessionsReturnsOnceTheDataHasBeenWithinTheLimit() {
        assertTrue(openSessions(0) > 2_000);
        limit.budgets(List.of(new Budget(10 * LIMIT, HeapLayout.COMPACT)));
        limit.update(tree, 10_000);

        setLimit();
        assertEquals(RESERVE / 512, openSessions(10_000));
    }
}
