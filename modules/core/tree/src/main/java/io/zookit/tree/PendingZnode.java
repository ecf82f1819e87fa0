package io.zookit.tree;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A znode as it will be after all outstanding proposals have been applied. If no proposal affects it, this is the
 * committed {@link Znode} itself. Valid until the next change to the tree or the
 * {@link PendingTree}.
 */
public sealed interface PendingZnode permits Znode, ChangedZnode {
    /** Returns the zxid of the znode's creation. */
    long czxid();

    /** Returns the zxid of the last data change. */
    long mzxid();

    /** Returns the zxid of the last creation or deletion of a child. */
    long pzxid();

    /** Returns the creation time in milliseconds since the Unix epoch. */
    long ctime();

    /** Returns the time of the last data change in milliseconds since the Unix epoch. */
    long mtime();

    /** Returns the number of data changes, modulo 2^32. */
    int version();

    /**
     * Returns the stored count of child creations, which is also the suffix of the next sequential child. Clients see a
     * different cversion; see {@link Znode#stat}.
     */
    int cversion();

    /** Returns the number of ACL changes, modulo 2^32. */
    int aversion();

    /** Returns the raw ephemeral owner value (see {@link io.zookit.model.EphemeralOwner}). */
    long ephemeralOwner();

    /**
     * Returns whether a session owns the znode, which then cannot have children and is deleted with the session. The
     * result depends on {@link TreeOptions#extendedTypes}.
     */
    boolean isEphemeral();

    /** Returns the number of children. */
    int childCount();

    /** Returns the ACL. Equal ACLs are usually the same object. */
    List<Acl> acl();

    /** Returns the array that holds the data. Its contents are valid until the next transaction is applied. */
    byte[] content();

    /** Returns the offset of the data in {@link #content}. */
    int dataOffset();

    /** Returns the length of the data, or -1 for null data, which clients can distinguish from empty data. */
    int dataLength();

    /** Returns a copy of the data, or {@code null} for null data. */
    default byte @Nullable [] copyData() {
        return dataLength() < 0 ? null : Arrays.copyOfRange(content(), dataOffset(), dataOffset() + dataLength());
    }

    /** Returns the stat in its persisted form. */
    default PersistedStat persistedStat() {
        return new PersistedStat(
                czxid(), mzxid(), ctime(), mtime(), version(), cversion(), aversion(), ephemeralOwner(), pzxid());
    }
}
