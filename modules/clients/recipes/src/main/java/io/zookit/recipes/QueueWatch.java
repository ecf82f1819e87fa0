package io.zookit.recipes;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.SessionState;
import io.zookit.client.WatchEvent;
import io.zookit.client.WatchMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.ZnodePath;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A recursive watch on a queue, for one waiting consumer. Its events show which items have become free and are still free, so the consumer sends
 * no request for an item that another one claims first. Only {@link #accept} may be called by other threads.
 */
final class QueueWatch implements Consumer<WatchEvent>, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(QueueWatch.class);

    /** Whether the servers of a client support the watch; null until that is known. */
    private static final class Support {
        volatile @Nullable Boolean available;
    }

    private final Client client;
    private final String path;
    private final ChangeSignal signal;
    private final Set<String> freeItems = ConcurrentHashMap.newKeySet();
    private final Consumer<SessionState> listener;
    private volatile boolean active;
    private boolean requested;

    QueueWatch(Client client, String path, ChangeSignal signal) {
        this.client = client;
        this.path = path;
        this.signal = signal;
        this.listener = state -> lose();
    }

    /** Sets the watch, and returns false if the servers refuse it. It does not report items that are already free. */
    boolean start(Requests requests) {
        Support support = client.attachment(Support.class, Support::new);
        if (Boolean.FALSE.equals(support.available)) {
            return false;
        }
        if (!requested) {
            requested = true;
            client.addStateListener(listener);
        }
        try {
            if (support.available == null) {
                requests.retry(() -> Requests.checkRecursiveWatches(client, path));
            }
            active = true;
            requests.retry(() -> client.watch(path, WatchMode.PERSISTENT_RECURSIVE, this));
            support.available = true;
            return true;
        } catch (ClientException failure) {
            // The one-time watches meet any failure that is not specific to this request.
            LOG.info(
                    "Cannot set a recursive watch on {}: {}. Searching the queue after each change",
                    path,
                    failure.getMessage());
            if (support.available == null
                    && failure.code() != ErrorCode.QUOTA_EXCEEDED
                    && !Backoff.isTransient(failure)
                    && !Thread.currentThread().isInterrupted()) {
                support.available = false;
            }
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
