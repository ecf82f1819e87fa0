package io.zookit.watch;

import io.zookit.model.Check;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An ordered queue of the watchers to notify about one tree change. All watchers are queued, and their one-shot watches
 * removed, before the first watcher is notified. A notification callback therefore never sees a partly updated watch
 * table.
 */
final class EventQueue<W> {
    private static final int KEPT_MAX = 1024;

    private List<WatcherEntry<W>> queue = new ArrayList<>();
    /** The number of leading entries that get the event for the znode itself; the rest get the event for its parent. */
    private int nodeEvents;
    /** The sequence number of the current event, for {@link WatcherEntry#lastEvent}. */
    private long event;

    private boolean busy;

    /** Starts a change. Watchers added from now on receive the event for the znode itself. */
    void begin() {
        Check.state(!busy, "a watch consumer may not fire watches");
        busy = true;
        event++;
    }

    /**
     * Switches to the parent's event. Watchers added from now on receive the event for the parent, even if they also
     * receive the one for the znode.
     */
    void turnToParent() {
        nodeEvents = queue.size();
        event++;
    }

    /** Adds the watchers that are not yet queued for the current event. */
    void add(@Nullable Watchers<W> watchers) {
        if (watchers == null) {
            return;
        }
        for (int slot = 0; slot < watchers.slotCount(); slot++) {
            WatcherEntry<W> known = watchers.at(slot);
            if (known != null && known.lastEvent != event) {
                known.lastEvent = event;
                queue.add(known);
            }
        }
    }

    /** Notifies all queued watchers and ends the change. */
    void dispatch(WatchEventType type, String path, String parentPath, WatchConsumer<W> consumer) {
        try {
            for (int i = 0; i < queue.size(); i++) {
                W watcher = queue.get(i).watcher;
                if (i < nodeEvents) {
                    consumer.fired(watcher, type, path, false);
                } else {
                    consumer.fired(watcher, WatchEventType.NODE_CHILDREN_CHANGED, parentPath, true);
                }
            }
        } finally {
            busy = false;
            // Release the memory after a change with unusually many watchers.
            if (queue.size() > KEPT_MAX) {
                queue = new ArrayList<>();
            } else {
                queue.clear();
            }
        }
    }
}
