package io.zookit.tree;

import io.zookit.wire.LeafRecord;
import io.zookit.wire.Leaves;

/** Copies the leaf records of a snapshot into the pages of a tree without decoding them. Not thread-safe. */
final class LeafLoader {
    private final ZnodeStore znodes;

    LeafLoader(ZnodeStore znodes) {
        this.znodes = znodes;
    }

    /**
     * Adds leaves to the child table of their parent.
     *
     * @return false if they cannot be packed, in which case none was added
     */
    boolean add(ChildTable table, Leaves added) {
        AclTable.SharedAcl acl = znodes.acls.use(added.acl());
        if (!znodes.leaves.hasRoom(acl, added.count())) {
            znodes.acls.release(acl);
            return false;
        }
        acl.uses += added.count() - 1;
        byte[] records = added.records();
        int[] hashes = znodes.names.of(added);
        table.reserve(hashes, znodes.usage);
        long nameBytesBefore = table.nameBytes();
        long digestSum = 0;
        int at = 0;
        for (int hash : hashes) {
            digestSum += Integer.toUnsignedLong(addLeaf(table, added, at, hash, acl));
            at += LeafRecord.length(records, at);
        }
        long contentBytes = records.length - (long) added.count() * LeafRecord.HEADER_BYTES;
        table.addToTotals(added.count(), contentBytes - (table.nameBytes() - nameBytesBefore));
        znodes.leavesLoaded(
                added.count(), contentBytes + added.count() * (added.parent().length() + 1L), digestSum);
        return true;
    }

    /** Adds the leaf whose record starts at an offset, and returns its digest. */
    private int addLeaf(ChildTable table, Leaves added, int at, int hash, AclTable.SharedAcl acl) {
        byte[] records = added.records();
        int length = LeafRecord.length(records, at);
        int digest = LeafRecord.digest(records, at);
        long address = PackedLeaf.copy(table, records, at, length, acl);
        if (table.page(hash).containsHash(hash)) {
            String name = PackedLeaf.at(znodes.leaves, address).name();
            if (table.find(name, 0, name.length(), hash) != null) {
                throw TreeLoader.broken(added, at, "is there twice");
            }
        }
        table.admit(hash, LeafRecord.nameLength(records, at), znodes.usage).addLeaf(address, hash);
        if (!znodes.digestEnabled() || digest == 0) {
            PackedLeaf leaf = PackedLeaf.at(znodes.leaves, address);
            digest = znodes.digestEnabled() ? znodes.nodeDigest.of(added.path(at), leaf) : 0;
            leaf.digest(digest);
        }
        znodes.usage.addCell(length - LeafRecord.HEADER_BYTES, 1);
        return digest;
    }
}
