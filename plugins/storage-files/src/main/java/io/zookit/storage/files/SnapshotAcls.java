package io.zookit.storage.files;

import io.zookit.model.Acl;
import io.zookit.snapshotformat.SnapshotAclTable;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * The ACL table of a snapshot. The format requires the ACLs before the znodes, but the writer receives them with the
 * znodes. The writer therefore starts each file with the ACLs of the previous snapshot, and rewrites the file only if
 * it encounters a new ACL.
 *
 * <p>As a result, an ACL that is no longer used remains in one more snapshot. This is harmless: Apache ZooKeeper's own
 * snapshots also contain unused ACLs, which it drops at startup. Not thread-safe.
 */
final class SnapshotAcls {
    /**
     * The maximum number of ACLs carried over to the next snapshot. With more ACLs than this, every snapshot is likely
     * to contain new ones and must be rewritten anyway.
     */
    private static final int REMEMBERED_MAX = 10_000;

    private final SnapshotAclTable numbers = new SnapshotAclTable();
    private final List<List<Acl>> inOrder = new ArrayList<>();
    private final BitSet used = new BitSet();
    private final int expected;

    /**
     * Creates a table.
     *
     * @param expected the initial ACLs, without duplicates
     */
    SnapshotAcls(List<List<Acl>> expected) {
        for (List<Acl> list : expected) {
            numbers.of(list);
            inOrder.add(list);
        }
        this.expected = expected.size();
    }

    /** Returns the number that identifies a znode's ACL in the table, and marks the ACL as used. */
    long numberOf(List<Acl> list) {
        long number = numbers.of(list);
        if (number > inOrder.size()) {
            inOrder.add(List.copyOf(list));
        }
        used.set((int) number - 1);
        return number;
    }

    /** Returns the complete table as it is written to the file. */
    SnapshotAclTable numbers() {
        return numbers;
    }

    /** Returns whether all ACLs so far were expected. */
    boolean areAsExpected() {
        return inOrder.size() == expected;
    }

    /** Returns the ACLs to expect in the next snapshot: those in use, or none if there are too many. */
    List<List<Acl>> expectedNext() {
        return used.cardinality() > REMEMBERED_MAX
                ? List.of()
                : used.stream().mapToObj(inOrder::get).toList();
    }
}
