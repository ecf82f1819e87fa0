package io.zookit.tree;

import org.jspecify.annotations.Nullable;

/**
 * A linked list of the changes that proposed transactions will make, oldest first. The tree applies them in the same
 * order, so the proposing server need not look up a znode or compute its digest a second time.
 */
final class ProposedChanges {
    private @Nullable ProposedChange oldest;
    private @Nullable ProposedChange newest;
    /** The first change whose transaction the committed tree has not applied yet; {@code null} if there is none. */
    private @Nullable ProposedChange nextUnapplied;

    private int size;

    int size() {
        return size;
    }

    @Nullable
    ProposedChange oldest() {
        return oldest;
    }

    @Nullable
    ProposedChange newest() {
        return newest;
    }

    void add(ProposedChange change) {
        ProposedChange last = newest;
        if (last == null) {
            oldest = change;
        } else {
            last.next = change;
            change.previous = last;
        }
        newest = change;
        if (nextUnapplied == null) {
            nextUnapplied = change;
        }
        size++;
    }

    @Nullable
    ProposedChange removeNewest() {
        ProposedChange last = newest;
        if (last == null) {
            return null;
        }
        newest = last.previous;
        if (newest == null) {
            oldest = null;
        } else {
            newest.next = null;
            last.previous = null;
        }
        if (nextUnapplied == last) {
            nextUnapplied = null;
        }
        size--;
        return last;
    }

    void removeOldest() {
        ProposedChange first = oldest;
        if (first == null) {
            return;
        }
        oldest = first.next;
        if (oldest == null) {
            newest = null;
        } else {
            oldest.previous = null;
        }
        if (nextUnapplied == first) {
            nextUnapplied = oldest;
        }
        // Unlink the removed change. If it has been promoted to the old generation, its link would otherwise keep all
        // later changes from being garbage-collected.
        first.next = null;
        size--;
    }

    void clear() {
        oldest = null;
        newest = null;
        nextUnapplied = null;
        size = 0;
    }

    /**
     * Returns the predicted change for one part of the transaction being applied. Parts must be looked up in order.
     *
     * @param path the transaction's own string instance; it is compared by identity
     * @return the change, or {@code null} if this server did not propose the transaction
     */
    @Nullable
    ProposedChange advanceTo(long zxid, String path) {
        ProposedChange change = nextUnapplied;
        while (change != null && change.after.zxid <= zxid) {
            nextUnapplied = change.next;
            if (change.after.zxid == zxid && change.path == path) {
                return change;
            }
            change = nextUnapplied;
        }
        return null;
    }
}
