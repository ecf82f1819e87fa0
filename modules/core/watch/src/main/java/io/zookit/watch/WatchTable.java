package io.zookit.watch;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.BiConsumer;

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
        WatcherEntry<W> known = watchers.computeIfAbsent(watcher, w -> new WatcherEntry<>(w, nextSerial++));
        if (watched.has(mode, known)) {
            return false;
        }
        count(known, watched.tablesOnlyBy(mode, known));
        bytes += WatchBytes.WATCH + (watched.isEmpty() ? watched.bytes : 0);
        bytes -= watched.setBytes(mode);
        watched.add(mode, known);
        bytes += watched.setBytes(mode);
        boolean firstOnPath = known.paths.add(watched);
        known.bytes += WatchBytes.WATCH + (firstOnPath ? watched.bytes : 0);
        if (mode == WatchMode.RECURSIVE) {
            recursiveCount++;
        }
        return true;
    }

    /** Returns whether a watcher has a watch of the given type at exactly this path. */
    public boolean contains(String path, W watcher, WatcherType type) {
        WatchedPath<W> watched = paths.find(path);
        WatcherEntry<W> known = watchers.get(watcher);
        if (watched == null || known == null) {
            return false;
        }
        return type == WatcherType.ANY ? watched.hasAny(known) : watched.has(WatchMode.of(type), known);
    }

    /** Removes a watcher's watches of the given type at exactly this path. Returns false if there were none. */
    public boolean remove(String path, W watcher, WatcherType type) {
        WatchedPath<W> watched = paths.find(path);
        WatcherEntry<W> known = watchers.get(watcher);
        if (watched == null || known == null) {
            return false;
        }
        return type == WatcherType.ANY ? removeAllModes(watched, known) : remove(watched, known, WatchMode.of(type));
    }

    private boolean removeAllModes(WatchedPath<W> watched, WatcherEntry<W> known) {
        boolean removed = false;
        for (WatchMode mode : WatchMode.values()) {
            removed |= remove(watched, known, mode);
        }
        return removed;
    }

    private boolean remove(WatchedPath<W> watched, WatcherEntry<W> known, WatchMode mode) {
        if (!removeFromPath(watched, known, mode)) {
            return false;
        }
        if (mode == WatchMode.RECURSIVE) {
            recursiveCount--;
        }
        removed(watched, known, mode);
        dropIfEmpty(watched);
        return true;
    }

    private boolean removeFromPath(WatchedPath<W> watched, WatcherEntry<W> known, WatchMode mode) {
        bytes -= watched.setBytes(mode);
        boolean removed = watched.remove(mode, known);
        bytes += watched.setBytes(mode);
        return removed;
    }

    /** Updates the counts and the watcher's entry after one of the watcher's watch modes was removed from a path. */
    private void removed(WatchedPath<W> watched, WatcherEntry<W> known, WatchMode mode) {
        count(known, -watched.tablesOnlyBy(mode, known));
        bytes -= WatchBytes.WATCH;
        known.bytes -= WatchBytes.WATCH;
        if (!watched.hasAny(known)) {
            known.bytes -= watched.bytes;
            known.paths.remove(watched);
            if (known.paths.size() == 0) {
                watchers.remove(known.watcher);
            }
        }
    }

    private void dropIfEmpty(WatchedPath<W> watched) {
        if (watched.isEmpty()) {
            paths.remove(watched);
            bytes -= watched.bytes;
        }
    }

    private void count(WatcherEntry<W> known, int change) {
        known.watchCount += change;
        watchCount += change;
    }

    /**
     * Removes all watches of a watcher, as when its connection closes. Takes time proportional to the number of those
     * watches.
     */
    public void removeAll(W watcher) {
        WatcherEntry<W> known = watchers.remove(watcher);
        if (known == null) {
            return;
        }
        for (int slot = 0; slot < known.paths.slotCount(); slot++) {
            WatchedPath<W> watched = known.paths.at(slot);
            if (watched != null) {
                for (WatchMode mode : WatchMode.values()) {
                    if (removeFromPath(watched, known, mode)) {
                        bytes -= WatchBytes.WATCH;
                        recursiveCount -= mode == WatchMode.RECURSIVE ? 1 : 0;
                    }
                }
                dropIfEmpty(watched);
            }
        }
        watchCount -= known.watchCount;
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
            collectOnce(watched, WatchMode.DATA);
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
            collectOnce(watched, WatchMode.CHILD);
        }
    }

    /** Queues the watchers of a one-shot mode and removes their watches. */
    private void collectOnce(WatchedPath<W> watched, WatchMode mode) {
        Watchers<W> all = watched.watchers(mode);
        if (all == null) {
            return;
        }
        events.add(all);
        bytes -= watched.setBytes(mode);
        watched.clear(mode);
        for (int slot = 0; slot < all.slotCount(); slot++) {
            WatcherEntry<W> known = all.at(slot);
            if (known != null) {
                removed(watched, known, mode);
            }
        }
        dropIfEmpty(watched);
    }

    /**
     * Returns the number of watches as {@code mntr} reports it. Each pair of path and watcher counts once for data
     * watches and once for child watches, so a non-recursive persistent watch counts twice.
     */
    public long watchCount() {
        return watchCount;
    }

    /** Returns the number of a watcher's watches, counted as in {@link #watchCount()}. */
    public int watchCount(W watcher) {
        WatcherEntry<W> known = watchers.get(watcher);
        return known == null ? 0 : known.watchCount;
    }

    /**
     * Returns the amount by which adding a watch would increase the watcher's count.
     *
     * @param type the type of the watch; not ANY
     */
    public int watchesMore(String path, W watcher, WatcherType type) {
        WatchMode mode = WatchMode.of(type);
        WatchedPath<W> watched = paths.find(path);
        WatcherEntry<W> known = watchers.get(watcher);
        return watched == null || known == null ? mode.tables() : watched.tablesOnlyBy(mode, known);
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
        WatcherEntry<W> known = watchers.get(watcher);
        return known == null ? 0 : known.bytes;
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
            long whole = WatchBytes.WATCH + WatchBytes.of(path);
            return new Cost(whole, whole);
        }
        WatcherEntry<W> known = watchers.get(watcher);
        WatchMode mode = WatchMode.of(type);
        if (known != null && watched.has(mode, known)) {
            return new Cost(0, 0);
        }
        long pathBytes = known != null && watched.hasAny(known) ? 0 : watched.bytes;
        long setBytes = watched.watchers(mode) instanceof WatcherEntry ? WatchBytes.WATCHER_SET : 0;
        return new Cost(WatchBytes.WATCH + pathBytes, WatchBytes.WATCH + setBytes);
    }

    /**
     * Returns the number of watches on a path, in constant time. A watcher counts once for each watch mode that it has
     * on the path.
     */
    public int watchesAt(String path) {
        WatchedPath<W> watched = paths.find(path);
        int count = 0;
        for (WatchMode mode : WatchMode.values()) {
            Watchers<W> all = watched == null ? null : watched.watchers(mode);
            count += all == null ? 0 : all.count();
        }
        return count;
    }

    /** Returns the number of watched paths. */
    public int pathCount() {
        return paths.all().size();
    }

    /** Returns the number of watchers that have at least one watch. */
    public int watcherCount() {
        return watchers.size();
    }

    /** Returns the paths that a watcher watches, sorted. */
    public List<String> paths(W watcher) {
        WatcherEntry<W> known = watchers.get(watcher);
        List<String> result = new ArrayList<>();
        if (known != null) {
            for (int slot = 0; slot < known.paths.slotCount(); slot++) {
                WatchedPath<W> watched = known.paths.at(slot);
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
            forEach(watched, (unused, watcher) -> result.add(watcher));
        }
        return result;
    }

    /**
     * Visits each pair of path and watcher once, grouped by path, with the paths in no particular order. Intended for
     * reports; takes time proportional to the size of the table.
     */
    public void forEach(BiConsumer<String, W> consumer) {
        for (int slot = 0; slot < paths.all().slotCount(); slot++) {
            WatchedPath<W> watched = paths.all().at(slot);
            if (watched != null) {
                forEach(watched, consumer);
            }
        }
    }

    private void forEach(WatchedPath<W> watched, BiConsumer<String, W> consumer) {
        for (WatchMode mode : WatchMode.values()) {
            Watchers<W> all = watched.watchers(mode);
            for (int slot = 0; all != null && slot < all.slotCount(); slot++) {
                WatcherEntry<W> known = all.at(slot);
                if (known != null && watched.firstMode(known) == mode) {
                    consumer.accept(watched.path, known.watcher);
                }
            }
        }
    }
}
