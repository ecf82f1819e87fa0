package io.zookit.recipes;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.Data;
import io.zookit.client.SessionState;
import io.zookit.client.WatchEvent;
import io.zookit.client.WatchMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.ZnodePath;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps {@link CachedZnodes} equal to a subtree. Each connection starts with a <em>scan</em>, which reads the whole subtree, because a recursive
 * watch misses the changes during a disconnect, and a replay omits znodes whose ACL hides them. Afterwards, each event causes a read of its
 * znode. Responses and events arrive in the server's order, so each is applied as it comes.
 *
 * <p>Without a {@link RecursiveWatch}, each read sets a one-time watch, and a znode's children are listed again when they change.
 *
 * <p>Runs on the I/O thread, except for {@link #start}, {@link #isLive} and {@link #close}.
 */
final class SubtreeReader {
    private static final Logger LOG = LoggerFactory.getLogger(SubtreeReader.class);
    private static final int IN_FLIGHT_MAX = 256;

    private enum Step {
        /** Sets the recursive watch on the root. */
        WATCH,
        /** Sets a one-time watch on the missing root. */
        AWAIT_ROOT,
        READ,
        LIST
    }

    /** @param isScan whether the request belongs to a scan, which descends into cached znodes too */
    private record Request(Step step, String path, boolean isScan) {}

    private final Client client;
    private final String root;
    private final CachedZnodes znodes;
    private final Consumer<ClientException> failed;
    private final Backoff backoff;
    private final Consumer<WatchEvent> watcher = this::changed;
    private final Consumer<SessionState> sessionListener;
    private final CompletableFuture<Boolean> loaded = new CompletableFuture<>();
    /** The unsent requests, at most one of each kind for a path. */
    private final SequencedSet<Request> queue = new LinkedHashSet<>();

    private int inFlight;
    /** The number of scan requests that are queued or in flight. */
    private int scanRequests;

    private boolean isRecursive = true;
    /** Whether a request has failed, and the backoff has not ended. */
    private boolean isPaused;

    private boolean isStopped;
    private volatile boolean isLive;

    SubtreeReader(Client client, String root, CachedZnodes znodes, Consumer<ClientException> failed) {
        this.client = client.direct();
        this.root = root;
        this.znodes = znodes;
        this.failed = failed;
        this.backoff = new Backoff(client);
        this.sessionListener = _ -> scan();
    }

    /** Returns the future of the first complete scan. Its failure is not passed to the listener. */
    CompletableFuture<Boolean> start() {
        client.addStateListener(sessionListener);
        client.later(this::scan);
        return loaded;
    }

    boolean isLive() {
        return isLive;
    }

    private void scan() {
        isLive = false;
        isPaused = false;
        enqueue(isRecursive ? Step.WATCH : Step.READ, root, true);
        sendQueued();
    }

    private void changed(WatchEvent event) {
        String path = event.path();
        switch (event.type()) {
            case CREATED, DATA_CHANGED -> {
                // A missing ancestor has not been read yet, or was unreadable then.
                while (!znodes.accepts(path)) {
                    path = ZnodePath.parent(path);
                }
                enqueue(Step.READ, path, false);
            }
            case CHILDREN_CHANGED -> enqueue(Step.LIST, path, false);
            case DELETED -> {
                queue.remove(new Request(Step.READ, path, false));
                removed(path, false);
            }
            default -> scan();
        }
        sendQueued();
    }

    private void enqueue(Step step, String path, boolean isScan) {
        scanRequests += queue.add(new Request(step, path, isScan)) && isScan ? 1 : 0;
    }

    private void sendQueued() {
        while (!isStopped
                && !isPaused
                && !queue.isEmpty()
                && inFlight < IN_FLIGHT_MAX
                && client.state() != SessionState.CONNECTING) {
            send(queue.removeFirst());
        }
        if (!isLive && !isStopped && scanRequests == 0) {
            isLive = true;
            loaded.complete(true);
        }
    }

    private void send(Request request) {
        boolean isScan = request.isScan();
        String path = request.path();
        Consumer<WatchEvent> oneTime = isRecursive ? null : watcher;
        inFlight++;
        CompletableFuture<Void> applied = switch (request.step()) {
            case WATCH ->
                RecursiveWatch.trySet(client, root, () -> client.watch(root, WatchMode.PERSISTENT_RECURSIVE, watcher))
                        .thenAccept(this::watchTried);
            case AWAIT_ROOT -> client.stat(root, watcher).thenRun(() -> enqueue(Step.READ, root, isScan));
            case READ -> client.get(path, oneTime).thenAccept(data -> read(path, data, isScan));
            case LIST -> client.children(path, oneTime).thenAccept(found -> listed(path, found.names(), isScan));
        };
        var _ = applied.whenComplete((_, failure) -> {
            inFlight--;
            scanRequests -= isScan ? 1 : 0;
            if (isStopped) {
                removeWatchesIfIdle();
            } else if (failure == null) {
                backoff.reset();
            } else {
                requestFailed(request, failure);
            }
            sendQueued();
        });
    }

    private void watchTried(boolean isSet) {
        isRecursive &= isSet;
        if (!isRecursive) {
            // An earlier server may have accepted the watch.
            client.unwatch(root, watcher);
        }
        enqueue(Step.READ, root, true);
    }

    private void read(String path, Data data, boolean isScan) {
        if (!znodes.accepts(path)) {
            return;
        }
        boolean isNew = znodes.put(path, data);
        if (isRecursive && data.stat().numChildren() == 0) {
            listed(path, List.of(), isScan);
        } else if (isNew || isScan) {
            enqueue(Step.LIST, path, isScan);
        }
    }

    private void listed(String path, List<String> names, boolean isScan) {
        if (znodes.find(path) == null) {
            return;
        }
        Set<String> gone = new LinkedHashSet<>(znodes.children(path));
        for (String name : names) {
            String child = ZnodePath.child(path, name);
            if (!gone.remove(child) || isScan) {
                enqueue(Step.READ, child, isScan);
            }
        }
        gone.forEach(znodes::remove);
    }

    private void removed(String path, boolean isScan) {
        znodes.remove(path);
        if (!isRecursive && path.equals(root)) {
            enqueue(Step.AWAIT_ROOT, root, isScan);
        }
    }

    private void requestFailed(Request request, Throwable failure) {
        String path = request.path();
        if (Backoff.hasCode(failure, ErrorCode.NO_NODE)
                || (Backoff.hasCode(failure, ErrorCode.NO_AUTH) && !path.equals(root))) {
            if (request.step() != Step.AWAIT_ROOT) {
                removed(path, request.isScan());
            }
        } else if (Backoff.isTransient(client, failure)) {
            enqueue(request.step(), path, request.isScan());
            if (!isPaused) {
                isPaused = true;
                backoff.retry(failure, this::resume);
            }
        } else {
            stop();
            ClientException cause = Backoff.cause(failure);
            if (cause == null) {
                LOG.error("The cache of {} has stopped", root, failure);
                loaded.completeExceptionally(failure);
            } else if (!loaded.completeExceptionally(cause)) {
                failed.accept(cause);
            }
        }
    }

    private void resume() {
        isPaused = false;
        sendQueued();
    }

    void close() {
        client.later(this::stop);
    }

    private void stop() {
        if (!isStopped) {
            isStopped = true;
            isLive = false;
            client.removeStateListener(sessionListener);
            removeWatchesIfIdle();
        }
    }

    /** Waits for the last response, because a pending read may still set a watch. */
    private void removeWatchesIfIdle() {
        if (inFlight == 0) {
            client.unwatch(root, watcher);
            if (!isRecursive) {
                unwatchInBatches(znodes.view().keySet().iterator());
            }
        }
    }

    /** Limits the pending removals, because each removal searches the pending requests. */
    private void unwatchInBatches(Iterator<String> paths) {
        for (int i = 0; i < IN_FLIGHT_MAX && paths.hasNext(); i++) {
            client.unwatch(paths.next(), watcher);
        }
        if (paths.hasNext() && !client.state().isFinal()) {
            var _ = client.stat(root, null).whenComplete((stat, failure) -> unwatchInBatches(paths));
        }
    }
}
