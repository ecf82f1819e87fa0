package io.zookit.tree;

import io.zookit.model.EphemeralOwner;
import io.zookit.tree.HeapUsage.Part;
import org.jspecify.annotations.Nullable;

/**
 * Predicts how much a proposed change increases or decreases the tree's heap usage. Creating a znode adds exactly as
 * much as deleting it subtracts, so replacing a znode with one of the same size predicts no growth. The memory of an
 * ACL that is no longer referenced is not subtracted, because other proposals may still use it.
 */
final class HeapGrowth {
    /**
     * The number of child table slots charged for each znode. It is rounded up from the worst case: a page that has
     * just grown has 8 slots for 3 children.
     */
    private static final long SLOTS_PER_CHILD = 3;

    private HeapGrowth() {}

    /** Returns the growth from one state of a znode to the next, or {@code null} if there is none. */
    static @Nullable HeapUsage of(String path, @Nullable PendingZnode before, ChangedZnode after, AclTable acls) {
        if (before != null
                && after.exists
                && after.dataLength() == before.dataLength()
                && after.acl() == before.acl()
                && (after.childCount() == 0) == (before.childCount() == 0)
                && hasDetails(after) == hasDetails(before)) {
            return null;
        }
        HeapUsage growth = new HeapUsage();
        if (before == null || !after.exists) {
            addIdentity(growth, path, after, before == null ? 1 : -1);
        }
        if (before != null) {
            addState(growth, path, before, -1);
        }
        if (after.exists) {
            addState(growth, path, after, 1);
            if ((before == null || after.acl() != before.acl()) && !acls.contains(after.acl())) {
                growth.addAcl(after.acl(), 1);
            }
        }
        return growth;
    }

    /**
     * Adds the heap usage of the components whose size is fixed for the life of a znode: its slots in the parent's
     * table and its index entry.
     */
    private static void addIdentity(HeapUsage usage, String path, PendingZnode node, int count) {
        usage.add(Part.CHILD_SLOT, SLOTS_PER_CHILD * count);
        if (node.ephemeralOwner() != EphemeralOwner.PERSISTENT) {
            usage.addIndexEntry(path, count);
        }
    }

    private static void addState(HeapUsage usage, String path, PendingZnode node, int count) {
        int nameStart = path.lastIndexOf('/') + 1;
        int dataBytes = Math.max(0, node.dataLength());
        if (ChangedZnode.isPacked(node)) {
            usage.addCell(path.length() - nameStart + dataBytes, count);
            return;
        }
        usage.add(Part.ZNODE, count);
        usage.add(Part.REFERENCE, SLOTS_PER_CHILD * count);
        usage.addArray(NameBytes.length(path, nameStart - 1, path.length()), count);
        usage.addArray(dataBytes, count);
        usage.add(Part.DETAILS, hasDetails(node) ? count : 0);
        if (node.childCount() > 0) {
            usage.add(Part.CHILD_TABLE, count);
            usage.add(Part.CHILD_PAGE, count);
            usage.addReferences(1, count);
        }
    }

    private static boolean hasDetails(PendingZnode node) {
        return node.cversion() != 0
                || node.aversion() != 0
                || node.childCount() > 0
                || node.pzxid() != node.czxid()
                || node.ephemeralOwner() != EphemeralOwner.PERSISTENT;
    }
}
