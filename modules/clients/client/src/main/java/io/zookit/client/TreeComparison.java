package io.zookit.client;

import io.zookit.model.ErrorCode;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the changes that a {@link ChangeStream} missed when the server cannot replay them. It reads the subtree and
 * compares it with what the stream has already reported. A watch event for a znode that has not been read yet can be
 * ignored, because the later read will reflect that change.
 *
 * <p>This class does no I/O: {@link #next} returns the znode to read, and {@link #take} receives the result.
 */
final class TreeComparison {
    /** The maximum number of requests in flight. */
    private static final int IN_FLIGHT_MAX = 32;
    /**
     * If the read of one znode was in flight during this many consecutive connection losses, that read is assumed to
     * cause the losses.
     */
    private static final int LOSSES_MAX = 10;

    private final Consumer<WatchEvent> listener;
    private final KnownZnodes known = new KnownZnodes();
    /** Whether {@code known} contains every znode that the stream may have reported. */
    private boolean knowsAllReported;

    /** The paths still to be read, each mapped to whether its descendants must be read too. */
    private final Map<String, Boolean> unread = new HashMap<>();

    private final Deque<String> queued = new ArrayDeque<>();
    private final Deque<String> inFlight = new ArrayDeque<>();
    private String root = "";
    private long deliveredUpTo;
    private String lastLostPath = "";
    private int consecutiveLosses;

    /**
     * @param knowsAllReported whether the stream starts by reporting the whole subtree, so that the listener has no prior state
     */
    TreeComparison(boolean knowsAllReported, Consumer<WatchEvent> listener) {
        this.knowsAllReported = knowsAllReported;
        this.listener = listener;
    }

    /**
     * Starts to compare a subtree.
     *
     * @param upTo all changes up to this zxid have been delivered
     */
    void begin(String path, long upTo) {
        root = path;
        deliveredUpTo = upTo;
        read(path, true);
    }

    /** Schedules a read of one znode that may have changed. */
    void scheduleRead(String path) {
        read(path, false);
    }

    private void read(String path, boolean recursive) {
        Boolean wasRecursive = unread.put(path, recursive);
        if (wasRecursive == null) {
            // Subtrees go depth first to keep the queue short. Single znodes keep the order of their events.
            if (recursive) {
                queued.addFirst(path);
            } else {
                queued.addLast(path);
            }
        } else if (wasRecursive) {
            // A pending read of the subtree must not become a read of one znode.
            unread.put(path, true);
        }
    }

    /** Returns the next path to read, or {@code null} if there is none or too many requests are in flight. */
    @Nullable
    String next() {
        if (inFlight.size() >= IN_FLIGHT_MAX || queued.isEmpty()) {
            return null;
        }
        String next = queued.removeFirst();
        inFlight.add(next);
        return next;
    }

    /** Whether nothing is left to read. */
    boolean isDone() {
        return unread.isEmpty();
    }

    /** Records that a full comparison has finished, so that all readable znodes are now known. */
    void completed() {
        knowsAllReported = true;
        consecutiveLosses = 0;
    }

    /** Returns whether a znode is still to be read, which makes an event for it redundant. */
    boolean covers(String path) {
        if (unread.isEmpty()) {
            return false;
        }
        if (unread.containsKey(path)) {
            return true;
        }
        String ancestor = path;
        while (!ancestor.equals(ZnodePath.ROOT)) {
            ancestor = ZnodePath.parent(ancestor);
            if (unread.getOrDefault(ancestor, false)) {
                return true;
            }
        }
        return false;
    }

    /** Records a change that the stream delivers from an event or a replay. */
    void delivered(WatchEvent change) {
        String path = change.path();
        if (!knowsAllReported && unread.isEmpty()) {
            // No comparison has run yet, so do not track the znode. Tracking costs memory per znode and may never be
            // needed.
            return;
        }
        switch (change.type()) {
            case CREATED -> known.put(path, change.zxid(), change.zxid());
            case DELETED -> {
                // Also report the known descendants as deleted. Deletion events for those descendants may have been
                // ignored while reads of them were pending.
                for (String removed : known.remove(path)) {
                    if (!removed.equals(path)) {
                        report(WatchEvent.Type.DELETED, removed, WatchEvent.NO_ZXID);
                    }
                }
            }
            case DATA_CHANGED -> {
                KnownZnodes.Zxids zxids = known.find(path);
                known.put(path, zxids == null ? WatchEvent.NO_ZXID : zxids.czxid(), change.zxid());
            }
            default -> {
                // Other events do not change the znode itself.
            }
        }
    }

    /** Discards the pending reads after a connection loss, and returns whether a retry is worthwhile. */
    boolean lost() {
        if (!inFlight.isEmpty()) {
            String at = inFlight.getFirst();
            consecutiveLosses = at.equals(lastLostPath) ? consecutiveLosses + 1 : 1;
            lastLostPath = at;
        }
        unread.clear();
        queued.clear();
        inFlight.clear();
        return consecutiveLosses < LOSSES_MAX;
    }

    /** Handles the response for one znode. */
    void take(String path, StreamRequests.Listing listing) {
        inFlight.remove(path);
        boolean recursive = Boolean.TRUE.equals(unread.remove(path));
        if (listing.children() != null) {
            compareWithChildren(path, listing.children(), recursive);
        } else if (listing.refusal() == ErrorCode.NO_NODE) {
            boolean listenerMayKnow = !knowsAllReported && known.find(path) == null;
            reportDeleted(path);
            if (listenerMayKnow && path.equals(root)) {
                // Report the root's deletion directly. Its parent is outside the subtree, so no CHILDREN_CHANGED event
                // can report it.
                report(WatchEvent.Type.DELETED, path, WatchEvent.NO_ZXID);
            } else if (listenerMayKnow) {
                // The znode was deleted after its parent was read, and the event was ignored because this read was
                // pending. Make the listener list the parent's children again.
                report(WatchEvent.Type.CHILDREN_CHANGED, ZnodePath.parent(path), WatchEvent.NO_ZXID);
            }
        } else if (recursive) {
            // The znode is unreadable, but its known descendants may still be readable.
            known.children(path).forEach(child -> read(child, true));
        }
    }

    private void compareWithChildren(String path, Children children, boolean recursive) {
        boolean isNew = compare(path, children.stat());
        if (recursive || isNew) {
            Set<String> names = new HashSet<>(children.names());
            for (String child : known.children(path)) {
                if (!names.contains(child.substring(child.lastIndexOf('/') + 1))) {
                    reportDeleted(child);
                }
            }
            names.stream().sorted(Comparator.reverseOrder()).forEach(name -> read(ZnodePath.child(path, name), true));
        }
    }

    private void reportDeleted(String path) {
        known.remove(path).forEach(each -> report(WatchEvent.Type.DELETED, each, WatchEvent.NO_ZXID));
    }

    /** Reports the differences of one znode, and returns whether it is new or has replaced the known one. */
    private boolean compare(String path, Stat stat) {
        KnownZnodes.Zxids before = known.find(path);
        boolean isReplaced = before != null && before.czxid() != WatchEvent.NO_ZXID && before.czxid() != stat.czxid();
        boolean isNew = isReplaced || (before == null && (knowsAllReported || stat.czxid() > deliveredUpTo));
        if (isReplaced) {
            reportReplaced(path, stat.czxid());
        }
        if (isNew) {
            reportCreated(path, stat);
        } else {
            reportIfChanged(path, stat, before == null ? deliveredUpTo : before.mzxid());
        }
        // Make the listener list the children again. The listener may hold children that the stream has never seen,
        // including the children of an earlier znode at this path, and those that an interrupted comparison did not
        // read.
        if (!knowsAllReported && (isNew || stat.pzxid() > deliveredUpTo)) {
            report(WatchEvent.Type.CHILDREN_CHANGED, path, stat.pzxid());
        }
        known.put(path, stat.czxid(), stat.mzxid());
        return isNew;
    }

    /**
     * Reports the deletion of a replaced znode and its old descendants. Descendants of the new znode may already have
     * been read, and are kept.
     */
    private void reportReplaced(String path, long czxid) {
        removeOlder(path, czxid);
        report(WatchEvent.Type.DELETED, path, WatchEvent.NO_ZXID);
    }

    private void removeOlder(String path, long czxid) {
        for (String child : known.children(path)) {
            KnownZnodes.Zxids zxids = known.find(child);
            if (zxids == null) {
                removeOlder(child, czxid);
            } else if (zxids.czxid() < czxid) {
                reportDeleted(child);
            }
        }
    }

    private void reportCreated(String path, Stat stat) {
        report(WatchEvent.Type.CREATED, path, stat.czxid());
        reportIfChanged(path, stat, stat.czxid());
    }

    private void reportIfChanged(String path, Stat stat, long deliveredZxid) {
        if (stat.mzxid() > deliveredZxid) {
            report(WatchEvent.Type.DATA_CHANGED, path, stat.mzxid());
        }
    }

    private void report(WatchEvent.Type type, String path, long zxid) {
        listener.accept(new WatchEvent(type, path, zxid));
    }
}
