package io.zookit.watch;

/**
 * The kind of watch that a watcher has on a path. A watcher can have all modes at the same path, and each is added and
 * removed independently.
 *
 * <p>Apache ZooKeeper has separate tables for data watches and child watches. This module instead stores one set of
 * watchers for each path and mode, so that all one-shot watches on a path can be removed at once after they fire.
 */
enum WatchMode {
    /** A one-shot watch set by exists or getData. */
    DATA(true, false),
    /** A one-shot watch set by getChildren. */
    CHILD(false, true),
    /** A persistent watch set by addWatch. */
    PERSISTENT(true, true),
    /** A persistent watch that also covers descendants. It never receives children-changed events. */
    RECURSIVE(true, false);

    /** Whether the mode is notified of creation, deletion and data changes. */
    final boolean inDataTable;
    /** Whether the mode is notified of changes to the children and of deletion. */
    final boolean inChildTable;

    /** Returns the mode for a watcher type, which must not be ANY. */
    static WatchMode of(WatcherType type) {
        return switch (type) {
            case DATA -> DATA;
            case CHILDREN -> CHILD;
            case PERSISTENT -> PERSISTENT;
            case PERSISTENT_RECURSIVE -> RECURSIVE;
            case ANY -> throw new IllegalArgumentException("any watch may be of several modes");
        };
    }

    WatchMode(boolean inDataTable, boolean inChildTable) {
        this.inDataTable = inDataTable;
        this.inChildTable = inChildTable;
    }
}
