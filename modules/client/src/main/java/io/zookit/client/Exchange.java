package io.zookit.client;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.wire.ChangesRequest;
import io.zookit.wire.JuteReader;
import io.zookit.wire.WireFormatException;
import io.zookit.wire.Xid;
import java.util.List;

/**
 * The requests of a session and the answers to them, with the watches that they set and remove.
 *
 * <p>Requests that were never sent wait for the next connection, and so do reads whose response was lost. A write whose response was lost
 * fails with {@link ErrorCode#CONNECTION_LOSS}, because only the caller knows whether to retry. So do the outstanding reads before it.
 */
final class Exchange {
    private static final int SET_WATCHES_BYTES = 128 * 1024;

    private final Calls calls = new Calls();
    private final Watchers watchers;
    private final Ticket ticket;
    private final Frames frames;
    private final Heartbeats heartbeats;
    private final SessionTimers timers;
    private final SessionLife life;
    private final ClientSession.Callbacks callbacks;
    private final int patienceMillis;
    private boolean open;
    /** Whether the servers are known to remove watches. Those before Apache ZooKeeper 3.5 end the connection instead. */
    private boolean removesWatches = true;

    /**
     * @param ticket knows what the connected server can do
     * @param patienceMillis how long a request waits for a connection
     */
    Exchange(
            Watchers watchers,
            Ticket ticket,
            Frames frames,
            Heartbeats heartbeats,
            SessionTimers timers,
            SessionLife life,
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

    /** Takes a request of a session that is not over. */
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

    /** Whether a removal of watches needs no server. */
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
        if (call.number == ChangesRequest.NUMBER && !ticket.tellsChanges()) {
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

    /** The next step of a login, whose answer is not for a caller. */
    void prove(byte[] body) {
        frames.write(calls.nextXid(), OpCode.SASL, body);
    }

    /**
     * A server serves the session: first what the client watches, then what has waited.
     *
     * @param settledZxid each event up to there has come
     * @return how many requests set again what the client watches
     */
    int begin(long settledZxid, long now) {
        open = true;
        WatchParts parts = watchers.parts(SET_WATCHES_BYTES, settledZxid);
        List<byte[]> bodies = parts.bodies();
        bodies.forEach(body -> frames.write(Xid.SET_WATCHES, parts.operation(), body));
        sendWaiting(now);
        return bodies.size();
    }

    /** A heartbeat was answered. */
    void pinged(boolean successful, long now) {
        if (heartbeats.answered(successful, now)) {
            sendWaiting(now);
        }
    }

    /**
     * A request was answered.
     *
     * @return whether it was the one that ends the session
     * @throws WireFormatException when the answer is none of the protocol
     */
    boolean answered(int xid, long zxid, ErrorCode code, JuteReader body, long now) {
        Call<?> call = calls.take(xid);
        call.zxid = zxid;
        // A server may reject a request without counting it as session activity.
        if (code == ErrorCode.OK) {
            timers.acknowledged(call.sentAt);
        }
        if (call.undoing == null) {
            watchers.answered(call, code);
        } else if (Watchers.isSet(call, code)) {
            removeWatch(call.undoing, now);
        }
        callbacks.later(code == ErrorCode.OK ? read(call, body) : call.refused(code));
        if (call.operation != OpCode.CLOSE_SESSION && code == ErrorCode.UNIMPLEMENTED) {
            // Both requests have come with the same version.
            removesWatches &= call.operation != OpCode.REMOVE_WATCHES && call.operation != OpCode.CREATE_CONTAINER;
            heartbeats.probe(now);
        }
        return call.operation == OpCode.CLOSE_SESSION;
    }

    /** An answer that cannot be read ends the connection, and first the waiting of its caller. */
    private Runnable read(Call<?> call, JuteReader body) {
        try {
            return call.answered(body);
        } catch (WireFormatException | IllegalArgumentException unreadable) {
            callbacks.later(call.failed(
                    ErrorCode.MARSHALLING_ERROR, !call.isRepeatable(), "The answer cannot be read: " + unreadable));
            throw unreadable;
        }
    }

    /** Has a watcher hear no more of a path, and the server forget the watch when it was for no other. */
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
     * The connection is gone.
     *
     * @return whether the answer to the end of the session went with it
     */
    boolean lost(String why, long now) {
        open = false;
        boolean closed = false;
        for (Call<?> call : calls.lose(now + patienceMillis)) {
            if (call.operation == OpCode.CLOSE_SESSION) {
                closed = true;
            } else {
                callbacks.later(call.failed(
                        ErrorCode.CONNECTION_LOSS,
                        !call.isRepeatable(),
                        "The answer was lost with the connection: " + why));
            }
        }
        return closed;
    }

    /** Those whose callers have waited long enough for a connection. */
    List<Call<?>> takeImpatient(long now) {
        return calls.takeImpatient(now);
    }

    /** When the first of those that wait for a connection gives up; {@link Long#MAX_VALUE} when none waits. */
    long nextImpatient() {
        Long patienceEnds = calls.firstPatienceEnds();
        return patienceEnds == null ? Long.MAX_VALUE : patienceEnds + 1;
    }

    /** The session is over: no request will be answered any more. */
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
