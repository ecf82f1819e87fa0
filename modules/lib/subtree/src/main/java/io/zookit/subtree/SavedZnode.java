package io.zookit.subtree;

import io.zookit.model.Acl;
import io.zookit.model.EphemeralOwner;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A znode from a backup, an export, the history or another tree.
 *
 * @param data {@code null} if the znode has none
 * @param owner the node type, encoded as in {@link io.zookit.model.EphemeralOwner}; never a session
 * @param nextNumber the sequence counter: the suffix of the next sequential child
 * @param version the data version; 0 if the source has no versions
 */
@SuppressWarnings("ArrayRecordComponent")
public record SavedZnode(String path, byte @Nullable [] data, List<Acl> acl, long owner, int nextNumber, int version) {
    private static final int SMALL_BYTES = 128;

    public int dataBytes() {
        return data == null ? 0 : data.length;
    }

    /** Returns the approximate size in memory. */
    public long size() {
        long size = (long) SMALL_BYTES + path.length() + dataBytes();
        for (Acl entry : acl) {
            size += SMALL_BYTES + entry.id().scheme().length() + entry.id().id().length();
        }
        return size;
    }

    /** Returns a persistent znode whose data version is unknown. */
    public static SavedZnode persistent(String path, byte @Nullable [] data, List<Acl> acl, int nextNumber) {
        return new SavedZnode(path, data, acl, EphemeralOwner.PERSISTENT, nextNumber, 0);
    }

    /** Returns this znode under another path. */
    public SavedZnode at(String target) {
        return new SavedZnode(target, data, acl, owner, nextNumber, version);
    }

    /** Returns whether the server has masked the password hash of an ACL entry. Writing it would lock out its user. */
    public static boolean isMasked(Acl entry) {
        return entry.id().scheme().equals("digest") && entry.id().id().endsWith(":x");
    }
}
