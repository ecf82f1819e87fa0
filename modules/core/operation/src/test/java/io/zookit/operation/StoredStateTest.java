package io.zookit.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.zookit.model.Acl;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.tree.DataTree;
import io.zookit.tree.PendingTree;
import io.zookit.tree.TreeListener;
import io.zookit.tree.TreeOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Transactions that depend on the amount of existing state. */
class StoredStateTest {
    private static final long SESSION = 7;
    private static final int SEQUENTIAL = 2;

    private final DataTree tree = new DataTree(new TreeOptions(true, false));
    private final PendingTree pending = new PendingTree(tree);
    private long zxid;

    private void apply(Txn txn) {
        TxnHeader header = new TxnHeader(SESSION, 1, ++zxid, 1_000);
        pending.add(header, txn);
        long predicted = pending.digest();
        tree.apply(header, txn, TreeListener.NONE);
        assertEquals(predicted, tree.digest());
        pending.applied(zxid);
    }

    private static Txn.Create create(String path, boolean ephemeral, int parentCversion) {
        return new Txn.Create(OpCode.CREATE, path, new byte[0], Acl.OPEN_UNSAFE, ephemeral, 0, parentCversion);
    }

    @Test
    void closeSessionListsItsEphemeralsOnlyIfTheListIsShort() {
        String name = "/" + "n".repeat(1_000);
        List<String> paths = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            paths.add(name + i);
            apply(create(name + i, true, i + 1));
        }
        assertEquals(
                new Txn.CloseSession(paths.stream().sorted().toList()), CloseSessionOperation.end(pending, SESSION));
        for (int i = 100; i < 200; i++) {
            apply(create(name + i, true, i + 1));
        }
        Txn.CloseSession end = assertInstanceOf(Txn.CloseSession.class, CloseSessionOperation.end(pending, SESSION));
        assertNull(end.paths());
        apply(end);
        assertEquals(4, tree.nodeCount());
    }

    @Test
    void theEndOfASessionIsNotPredictedIfOneOfItsZnodesHasChildren() {
        apply(create("/old", true, 1));
        apply(create("/old/child", false, 1));
        TxnHeader header = new TxnHeader(SESSION, 1, ++zxid, 1_000);
        Txn end = CloseSessionOperation.end(pending, SESSION);
        pending.add(header, end);
        pending.apply(header, end, TreeListener.NONE);
        pending.applied(zxid);
        assertNull(pending.find("/old"));
        assertEquals(tree.digest(), pending.digest());
    }

    @Test
    void sequentialNamesContinueAfterTheGreatestNumber() {
        apply(create("/queue", false, 1));
        apply(create("/queue/first", false, Integer.MAX_VALUE - 1));
        List<String> made = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            Txn.Create next = assertInstanceOf(Txn.Create.class, sequential("/queue/n-"));
            made.add(next.path());
            apply(next);
        }
        assertEquals(
                List.of("/queue/n-2147483646", "/queue/n-2147483647", "/queue/n--2147483648", "/queue/n--2147483647"),
                made);
        assertEquals(Integer.MAX_VALUE, tree.find("/queue").cversion(), "as at Apache's servers");
    }

    private Txn sequential(String path) {
        CreateOperation operation = new CreateOperation(OpCode.CREATE);
        return operation.prepare(
                new CreateOperation.Create(path, new byte[0], Acl.OPEN_UNSAFE, SEQUENTIAL, -1),
                new PrepareContext(
                        new TxnHeader(SESSION, 1, zxid + 1, 1_000),
                        pending,
                        List.of(),
                        true,
                        false,
                        (request, at) -> {
                            throw new AssertionError("the members are not to be changed");
                        },
                        new RequestLimits(
                                0, 0, false, WatchLimits.UNLIMITED, MultiReadLimits.UNLIMITED, (limit, what) -> {}),
                        new AccessCheck(new AccessControl(Map.of(), Map.of(), true), (limit, what) -> {})));
    }
}
