package io.zookit.watch;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;

/**
 * All watches of a server, indexed both by watcher and by path.
 *
 * <p>Watchers are compared by identity. A watched path need not exist and is not validated here. Adding, removing and
 * finding a watch take constant time. Firing takes time proportional to the number of watchers notified, plus one
 * lookup per ancestor if the table has any recursive watch.
 *
 * <p>The order of events depends only on the sequence of calls, not on the hash salt. Not thread-safe.
 *
 * @param <W> the watcher type, such as a client connection
 */
public final class WatchTable<W> {
    private final PathIndex<W> paths;
    private final IdentityHashMap<W, WatcherEntry<W>> watchers = new IdentityHashMap<>();
    private int nextSerial;
    private long watchCount;
    private long bytes;
    private int recursiveCount;

    private final EventQueue<W> events = new EventQueue<>();

    /**
     * Creates an empty table.
     *
     * @param salt makes the hashes of paths unpredictable; servers pass a random value and simulations a fixed one
     */
    public WatchTable(long salt) {
        paths = new PathIndex<>(salt);
    }

    /** Adds a one-shot data watch. Returns false if the watcher already had it. */
    public boolean addData(String path, W watcher) {
        return add(path, watcher, WatchMode.DATA);
    }

    /** Adds a one-shot child watch. Returns false if the watcher already had it. */
    public boolean addChild(String path, W watcher) {
        return add(path, watcher, WatchMode.CHILD);
    }

    /**
     * Adds a persistent watch, which remains until it is removed.
     *
     * @param recursive whether it also covers all descendants; a recursive watch receives no children-changed events
     * @return false if the watcher already had such a watch
     */
    public boolean addPersistent(String path, W watcher, boolean recursive) {
        return add(path, watcher, recursive ? WatchMode.RECURSIVE : WatchMode.PERSISTENT);
    }

    private boolean add(String path, W watcher, WatchMode mode) {
        WatchedPath<W> watched = paths.findOrAdd(path);
        WatcherEntry<W> entry = watchers.computeIfAbsent(watcher, w -> new WatcherEntry<>(w, nextSerial++));
        if (watched.has(mode, entry)) {
            return false;
        }
        watchCount += watched.watchCountIncrease(mode, entry);
        entry.watchCount++;
        bytes += WatchBytes.WATCH + (watched.isEmpty() ? watched.bytes : 0);
        bytes -= watched.watcherSetBytes(mode);
        watched.add(mode, entry);
        bytes += watched.watcherSetBytes(mode);
        boolean firstOnPath = entry.paths.add(watched);
        entry.bytes += WatchBytes.WATCH + (firstOnPath ? watched.bytes : 0);
        if (mode == WatchMode.RECURSIVE) {
            recursiveCount++;
        }
        return true;
    }

    /** Returns whether a watcher has a watch of the given type at exactly this path. */
    public boolean contains(String path, W watcher, WatcherType type) {
        WatchedPath<W> watched = paths.find(path);
        WatcherEntry<W> entry = watchers.get(watcher);
        if (watched == null || entry == null) {
            return false;
        }
        return type == WatcherType.ANY ? watched.hasAny(entry) : watched.has(WatchMode.of(type), entry);
    }

    /** Removes a watcher's watches of the given type at exactly this path. Returns false if there were none. */
    public boolean remove(String path, W watcher, WatcherType type) {
        WatchedPath<W> watched = paths.find(path);
        WatcherEntry<W> entry = watchers.get(watcher);
        if (watched == null || entry == null) {
            return false;
        }
        return type == WatcherType.ANY ? removeAllModes(watched, entry) : remove(watched, entry, WatchMode.of(type));
    }

    private boolean removeAllModes(WatchedPath<W> watched, WatcherEntry<W> entry) {
        boolean removed = false;
        for (WatchMode mode : WatchMode.values()) {
            removed |= remove(watched, entry, mode);
        }
        return removed;
    }

    private boolean remove(WatchedPath<W> watched, WatcherEntry<W> entry, WatchMode mode) {
        if (!removeFromPath(watched, entry, mode)) {
            return false;
        }
        if (mode == WatchMode.RECURSIVE) {
            recursiveCount--;
        }
        afterRemoval(watched, entry, mode);
        dropIfEmpty(watched);
        return true;
    }

    private boolean removeFromPath(WatchedPath<W> watched, WatcherEntry<W> entry, WatchMode mode) {
        bytes -= watched.watcherSetBytes(mode);
        boolean removed = watched.remove(mode, entry);
        bytes += watched.watcherSetBytes(mode);
        return removed;
    }

    /** Updates the counts and the watcher's entry after one of the watcher's watch modes was removed from a path. */
    private void afterRemoval(WatchedPath<W> watched, WatcherEntry<W> entry, WatchMode mode) {
        // The count falls by as much as adding the mode again would raise it.
        watchCount -= watched.watchCountIncrease(mode, entry);
        entry.watchCount--;
        bytes -= WatchBytes.WATCH;
        entry.bytes -= WatchBytes.WATCH;
        if (!watched.hasAny(entry)) {
            entry.bytes -= watched.bytes;
            entry.paths.remove(watched);
            if (entry.paths.size() == 0) {
                watchers.remove(entry.watcher);
            }
        }
    }

    private void dropIfEmpty(WatchedPath<W> watched) {
        if (watched.isEmpty()) {
            paths.remove(watched);
            bytes -= watched.bytes;
        }
    }

    /**
     * Removes all watches of a watcher, as when its connection closes. Takes time proportional to the number of those
     * watches.
     */
    public void removeAll(W watcher) {
        WatcherEntry<W> entry = watchers.remove(watcher);
        if (entry == null) {
            return;
        }
        for (int slot = 0; slot < entry.paths.slotCount(); slot++) {
            WatchedPath<W> watched = entry.paths.at(slot);
            if (watched != null) {
                for (WatchMode mode : WatchMode.values()) {
                    if (removeFromPath(watched, entry, mode)) {
                        watchCount -= watched.watchCountIncrease(mode, entry);
                        bytes -= WatchBytes.WATCH;
                        recursiveCount -= mode == WatchMode.RECURSIVE ? 1 : 0;
                    }
                }
                dropIfEmpty(watched);
            }
        }
    }

    /**
     * Fires the watches for a created znode: its data watches, then its parent's child watches.
     *
     * @param parentPath the path of the parent
     */
    public void fireCreated(String path, String parentPath, WatchConsumer<W> consumer) {
        events.begin();
        collectData(path);
        events.turnToParent();
        collectChild(parentPath);
        events.dispatch(WatchEventType.NODE_CREATED, path, parentPath, consumer);
    }

    /**
     * Fires the watches for a deleted znode: its data watches, then its child watches, then its parent's child watches.
     * A watcher with both a data and a child watch on the znode receives one deletion event.
     *
     * @param parentPath the path of the parent
     */
    public void fireDeleted(String path, String parentPath, WatchConsumer<W> consumer) {
        events.begin();
        collectData(path);
        collectChild(path);
        events.turnToParent();
        collectChild(parentPath);
        events.dispatch(WatchEventType.NODE_DELETED, path, parentPath, consumer);
    }

    /** Fires the data watches of a znode whose data was set. */
    public void fireDataChanged(String path, WatchConsumer<W> consumer) {
        events.begin();
        collectData(path);
        events.turnToParent();
        events.dispatch(WatchEventType.NODE_DATA_CHANGED, path, path, consumer);
    }

    private void collectData(String path) {
        WatchedPath<W> watched = paths.find(path);
        if (watched != null) {
            events.add(watched.watchers(WatchMode.RECURSIVE));
            events.add(watched.watchers(WatchMode.PERSISTENT));
            collectOneShot(watched, WatchMode.DATA);
        }
        if (recursiveCount > 0) {
            PathIndex<W>.Ancestors ancestors = paths.new Ancestors(path);
            while (ancestors.hasNext()) {
                WatchedPath<W> ancestor = ancestors.next();
                if (ancestor != null) {
                    events.add(ancestor.watchers(WatchMode.RECURSIVE));
                }
            }
        }
    }

    private void collectChild(String path) {
        WatchedPath<W> watched = paths.find(path);
        if (watched != null) {
            events.add(watched.watchers(WatchMode.PERSISTENT));
            collectOneShot(watched, WatchMode.CHILD);
        }
    }

    /** Queues the watchers of a one-shot mode and removes their watches. */
    private void collectOneShot(WatchedPath<W> watched, WatchMode mode) {
        Watchers<W> modeWatchers = watched.watchers(mode);
        if (modeWatchers == null) {
            return;
        }
        events.add(modeWatchers);
        bytes -= watched.watcherSetBytes(mode);
        watched.clear(mode);
        for (int slot = 0; slot < modeWatchers.slotCount(); slot++) {
            WatcherEntry<W> entry = modeWatchers.at(slot);
            if (entry != null) {
                afterRemoval(watched, entry, mode);
            }
        }
        dropIfEmpty(watched);
    }

    /**
     * Returns the number of watches as ZooKeeper's {@code mntr} reports it. Each pair of path and watcher counts once for data
     * watches and once for child watches, so a non-recursive persistent watch counts twice.
     */
    public long watchCount() {
        return watchCount;
    }

    /** Returns the number of a watcher's watches. Unlike in {@link #watchCount()}, each watch counts once. */
    public int watchCount(W watcher) {
        WatcherEntry<W> entry = watchers.get(watcher);
        return entry == null ? 0 : entry.watchCount;
    }

    /** Estimates the memory of one watcher's watches from their number, and the number and total length of their paths. */
    public static long estimateBytes(int watches, int paths, int pathChars) {
        return WatchBytes.of(watches, paths, pathChars);
    }

    /** Returns the estimated memory of all watches. A path counts once, however many watchers it has. */
    public long bytes() {
        return bytes;
    }

    /** Returns the estimated memory of a watcher's watches. Its paths count in full, even if others watch them too. */
    public long bytes(W watcher) {
        WatcherEntry<W> entry = watchers.get(watcher);
        return entry == null ? 0 : entry.bytes;
    }

    /**
     * The memory that a watch would add. Both values are 0 if the watch exists.
     *
     * @param watcherBytes the increase of {@link WatchTable#bytes(Object)}
     * @param tableBytes the increase of {@link WatchTable#bytes()}
     */
    public record Cost(long watcherBytes, long tableBytes) {}

    /**
     * Returns the memory that adding a watch would take.
     *
     * @param type the type of the watch; not ANY
     */
    public Cost cost(String path, W watcher, WatcherType type) {
        WatchedPath<W> watched = paths.find(path);
        if (watched == null) {
            long totalBytes = WatchBytes.WATCH + WatchBytes.of(path);
            return new Cost(totalBytes, totalBytes);
        }
        WatcherEntry<W> entry = watchers.get(watcher);
        WatchMode mode = WatchMode.of(type);
        if (entry != null && watched.has(mode, entry)) {
            return new Cost(0, 0);
        }
        long pathBytes = entry != null && watched.hasAny(entry) ? 0 : watched.bytes;
        long newSetBytes = watched.hasSingleWatcher(mode) ? WatchBytes.WATCHER_SET : 0;
        return new Cost(WatchBytes.WATCH + pathBytes, WatchBytes.WATCH + newSetBytes);
    }

    /**
     * Returns the number of watches on a path, in constant time. A watcher counts once for each watch mode that it has
     * on the path.
     */
    public int watchesAt(String path) {
        WatchedPath<W> watched = paths.find(path);
        int count = 0;
        for (WatchMode mode : WatchMode.values()) {
            Watchers<W> modeWatchers = watched == null ? null : watched.watchers(mode);
            count += modeWatchers == null ? 0 : modeWatchers.count();
        }
        return count;
    }

    /** Returns the number of watched paths. */
    public int pathCount() {
        return paths.all().size();
    }

    /** Returns the number of paths that a watcher watches. */
    public int pathCount(W watcher) {
        WatcherEntry<W> entry = watchers.get(watcher);
        return entry == null ? 0 : entry.paths.size();
    }

    /** Returns the number of watchers that have at least one watch. */
    public int watcherCount() {
        return watchers.size();
    }

    /** Returns the paths that a watcher watches, sorted. */
    public List<String> paths(W watcher) {
        WatcherEntry<W> entry = watchers.get(watcher);
        List<String> result = new ArrayList<>();
        if (entry != null) {
            for (int slot = 0; slot < entry.paths.slotCount(); slot++) {
                WatchedPath<W> watched = entry.paths.at(slot);
                if (watched != null) {
                    result.add(watched.path);
                }
            }
        }
        Collections.sort(result);
        return result;
    }

    /** Returns all watched paths, in no particular order. Takes time proportional to their number. */
    public List<String> paths() {
        List<String> result = new ArrayList<>(pathCount());
        for (int slot = 0; slot < paths.all().slotCount(); slot++) {
            WatchedPath<W> watched = paths.all().at(slot);
            if (watched != null) {
                result.add(watched.path);
            }
        }
        return result;
    }

    /** Returns the distinct watchers of a path, or an empty list if it is not watched. */
    public List<W> watchers(String path) {
        List<W> result = new ArrayList<>();
        WatchedPath<W> watched = paths.find(path);
        if (watched != null) {
            for (WatchMode mode : WatchMode.values()) {
                Watchers<W> modeWatchers = watched.watchers(mode);
                for (int slot = 0; modeWatchers != null && slot < modeWatchers.slotCount(); slot++) {
                    WatcherEntry<W> entry = modeWatchers.at(slot);
                    if (entry != null && watched.firstMode(entry) == mode) {
                        result.add(entry.watcher);
                    }
                }
            }
        }
        return result;
    }
}
