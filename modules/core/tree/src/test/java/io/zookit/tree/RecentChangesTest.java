package io.zookit.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.model.PersistedStat;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.model.Zxid;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RecentChangesTest extends DataTreeFixture {
    private static final int BYTES_MAX = 20_000;

    private final DataTree remembering = new DataTree(new TreeOptions(true, true, 0, BYTES_MAX));

    @Override
    Outcome apply(long zxid, Txn txn) {
        return remembering.apply(new TxnHeader(SESSION, 3, zxid, 1000 + zxid), txn, TreeListener.NONE);
    }

    private List<String> after(long zxid) {
        List<String> told = new ArrayList<>();
        assertEquals(
                Long.MAX_VALUE,
                remembering
                        .recentChanges()
                        .tell(zxid, change -> told.add(change.zxid() + " " + change.kind() + " " + change.path())));
        return told;
    }

    @Test
    void changesAreReturnedInOrderWithoutNoOpTransactions() {
        apply(1, ephemeral("/a", 1));
        apply(2, create("/b", 2));
        apply(3, set("/b", 1));
        apply(4, new Txn.Rejected(-101));
        apply(5, new Txn.Multi(List.of(create("/b/c", 1), delete("/b/c"), create("/b/c", 3))));
        apply(6, new Txn.CloseSession(List.of("/a")));
        assertEquals(
                List.of("3 DATA_CHANGED /b", "5 CREATED /b/c", "5 DELETED /b/c", "5 CREATED /b/c", "6 DELETED /a"),
                after(2));
        assertEquals(List.of(), after(6));
        assertEquals(0, remembering.recentChanges().knownAfter());
    }

    @Test
    void skippedAndFutureZxidsAreForeign() {
        apply(1, create("/a", 1));
        apply(2, new Txn.Rejected(-101));
        apply(Zxid.of(7, 1), set("/a", 1));
        RecentChanges changes = remembering.recentChanges();
        assertEquals(
                List.of(3L, Zxid.of(6, 0), Zxid.of(6, 9), Zxid.of(7, 2)),
                Stream.of(0L, 1L, 2L, 3L, Zxid.of(6, 0), Zxid.of(6, 9), Zxid.of(7, 0), Zxid.of(7, 1), Zxid.of(7, 2))
                        .filter(changes::isForeign)
                        .toList());
    }

    @Test
    void changesAreNotReplayedFromAGapThatWasDiscarded() {
        for (int epoch = 1; epoch <= 1000; epoch++) {
            apply(Zxid.of(epoch, 1), new Txn.Rejected(-101));
        }
        RecentChanges changes = remembering.recentChanges();
        for (int epoch = 1; epoch <= 1000; epoch++) {
            long skipped = Zxid.of(epoch, 2);
            assertTrue(changes.isForeign(skipped) || skipped < changes.knownAfter(), "epoch " + epoch);
        }
    }

    @Test
    void resultEndsAtATransactionBoundary() {
        apply(1, create("/a", 1));
        apply(2, new Txn.Multi(List.of(create("/a/b", 1), create("/a/c", 2))));
        apply(3, create("/d", 2));
        List<String> told = new ArrayList<>();
        long upTo = remembering.recentChanges().tell(1, change -> {
            told.add(change.path());
            return false;
        });
        assertEquals(2, upTo);
        assertEquals(List.of("/a/b", "/a/c"), told);
        assertEquals(List.of("3 CREATED /d"), after(upTo));
    }

    @Test
    void oldestChangesAreEvictedFirstAndTheHorizonIsReported() {
        apply(1, create("/a", 1));
        for (int zxid = 2; zxid <= 2_000; zxid++) {
            apply(zxid, set("/a", zxid));
        }
        long known = remembering.recentChanges().knownAfter();
        assertTrue(known > 900 && known < 1_100, "known after " + known);
        assertEquals(2_000 - known, after(known).size());
        assertEquals(known + 1 + " DATA_CHANGED /a", after(known).get(0));
    }

    @Test
    void changedAclsCountTowardTheMemoryLimit() {
        String path = "/a";
        apply(1, create(path, 1));
        for (int zxid = 2; zxid <= 100; zxid++) {
            String user = "u".repeat(1_000) + zxid;
            apply(zxid, new Txn.SetAcl(path, List.of(new Acl(31, new Id("x", user))), zxid));
            apply(zxid, set(path, zxid));
        }
        long known = remembering.recentChanges().knownAfter();
        assertTrue(known > 80 && known < 90, "known after " + known);
    }

    @Test
    void loadedTreeHasNoEarlierChanges() {
        apply(1, create("/a", 1));
        TreeLoader loader = remembering.startLoad();
        loader.node("/", null, OPEN, new PersistedStat(0, 0, 0, 0, 0, 0, 0, 0, 0));
        loader.finish(7);
        assertEquals(7, remembering.recentChanges().knownAfter());
        remembering.recentChanges().unknownUpTo(9);
        assertEquals(9, remembering.recentChanges().knownAfter());
        assertEquals(List.of(), after(9));
    }

    @Test
    void zeroCapacityRetainsNothing() {
        tree.apply(new TxnHeader(SESSION, 3, 5, 1), create("/a", 1), heard);
        assertEquals(5, tree.recentChanges().knownAfter());
    }
}
