package io.zookit.client;

import static io.zookit.client.Client.await;

import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.Stat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Provides the requests of a {@link Client} as blocking calls. Each method throws a {@link ClientException} if its
 * request fails.
 *
 * <p>A call does not wait for the callback thread. It may therefore be made from a callback, or while holding a lock that
 * a callback needs, and it may return before the watchers of an earlier change have run.
 */
public final class BlockingClient {
    private static final int READ_RETRIES_MAX = 3;

    private final Client client;

    BlockingClient(Client client) {
        this.client = client;
    }

    /** See {@link Client#create(String, byte[], CreateMode)}. */
    public String create(String path, byte @Nullable [] data, CreateMode mode) {
        return await(client.create(path, data, mode));
    }

    /** Creates a znode and returns its path, including the sequence number if it is sequential. */
    public String create(String path, byte @Nullable [] data, CreateMode mode, List<Acl> acl, long ttlMillis) {
        return await(client.create(path, data, mode, acl, ttlMillis));
    }

    /** See {@link Client#createWithParents(String, byte[], CreateMode)}. */
    public String createWithParents(String path, byte @Nullable [] data, CreateMode mode) {
        return await(client.createWithParents(path, data, mode));
    }

    /** See {@link Client#createWithParents(String, byte[], CreateMode, List, long)}. */
    public String createWithParents(
            String path, byte @Nullable [] data, CreateMode mode, List<Acl> acl, long ttlMillis) {
        return await(client.createWithParents(path, data, mode, acl, ttlMillis));
    }

    /** See {@link Client#deleteRecursively}. */
    public int deleteRecursively(String path) {
        return await(client.deleteRecursively(path));
    }

    /** Deletes a znode without children. */
    public void delete(String path, int version) {
        await(client.delete(path, version));
    }

    /**
     * Returns the stat of a znode, or empty if it does not exist. The watcher is notified of the next change, including
     * the znode's creation.
     */
    public Optional<Stat> stat(String path, @Nullable Consumer<WatchEvent> watcher) {
        try {
            return Optional.of(read(() -> client.stat(path, watcher)));
        } catch (ClientException failure) {
            if (failure.code() == ErrorCode.NO_NODE) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    /** Returns the data and stat of a znode. */
    public Data get(String path) {
        return get(path, null);
    }

    /**
     * Returns the data and stat of a znode. The watcher is notified when the data is next set or the znode is deleted.
     */
    public Data get(String path, @Nullable Consumer<WatchEvent> watcher) {
        return read(() -> client.get(path, watcher));
    }

    /** Returns the names of a znode's children. */
    public List<String> children(String path) {
        return children(path, null).names();
    }

    /** Returns the children of a znode. The watcher is notified when a child is next created or deleted. */
    public Children children(String path, @Nullable Consumer<WatchEvent> watcher) {
        return read(() -> client.children(path, watcher));
    }

    /** See {@link Client#childPage}. */
    public ChildPage childPage(String path, String cursor) {
        return read(() -> client.childPage(path, cursor));
    }

    /** See {@link Client#childrenWithData}. */
    public ChildData childrenWithData(String path) {
        return read(() -> client.childrenWithData(path));
    }

    /** Sets the data of a znode and returns its new stat. */
    public Stat set(String path, byte @Nullable [] data, int version) {
        return await(client.set(path, data, version));
    }

    /** Returns the ACL of a znode. */
    public AccessList accessList(String path) {
        return read(() -> client.accessList(path));
    }

    /** Sets the ACL of a znode. The version is the expected ACL version. */
    public Stat setAccessList(String path, List<Acl> acl, int version) {
        return await(client.setAccessList(path, acl, version));
    }

    /** Waits until the connected server has applied everything that was committed before this call. */
    public void sync(String path) {
        read(() -> client.sync(path));
    }

    /** Returns the paths of this session's ephemeral znodes that start with a prefix. */
    public List<String> ephemerals(String prefix) {
        return read(() -> client.ephemerals(prefix));
    }

    /** Returns the number of descendants of a znode. */
    public int descendants(String path) {
        return read(() -> client.descendants(path));
    }

    /** Returns the identities that the server has authenticated for this client ({@code whoAmI}). */
    public List<Id> identities() {
        return read(() -> client.identities());
    }

    /** Adds a persistent watch, which remains until it is removed. */
    public void watch(String path, WatchMode mode, Consumer<WatchEvent> watcher) {
        read(() -> client.watch(path, mode, watcher));
    }

    /** Removes the watches of this client on a path. */
    public void removeWatches(String path, WatchType type) {
        read(() -> client.removeWatches(path, type, false));
    }

    /** Reads the data of several znodes atomically ({@code multiRead}). */
    public DataTogether getTogether(List<String> paths) {
        return read(() -> client.getTogether(paths));
    }

    /** See {@link Client#childrenTogether}. */
    public List<Optional<List<String>>> childrenTogether(List<String> paths) {
        return read(() -> client.childrenTogether(paths));
    }

    /** Applies several changes atomically, in one transaction. */
    public List<Change.Result> multi(List<Change> changes) {
        return await(client.multi(changes));
    }

    /** Adds credentials for this connection and all later ones ({@code addAuth}). */
    public void authenticate(String scheme, byte[] secret) {
        await(client.authenticate(scheme, secret));
    }

    /**
     * Sends a read and waits for its result. After a connection loss, the client fails a read instead of resending it
     * if a later write had been sent. This method retries such a read. The retry does not violate request order: the
     * caller was blocked, so that write came from another thread.
     */
    private static <T> T read(Supplier<CompletableFuture<T>> request) {
        for (int retries = READ_RETRIES_MAX; ; retries--) {
            try {
                return await(request.get());
            } catch (ClientException failure) {
                if (!failure.isOvertaken() || retries == 0) {
                    throw failure;
                }
            }
        }
    }
}
