package io.zookit.watch;

import org.jspecify.annotations.Nullable;

/** A mutable set of watchers, used once a path has more than one watcher in the same mode. */
final class MutableWatcherSet<W> implements Watchers<W> {
    private final OpenHashSet<WatcherEntry<W>> set = new OpenHashSet<>();

    MutableWatcherSet(WatcherEntry<W> first, WatcherEntry<W> second) {
        set.add(first);
        set.add(second);
    }

    @Override
    public boolean contains(WatcherEntry<W> watcher) {
        return set.contains(watcher);
    }

    @Override
    public Watchers<W> with(WatcherEntry<W> watcher) {
        set.add(watcher);
        return this;
    }

    @Override
    public @Nullable Watchers<W> without(WatcherEntry<W> watcher) {
        set.remove(watcher);
        for (int slot = 0; set.size() == 1; slot++) {
            if (set.at(slot) != null) {
                return set.at(slot);
            }
        }
        return this;
    }

    @Override
    public int count() {
        return set.size();
    }

    @Override
    public int slotCount() {
        return set.slotCount();
    }

    @Override
    public @Nullable WatcherEntry<W> at(int slot) {
        return set.at(slot);
    }
}
