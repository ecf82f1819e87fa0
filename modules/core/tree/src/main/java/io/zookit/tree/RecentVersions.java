package io.zookit.tree;

import io.zookit.model.Acl;
import io.zookit.model.Stat;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The states that znodes had before recent <em>marked</em> transactions, so that a read can be repeated at its original
 * position. A znode is copied before its first change after each mark. Memory use is bounded; the oldest copies are
 * evicted first, and nothing is copied once the latest mark has been evicted. Data that the server writes itself, below
 * {@code /zookeeper}, is not covered.
 *
 * <p>Not thread-safe; used only by the thread that owns the tree.
 */
public final class RecentVersions {
    /** The heap of a version with its stat, in addition to its path and data. */
    private static final int VERSION_BYTES = 200;

    private static final long NONE = Long.MAX_VALUE;

    /**
     * The state of a znode before a change. The data must not be modified.
     *
     * @param zxid the transaction that changed the znode
     * @param stat the stat, or {@code null} if the znode did not exist
     * @param heapBytes the estimated memory of this object
     */
    public record Version(
            long zxid, String path, @Nullable Stat stat, byte @Nullable [] data, List<Acl> acl, long heapBytes) {
        /** Returns this state as a znode with the given children, or {@code null} if it did not exist. */
        public @Nullable Znode toZnode(Supplier<List<String>> children) {
            return stat == null ? null : new EarlierZnode(this, stat, children);
        }
    }

    private final long bytesMax;
    private final Deque<Version> versions = new ArrayDeque<>(0);
    private long bytes;
    /** The zxid of the latest marked transaction. A znode that has changed since then has been copied already. */
    private long lastMark;

    /** The marks from this zxid on are complete. */
    private long knownFrom = NONE;

    RecentVersions(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Marks the transaction that is applied next. */
    public void mark(long zxid) {
        lastMark = zxid;
        knownFrom = Math.min(knownFrom, zxid);
    }

    /** Returns whether the state before a marked transaction is available. */
    public boolean covers(long markedZxid) {
        return markedZxid >= knownFrom;
    }

    /** Like {@link #covers}, but also requires that a quarter of the memory can be filled before that changes. */
    public boolean coversWithMargin(long markedZxid) {
        long laterBytes = 0;
        for (Iterator<Version> newest = versions.descendingIterator(); newest.hasNext(); ) {
            Version version = newest.next();
            if (version.zxid() < markedZxid) {
                break;
            }
            laterBytes += version.heapBytes();
        }
        return covers(markedZxid) && RecentChanges.leavesMargin(laterBytes, bytesMax);
    }

    /**
     * Returns the state of a znode before a transaction that is {@linkplain #covers covered}, or {@code null} if it has
     * not changed since. Takes time in proportion to the changes since then.
     */
    public @Nullable Version before(long markedZxid, String path) {
        Version found = null;
        for (Iterator<Version> newest = versions.descendingIterator(); newest.hasNext(); ) {
            Version version = newest.next();
            if (version.zxid() < markedZxid) {
                break;
            }
            found = version.path().hashCode() == path.hashCode()
                            && version.path().equals(path)
                    ? version
                    : found;
        }
        return found;
    }

    /** Returns all versions, newest first. Valid until the next transaction. */
    public Iterator<Version> newestFirst() {
        return versions.descendingIterator();
    }

    /** Returns the estimated heap in use. */
    public long bytes() {
        return bytes;
    }

    /** Call before a change of the znode whose path is the first {@code length} characters of {@code path}. */
    void changing(long zxid, Znode node, String path, int length) {
        if (knownFrom != NONE && Math.max(node.mzxid(), node.pzxid()) < lastMark) {
            byte[] data = node.isContentUnchanging() ? node.content() : node.copyData();
            boolean sharesAcl = !versions.isEmpty() && versions.getLast().acl() == node.acl();
            long aclBytes = sharesAcl || node.acl() == Acl.OPEN_UNSAFE ? 0 : node.sharedAcl.bytes;
            long heapBytes = VERSION_BYTES + 2L * length + node.dataBytes() + aclBytes;
            add(new Version(zxid, path.substring(0, length), node.stat(), data, node.acl(), heapBytes));
        }
    }

    /** Call before a znode is created. */
    void creating(long zxid, String path) {
        if (knownFrom != NONE) {
            add(new Version(zxid, path, null, null, List.of(), VERSION_BYTES + 2L * path.length()));
        }
    }

    private void add(Version version) {
        versions.add(version);
        bytes += version.heapBytes();
        while (bytes > bytesMax) {
            Version oldest = versions.remove();
            bytes -= oldest.heapBytes();
            knownFrom = Math.max(knownFrom, oldest.zxid() + 1);
        }
        if (knownFrom > lastMark) {
            clear();
        }
    }

    /** Discards all versions and marks. */
    void clear() {
        versions.clear();
        bytes = 0;
        knownFrom = NONE;
    }
}
