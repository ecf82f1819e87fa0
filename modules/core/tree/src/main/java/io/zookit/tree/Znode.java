package io.zookit.tree;

import io.zookit.model.Acl;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.Stat;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A znode of the committed tree. Outside this package it is a read-only view that is valid until the next transaction
 * is applied.
 *
 * <p>A small persistent leaf is a {@link PackedLeaf}, and any other znode is a {@link ZnodeObject}. Neither stores its
 * full path; the caller that looked up the znode has it.
 */
public abstract sealed class Znode implements PendingZnode permits PackedLeaf, ZnodeObject {
    static final int WALK_MARK_BITS = 5;
    static final int WALK_MARK_MASK = (1 << WALK_MARK_BITS) - 1;

    AclTable.SharedAcl sharedAcl;

    Znode(AclTable.SharedAcl sharedAcl) {
        this.sharedAcl = sharedAcl;
    }

    /** Returns the array that holds the name at {@link #nameOffset}. */
    abstract byte[] nameArray();

    abstract int nameOffset();

    abstract int nameLength();

    /** Returns the mark (1 to 31) of the last {@link SnapshotWalk} that visited this znode, or 0 if there is none. */
    abstract int walkMark();

    abstract void walkMark(int mark);

    abstract boolean isDigested();

    /** Returns the znode's contribution to the tree digest (see {@link NodeDigest}); 0 if it is not digested. */
    abstract int digest();

    abstract void digest(int digest);

    /** Adds the heap of this znode, without its children and its ACL, to a sum. */
    abstract void count(HeapUsage usage, int count);

    /** Returns whether a caller that has kept this view across transactions must look the znode up again. */
    boolean mayHaveMoved() {
        return false;
    }

    /** Returns the fields that differ from those of a new persistent znode, or {@code null} if none does. */
    @Nullable
    ZnodeDetails details() {
        return null;
    }

    /**
     * Returns whether {@link #content} is immutable and can therefore be retained without a copy. This is the case for
     * large data.
     */
    public boolean isContentUnchanging() {
        return false;
    }

    @Override
    public boolean isEphemeral() {
        return false;
    }

    boolean isNamed(String path, int from, int to) {
        return NameBytes.equal(nameArray(), nameOffset(), nameLength(), path, from, to);
    }

    /** Returns the last element of the znode's path, which is empty for the root. */
    public String name() {
        return NameBytes.text(nameArray(), nameOffset(), nameLength());
    }

    /** Returns the length of the data, or 0 for null data. */
    int dataBytes() {
        return Math.max(0, dataLength());
    }

    /**
     * Returns the stat as clients see it. As in ZooKeeper, the stored cversion counts only the creations of children, whereas
     * clients see creations plus deletions. The deletions are {@code cversion() - children}, so the sum is
     * {@code 2 * cversion() - children}.
     */
    public Stat stat() {
        int children = childCount();
        return new Stat(
                czxid(),
                mzxid(),
                ctime(),
                mtime(),
                version(),
                2 * cversion() - children,
                aversion(),
                isEphemeral() ? ephemeralOwner() : 0,
                dataBytes(),
                children,
                pzxid());
    }

    @Override
    public long pzxid() {
        ZnodeDetails details = details();
        return details == null ? czxid() : details.pzxid;
    }

    @Override
    public int cversion() {
        ZnodeDetails details = details();
        return details == null ? 0 : details.cversion;
    }

    @Override
    public int aversion() {
        ZnodeDetails details = details();
        return details == null ? 0 : details.aversion;
    }

    @Override
    public long ephemeralOwner() {
        ZnodeDetails details = details();
        return details == null ? EphemeralOwner.PERSISTENT : details.ephemeralOwner;
    }

    @Override
    public List<Acl> acl() {
        return sharedAcl.list;
    }

    @Override
    public int childCount() {
        ChildTable table = children();
        return table == null ? 0 : table.size();
    }

    /** Returns the total length of the children's names in UTF-8. */
    public long childNameBytes() {
        ChildTable table = children();
        return table == null ? 0 : table.nameBytes();
    }

    /** Returns the child table, or {@code null} if there are no children. */
    @Nullable
    ChildTable children() {
        ZnodeDetails details = details();
        return details == null ? null : details.children;
    }

    /** Returns a new list of the children's names, in no particular order. Valid until the next transaction. */
    public List<String> childNames() {
        ChildTable table = children();
        return table == null ? new ArrayList<>() : new ChildNames(table);
    }

    /** Finds the child whose name is the characters {@code from} to {@code to} of a path. */
    @Nullable
    Znode child(String path, int from, int to, NameHash names) {
        ChildTable table = children();
        return table == null ? null : table.find(path, from, to, names.of(path, from, to));
    }

    /** Returns the number of znodes in the subtree, including this one. */
    int subtreeCount() {
        ChildTable table = children();
        return 1 + (table == null ? 0 : table.descendantCount());
    }

    /** Returns the total length of the data in the subtree, including this znode's. */
    long subtreeDataBytes() {
        ChildTable table = children();
        return dataBytes() + (table == null ? 0 : table.descendantDataBytes());
    }
}
