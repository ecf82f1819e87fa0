package io.zookit.client;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.wire.ChangesRequest;
import io.zookit.wire.JuteReader;
import io.zookit.wire.WireFormatException;
import io.zookit.wire.Xid;
import java.util.List;

/**
 * Sends the requests of a session, matches their responses, and tracks the watches that they set and remove.
 *
 * <p>After a connection loss, unsent requests and reads without a response wait for the next connection. A write
 * without a response fails with {@link ErrorCode#CONNECTION_LOSS}, because only the caller can decide whether to retry.
 * Outstanding reads that were sent before that write fail too, because a resent read could return the write's effect.
 */
final class Exchange {
    private static final int SET_WATCHES_BYTES = 128 * 1024;

    private final PendingCalls calls = new PendingCalls();
    private final KeeperFeatures features = new KeeperFeatures();
    private final Watchers watchers;
    private final SessionCredentials ticket;
    private final OutputBuffer frames;
    private final Heartbeats heartbeats;
    private final SessionTimers timers;
    private final SessionStateHolder life;
    private final ClientSession.Callbacks callbacks;
    private final int patienceMillis;
    private boolean open;
    /**
     * False once a server turns out not to support {@code removeWatches}. Apache ZooKeeper before 3.5 closes the
     * connection on that request.
     */
    private boolean removesWatches = true;

    /**
     * @param ticket provides the capabilities of the connected server
     * @param patienceMillis how long a request waits for a connection
     */
    Exchange(
            Watchers watchers,
            SessionCredentials ticket,
            OutputBuffer frames,
            Heartbeats heartbeats,
            SessionTimers timers,
            SessionStateHolder life,
            ClientSession.Callbacks callbacks,
            int patienceMillis) {
        this.watchers = watchers;
        this.ticket = ticket;
        this.frames = frames;
        this.heartbeats = heartbeats;
        this.timers = timers;
        this.life = life;
        this.callbacks = callbacks;
        this.patienceMillis = patienceMillis;
    }

    KeeperFeatures features() {
        return features;
    }

    /** Sends or queues a request. The session must not have ended. */
    void submit(Call<?> call, long now) {
        if (call.unwatching != null && isSettledHere(call, call.unwatching)) {
            return;
        }
        call.patienceEnds = now + patienceMillis;
        if (open && !heartbeats.isProbing()) {
            send(call, now);
        } else {
            calls.hold(call);
        }
    }

    /** Completes a watch removal locally if it needs no server, and returns whether it did. */
    private boolean isSettledHere(Call<?> call, Call.Unwatching unwatching) {
        if (!watchers.areAt(unwatching.type(), unwatching.path())) {
            callbacks.later(call.refused(ErrorCode.NO_WATCHER));
            return true;
        }
        if (open || !unwatching.evenAlone()) {
            return false;
        }
        watchers.remove(unwatching);
        callbacks.later(call.answered(JuteReader.of(new byte[0])));
        return true;
    }

    private void send(Call<?> call, long now) {
        if ((call.number == ChangesRequest.NUMBER && !ticket.tellsChanges())
                || !features.include(call.requiredFeatures)) {
            callbacks.later(call.refused(ErrorCode.UNIMPLEMENTED));
            return;
        }
        calls.send(call);
        call.sentAt = now;
        frames.write(call.xid, call.number, call.body);
    }

    private void sendWaiting(long now) {
        calls.takeUnsent().forEach(call -> send(call, now));
    }

    /** Sends the next SASL request. Its response is not matched to a call. */
    void prove(byte[] body) {
        frames.write(calls.nextXid(), OpCode.SASL, body);
    }

    /**
     * Starts using a connection: restores the watches, then sends the queued requests.
     *
     * @param settledZxid all events up to this zxid have been received
     * @return the number of {@code setWatches} requests sent
     */
    int begin(long settledZxid, long now) {
        open = true;
        SetWatchesBatches parts = watchers.parts(SET_WATCHES_BYTES, settledZxid);
        List<byte[]> bodies = parts.bodies();
        bodies.forEach(body -> frames.write(Xid.SET_WATCHES, parts.operation(), body));
        sendWaiting(now);
        return bodies.size();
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
        // A server may reject a request without counting it as session activity.
        if (code == ErrorCode.OK) {
            timers.acknowledged(call.sentAt);
        } else if (call.readsFeatures) {
            features.set(KeeperFeatures.NONE);
        }
        if (call.undoing == null) {
            watchers.answered(call, code);
        } else if (Watchers.isSet(call, code)) {
            removeWatch(call.undoing, now);
        }
        callbacks.later(code == ErrorCode.OK ? read(call, body) : call.refused(code));
        if (call.operation != OpCode.CLOSE_SESSION && code == ErrorCode.UNIMPLEMENTED) {
            // Both requests were introduced in the same ZooKeeper version.
            removesWatches &= call.operation != OpCode.REMOVE_WATCHES && call.operation != OpCode.CREATE_CONTAINER;
            heartbeats.probe(now);
        }
        return call.operation == OpCode.CLOSE_SESSION;
    }

    /** Decodes a response. A malformed one fails its call, and the rethrown exception closes the connection. */
    private Runnable read(Call<?> call, JuteReader body) {
        try {
            return call.answered(body);
        } catch (WireFormatException | IllegalArgumentException unreadable) {
            callbacks.later(call.failed(
                    ErrorCode.MARSHALLING_ERROR, !call.isRepeatable(), "Cannot decode the response: " + unreadable));
            throw unreadable;
        }
    }

    /** Removes one watcher, and the server's watch if no other watcher needs it. */
    void unwatch(Call.Undoing undoing, long now) {
        calls.undo(undoing);
        if (watchers.remove(undoing)) {
            removeWatch(undoing, now);
        }
    }

    private void removeWatch(Call.Undoing undoing, long now) {
        boolean needed =
                watchers.areAt(undoing.type(), undoing.path()) || calls.isWatching(undoing.type(), undoing.path());
        if (open && removesWatches && !needed) {
            submit(undoing.removal(), now);
        }
    }

    /**
     * Handles a connection loss.
     *
     * @return whether the response to the close request was lost with it
     */
    boolean lost(String why, long now) {
        open = false;
        features.reset();
        boolean closed = false;
        for (Call<?> call : calls.lose(now + patienceMillis)) {
            if (call.operation == OpCode.CLOSE_SESSION) {
                closed = true;
            } else {
                callbacks.later(call.failed(
                        ErrorCode.CONNECTION_LOSS,
                        !call.isRepeatable(),
                        "The connection was lost before the response arrived: " + why));
            }
        }
        return closed;
    }

    /** Removes and returns the requests that have timed out waiting for a connection. */
    List<Call<?>> takeImpatient(long now) {
        return calls.takeImpatient(now);
    }

    /** Returns when the oldest unsent request times out, or {@link Long#MAX_VALUE} if there is none. */
    long nextImpatient() {
        Long patienceEnds = calls.firstPatienceEnds();
        return patienceEnds == null ? Long.MAX_VALUE : patienceEnds + 1;
    }

    /** Fails all pending requests because the session has ended. */
    void end() {
        open = false;
        for (Call<?> call : calls.takeUnanswered()) {
            if (call.operation != OpCode.CLOSE_SESSION) {
                life.fail(call, !call.isRepeatable());
            }
        }
        calls.takeUnsent().forEach(call -> life.fail(call, false));
    }
}
