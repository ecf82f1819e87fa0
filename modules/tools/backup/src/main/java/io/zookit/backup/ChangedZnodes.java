package io.zookit.backup;

import io.zookit.client.WatchEvent;
import io.zookit.model.Acl;
import io.zookit.model.Stat;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the znodes that have changed since the backup started. For all other znodes, the data from the initial scan of
 * the tree is still current.
 *
 * <p>Each watch event updates this class, whereas a {@link ConsistentCut} preserves the state at one zxid. Tracking can
 * be paused while the backup file is written. Events are then merged per path and applied when tracking resumes.
 *
 * <p>A <em>candidate</em> is a {@link ConsistentCut} that may become the backup's state. The znodes that a candidate
 * lacks must still be read.
 */
final class ChangedZnodes {
    /** The number of frequently changing znodes that are tracked. */
    private static final int HOT_PATHS_MAX = 500;

    private static final int UNKNOWN_BYTES = 64 * 1024;

    enum State {
        /** The znode has changed since it was read. */
        UNREAD,
        /** The znode exists, and its latest read is current. */
        PRESENT,
        /** The znode does not exist, or is ephemeral and therefore never part of a backup. */
        ABSENT
    }

    /** The state of one changed znode. */
    static final class Entry {
        private State state = State.UNREAD;
        /**
         * Whether the znode was created after the backup started and is not in the initial scan. The entry of such a
         * znode can be dropped when the znode is deleted.
         */
        private boolean isNew;

        private long offset;
        private @Nullable List<Acl> acl;
        private long czxid;
        private long mzxid;
        private int aversion;
        private int dataBytes = UNKNOWN_BYTES;

        State state() {
            return state;
        }

        /**
         * Returns the offset of the znode's latest read in {@link ZnodeSpool}. Valid only in the state {@code PRESENT}.
         */
        long offset() {
            return offset;
        }

        /** Returns the cached ACL if it matches the stat. */
        @Nullable
        List<Acl> acl(Stat seen) {
            return czxid == seen.czxid() && aversion == seen.aversion() ? acl : null;
        }

        /** Returns whether the latest read matches the stat. */
        boolean matchesLastRead(Stat seen) {
            return state == State.PRESENT && acl(seen) != null && mzxid == seen.mzxid();
        }

        /** Returns the znode's last known data length, or an estimate. */
        int estimatedBytes() {
            return dataBytes;
        }

        boolean knowsAcl() {
            return acl != null;
        }
    }

    /** The types of the first and last events that a znode received while tracking was paused. */
    private record Events(WatchEvent.Type first, WatchEvent.Type last) {}

    private final Map<String, Entry> entries = new HashMap<>();
    private final Set<String> unread = new LinkedHashSet<>();
    private final Set<String> hotPaths = new LinkedHashSet<>();
    private final Map<String, Events> deferredEvents = new LinkedHashMap<>();
    /** The candidates that are still valid, oldest first. */
    private final List<ConsistentCut> candidates = new ArrayList<>();

    private boolean paused;

    void event(WatchEvent.Type type, String path) {
        if (paused) {
            deferredEvents.merge(path, new Events(type, type), (old, added) -> new Events(old.first(), added.last()));
        } else {
            apply(path, new Events(type, type));
        }
    }

    /** Pauses tracking, so that later events are deferred. */
    void pause() {
        paused = true;
    }

    /** Resumes and applies the deferred events. */
    void resume() {
        paused = false;
        deferredEvents.forEach(this::apply);
        deferredEvents.clear();
    }

    private void apply(String path, Events events) {
        Entry entry = entries.get(path);
        boolean created = events.first() == WatchEvent.Type.CREATED;
        preserveInCandidates(path, entry, created || events.last() == WatchEvent.Type.DELETED);
        if (events.last() == WatchEvent.Type.DELETED) {
            boolean createdDuringBackup = entry == null ? created : entry.isNew;
            if (createdDuringBackup) {
                removeEntry(path);
            } else {
                setAbsent(path, entry == null ? addEntry(path) : entry);
            }
            return;
        }
        if (entry == null) {
            entry = addEntry(path);
            entry.isNew = created;
        } else {
            // A second change makes the znode hot. Reinsert it to keep the set in order of the last change.
            hotPaths.remove(path);
            hotPaths.add(path);
            if (hotPaths.size() > HOT_PATHS_MAX) {
                hotPaths.remove(hotPaths.iterator().next());
            }
        }
        setUnread(path, entry);
    }

    /**
     * Saves a znode's current state in each candidate before the state changes. If the znode was created or deleted,
     * invalidates the candidates that still lack a read of that znode.
     */
    private void preserveInCandidates(String path, @Nullable Entry entry, boolean replaced) {
        for (ConsistentCut cut : candidates) {
            if (replaced && cut.misses(path)) {
                cut.lose();
            }
            cut.keep(path, entry);
        }
    }

    /** The candidates that are still valid, oldest first. */
    List<ConsistentCut> candidates() {
        return candidates;
    }

    private Entry addEntry(String path) {
        Entry entry = new Entry();
        entries.put(path, entry);
        return entry;
    }

    private void removeEntry(String path) {
        entries.remove(path);
        unread.remove(path);
        hotPaths.remove(path);
    }

    private void setUnread(String path, Entry entry) {
        entry.state = State.UNREAD;
        unread.add(path);
    }

    private void setAbsent(String path, Entry entry) {
        entry.state = State.ABSENT;
        entry.acl = null;
        unread.remove(path);
        hotPaths.remove(path);
    }

    /** Returns the entry of a changed znode, or {@code null} if it has not changed. */
    @Nullable
    Entry find(String path) {
        return entries.get(path);
    }

    /** Records that the initial scan read a znode. */
    void firstRead(String path) {
        Entry entry = entries.get(path);
        if (entry != null) {
            entry.isNew = false;
        }
    }

    /**
     * Records that a znode was reread.
     *
     * @param offset its position in {@link ZnodeSpool}
     */
    void present(ZnodeRead reading, long offset) {
        String path = reading.znode().path();
        Entry entry = entries.get(path);
        if (entry != null) {
            preserveInCandidates(path, entry, false);
            entry.state = State.PRESENT;
            entry.offset = offset;
            entry.acl = reading.znode().acl();
            entry.czxid = reading.czxid();
            entry.mzxid = reading.mzxid();
            entry.aversion = reading.aversion();
            entry.dataBytes = reading.znode().dataBytes();
            unread.remove(path);
        }
    }

    /** Records that a znode does not exist or is ephemeral. */
    void absent(String path) {
        Entry entry = entries.get(path);
        if (entry != null) {
            preserveInCandidates(path, entry, false);
            setAbsent(path, entry);
        }
    }

    /** Marks a znode and its ACL for rereading although there was no event. */
    void markStale(String path) {
        Entry entry = entries.get(path);
        preserveInCandidates(path, entry, false);
        if (entry == null) {
            entry = addEntry(path);
        } else if (entry.state == State.ABSENT) {
            return;
        }
        entry.acl = null;
        setUnread(path, entry);
    }

    /** Schedules a read of a znode that exists although no event reported its creation. */
    void markUnreported(String path) {
        Entry entry = entries.get(path);
        preserveInCandidates(path, entry, false);
        setUnread(path, entry == null ? addEntry(path) : entry);
    }

    /** Returns the znodes to reread, in the order of their changes. */
    Collection<String> unread() {
        return unread;
    }

    /** Returns the frequently changing znodes, least recently changed first. */
    Collection<String> hotPaths() {
        return hotPaths;
    }

    /** Returns the changed paths, except those that were created and deleted again. */
    Set<String> paths() {
        return entries.keySet();
    }
}
