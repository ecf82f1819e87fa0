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
 * The requests of a {@link Client} as blocking calls. Each method throws a {@link ClientException} if its request fails, and an
 * {@link IllegalStateException} if it is called on the callback thread, where it would deadlock.
 */
public final class BlockingClient {
    private static final int READ_RETRIES_MAX = 3;

    private final Client client;

    BlockingClient(Client client) {
        this.client = client;
    }

    /** Creates a znode for everyone; returns its path, which has a number at its end for a sequential one. */
    public String create(String path, byte @Nullable [] data, CreateMode mode) {
        return await(client.create(path, data, mode));
    }

    /** Creates a znode; returns its path, which has a number at its end for a sequential one. */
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

    /** The facts about a znode, if it is there. The watcher hears of its next change, also when it comes to be. */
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

    /** Data and facts. */
    public Data get(String path) {
        return get(path, null);
    }

    /** Data and facts. The watcher hears of the next change of either. */
    public Data get(String path, @Nullable Consumer<WatchEvent> watcher) {
        return read(() -> client.get(path, watcher));
    }

    /** The names of the children. */
    public List<String> children(String path) {
        return children(path, null).names();
    }

    /** The children. The watcher hears when one comes or goes. */
    public Children children(String path, @Nullable Consumer<WatchEvent> watcher) {
        return read(() -> client.children(path, watcher));
    }

    /** Replaces the data. */
    public Stat set(String path, byte @Nullable [] data, int version) {
        return await(client.set(path, data, version));
    }

    /** Who may do what. */
    public AccessList accessList(String path) {
        return read(() -> client.accessList(path));
    }

    /** Replaces who may do what. The version is that of the ACL. */
    public Stat setAccessList(String path, List<Acl> acl, int version) {
        return await(client.setAccessList(path, acl, version));
    }

    /** Returns once the connected server knows everything that was committed before. */
    public void sync(String path) {
        read(() -> client.sync(path));
    }

    /** The ephemeral znodes of this session whose paths begin with a text. */
    public List<String> ephemerals(String prefix) {
        return read(() -> client.ephemerals(prefix));
    }

    /** How many znodes stand below a path. */
    public int descendants(String path) {
        return read(() -> client.descendants(path));
    }

    /** Who this client is to the server. */
    public List<Id> identities() {
        return read(() -> client.identities());
    }

    /** Sets a watch that stays until it is removed. */
    public void watch(String path, WatchMode mode, Consumer<WatchEvent> watcher) {
        read(() -> client.watch(path, mode, watcher));
    }

    /** Removes the watches of this client on a path. */
    public void removeWatches(String path, WatchType type) {
        read(() -> client.removeWatches(path, type, false));
    }

    /** Reads the data of several znodes, all as they were at one moment. */
    public DataTogether getTogether(List<String> paths) {
        return read(() -> client.getTogether(paths));
    }

    /** Makes several changes in one transaction: all of them or none. */
    public List<Change.Result> multi(List<Change> changes) {
        return await(client.multi(changes));
    }

    /** Adds an identity to this client, on this connection and all later ones. */
    public void authenticate(String scheme, byte[] secret) {
        await(client.authenticate(scheme, secret));
    }

    /** A write sent after a blocking read comes from another thread and is not ordered after it, so the read can be resent. */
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
