package io.zookit.tree;

import io.zookit.model.Acl;
import io.zookit.model.Zxid;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;

/**
 * The last changes of a tree, for clients that were away: what has happened to which znode, and who might read it then. The log on disk does not
 * say who might read a znode that is gone. Holds as many changes as fit into a number of bytes; the oldest go first.
 *
 * <p>Owned by the thread that owns the tree.
 */
public final class RecentChanges {
    /** What can happen to a znode. */
    public enum Kind {
        CREATED,
        DELETED,
        DATA_CHANGED
    }

    /**
     * One change.
     *
     * @param zxid of the transaction, which may have made others as well
     * @param path the znode
     * @param acl its list at that time
     */
    public record Change(long zxid, Kind kind, String path, List<Acl> acl) {}

    /** The zxids strictly between two consecutive transactions, which a change of epoch has skipped. */
    private record Gap(long after, long before) {
        /** A new Apache leader reports the start of its epoch as its zxid, although no transaction has it. */
        boolean contains(long zxid) {
            return after < zxid && zxid < before && zxid != Zxid.of(Zxid.epoch(before), 0);
        }
    }

    private static final int GAPS_MAX = 256;

    private static final int PAGE_BYTES_MAX = 1 << 16;

    /** The oldest changes go by the page, so there are so many of them at least. */
    private static final int PAGES_MIN = 16;

    private final long bytesMax;
    private final int pageBytes;
    /** Those that hold changes, oldest first. */
    private final Deque<ChangePage> pages = new ArrayDeque<>();

    /** Oldest first. */
    private final Deque<Gap> gaps = new ArrayDeque<>();

    private long lastZxid;
    private long bytes;
    private long knownAfter;

    /**
     * @param bytesMax how much memory the changes may take; with 0 none are kept
     */
    RecentChanges(long bytesMax) {
        this.bytesMax = bytesMax;
        pageBytes = (int) Math.min(PAGE_BYTES_MAX, bytesMax / PAGES_MIN);
    }

    /** Every change with a greater zxid than this one is here. */
    public long knownAfter() {
        return knownAfter;
    }

    /** What came before a zxid, this one included, is not known, or not completely. */
    public void unknownUpTo(long zxid) {
        knownAfter = Math.max(knownAfter, zxid);
    }

    /**
     * Returns whether a zxid is certainly not part of this tree's history: it is newer than the last transaction, or was skipped. Zxids from
     * before the last snapshot load cannot be checked.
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

    /** The tree is another one, as it was after a zxid. */
    void restart(long zxid) {
        pages.clear();
        gaps.clear();
        lastZxid = zxid;
        bytes = 0;
        knownAfter = zxid;
    }

    void add(long zxid, Kind kind, String path, List<Acl> acl) {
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
        page.add(zxid, kind, path, acl);
        bytes += page.bytes() - before;
    }

    /** An empty page: that of the oldest changes, when there is no room for another. */
    private ChangePage nextPage(String path) {
        ChangePage free = null;
        while (bytes + pageBytes > bytesMax && !pages.isEmpty()) {
            ChangePage oldest = pages.removeFirst();
            bytes -= oldest.bytes();
            knownAfter = Math.max(knownAfter, oldest.lastZxid());
            oldest.clear();
            free = oldest;
        }
        return free != null && free.bytes() == pageBytes && free.hasRoom(path) ? free : ChangePage.of(pageBytes, path);
    }

    /**
     * Tells of changes in their order, and stops only between transactions.
     *
     * @param after a zxid, not before {@link #knownAfter}
     * @param taker says whether it wants to hear of more transactions than this one
     * @return the zxid of the last transaction that was told, or {@link Long#MAX_VALUE} when there is no later one
     */
    public long tell(long after, Predicate<Change> taker) {
        boolean more = true;
        long last = after;
        for (ChangePage page : pages) {
            int place = page.lastZxid() <= after ? page.end() : 0;
            for (; place < page.end(); place = page.next(place)) {
                long zxid = page.zxid(place);
                if (zxid > after) {
                    if (!more && zxid != last) {
                        return last;
                    }
                    last = zxid;
                    more = taker.test(page.change(place));
                }
            }
        }
        return Long.MAX_VALUE;
    }
}
