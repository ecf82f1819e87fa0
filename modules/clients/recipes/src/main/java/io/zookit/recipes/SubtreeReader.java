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

    private record Request(Step step, String path) {}

    private final Client client;
    private final String root;
    private final CachedZnodes znodes;
    private final Consumer<ClientException> failed;
    private final Backoff backoff;
    private final Consumer<WatchEvent> watcher = this::changed;
    private final Consumer<SessionState> sessionListener;
    private final CompletableFuture<Boolean> loaded = new CompletableFuture<>();
    /** The unsent requests of the scan, which descends into cached znodes too. */
    private final Set<Request> scanQueue = new LinkedHashSet<>();

    private final Set<Request> changeQueue = new LinkedHashSet<>();
    private int inFlight;
    private int scansInFlight;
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
        this.sessionListener = state -> scan();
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
        Request first = new Request(isRecursive ? Step.WATCH : Step.READ, root);
        // An expiry reports each one-time watch, and clearing a set takes time in proportion to its largest size.
        if (!scanQueue.contains(first)) {
            scanQueue.clear();
            changeQueue.clear();
            scanQueue.add(first);
        }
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
                changeQueue.add(new Request(Step.READ, path));
            }
            case CHILDREN_CHANGED -> changeQueue.add(new Request(Step.LIST, path));
            case DELETED -> {
                changeQueue.remove(new Request(Step.READ, path));
                removed(path, changeQueue);
            }
            default -> scan();
        }
        sendQueued();
    }

    private void sendQueued() {
        while (!isStopped && !isPaused && inFlight < IN_FLIGHT_MAX && client.state() != SessionState.CONNECTING) {
            Set<Request> queue = scanQueue.isEmpty() ? changeQueue : scanQueue;
            if (queue.isEmpty()) {
                break;
            }
            Request request = queue.iterator().next();
            queue.remove(request);
            send(request, queue);
        }
        if (!isLive && !isStopped && scanQueue.isEmpty() && scansInFlight == 0) {
            isLive = true;
            loaded.complete(true);
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private void send(Request request, Set<Request> queue) {
        boolean isScan = queue == scanQueue;
        String path = request.path();
        Consumer<WatchEvent> oneTime = isRecursive ? null : watcher;
        inFlight++;
        scansInFlight += isScan ? 1 : 0;
        CompletableFuture<Void> applied = switch (request.step()) {
            case WATCH ->
                RecursiveWatch.trySet(client, root, () -> client.watch(root, WatchMode.PERSISTENT_RECURSIVE, watcher))
                        .thenAccept(this::watchTried);
            case AWAIT_ROOT -> client.stat(root, watcher).thenRun(() -> queue.add(new Request(Step.READ, root)));
            case READ -> client.get(path, oneTime).thenAccept(data -> read(path, data, isScan));
            case LIST -> client.children(path, oneTime).thenAccept(found -> listed(path, found.names(), isScan));
        };
        var _ = applied.whenComplete((done, failure) -> {
            inFlight--;
            scansInFlight -= isScan ? 1 : 0;
            if (isStopped) {
                removeWatchesIfIdle();
            } else if (failure == null) {
                backoff.reset();
            } else {
                requestFailed(request, queue, failure);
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
        scanQueue.add(new Request(Step.READ, root));
    }

    private void read(String path, Data data, boolean isScan) {
        if (!znodes.accepts(path)) {
            return;
        }
        boolean isNew = znodes.put(path, data);
        if (isRecursive && data.stat().numChildren() == 0) {
            listed(path, List.of(), isScan);
        } else if (isNew || isScan) {
            (isScan ? scanQueue : changeQueue).add(new Request(Step.LIST, path));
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
                (isScan ? scanQueue : changeQueue).add(new Request(Step.READ, child));
            }
        }
        gone.forEach(znodes::remove);
    }

    private void removed(String path, Set<Request> queue) {
        znodes.remove(path);
        if (!isRecursive && path.equals(root)) {
            queue.add(new Request(Step.AWAIT_ROOT, root));
        }
    }

    private void requestFailed(Request request, Set<Request> queue, Throwable failure) {
        String path = request.path();
        if (Backoff.hasCode(failure, ErrorCode.NO_NODE)
                || (Backoff.hasCode(failure, ErrorCode.NO_AUTH) && !path.equals(root))) {
            if (request.step() != Step.AWAIT_ROOT) {
                removed(path, queue);
            }
        } else if (Backoff.isTransient(client, failure)) {
            queue.add(request);
            if (!isPaused) {
                isPaused = true;
                backoff.retry(failure, this::resume);
            }
        } else {
            stop();
            ClientException cause = Backoff.cause(failure);
            if (!loaded.completeExceptionally(cause == null ? failure : cause) && cause != null) {
                failed.accept(cause);
            } else if (cause == null) {
                LOG.error("The cache of {} has stopped", root, failure);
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
