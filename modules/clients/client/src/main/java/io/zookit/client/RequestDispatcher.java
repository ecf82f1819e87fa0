package io.zookit.client;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.ZnodePath;
import io.zookit.wire.ChangesRequest;
import io.zookit.wire.JuteReader;
import io.zookit.wire.RequestEncoder;
import io.zookit.wire.WireFormatException;
import io.zookit.wire.Xid;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Sends the requests of a session, matches their responses, and tracks the watches that they set and remove.
 *
 * <p>After a connection loss, unsent requests and reads without a response wait for the next connection. A write
 * without a response fails with {@link ErrorCode#CONNECTION_LOSS}, because only the caller can decide whether to retry.
 * Outstanding reads that were sent before that write fail too, because a resent read could return the write's effect.
 */
final class RequestDispatcher {
    private static final int SET_WATCHES_BYTES = 128 * 1024;

    private final PendingCalls calls = new PendingCalls();
    private final KeeperFeatures features = new KeeperFeatures();
    private final WatcherDispatcher watchers;
    private final SessionCredentials sessionCredentials;
    private final OutputBuffer frames;
    private final Heartbeats heartbeats;
    private final SessionTimers timers;
    private final SessionStateHolder stateHolder;
    private final ClientSession.Callbacks callbacks;
    private boolean connected;
    /**
     * False once a server turns out not to support {@code removeWatches}. Apache ZooKeeper before 3.5 closes the
     * connection on that request.
     */
    private boolean supportsRemoveWatches = true;

    private volatile boolean independentWatches;
    private boolean needsSync;

    /**
     * @param sessionCredentials provides the capabilities of the connected server
     */
    RequestDispatcher(
            WatcherDispatcher watchers,
            SessionCredentials sessionCredentials,
            OutputBuffer frames,
            Heartbeats heartbeats,
            SessionTimers timers,
            SessionStateHolder stateHolder,
            ClientSession.Callbacks callbacks) {
        this.watchers = watchers;
        this.sessionCredentials = sessionCredentials;
        this.frames = frames;
        this.heartbeats = heartbeats;
        this.timers = timers;
        this.stateHolder = stateHolder;
        this.callbacks = callbacks;
    }

    KeeperFeatures features() {
        return features;
    }

    /** See {@link Client#supportsIndependentWatches}. Thread-safe. */
    boolean supportsIndependentWatches() {
        return independentWatches;
    }

    /** Handles a watch event. Its zxid is -1 before ZooKeeper 3.9, which reveals the version without a request that may fail. */
    void event(long zxid, JuteReader body) {
        if (zxid > 0 && !independentWatches) {
            independentWatches = true;
        }
        watchers.event(zxid, body);
    }

    /** Sends or queues a request. The session must not have ended. */
    void submit(Call<?> call, long now) {
        if (call.watchRemoval != null && completeLocally(call, call.watchRemoval)) {
            return;
        }
        call.connectionDeadline = now + timers.timeoutMillis();
        if (connected && !heartbeats.isProbing()) {
            send(call, now);
        } else {
            calls.hold(call);
        }
    }

    /** Completes a watch removal locally if it needs no server, and returns whether it did. */
    private boolean completeLocally(Call<?> call, Call.WatchRemoval watchRemoval) {
        if (!watchers.hasWatchers(watchRemoval.type(), watchRemoval.path())) {
            callbacks.complete(call.refused(ErrorCode.NO_WATCHER));
            return true;
        }
        if (connected || !watchRemoval.evenAlone()) {
            return false;
        }
        watchers.remove(watchRemoval);
        callbacks.complete(call.answered(JuteReader.of(new byte[0])));
        return true;
    }

    private void send(Call<?> call, long now) {
        if ((call.number == ChangesRequest.NUMBER && !sessionCredentials.supportsChanges())
                || !features.include(call.requiredFeatures)) {
            callbacks.complete(call.refused(ErrorCode.UNIMPLEMENTED));
            return;
        }
        calls.send(call);
        call.sentAt = now;
        frames.write(call.xid, call.number, sessionCredentials.supportsChanges() ? call.body : call.standardBody);
    }

    private void sendWaiting(long now) {
        calls.takeUnsent().forEach(call -> send(call, now));
    }

    /** Sends the next SASL request. Its response is not matched to a call. */
    void continueSasl(byte[] body) {
        frames.write(calls.nextXid(), OpCode.SASL, body);
    }

    /**
     * Starts using a connection: restores the watches, then sends the queued requests.
     *
     * @param settledZxid all events up to this zxid have been received
     * @return the number of {@code setWatches} requests sent
     */
    int begin(long settledZxid, long now) {
        connected = true;
        independentWatches = sessionCredentials.supportsChanges();
        SetWatchesBatches batches = watchers.parts(SET_WATCHES_BYTES, settledZxid);
        List<byte[]> bodies = batches.bodies();
        bodies.forEach(body -> frames.write(Xid.SET_WATCHES, batches.operation(), body));
        if (needsSync) {
            send(syncCall(), now);
        }
        sendWaiting(now);
        return bodies.size();
    }

    /**
     * Makes each connection start with a sync until one succeeds, so that this session reads nothing older than its predecessor has. A server can
     * create a local session while it lags. Passing on the last zxid instead would lock the client out of an ensemble with older data.
     */
    void syncFirst() {
        needsSync = true;
    }

    private Call<?> syncCall() {
        Call<Boolean> call = new Call<>(
                OpCode.SYNC,
                "",
                RequestEncoder.path(ZnodePath.ROOT),
                response -> needsSync = false,
                new CompletableFuture<>(),
                new OutstandingBytesLimit(1));
        call.forThisConnection = true;
        return call;
    }

    /** Handles a ping response. */
    void pinged(boolean successful, long now) {
        if (heartbeats.answered(successful, now)) {
            sendWaiting(now);
        }
    }

    /**
     * Handles the response to a request.
     *
     * @return whether it was the request that closes the session
     * @throws WireFormatException if the response is malformed
     */
    boolean answered(int xid, long zxid, ErrorCode code, JuteReader body, long now) {
        Call<?> call = calls.take(xid);
        call.zxid = zxid;
        // Only a successful response renews the lease, because a server may reject a request without counting it as
        // session activity.
        if (code == ErrorCode.OK) {
            timers.acknowledged(call.sentAt);
        } else if (call.readsFeatures) {
            features.set(KeeperFeatures.NONE);
        }
        if (call.watcherRemoval == null) {
            watchers.answered(call, code);
        } else if (WatcherDispatcher.isSet(call, code)) {
            // The watcher was removed while its request was in flight, and the server has now set the watch.
            boolean wasRecursive = call.watching != null && call.watching.kind() == Watches.Kind.PERSISTENT_RECURSIVE;
            removeWatch(call.watcherRemoval, wasRecursive, now);
        }
        callbacks.complete(code == ErrorCode.OK ? decode(call, body) : call.refused(code));
        if (call.operation != OpCode.CLOSE_SESSION && code == ErrorCode.UNIMPLEMENTED) {
            // removeWatches and createContainer were introduced in the same ZooKeeper version, so a server that lacks
            // either one does not support removeWatches.
            supportsRemoveWatches &=
                    call.operation != OpCode.REMOVE_WATCHES && call.operation != OpCode.CREATE_CONTAINER;
            heartbeats.probe(now);
        }
        return call.operation == OpCode.CLOSE_SESSION;
    }

    /** Decodes a response. A malformed one fails its call, and the rethrown exception closes the connection. */
    private Call.Completion decode(Call<?> call, JuteReader body) {
        try {
            return call.answered(body);
        } catch (WireFormatException | IllegalArgumentException unreadable) {
            callbacks.complete(call.failed(
                    ErrorCode.MARSHALLING_ERROR, !call.isRepeatable(), "Cannot decode the response: " + unreadable));
            throw unreadable;
        } catch (RuntimeException | Error fatal) {
            // The call is no longer pending, so the end of the I/O thread would not fail it.
            callbacks.complete(call.failed(ClientException.ofIoThread(call.path, !call.isRepeatable(), fatal)));
            throw fatal;
        }
    }

    /** Removes one watcher, and the server's watch if no other watcher needs it. */
    void unwatch(Call.WatcherRemoval watcherRemoval, long now) {
        calls.undo(watcherRemoval);
        boolean wasRecursive = watchers.hasWatchers(WatchType.PERSISTENT_RECURSIVE, watcherRemoval.path());
        if (watchers.remove(watcherRemoval)) {
            removeWatch(watcherRemoval, wasRecursive, now);
        }
    }

    /**
     * Removes the server's watch if no watcher needs it any more. An unused recursive watch would keep sending the events of a whole subtree, so it
     * does not wait for the path's other watchers.
     */
    private void removeWatch(Call.WatcherRemoval watcherRemoval, boolean wasRecursive, long now) {
        String path = watcherRemoval.path();
        boolean recursiveOnly = wasRecursive && independentWatches && isWatched(watcherRemoval.type(), path);
        WatchType type = recursiveOnly ? WatchType.PERSISTENT_RECURSIVE : watcherRemoval.type();
        if (connected && supportsRemoveWatches && !isWatched(type, path)) {
            submit(watcherRemoval.removal().apply(type), now);
        }
    }

    private boolean isWatched(WatchType type, String path) {
        return watchers.hasWatchers(type, path) || calls.isWatching(type, path);
    }

    /**
     * Handles a connection loss.
     *
     * @return whether the response to the close request was lost with it
     */
    boolean lost(String reason, long now) {
        connected = false;
        features.reset();
        boolean closed = false;
        for (Call<?> call : calls.lose(now + timers.timeoutMillis())) {
            if (call.operation == OpCode.CLOSE_SESSION) {
                closed = true;
            } else {
                callbacks.complete(call.failed(
                        ErrorCode.CONNECTION_LOSS,
                        !call.isRepeatable(),
                        "The connection was lost before the response arrived: " + reason));
            }
        }
        return closed;
    }

    /** Removes and returns the requests that have timed out waiting for a connection. */
    List<Call<?>> takeTimedOut(long now) {
        return calls.takeTimedOut(now);
    }

    /** Returns when the oldest unsent request times out, or {@link Long#MAX_VALUE} if there is none. */
    long nextTimeout() {
        Long connectionDeadline = calls.firstDeadline();
        return connectionDeadline == null ? Long.MAX_VALUE : connectionDeadline + 1;
    }

    /** Fails all pending requests because the session has ended. */
    void end() {
        connected = false;
        for (Call<?> call : calls.takeOutstanding()) {
            if (call.operation != OpCode.CLOSE_SESSION) {
                stateHolder.fail(call, !call.isRepeatable());
            }
        }
        calls.takeUnsent().forEach(call -> stateHolder.fail(call, false));
    }
}
