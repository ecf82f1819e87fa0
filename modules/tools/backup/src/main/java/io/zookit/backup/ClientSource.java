package io.zookit.backup;

import io.zookit.client.AccessList;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.DataTogether;
import io.zookit.client.WatchEvent;
import io.zookit.client.WatchMode;
import io.zookit.client.subtree.BoundedListing;
import io.zookit.model.ErrorCode;
import io.zookit.model.RestorePaths;
import io.zookit.model.Stat;
import io.zookit.subtree.SavedZnode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** A {@link BackupSource} backed by a client. Its methods must be called on the client's callback thread, so that responses are handled in order. */
final class ClientSource implements BackupSource {
    private final Client client;
    private final ConnectionSettings connection;
    private final CompletableFuture<?> result;
    /** Whether the server reports container and TTL types. */
    private boolean readsTypes;

    private boolean stopped;

    /**
     * @param client has no chroot, so that it can reach {@link RestorePaths}
     * @param connection provides the chroot
     * @param result completed exceptionally if a request fails; responses are ignored once it is complete
     */
    ClientSource(Client client, ConnectionSettings connection, CompletableFuture<?> result) {
        this.client = client;
        this.connection = connection;
        this.result = result;
    }

    /**
     * Sets a recursive watch. A sync comes first, so that the backup contains every write that was acknowledged before it started.
     *
     * @param ready runs when the watch is set
     */
    void watch(String top, Consumer<WatchEvent> watcher, Runnable ready) {
        String path = connection.toServer(top);
        request(top, client.sync(path), synced -> {});
        request(top, client.getTogether(RestoreExtensionProbe.probe()), probed -> {
            readsTypes = probed != null && RestoreExtensionProbe.areSupported(probed);
        });
        CompletableFuture<String> watch = client.watch(
                path,
                WatchMode.PERSISTENT_RECURSIVE,
                event -> guarded(() ->
                        watcher.accept(new WatchEvent(event.type(), connection.toClient(event.path()), event.zxid()))));
        request(top, watch, watched -> ready.run());
    }

    @Override
    public void accessList(String path, Callback<AccessList> response) {
        request(path, client.accessList(connection.toServer(path)), list -> {
            if (list != null && list.entries().stream().anyMatch(SavedZnode::isMasked)) {
                throw new BackupException(path + ": the server hides the password hashes in its ACL."
                        + " Use the credentials of the superuser (--auth) or of a user with ADMIN permission.");
            }
            response.take(list);
        });
    }

    @Override
    public void children(String path, int expected, String cursor, Callback<Listing> response) {
        request(
                path,
                BoundedListing.read(client, connection.toServer(path), expected, cursor)
                        .thenApply(part -> new Listing(
                                part.page().names(), part.stats(), part.page().cursor())),
                response);
    }

    @Override
    public void stat(String path, Callback<Stat> response) {
        request(path, client.stat(connection.toServer(path), null), response);
    }

    @Override
    public void multiRead(List<String> paths, Callback<DataTogether> response) {
        List<String> serverPaths = paths.stream()
                .map(connection::toServer)
                .map(path -> readsTypes ? RestorePaths.of(RestorePaths.RAW, path) : path)
                .toList();
        request(paths.size() + " znodes", client.getTogether(serverPaths), read -> {
            for (int i = 0; read != null && i < paths.size(); i++) {
                ErrorCode error = read.parts().get(i).error();
                if (error != ErrorCode.OK && error != ErrorCode.NO_NODE) {
                    throw toException(paths.get(i), error, error.toString());
                }
            }
            response.take(read);
        });
    }

    private <T> void request(String what, CompletableFuture<T> request, Callback<T> response) {
        // guarded() reports any failure, so the returned future is not needed.
        var _ = request.whenComplete((value, failure) -> guarded(() -> {
            if (failure != null) {
                checkAbsent(what, failure);
            }
            response.take(failure == null ? value : null);
        }));
    }

    /** Checks that a read has failed only because the znode is absent. NO_NODE is a valid result; any other failure ends the backup. */
    private static void checkAbsent(String what, Throwable failure) {
        Throwable cause = failure instanceof CompletionException wrapped ? wrapped.getCause() : failure;
        if (cause instanceof OutOfMemoryError tooLarge) {
            throw tooLarge;
        }
        if (!(cause instanceof ClientException known)) {
            throw new IllegalStateException(what + " could not be read", cause);
        }
        if (known.code() == ErrorCode.BAD_ARGUMENTS) {
            // The session has moved to a server that cannot continue a listing.
            throw new Backup.ConnectionLostException();
        }
        if (known.code() != ErrorCode.NO_NODE) {
            throw toException(what, known.code(), String.valueOf(known.getMessage()));
        }
    }

    private static BackupException toException(String what, ErrorCode code, String message) {
        return new BackupException(
                switch (code) {
                    case NO_AUTH ->
                        what
                                + ": permission denied by an ACL or an authorization policy. Use the credentials of the superuser (--auth) or of a user with READ permission.";
                    case AUTH_FAILED -> message;
                    case SESSION_CLOSED_REQUIRE_SASL_AUTH -> ConnectionSettings.REQUIRED;
                    case UNIMPLEMENTED, MARSHALLING_ERROR ->
                        what + ": the server rejected a request that backups need: " + code
                                + ". Backups require ZooKeeper 3.6 or later with the standard watch manager.";
                    default -> what + ": " + message;
                });
    }

    private void guarded(Runnable step) {
        if (stopped || result.isDone()) {
            return;
        }
        try {
            step.run();
        } catch (RuntimeException | OutOfMemoryError failure) {
            stopped = true;
            result.completeExceptionally(failure);
        }
    }

    /** Ignores all further responses and events. */
    void stop() {
        stopped = true;
    }
}
