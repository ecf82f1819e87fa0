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
 * Finds out what has become of the znodes that a stream has told of, by reading them: for changes that the server cannot tell. An event for a
 * znode that is still to be read says nothing new, because the server sends it before any answer that shows the change.
 *
 * <p>A plain object: {@link #next} says what to read, and {@link #take} takes the answers.
 */
final class TreeComparison {
    /** So many questions are on their way at a time. */
    private static final int ASKED_MAX = 32;
    /** After so many connections that have ended at the same znode, it is that znode which ends them. */
    private static final int LOSSES_MAX = 10;

    private final Consumer<WatchEvent> teller;
    private final KnownZnodes known = new KnownZnodes();
    /** Whether every znode that the stream can have told of is known. */
    private boolean complete;

    /** What is still to be read, and whether with all below it. */
    private final Map<String, Boolean> unread = new HashMap<>();

    private final Deque<String> unasked = new ArrayDeque<>();
    private final Deque<String> asked = new ArrayDeque<>();
    private String root = "";
    private long toldUpTo;
    private String lostAt = "";
    private int losses;

    /**
     * @param complete whether the stream tells of everything that is there, so that nothing is known before
     */
    TreeComparison(boolean complete, Consumer<WatchEvent> teller) {
        this.complete = complete;
        this.teller = teller;
    }

    /**
     * Begins to compare a znode and all below it.
     *
     * @param upTo changes up to this zxid were told
     */
    void begin(String path, long upTo) {
        root = path;
        toldUpTo = upTo;
        read(path, true);
    }

    /** One znode may have changed. */
    void look(String path) {
        read(path, false);
    }

    private void read(String path, boolean deep) {
        Boolean before = unread.put(path, deep);
        if (before == null) {
            // Depth first, so that not the whole tree waits at once; single znodes in the order of their events.
            if (deep) {
                unasked.addFirst(path);
            } else {
                unasked.addLast(path);
            }
        } else if (before) {
            unread.put(path, true);
        }
    }

    /** The next znode to ask the server for, {@code null} when enough are on their way. */
    @Nullable
    String next() {
        if (asked.size() >= ASKED_MAX || unasked.isEmpty()) {
            return null;
        }
        String next = unasked.removeFirst();
        asked.add(next);
        return next;
    }

    /** Whether nothing is left to read. */
    boolean isDone() {
        return unread.isEmpty();
    }

    /** All that can be known of the znodes is known now. */
    void completed() {
        complete = true;
        losses = 0;
    }

    /** Whether a znode will be read, so that an event for it says nothing new. */
    boolean covers(String path) {
        if (unread.isEmpty()) {
            return false;
        }
        if (unread.containsKey(path)) {
            return true;
        }
        String above = path;
        while (!above.equals(ZnodePath.ROOT)) {
            above = ZnodePath.parent(above);
            if (unread.getOrDefault(above, false)) {
                return true;
            }
        }
        return false;
    }

    /** The stream tells of a change without this. */
    void told(WatchEvent change) {
        String path = change.path();
        if (!complete && unread.isEmpty()) {
            // Never compared: that costs memory for each znode, and may never be needed.
            return;
        }
        switch (change.type()) {
            case CREATED -> known.put(path, change.zxid(), change.zxid());
            case DELETED -> {
                // An event of one below it may have said nothing new, as that was still to be read.
                for (String removed : known.remove(path)) {
                    if (!removed.equals(path)) {
                        tell(WatchEvent.Type.DELETED, removed, WatchEvent.NO_ZXID);
                    }
                }
            }
            case DATA_CHANGED -> {
                KnownZnodes.Facts facts = known.find(path);
                known.put(path, facts == null ? WatchEvent.NO_ZXID : facts.czxid(), change.zxid());
            }
            default -> {
                // Of the znode itself it says nothing.
            }
        }
    }

    /** The answers to come are lost. Whether it is of use to ask again. */
    boolean lost() {
        if (!asked.isEmpty()) {
            String at = asked.getFirst();
            losses = at.equals(lostAt) ? losses + 1 : 1;
            lostAt = at;
        }
        unread.clear();
        unasked.clear();
        asked.clear();
        return losses < LOSSES_MAX;
    }

    /** The server has answered for a znode. */
    void take(String path, StreamRequests.Listing listing) {
        asked.remove(path);
        boolean deep = Boolean.TRUE.equals(unread.remove(path));
        if (listing.children() != null) {
            found(path, listing.children(), deep);
        } else if (listing.refusal() == ErrorCode.NO_NODE) {
            boolean mayBeHeld = !complete && known.find(path) == null;
            gone(path);
            if (mayBeHeld && path.equals(root)) {
                // No parent is read that could report this deletion as a change of its children.
                tell(WatchEvent.Type.DELETED, path, WatchEvent.NO_ZXID);
            } else if (mayBeHeld) {
                // Deleted after its parent was read. The event was dropped, because this read was pending.
                tell(WatchEvent.Type.CHILDREN_CHANGED, ZnodePath.parent(path), WatchEvent.NO_ZXID);
            }
        } else if (deep) {
            // What the client has heard of below it, it may well read.
            known.children(path).forEach(child -> read(child, true));
        }
    }

    private void found(String path, Children children, boolean deep) {
        boolean isNew = compare(path, children.stat());
        if (deep || isNew) {
            Set<String> names = new HashSet<>(children.names());
            for (String child : known.children(path)) {
                if (!names.contains(child.substring(child.lastIndexOf('/') + 1))) {
                    gone(child);
                }
            }
            names.stream().sorted(Comparator.reverseOrder()).forEach(name -> read(ZnodePath.child(path, name), true));
        }
    }

    private void gone(String path) {
        known.remove(path).forEach(each -> tell(WatchEvent.Type.DELETED, each, WatchEvent.NO_ZXID));
    }

    /** Whether the znode is another one than was known. */
    private boolean compare(String path, Stat stat) {
        KnownZnodes.Facts before = known.find(path);
        boolean other = before != null && before.czxid() != WatchEvent.NO_ZXID && before.czxid() != stat.czxid();
        boolean isNew = other || (before == null && (complete || stat.czxid() > toldUpTo));
        if (other) {
            replaced(path, stat.czxid());
        }
        if (isNew) {
            created(path, stat);
        } else {
            changed(path, stat, before == null ? toldUpTo : before.mzxid());
        }
        // The listener may hold children that the stream has never seen, also those of a znode that this one replaces.
        if (!complete && (isNew || (before == null && stat.pzxid() > toldUpTo))) {
            tell(WatchEvent.Type.CHILDREN_CHANGED, path, stat.pzxid());
        }
        known.put(path, stat.czxid(), stat.mzxid());
        return isNew;
    }

    /** What was below the former znode has gone with it. Those below the new one may have been read before it. */
    private void replaced(String path, long czxid) {
        removeOlder(path, czxid);
        tell(WatchEvent.Type.DELETED, path, WatchEvent.NO_ZXID);
    }

    private void removeOlder(String path, long czxid) {
        for (String child : known.children(path)) {
            KnownZnodes.Facts facts = known.find(child);
            if (facts == null) {
                removeOlder(child, czxid);
            } else if (facts.czxid() < czxid) {
                gone(child);
            }
        }
    }

    private void created(String path, Stat stat) {
        tell(WatchEvent.Type.CREATED, path, stat.czxid());
        changed(path, stat, stat.czxid());
    }

    private void changed(String path, Stat stat, long toldZxid) {
        if (stat.mzxid() > toldZxid) {
            tell(WatchEvent.Type.DATA_CHANGED, path, stat.mzxid());
        }
    }

    private void tell(WatchEvent.Type type, String path, long zxid) {
        teller.accept(new WatchEvent(type, path, zxid));
    }
}
