package io.zookit.backup;

import io.zookit.backup.ChangedZnodes.State;
import io.zookit.client.ChildPage;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;

/**
 * Finds znodes that were created during a backup without a watch event. Servers send no event for a znode that the
 * client may not read. If a parent's pzxid has advanced, this class lists the children again and calls {@code exists}
 * on each child that may be new. Most servers deny that call for an unreadable znode, and the backup then fails. Older
 * servers return the stat, which shows whether the znode existed at the backup's zxid. A znode that has already been
 * deleted again cannot be detected.
 *
 * <p>If the child list includes the children's stats, no {@code exists} requests are needed. The list includes no stats
 * if any child is unreadable.
 */
final class UnreportedZnodeFinder {
    private static final int REQUESTS_MAX = 100;
    /** The maximum number of child lists held in memory. */
    private static final int LISTS_MAX = 10;
    /** No more znodes are checked while this many parent znodes are waiting for their children to be listed. */
    private static final int PARENTS_MAX = 1_000;

    private record Parent(String path, long listedZxid, int children) {}

    /** The children in a page that have not been checked yet, and the cursor of the next page. */
    private record Names(Parent parent, Iterator<String> left, String cursor) {}

    private final BackupSource source;
    private final ConsistentCut cut;
    private final Runnable onResponse;

    private final Deque<Parent> parents = new ArrayDeque<>();
    private final Deque<Names> uncheckedChildren = new ArrayDeque<>();
    private final List<String> found = new ArrayList<>();
    /** Pending getChildren requests. */
    private int pendingListings;

    private int pendingRequests;
    /** The total path length of {@link #parents}. */
    private long parentChars;
    /** The total path length of pending stat requests. */
    private long pendingChars;

    /**
     * @param onResponse runs after each response
     */
    UnreportedZnodeFinder(BackupSource source, ConsistentCut cut, Runnable onResponse) {
        this.source = source;
        this.cut = cut;
        this.onResponse = onResponse;
    }

    /**
     * Schedules a listing of a znode's children if a newer stat shows that they have changed.
     *
     * @param listedZxid the zxid at which the znode's child list is known to be complete
     */
    void checkChildren(String path, long listedZxid, Stat stat) {
        if (stat.pzxid() > listedZxid && stat.numChildren() > 0) {
            parents.add(new Parent(path, listedZxid, stat.numChildren()));
            parentChars += path.length();
            advance();
        }
    }

    private void advance() {
        while (pendingRequests < REQUESTS_MAX
                && pendingChars < BackupSource.PENDING_PATH_CHARS_MAX
                && !uncheckedChildren.isEmpty()) {
            Names names = uncheckedChildren.element();
            if (names.left().hasNext()) {
                requestStat(ZnodePath.child(names.parent().path(), names.left().next()), names.parent());
            } else {
                uncheckedChildren.remove();
                if (!names.cursor().isEmpty()) {
                    requestChildren(names.parent(), names.cursor());
                }
            }
        }
        while (!parents.isEmpty() && uncheckedChildren.size() + pendingListings < LISTS_MAX) {
            parentChars -= parents.element().path().length();
            requestChildren(parents.remove(), ChildPage.FIRST);
        }
    }

    private void requestChildren(Parent parent, String cursor) {
        pendingListings++;
        source.children(parent.path(), parent.children(), cursor, children -> {
            pendingListings--;
            if (children != null && children.stats().isEmpty()) {
                uncheckedChildren.add(new Names(parent, children.names().iterator(), children.cursor()));
            } else if (children != null) {
                children.stats().forEach((name, stat) -> {
                    String path = ZnodePath.child(parent.path(), name);
                    if (!isKnown(path)) {
                        recordIfUnreported(path, parent, stat);
                    }
                });
            }
            advance();
            onResponse.run();
        });
    }

    private void requestStat(String path, Parent parent) {
        if (isKnown(path)) {
            return;
        }
        pendingRequests++;
        pendingChars += path.length();
        source.stat(path, stat -> {
            pendingRequests--;
            pendingChars -= path.length();
            if (stat != null) {
                recordIfUnreported(path, parent, stat);
            }
            advance();
            onResponse.run();
        });
    }

    private boolean isKnown(String path) {
        ConsistentCut.ZnodeState known = cut.find(path);
        return known != null && known.state() == State.PRESENT;
    }

    private void recordIfUnreported(String path, Parent parent, Stat stat) {
        if (stat.czxid() > parent.listedZxid()
                && stat.czxid() <= cut.zxid()
                && !EphemeralOwner.isSession(stat.ephemeralOwner())) {
            found.add(path);
        }
    }

    boolean hasRoom() {
        return parents.size() < PARENTS_MAX && parentChars < BackupSource.PENDING_PATH_CHARS_MAX;
    }

    /** Returns whether all checks are complete. */
    boolean isDone() {
        return parents.isEmpty() && uncheckedChildren.isEmpty() && pendingListings == 0 && pendingRequests == 0;
    }

    /** Returns the znodes that existed at the backup's zxid but are not in the file. */
    List<String> found() {
        return found;
    }
}
