package io.zookit.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import org.junit.jupiter.api.Test;

class ProposedChangesTest {
    private final ProposedChanges changes = new ProposedChanges();

    private ProposedChange add(long zxid, String path) {
        PersistedStat stat = new PersistedStat(zxid, zxid, 0, 0, 0, 0, 0, 0, zxid);
        ChangedZnode now = new ChangedZnode(stat, false, Acl.OPEN_UNSAFE, new byte[0], 0);
        ProposedChange change = new ProposedChange(path, null, now, 0, true, null);
        changes.add(change);
        return change;
    }

    @Test
    void changesAreMatchedInOrderAndUnrequestedOnesSkipped() {
        ProposedChange first = add(1, "/a");
        add(2, "/parent");
        ProposedChange child = add(2, "/parent/b");
        ProposedChange last = add(3, "/a");
        assertSame(first, changes.advanceTo(1, "/a"));
        assertSame(child, changes.advanceTo(2, "/parent/b"));
        assertNull(changes.advanceTo(2, "/parent"), "it has gone by");
        assertSame(last, changes.advanceTo(3, last.path));
        assertNull(changes.advanceTo(4, "/a"));
        assertSame(add(5, "/c"), changes.advanceTo(5, "/c"));
    }

    @Test
    void undoneOrDiscardedChangesAreNotMatched() {
        add(1, "/a");
        ProposedChange second = add(2, "/b");
        ProposedChange undone = add(3, "/c");
        assertSame(undone, changes.removeNewest());
        changes.removeOldest();
        assertEquals(1, changes.size());
        assertNull(changes.advanceTo(1, "/a"));
        assertSame(second, changes.advanceTo(2, "/b"));
        assertNull(changes.advanceTo(3, "/c"));
        changes.clear();
        assertNull(changes.oldest());
        assertNull(changes.removeNewest());
    }
}
