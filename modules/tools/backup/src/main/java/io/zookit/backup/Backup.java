package io.zookit.backup;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.SessionState;
import io.zookit.client.subtree.ClientZnodeSession;
import io.zookit.model.RestorePaths;
import io.zookit.model.ZnodePath;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** Takes backups of a running ensemble. */
public final class Backup {
    private static final int ATTEMPTS_MAX = 5;
    /** The maximum number of symbolic links to follow, which matches the operating system's limit. */
    private static final int LINKS_MAX = 40;

    private final ConnectionSettings connection;
    private final Clock clock;
    private final BackupProgress progress;

    /**
     * @param progress called on the client's callback thread
     */
    public Backup(ConnectionSettings connection, Clock clock, BackupProgress progress) {
        this.connection = connection;
        this.clock = clock;
        this.progress = progress;
    }

    /**
     * Writes a subtree, as of one zxid, to a file.
     *
     * @param top the root of the subtree
     * @param target the file; an existing backup is replaced once the new one is complete
     * @throws BackupException if the backup fails; the target is then unchanged
     */
    public BackupSummary take(String top, Path target) {
        String problem = ZnodePath.problem(top);
        if (problem != null) {
            throw new BackupException(top + ": " + problem);
        }
        try {
            if (Files.exists(target) && (!Files.isRegularFile(target) || !mayBeReplaced(target))) {
                throw new BackupException(target + " exists and is not a backup, so it was not replaced");
            }
            Path file = resolveLinks(target);
            for (int attempt = 1; ; attempt++) {
                try {
                    return attempt(top, file);
                } catch (ConnectionLostException lost) {
                    if (attempt == ATTEMPTS_MAX) {
                        throw new BackupException(
                                "The connection was lost " + attempt + " times during the backup", lost);
                    }
                    progress.beginsAgain("the connection was lost");
                }
            }
        } catch (UncheckedIOException e) {
            throw new BackupException(target + " cannot be written: " + e.getCause(), e);
        } catch (IOException e) {
            throw new BackupException(target + " cannot be written: " + e, e);
        }
    }

    /** Follows symbolic links, even dangling ones, so that a link to another disk is not replaced. */
    private static Path resolveLinks(Path target) throws IOException {
        Path file = target;
        for (int links = 0; links < LINKS_MAX && Files.isSymbolicLink(file); links++) {
            file = file.resolveSibling(Files.readSymbolicLink(file));
        }
        return file;
    }

    private static boolean mayBeReplaced(Path target) throws IOException {
        return Files.size(target) == 0 || BackupReader.isBackup(target);
    }

    /**
     * Makes one attempt to take the backup. The attempt fails if its connection is lost, because watch events are
     * missed while the client is disconnected.
     */
    private BackupSummary attempt(String top, Path target) throws IOException {
        CompletableFuture<BackupSummary> result = new CompletableFuture<>();
        ConnectionWatcher watcher = new ConnectionWatcher(result);
        try (ZnodeSpool spool = new ZnodeSpool(target);
                Client client = connection.withoutChroot().open(watcher::changed)) {
            AncestorAcls ancestors = readAncestors(client, top);
            ClientSource source = new ClientSource(client, connection, result);
            Set<String> excluded = connection.isWholeTree() ? Set.of(ZnodePath.CONFIG, RestorePaths.ROOT) : Set.of();
            BackupCapture capture = new BackupCapture(
                    source,
                    top,
                    excluded,
                    spool,
                    zxid -> new BackupWriter(
                            target, new Header(zxid, clock.millis(), connection.servers(), top, ancestors)),
                    progress,
                    result::complete);
            client.later(() -> source.watch(top, capture::event, capture::begin));
            try {
                return await(result);
            } finally {
                await(stopCapture(client, source, capture));
            }
        }
    }

    private AncestorAcls readAncestors(Client client, String top) {
        try {
            return AncestorAcls.read(new ClientZnodeSession(client), connection.toServer(top));
        } catch (ClientException failure) {
            if (failure.mayHaveHappened()) {
                throw new ConnectionLostException();
            }
            throw RestoreTarget.failure(connection, failure, "No backup was written.");
        }
    }

    /** Ignores any further responses and removes the unfinished file. */
    private static CompletableFuture<Boolean> stopCapture(Client client, ClientSource source, BackupCapture capture) {
        CompletableFuture<Boolean> stopped = new CompletableFuture<>();
        client.later(() -> {
            source.stop();
            try {
                capture.abandon();
                stopped.complete(true);
            } catch (IOException e) {
                stopped.completeExceptionally(new UncheckedIOException(e));
            }
        });
        return stopped;
    }

    private static <T> T await(CompletableFuture<T> result) {
        try {
            return result.get();
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof RuntimeException known) {
                throw known;
            }
            if (failure.getCause() instanceof OutOfMemoryError tooLarge) {
                throw new BackupException(
                        "Too little memory for this backup. Raise -Xmx in CLIENT_JVMFLAGS.", tooLarge);
            }
            throw new IllegalStateException(failure.getCause());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new BackupException("interrupted", interrupted);
        }
    }

    /** Fails the attempt when the connection is lost. If the authentication or the I/O thread fails, the requests report the cause. */
    private static final class ConnectionWatcher {
        private final CompletableFuture<BackupSummary> result;
        private boolean wasConnected;

        ConnectionWatcher(CompletableFuture<BackupSummary> result) {
            this.result = result;
        }

        void changed(SessionState state) {
            if (state == SessionState.CONNECTED) {
                wasConnected = true;
            } else if (wasConnected && state != SessionState.AUTH_FAILED && state != SessionState.CLOSED) {
                result.completeExceptionally(new ConnectionLostException());
            }
        }
    }

    /** The backup must start over. */
    static final class ConnectionLostException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }
}
