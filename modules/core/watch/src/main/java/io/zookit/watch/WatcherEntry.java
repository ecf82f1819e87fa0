package io.zookit.watch;

import org.jspecify.annotations.Nullable;

/** The table's entry for a watcher, with the paths it watches. It exists while the watcher has at least one watch. */
final class WatcherEntry<W> extends Hashed implements Watchers<W> {
    final W watcher;
    final OpenHashSet<WatchedPath<W>> paths = new OpenHashSet<>();
    /** The number of its watches: one for each path and mode. */
    int watchCount;
    /** The memory of its watches, counted as in {@link WatchTable#bytes(Object)}. */
    long bytes;
    /** The last event queued for this watcher, so that it gets an event once even if several of its watches match. */
    long lastEvent;

    /**
     * Creates an entry without watches.
     *
     * @param serial its sequence number in the table, used as the hash to make the order of events deterministic
     */
    WatcherEntry(W watcher, int serial) {
        super(serial);
        this.watcher = watcher;
    }

    @Override
    public boolean contains(WatcherEntry<W> other) {
        return this == other;
    }

    @Override
    public Watchers<W> with(WatcherEntry<W> other) {
        return new MutableWatcherSet<>(this, other);
    }

    @Override
    public @Nullable Watchers<W> without(WatcherEntry<W> other) {
        return null;
    }

    @Override
    public int count() {
        return 1;
    }

    @Override
    public int slotCount() {
        return 1;
    }

    @Override
    public WatcherEntry<W> at(int slot) {
        return this;
    }
}
