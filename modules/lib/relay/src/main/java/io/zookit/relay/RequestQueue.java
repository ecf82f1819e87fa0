package io.zookit.relay;

import io.zookit.model.OpCode;
import io.zookit.relay.Request.Kind;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.WireFormatException;
import io.zookit.wire.Xid;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The requests of a session that have no response yet. After a move to another member, the requests in flight are sent again, and must have the
 * same meaning. Two rules ensure that. A write is held while an earlier read could return another result if it were sent again. An authentication
 * request is never in flight together with another request.
 *
 * <p>A member cannot repeat a read below {@code /zookeeper}. A write also waits for another one with the same lower 24 bits of the xid,
 * because the log keeps only those bits.
 */
final class RequestQueue {
    /** Bounds the work of a replay, because the member searches its recent changes for each such read. */
    private static final int READS_BEFORE_A_WRITE_MAX = 512;

    private final Deque<Request> held = new ArrayDeque<>(1);
    private final Deque<Request> inFlight = new ArrayDeque<>(1);
    private final Deque<Request> pings = new ArrayDeque<>(1);
    private long bytes;

    /** The latest activity of the client that has been passed on. */
    private long lastReportedActivityMillis = Long.MIN_VALUE;

    private boolean hasSent;

    // The numbers of requests in flight by their kind, and the latest write among them.
    private int writes;
    private int repeatableReads;
    private int lastWriteCxid;

    /** Adds a request. As on a member, a ping overtakes requests that have waited for an eighth of the session timeout. */
    void add(Request request, int timeoutMillis) {
        bytes += Frames.heapBytes(request.frame());
        Request oldest = held.peek();
        boolean isDelayed = oldest != null && request.receivedMillis() - oldest.receivedMillis() > timeoutMillis / 8;
        if (isDelayed && request.kind() == Kind.PING) {
            held.addFirst(request);
            return;
        }
        held.add(request);
        if (isDelayed) {
            keepAlive(request.receivedMillis(), timeoutMillis);
        }
    }

    /** Records the connect request, which renews the session like any other. */
    void connecting(long now) {
        lastReportedActivityMillis = now;
    }

    /**
     * Adds a ping for a client whose requests do not reach the member yet. A client that keeps sending requests sends no pings itself. The ping
     * never overtakes the first login, because a member that enforces authentication would close the connection.
     */
    void keepAlive(long now, int timeoutMillis) {
        boolean awaitsLogin = !hasSent && !held.isEmpty() && held.element().authenticates();
        if (!awaitsLogin && now - timeoutMillis / 8 > lastReportedActivityMillis) {
            lastReportedActivityMillis = now;
            Request ping = Request.keepAlive(now);
            bytes += Frames.heapBytes(ping.frame());
            held.addFirst(ping);
        }
    }

    /**
     * Returns the next request that may be sent, which is then in flight, or {@code null}.
     *
     * @param pinned whether the session cannot move, so that no write needs to be held
     * @param readsOnly whether only a read or a ping may be sent
     */
    @Nullable
    Request nextToSend(boolean pinned, boolean readsOnly) {
        Request next = held.peek();
        if (next == null
                || (readsOnly && next.kind() != Kind.READ && next.kind() != Kind.PING)
                || !maySend(next, pinned)) {
            return null;
        }
        (next.kind() == Kind.PING ? pings : inFlight).add(held.remove());
        updateCounts(next, 1);
        hasSent = true;
        lastReportedActivityMillis = Math.max(lastReportedActivityMillis, next.receivedMillis());
        lastWriteCxid = next.kind() == Kind.WRITE ? RelayConnect.cxid(next.xid()) : lastWriteCxid;
        return next;
    }

    private void updateCounts(Request request, int change) {
        writes += request.kind() == Kind.WRITE ? change : 0;
        repeatableReads += request.isRepeatableRead() ? change : 0;
    }

    private boolean maySend(Request next, boolean pinned) {
        Request last = inFlight.peekLast();
        if (last == null || next.kind() == Kind.PING) {
            return true;
        }
        if (next.authenticates() || last.authenticates()) {
            // A resent request must have the identities that it had the first time.
            return false;
        }
        if (next.kind() != Kind.WRITE || pinned) {
            return true;
        }
        // A resent read must not see a later write, and a cxid must identify one write.
        boolean areAllReadsRepeatable = inFlight.size() == writes + repeatableReads;
        return areAllReadsRepeatable
                && repeatableReads <= READS_BEFORE_A_WRITE_MAX
                && (writes == 0 || RelayConnect.cxid(next.xid()) > lastWriteCxid);
    }

    /** Removes and returns the request to which a response belongs. */
    Request complete(int xid) {
        boolean ping = xid == Xid.PING && !pings.isEmpty();
        Request request = (ping ? pings : inFlight).poll();
        if (request == null || (!ping && request.xid() != xid)) {
            throw new WireFormatException("a response has the unexpected xid " + xid);
        }
        updateCounts(request, -1);
        bytes -= Frames.heapBytes(request.frame());
        return request;
    }

    /** Sends the requests in flight again, with the frame that ends the replay after the last write. */
    void resend(byte[] endOfReplay, Consumer<byte[]> member) {
        int replayed = countUpToLastWrite();
        inFlight.stream().limit(replayed).map(Request::frame).forEach(member);
        member.accept(endOfReplay);
        inFlight.stream().skip(replayed).map(Request::frame).forEach(member);
        pings.forEach(ping -> member.accept(ping.frame()));
    }

    /** Returns the number of requests in flight up to and including the last write. */
    private int countUpToLastWrite() {
        int count = 0;
        int writesLeft = writes;
        for (Iterator<Request> all = inFlight.iterator(); writesLeft > 0; count++) {
            writesLeft -= all.next().kind() == Kind.WRITE ? 1 : 0;
        }
        return count;
    }

    /** Returns the reads in flight that a write in flight follows. */
    List<Request> readsBeforeWrites() {
        return inFlight.stream()
                .limit(countUpToLastWrite())
                .filter(each -> each.kind() != Kind.WRITE)
                .toList();
    }

    boolean hasWrites() {
        return writes > 0;
    }

    /** Returns the oldest request in flight other than a ping, or {@code null}. */
    @Nullable
    Request oldest() {
        return inFlight.peek();
    }

    boolean oldestIs(OpCode code) {
        Request oldest = oldest();
        return oldest != null && oldest.is(code);
    }

    /** Returns whether the client waits for a response, and is not closing its session. */
    boolean awaitsService() {
        return bytes > 0
                && Stream.concat(inFlight.stream(), held.stream()).noneMatch(each -> each.is(OpCode.CLOSE_SESSION));
    }

    boolean hasHeld() {
        return !held.isEmpty();
    }

    long bytes() {
        return bytes;
    }
}
