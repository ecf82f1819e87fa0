package io.zookit.watch;

import org.jspecify.annotations.Nullable;

/** A watched path with one set of watchers per mode. */
final class WatchedPath<W> extends Hashed {
    final String path;
    /** The memory of this entry, without its watches. */
    final int bytes;

    private @Nullable Watchers<W> data;
    private @Nullable Watchers<W> child;
    private @Nullable Watchers<W> persistent;
    private @Nullable Watchers<W> recursive;

    WatchedPath(String path, int hash) {
        super(hash);
        this.path = path;
        this.bytes = (int) Math.min(Integer.MAX_VALUE, WatchBytes.of(path));
    }

    @Nullable
    Watchers<W> watchers(WatchMode mode) {
        return switch (mode) {
            case DATA -> data;
            case CHILD -> child;
            case PERSISTENT -> persistent;
            case RECURSIVE -> recursive;
        };
    }

    private void replace(WatchMode mode, @Nullable Watchers<W> watchers) {
        switch (mode) {
            case DATA -> data = watchers;
            case CHILD -> child = watchers;
            case PERSISTENT -> persistent = watchers;
            case RECURSIVE -> recursive = watchers;
        }
    }

    boolean has(WatchMode mode, WatcherEntry<W> watcher) {
        Watchers<W> watchers = watchers(mode);
        return watchers != null && watchers.contains(watcher);
    }

    /** Adds a watcher, which must not have this mode yet. */
    void add(WatchMode mode, WatcherEntry<W> watcher) {
        Watchers<W> watchers = watchers(mode);
        replace(mode, watchers == null ? watcher : watchers.with(watcher));
    }

    /** Removes a mode from a watcher. Returns false if the watcher did not have it. */
    boolean remove(WatchMode mode, WatcherEntry<W> watcher) {
        Watchers<W> watchers = watchers(mode);
        if (watchers == null || !watchers.contains(watcher)) {
            return false;
        }
        replace(mode, watchers.without(watcher));
        return true;
    }

    /** Removes all watchers of a mode. */
    void clear(WatchMode mode) {
        replace(mode, null);
    }

    /** Returns whether exactly one watcher has a mode. It is then stored directly, and a second one allocates a set. */
    boolean hasSingleWatcher(WatchMode mode) {
        return watchers(mode) instanceof WatcherEntry;
    }

    /** Returns the memory of the set for a mode. A single watcher needs none. */
    int watcherSetBytes(WatchMode mode) {
        return watchers(mode) instanceof MutableWatcherSet ? WatchBytes.WATCHER_SET : 0;
    }

    boolean isEmpty() {
        return data == null && child == null && persistent == null && recursive == null;
    }

    /** Returns whether the watcher has any watch on this path. */
    boolean hasAny(WatcherEntry<W> watcher) {
        return firstMode(watcher) != null;
    }

    /** Returns the first mode that the watcher has on this path, or {@code null} if it has none. */
    @Nullable
    WatchMode firstMode(WatcherEntry<W> watcher) {
        for (WatchMode mode : WatchMode.values()) {
            if (has(mode, watcher)) {
                return mode;
            }
        }
        return null;
    }

    private boolean inDataTable(WatcherEntry<W> watcher) {
        return has(WatchMode.DATA, watcher) || has(WatchMode.PERSISTENT, watcher) || has(WatchMode.RECURSIVE, watcher);
    }

    private boolean inChildTable(WatcherEntry<W> watcher) {
        return has(WatchMode.CHILD, watcher) || has(WatchMode.PERSISTENT, watcher);
    }

    /**
     * Returns how much adding {@code mode} would raise {@link WatchTable#watchCount()}. This is the number of Apache
     * ZooKeeper's watch tables (data and child) that would hold the new watch and hold none of the watcher's current
     * watches on this path.
     */
    int watchCountIncrease(WatchMode mode, WatcherEntry<W> watcher) {
        int tables = 0;
        if (mode.inDataTable && !inDataTable(watcher)) {
            tables++;
        }
        if (mode.inChildTable && !inChildTable(watcher)) {
            tables++;
        }
        return tables;
    }
}
