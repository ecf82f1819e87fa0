package io.zookit.history;

import io.zookit.model.Acl;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.PersistedStat;
import io.zookit.subtree.SavedZnode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A znode at one point of its history.
 *
 * @param data {@code null} if the znode has none; must not be modified
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
public record PastZnode(String path, byte @Nullable [] data, List<Acl> acl, PersistedStat stat) {
    private static final int OVERHEAD_BYTES = 256;
    private static final int ACL_ENTRY_BYTES = 128;

    /** Returns whether a session owns the znode. */
    public boolean isEphemeral() {
        return EphemeralOwner.isSession(stat.ephemeralOwner());
    }

    /** Returns {@code persistent}, {@code ephemeral}, {@code container} or {@code ttl}. */
    public String type() {
        long owner = stat.ephemeralOwner();
        if (owner == EphemeralOwner.CONTAINER) {
            return "container";
        }
        return EphemeralOwner.isTtl(owner) ? "ttl" : isEphemeral() ? "ephemeral" : "persistent";
    }

    /** Returns the length of the data, or 0 if there is none. */
    public int dataBytes() {
        return data == null ? 0 : data.length;
    }

    /** Returns the approximate heap size, including a map entry. */
    public long heapBytes() {
        return OVERHEAD_BYTES + 2L * path.length() + dataBytes() + heapBytes(acl);
    }

    static long heapBytes(List<Acl> acl) {
        long bytes = 0;
        for (Acl entry : acl) {
            bytes += ACL_ENTRY_BYTES + 2L * entry.id().id().length();
        }
        return bytes;
    }

    /** Returns the content to export or restore. */
    public SavedZnode saved() {
        return new SavedZnode(path, data, acl, stat.ephemeralOwner(), stat.cversion(), stat.version());
    }
}
