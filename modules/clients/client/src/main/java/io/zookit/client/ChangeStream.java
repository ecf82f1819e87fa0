package io.zookit.client;

import io.zookit.model.ErrorCode;
import io.zookit.wire.ChangesRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers every change of a subtree exactly once, even across reconnects. If that is not possible, the stream calls
 * {@link ChangeListener#missed}. Like a watch, it covers only znodes that the client may read.
 * {@code /zookeeper/config} is excluded, because each server writes it locally.
 *
 * <p>ZooKeeper before 3.9 sends no zxid with events, so quick changes of one znode may be merged. ZooKeeper before 3.6
 * has no recursive watches, and the stream ends with {@code UNIMPLEMENTED}.
 *
 * <p>The stream's <em>position</em> is the zxid up to which it has delivered all changes. While the client is
 * connected, a recursive watch supplies the changes. On each new connection, the stream sets that watch and then
 * requests a replay of the changes after its position. It ignores watch events until the replay arrives, because the
 * replay includes their changes. If the server has discarded those changes or is an Apache ZooKeeper server, the stream
 * reads the subtree and reports the differences.
 *
 * <p>If the position is ahead of the server's last zxid, either the server is lagging or the position comes from a
 * different transaction history. The stream sends a {@code sync} request to find out which.
 *
 * <p>Runs on the callback thread. Only {@link #zxid} and {@link #close} are thread-safe.
 */
public final class ChangeStream implements AutoCloseable {
    /** The position of a stream that starts by delivering the whole subtree. */
    static final long FROM_SNAPSHOT = -1;

    private static final Logger LOG = LoggerFactory.getLogger(ChangeStream.class);

    private enum Phase {
        /** Disconnected. */
        DISCONNECTED,
        /** Setting the watch or replaying missed changes. Events are redundant and ignored. */
        CATCHING_UP,
        /** Reading the subtree. Events are delivered only for znodes that have already been read. */
        COMPARING,
        /** All changes arrive as events. */
        LIVE,
        ENDED
    }

    private final String path;
    private final ChangeListener listener;
    private final StreamRequests requests;
    private final Consumer<WatchEvent> watcher = this::onWatchEvent;

    private TreeComparison comparison;
    private Phase phase = Phase.DISCONNECTED;
    /** Changes at each connection loss and restart, so that responses to earlier requests are ignored. */
    private int generation;
    /** Whether the subtree must be read before the stream can continue. */
    private boolean needsComparison;
    /** All changes up to this zxid have been delivered. */
    private volatile long deliveredUpTo;
    /**
     * The zxid of the newest transaction from which changes were delivered. The changes themselves are kept in
     * {@code newest}, so that they are not delivered twice if the connection is lost in the middle of that
     * transaction's events.
     */
    private long newestZxid = WatchEvent.NO_ZXID;

    private final List<WatchEvent> newest = new ArrayList<>();
    /** The changes of {@code newest} that the current replay or comparison must still skip. */
    private ArrayDeque<WatchEvent> alreadyDelivered = new ArrayDeque<>();

    /** @param since the zxid up to which the listener already has all changes, or {@link #FROM_SNAPSHOT} */
    ChangeStream(String path, long since, ChangeListener listener, StreamRequests requests) {
        this.path = path;
        this.listener = listener;
        this.requests = requests;
        this.deliveredUpTo = since;
        this.needsComparison = since == FROM_SNAPSHOT;
        this.comparison = new TreeComparison(needsComparison, this::deliverDifference);
    }

    /**
     * Returns the position of the stream: all changes up to this zxid have been delivered, and {@link Client#changesSince} can resume from it. It
     * is negative while the stream delivers the whole subtree; a program that stops then must start over with {@link Client#changes}. Thread-safe.
     */
    public long zxid() {
        return deliveredUpTo;
    }

    /** Closes the stream asynchronously. Changes not delivered by then are dropped. Thread-safe. */
    @Override
    public void close() {
        requests.later(() -> {
            if (phase != Phase.ENDED) {
                phase = Phase.ENDED;
                requests.unwatch(path, watcher);
            }
        });
    }

    boolean isEnded() {
        return phase == Phase.ENDED;
    }

    /** Called when the session is connected. */
    void served() {
        if (phase == Phase.DISCONNECTED) {
            guard(this::begin);
        }
    }

    /**
     * Called when the connection is lost.
     *
     * @param settled all events up to this zxid have been received
     */
    void lost(long settled) {
        if (phase == Phase.ENDED) {
            return;
        }
        if (phase == Phase.LIVE) {
            deliveredUpTo = Math.max(deliveredUpTo, settled);
        }
        phase = Phase.DISCONNECTED;
        generation++;
        if (!comparison.lost()) {
            end(new ClientException(
                    ErrorCode.CONNECTION_LOSS, path, false, "The connection was lost repeatedly at the same znode."));
        }
    }

    /** Ends the stream because it has failed or the session has ended. */
    void end(ClientException why) {
        if (phase != Phase.ENDED) {
            callListener(() -> listener.ended(why));
            phase = Phase.ENDED;
            requests.unwatch(path, watcher);
        }
    }

    private void begin() {
        phase = Phase.CATCHING_UP;
        generation++;
        alreadyDelivered = new ArrayDeque<>(newest);
        onResponse(requests.watch(path, watcher), serverZxid -> {
            if (serverZxid < deliveredUpTo) {
                onResponse(requests.sync(path), this::synced);
            } else {
                resume();
            }
        });
    }

    private void synced(long serverZxid) {
        if (serverZxid < deliveredUpTo) {
            startOver();
        } else {
            resume();
        }
    }

    private void resume() {
        if (needsComparison) {
            compare();
        } else {
            catchUp();
        }
    }

    /**
     * Restarts the stream because its position belongs to another transaction history, whose zxids cannot be compared
     * with the server's.
     */
    private void startOver() {
        long foreignZxid = deliveredUpTo;
        deliveredUpTo = FROM_SNAPSHOT;
        newestZxid = WatchEvent.NO_ZXID;
        newest.clear();
        alreadyDelivered.clear();
        comparison = new TreeComparison(false, this::deliverDifference);
        reportMissed(foreignZxid);
    }

    private void catchUp() {
        onResponse(requests.changes(path, deliveredUpTo), this::onReplayPart, failure -> {
            if (failure.code() == ErrorCode.UNIMPLEMENTED) {
                reportMissed(deliveredUpTo);
            } else {
                onRequestFailed(failure);
            }
        });
    }

    private void onReplayPart(StreamRequests.Part part) {
        if (part.knownAfter() == ChangesRequest.UNKNOWN_HISTORY) {
            startOver();
            return;
        }
        if (part.knownAfter() > deliveredUpTo) {
            reportMissed(deliveredUpTo);
            return;
        }
        for (WatchEvent change : part.changes()) {
            if (!alreadyDelivered.remove(change)) {
                deliver(change);
            }
        }
        deliveredUpTo = Math.max(deliveredUpTo, part.upTo());
        if (part.upTo() < part.newest()) {
            catchUp();
        } else {
            live();
        }
    }

    private void reportMissed(long afterZxid) {
        callListener(() -> listener.missed(afterZxid));
        needsComparison = true;
        compare();
    }

    private void compare() {
        phase = Phase.COMPARING;
        comparison.begin(path, deliveredUpTo);
        listPending();
    }

    private void listPending() {
        for (String next = comparison.next(); next != null; next = comparison.next()) {
            String znode = next;
            onResponse(requests.list(znode), listing -> {
                comparison.take(znode, listing);
                onListed(listing.newest());
            });
        }
    }

    private void onListed(long serverZxid) {
        if (phase == Phase.COMPARING && comparison.isDone()) {
            comparison.completed();
            needsComparison = false;
            deliveredUpTo = Math.max(deliveredUpTo, serverZxid);
            live();
        } else {
            listPending();
        }
    }

    private void live() {
        if (phase != Phase.ENDED) {
            phase = Phase.LIVE;
            callListener(() -> listener.upToDate(deliveredUpTo));
        }
    }

    private void onWatchEvent(WatchEvent event) {
        guard(() -> handleEvent(event));
    }

    private void handleEvent(WatchEvent event) {
        boolean accepting = phase == Phase.LIVE || phase == Phase.COMPARING;
        if (event.type() == WatchEvent.Type.PERSISTENT_WATCH_REMOVED) {
            removed();
        } else if (accepting && !comparison.covers(event.path()) && !requests.isConfig(event.path())) {
            if (event.zxid() == WatchEvent.NO_ZXID) {
                comparison.scheduleRead(event.path());
                listPending();
            } else {
                deliver(event);
                if (phase == Phase.LIVE) {
                    // Advance only to the preceding zxid, because more events of the same transaction may follow.
                    deliveredUpTo = Math.max(deliveredUpTo, event.zxid() - 1);
                }
            }
        }
    }

    /**
     * Sets the stream's watch again after the application has removed that watch. The application may have removed all
     * watches on the path without knowing that the stream uses one.
     */
    void removed() {
        if (phase != Phase.DISCONNECTED && phase != Phase.ENDED) {
            comparison.lost();
            begin();
        }
    }

    private void deliver(WatchEvent change) {
        if (change.zxid() != newestZxid) {
            newestZxid = change.zxid();
            newest.clear();
        }
        newest.add(change);
        comparison.delivered(change);
        notifyListener(change);
    }

    /**
     * Delivers a change found by the tree comparison, unless the same change was already delivered before the
     * connection was lost.
     */
    private void deliverDifference(WatchEvent change) {
        if (!alreadyDelivered.remove(change)) {
            notifyListener(change);
        }
    }

    private void notifyListener(WatchEvent change) {
        callListener(() -> listener.changed(change));
    }

    /** Calls the listener. An exception is logged and does not end the stream. */
    private void callListener(Runnable callback) {
        if (phase != Phase.ENDED) {
            try {
                callback.run();
            } catch (RuntimeException | Error failure) {
                LOG.error("A change listener for {} threw an exception", path, failure);
            }
        }
    }

    private <T> void onResponse(CompletableFuture<T> response, Consumer<T> next) {
        onResponse(response, next, this::onRequestFailed);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // guard() catches every failure.
    private <T> void onResponse(CompletableFuture<T> response, Consumer<T> next, Consumer<ClientException> onFailure) {
        int requestGeneration = generation;
        response.whenComplete((value, failure) -> guard(() -> {
            if (requestGeneration != generation || phase == Phase.ENDED) {
                return;
            }
            if (failure == null) {
                next.accept(value);
            } else if (cause(failure) instanceof ClientException known) {
                onFailure.accept(known);
            } else {
                throw new IllegalStateException("a request failed with an unexpected exception", failure);
            }
        }));
    }

    private static @Nullable Throwable cause(Throwable failure) {
        return failure instanceof CompletionException ? failure.getCause() : failure;
    }

    private void onRequestFailed(ClientException failure) {
        switch (failure.code()) {
            case CONNECTION_LOSS, SESSION_EXPIRED, AUTH_FAILED -> {
                // Nothing to do: the stream is notified separately of the connection loss or the end of the session.
            }
            case NOT_READ_ONLY -> {
                // A server without a quorum rejects the sync. The stream resumes on the next connection.
            }
            case THROTTLED_OP -> {
                // The server is overloaded. It has already delayed the request, so retry immediately.
                comparison.lost();
                begin();
            }
            default -> end(failure);
        }
    }

    /** Ends the stream on an internal error, so that it never continues with changes missing. */
    private void guard(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error thrown) {
            LOG.error("The change stream for {} failed", path, thrown);
            end(new ClientException(ErrorCode.SYSTEM_ERROR, path, false, "The change stream failed: " + thrown));
        }
    }
}
