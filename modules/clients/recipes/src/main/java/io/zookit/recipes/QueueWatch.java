package io.zookit.recipes;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.SessionState;
import io.zookit.client.WatchEvent;
import io.zookit.client.WatchMode;
import io.zookit.model.ZnodePath;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A recursive watch on a queue, for one waiting consumer. Its events show which items have become free and are still free, so the consumer sends
 * no request for an item that another one claims first. Only {@link #accept} may be called by other threads.
 */
final class QueueWatch implements Consumer<WatchEvent>, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(QueueWatch.class);

    private final Client client;
    private final String path;
    private final ChangeSignal signal;
    private final Set<String> freeItems = ConcurrentHashMap.newKeySet();
    private final Consumer<SessionState> listener;
    private final AtomicInteger claims = new AtomicInteger();
    private volatile boolean active;
    private boolean requested;

    QueueWatch(Client client, String path, ChangeSignal signal) {
        this.client = client;
        this.path = path;
        this.signal = signal;
        this.listener = state -> lose();
    }

    /** Sets the watch, and returns false if the server may not support it, or refuses it. It does not report items that are already free. */
    boolean start(Requests requests) {
        if (!client.supportsIndependentWatches()) {
            return false;
        }
        if (!requested) {
            requested = true;
            client.addStateListener(listener);
        }
        try {
            active = true;
            requests.retry(() -> client.watch(path, WatchMode.PERSISTENT_RECURSIVE, this));
            return true;
        } catch (ClientException failure) {
            // The one-time watches meet any failure that is not specific to this request.
            LOG.debug(
                    "Cannot set a recursive watch on {}: {}. Searching the queue after each change",
                    path,
                    failure.getMessage());
            active = false;
            return false;
        }
    }

    /** Returns whether every change since {@link #start} has been reported. A persistent watch misses those during a disconnect. */
    boolean isActive() {
        return active;
    }

    /** Returns whether an item may be free that was not at the last {@link #clear}. */
    boolean needsSearch() {
        return !active || !freeItems.isEmpty();
    }

    /** Returns how many items other consumers have claimed during the wait. */
    int claims() {
        return claims.get();
    }

    /** Call before each search. */
    void clear() {
        freeItems.clear();
    }

    private void lose() {
        active = false;
        signal.signal();
    }

    @Override
    public void accept(WatchEvent event) {
        String znode = event.path();
        switch (event.type()) {
            case CREATED, DELETED -> {
                boolean exists = event.type() == WatchEvent.Type.CREATED;
                if (ZnodePath.name(znode).equals(Claim.NAME)) {
                    claims.addAndGet(exists ? 1 : 0);
                    update(ZnodePath.parent(znode), !exists);
                } else if (ZnodePath.name(znode).startsWith(WorkQueue.ITEM)) {
                    update(znode, exists);
                }
            }
            case PERSISTENT_WATCH_REMOVED -> lose();
            default -> {}
        }
    }

    private void update(String item, boolean isFree) {
        // Another queue may be below this one.
        if (isFree && ZnodePath.child(path, ZnodePath.name(item)).equals(item)) {
            freeItems.add(item);
            signal.signal();
        } else {
            freeItems.remove(item);
        }
    }

    @Override
    public void close() {
        if (requested) {
            client.removeStateListener(listener);
            // The server's watches are removed with the last watcher of the path.
            client.unwatch(path, signal);
            client.unwatch(path, this);
        }
    }
}
