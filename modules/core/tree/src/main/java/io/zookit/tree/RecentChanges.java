package io.zookit.tree;

import io.zookit.model.Acl;
import io.zookit.model.Zxid;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;

/**
 * The most recent changes to a tree, for clients that resume after a disconnect. Each change records the znode's ACL at
 * that time, which the transaction log cannot provide for a deleted znode. Memory use is bounded; the oldest changes
 * are evicted first.
 *
 * <p>Not thread-safe; used only by the thread that owns the tree.
 */
public final class RecentChanges {
    /** The type of a change. */
    public enum Kind {
        CREATED,
        DELETED,
        DATA_CHANGED
    }

    /**
     * A change to one znode.
     *
     * @param zxid the zxid of the transaction, which may have made other changes too
     * @param path the path of the znode
     * @param acl the znode's ACL at the time of the change
     * @param parentAcl the parent's ACL at the time of a creation or deletion
     */
    public record Change(long zxid, Kind kind, String path, List<Acl> acl, List<Acl> parentAcl) {}

    /** The zxids that a change of epoch has skipped: those strictly between two consecutive transactions. */
    private record Gap(long after, long before) {
        /**
         * Returns whether a zxid was skipped. The zxid with counter 0 in the new epoch does not count as skipped: no
         * transaction has that zxid, but a new Apache ZooKeeper leader reports it as the last zxid.
         */
        boolean contains(long zxid) {
            return after < zxid && zxid < before && zxid != Zxid.of(Zxid.epoch(before), 0);
        }
    }

    private static final int GAPS_MAX = 256;

    private static final int PAGE_BYTES_MAX = 1 << 16;

    /** The memory is divided into at least this many pages, because changes are evicted a page at a time. */
    private static final int PAGES_MIN = 16;

    private final long bytesMax;
    private final int pageBytes;
    /** The pages in use, oldest first. */
    private final Deque<ChangePage> pages = new ArrayDeque<>();

    /** Oldest first. */
    private final Deque<Gap> gaps = new ArrayDeque<>();

    private long lastZxid;
    private long bytes;
    private long knownAfter;

    /**
     * Creates an empty history.
     *
     * @param bytesMax the maximum memory for changes; 0 retains none
     */
    RecentChanges(long bytesMax) {
        this.bytesMax = bytesMax;
        pageBytes = (int) Math.min(PAGE_BYTES_MAX, bytesMax / PAGES_MIN);
    }

    /** Returns the zxid after which the history is complete: every change with a greater zxid is retained. */
    public long knownAfter() {
        return knownAfter;
    }

    /** Returns whether every change after a zxid is retained, and remains so while a quarter of the memory is filled. */
    public boolean isKnownWithMargin(long zxid) {
        long laterBytes = pages.stream()
                .filter(page -> page.lastZxid() > zxid)
                .mapToLong(ChangePage::bytes)
                .sum();
        return zxid >= knownAfter && leavesMargin(laterBytes, bytesMax);
    }

    /** Returns whether a quarter of a history's memory can be filled before any of its latest bytes are evicted. */
    static boolean leavesMargin(long latestBytes, long bytesMax) {
        return latestBytes <= bytesMax / 4 * 3;
    }

    /** Marks the history up to and including a zxid as unknown or incomplete. */
    public void unknownUpTo(long zxid) {
        knownAfter = Math.max(knownAfter, zxid);
    }

    /**
     * Returns whether a zxid is certainly not part of this tree's history: the zxid is newer than the last transaction,
     * or a change of epoch skipped it. Zxids from before the last snapshot load cannot be checked.
     */
    public boolean isForeign(long zxid) {
        return zxid > Math.max(lastZxid, knownAfter) || gaps.stream().anyMatch(gap -> gap.contains(zxid));
    }

    /** Records a transaction, whether or not it changed a znode. */
    void applied(long zxid) {
        if (zxid > lastZxid + 1) {
            if (gaps.size() == GAPS_MAX) {
                unknownUpTo(gaps.removeFirst().before());
            }
            gaps.addLast(new Gap(lastZxid, zxid));
        }
        lastZxid = Math.max(lastZxid, zxid);
    }

    /** Discards the history, after the tree has been replaced by its state at the given zxid. */
    void restart(long zxid) {
        pages.clear();
        gaps.clear();
        lastZxid = zxid;
        bytes = 0;
        knownAfter = zxid;
    }

    void add(long zxid, Kind kind, String path, AclTable.SharedAcl acl, AclTable.SharedAcl parentAcl) {
        if (bytesMax == 0) {
            knownAfter = zxid;
            return;
        }
        ChangePage page = pages.peekLast();
        if (page == null || !page.hasRoom(path)) {
            page = nextPage(path);
            pages.addLast(page);
            bytes += page.bytes();
        }
        int before = page.bytes();
        page.add(zxid, kind, path, acl, parentAcl);
        bytes += page.bytes() - before;
    }

    /** Returns an empty page. At the memory limit, evicts the oldest pages and reuses one if possible. */
    private ChangePage nextPage(String path) {
        ChangePage spare = null;
        while (bytes + pageBytes > bytesMax && !pages.isEmpty()) {
            ChangePage oldest = pages.removeFirst();
            bytes -= oldest.bytes();
            knownAfter = Math.max(knownAfter, oldest.lastZxid());
            oldest.clear();
            spare = oldest;
        }
        return spare != null && spare.bytes() == pageBytes && spare.hasRoom(path)
                ? spare
                : ChangePage.of(pageBytes, path);
    }

    /**
     * Passes changes to a consumer in order, stopping only at a transaction boundary.
     *
     * @param after the zxid after which to start; at least {@link #knownAfter}
     * @param consumer receives each change and returns whether to continue with the next transaction
     * @return the zxid of the last transaction delivered, or {@link Long#MAX_VALUE} if no later changes remain
     */
    public long tell(long after, Predicate<Change> consumer) {
        boolean wantsMore = true;
        long lastDelivered = after;
        for (ChangePage page : pages) {
            int offset = page.lastZxid() <= after ? page.end() : 0;
            for (; offset < page.end(); offset = page.next(offset)) {
                long zxid = page.zxid(offset);
                if (zxid > after) {
                    if (!wantsMore && zxid != lastDelivered) {
                        return lastDelivered;
                    }
                    lastDelivered = zxid;
                    wantsMore = consumer.test(page.change(offset));
                }
            }
        }
        return Long.MAX_VALUE;
    }
}
