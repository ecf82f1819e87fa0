package io.zookit.relay;

import io.zookit.relay.Request.Kind;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.WireFormatException;
import io.zookit.wire.Xid;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The requests without a response. A request is held until it could be sent again after a move with the same meaning. The requests in flight are
 * therefore writes followed by reads, or a single authentication request.
 */
final class RequestQueue {
    private final Deque<Request> held = new ArrayDeque<>(1);
    private final Deque<Request> inFlight = new ArrayDeque<>(1);
    private final Deque<Request> pings = new ArrayDeque<>(1);
    private long bytes;

    /** Adds a request. As on a member, a ping overtakes requests that have waited for an eighth of the session timeout. */
    void add(Request request, int timeoutMillis) {
        bytes += Frames.heapBytes(request.frame());
        Request oldest = held.peek();
        if (request.kind() == Kind.PING
                && oldest != null
                && request.receivedMillis() - oldest.receivedMillis() > timeoutMillis / 8) {
            held.addFirst(request);
        } else {
            held.add(request);
        }
    }

    /** Returns the next request that may be sent, which is then in flight, or {@code null}. */
    @Nullable
    Request nextToSend() {
        Request next = held.peek();
        if (next == null || !maySend(next)) {
            return null;
        }
        (next.kind() == Kind.PING ? pings : inFlight).add(held.remove());
        return next;
    }

    private boolean maySend(Request next) {
        Request last = inFlight.peekLast();
        if (last == null || next.kind() == Kind.PING) {
            return true;
        }
        if (next.authenticates() || last.authenticates()) {
            // A resent request must have the identities that it had the first time.
            return false;
        }
        // A resent read must not see a later write, and a cxid must identify one write.
        return next.kind() != Kind.WRITE
                || (last.kind() == Kind.WRITE && RelayConnect.cxid(next.xid()) > RelayConnect.cxid(last.xid()));
    }

    /** Removes and returns the request to which a response belongs. */
    Request complete(int xid) {
        boolean ping = xid == Xid.PING && !pings.isEmpty();
        Request request = (ping ? pings : inFlight).poll();
        if (request == null || (!ping && request.xid() != xid)) {
            throw new WireFormatException("a response has the unexpected xid " + xid);
        }
        bytes -= Frames.heapBytes(request.frame());
        return request;
    }

    /** Sends the requests in flight again, with the frame that ends the replay after the writes. */
    void resend(byte[] endOfReplay, Consumer<byte[]> member) {
        inFlight.stream()
                .filter(each -> each.kind() == Kind.WRITE)
                .map(Request::frame)
                .forEach(member);
        member.accept(endOfReplay);
        inFlight.stream()
                .filter(each -> each.kind() != Kind.WRITE)
                .map(Request::frame)
                .forEach(member);
        pings.forEach(ping -> member.accept(ping.frame()));
    }

    /** Returns the oldest request in flight other than a ping, or {@code null}. */
    @Nullable
    Request oldest() {
        return inFlight.peek();
    }

    boolean oldestIs(Kind kind) {
        Request oldest = oldest();
        return oldest != null && oldest.kind() == kind;
    }

    boolean hasHeld() {
        return !held.isEmpty();
    }

    long bytes() {
        return bytes;
    }
}
