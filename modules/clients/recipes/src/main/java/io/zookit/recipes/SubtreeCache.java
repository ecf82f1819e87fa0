package io.zookit.recipes;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.Data;
import io.zookit.model.ZnodePath;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An in-memory copy of a znode and its descendants, with their data. Thread-safe. Callers must not modify the data.
 *
 * <p>The cache follows each znode separately, so it may show part of a transaction, and it equals the subtree once changes pause. After a
 * reconnect it reads the whole subtree again. A stat is that of the znode's last read, so its fields about children may be outdated.
 *
 * <p>The cache omits the znodes that the client may not read, and their descendants. No event reports a change of an ACL, so the cache reflects
 * such a change only after the next reconnect at the latest.
 */
public final class SubtreeCache implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SubtreeCache.class);

    /**
     * A change of one znode.
     *
     * @param before the state that the listener has last received, or null if the znode is new
     * @param after null if the znode was deleted
     */
    public record Update(
            String path, @Nullable Data before, @Nullable Data after) {}

    private final Client client;
    private final Consumer<Update> listener;
    private final CachedZnodes znodes;
    private final SubtreeReader reader;
    private volatile boolean closed;
    /** Guarded by this. */
    private final PendingUpdates pending = new PendingUpdates();
    /** Guarded by this. */
    private boolean isDeliveryScheduled;

    private SubtreeCache(Client client, String path, Consumer<Update> listener, Consumer<ClientException> failed) {
        this.client = client;
        this.listener = listener;
        this.znodes = new CachedZnodes(path, this::enqueue);
        this.reader = new SubtreeReader(client, path, znodes, failure -> client.later(() -> call(failed, failure)));
    }

    /**
     * Loads a subtree, whose root need not exist, and follows it until the cache is closed. Waits until the subtree is loaded, however long the
     * servers are unreachable. The listeners run on the client's callback thread, and may be called before or after this method returns.
     *
     * @param listener receives an update for each loaded znode, and for each later change. Updates of one znode are merged while it lags.
     *     A child is always created after its parent and deleted before it. A znode that is replaced has a deletion and a creation
     * @param failed receives the failure that ends the updates, such as the end of the client or an unreadable root
     * @throws ClientException if that failure occurs during the load
     */
    public static SubtreeCache follow(
            Client client, String path, Consumer<Update> listener, Consumer<ClientException> failed) {
        String problem = ZnodePath.problem(path);
        if (problem != null) {
            throw new IllegalArgumentException("Path \"" + path + "\": " + problem);
        }
        SubtreeCache cache = new SubtreeCache(client, path, listener, failed);
        try {
            Requests.of(client).await(cache.reader.start());
            return cache;
        } catch (RuntimeException | Error failure) {
            cache.close();
            throw failure;
        }
    }

    /** Returns a cached znode, which may be newer than the listener's last update. */
    public Optional<Data> get(String path) {
        return Optional.ofNullable(znodes.find(path));
    }

    /** Returns the sorted names of a znode's cached children. */
    public List<String> children(String path) {
        return znodes.children(path).stream().map(ZnodePath::name).sorted().toList();
    }

    /** Returns a read-only view of all cached znodes by path, which reflects later changes. */
    public Map<String, Data> znodes() {
        return znodes.view();
    }

    /** Returns whether the client is connected, and the cache has been read again since the last disconnect and is following changes. */
    public boolean isLive() {
        return !closed && reader.isLive();
    }

    private void enqueue(Update update) {
        synchronized (this) {
            pending.add(update);
            if (isDeliveryScheduled) {
                return;
            }
            isDeliveryScheduled = true;
        }
        client.later(() -> takePending().forEach(each -> call(listener, each)));
    }

    private synchronized Collection<Update> takePending() {
        isDeliveryScheduled = false;
        return pending.take();
    }

    private <T> void call(Consumer<T> target, T argument) {
        try {
            if (!closed) {
                target.accept(argument);
            }
        } catch (RuntimeException | Error failure) {
            LOG.error("A cache listener threw an exception", failure);
        }
    }

    /** Stops following. A listener call that is already starting may still run. */
    @Override
    public void close() {
        closed = true;
        reader.close();
    }
}
