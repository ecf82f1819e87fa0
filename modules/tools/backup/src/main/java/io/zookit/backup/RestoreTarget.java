package io.zookit.backup;

import io.zookit.client.Change;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.RestorePaths;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The ensemble that a restore writes to. Paths are relative to the connection's chroot unless stated otherwise. */
final class RestoreTarget implements AutoCloseable {
    private final Connection connection;
    private final Client client;
    /** A client without a chroot, so that it can reach {@link RestorePaths}. */
    private final Client rootClient;

    private @Nullable Boolean extensions;
    private @Nullable Boolean ttl;

    RestoreTarget(Connection connection) {
        this.connection = connection;
        this.client = connection.open(state -> {});
        this.rootClient =
                connection.isWholeTree() ? client : connection.withoutChroot().open(state -> {});
    }

    Client client() {
        return client;
    }

    /** Returns a path as the server sees it. */
    String absolute(String path) {
        return connection.toServer(path);
    }

    /** Sends a multi whose paths are absolute. */
    CompletableFuture<?> multiFromRoot(Change... changes) {
        return rootClient.multi(List.of(changes));
    }

    /**
     * Returns whether the connected server implements {@link RestorePaths}. In a mixed ensemble, the leader may lack
     * the extensions even if this returns true.
     */
    boolean hasExtensions() {
        if (extensions == null) {
            try {
                extensions = RestoreExtensionProbe.areSupported(
                        Client.await(rootClient.getTogether(RestoreExtensionProbe.probe())));
            } catch (ClientException failure) {
                if (failure.code() != ErrorCode.UNIMPLEMENTED) {
                    throw failure;
                }
                extensions = false;
            }
        }
        return extensions;
    }

    /**
     * Returns whether TTL znodes are enabled, by trying to create one at a path that already exists. The create always
     * fails, but servers check for TTL support first and return {@code UNIMPLEMENTED} if it is disabled.
     */
    boolean hasTtlZnodes() {
        if (ttl == null) {
            Change existing =
                    new Change.Create(ZnodePath.ZOOKEEPER, null, CreateMode.PERSISTENT_WITH_TTL, Acl.OPEN_UNSAFE, 1);
            ttl = outcome(multiFromRoot(existing)) != ErrorCode.UNIMPLEMENTED;
        }
        return ttl;
    }

    /**
     * Waits for a write that the server may reject, and returns its result.
     *
     * @throws ClientException if the outcome is unknown
     */
    static ErrorCode outcome(CompletableFuture<?> write) {
        try {
            Client.await(write);
            return ErrorCode.OK;
        } catch (ClientException failure) {
            return switch (failure.code()) {
                case NO_NODE,
                        NO_AUTH,
                        BAD_VERSION,
                        NODE_EXISTS,
                        QUOTA_EXCEEDED,
                        UNIMPLEMENTED,
                        NO_CHILDREN_FOR_EPHEMERALS -> failure.code();
                default -> throw failure;
            };
        }
    }

    /** Returns the last zxid that the server has applied, or {@link Long#MAX_VALUE} if it does not report one. */
    long currentZxid() {
        try {
            long zxid = Client.await(rootClient.getTogether(RestoreExtensionProbe.probe()))
                    .zxid();
            return zxid > 0 ? zxid : Long.MAX_VALUE;
        } catch (ClientException failure) {
            if (failure.code() == ErrorCode.UNIMPLEMENTED) {
                return Long.MAX_VALUE;
            }
            throw failure;
        }
    }

    /** Returns the stat of a znode, or {@code null} if it does not exist. */
    @Nullable
    Stat stat(String path) {
        return awaitStat(client.stat(path, null));
    }

    /** Returns the stats of several znodes, using pipelined requests. */
    List<@Nullable Stat> stats(List<String> paths) {
        List<CompletableFuture<Stat>> requests =
                paths.stream().map(path -> client.stat(path, null)).toList();
        List<@Nullable Stat> stats = new ArrayList<>();
        requests.forEach(request -> stats.add(awaitStat(request)));
        return stats;
    }

    private static @Nullable Stat awaitStat(CompletableFuture<Stat> request) {
        try {
            return Client.await(request);
        } catch (ClientException failure) {
            if (failure.code() == ErrorCode.NO_NODE) {
                return null;
            }
            throw failure;
        }
    }

    @Override
    public void close() {
        try (client) {
            if (!connection.isWholeTree()) {
                rootClient.close();
            }
        }
    }
}
