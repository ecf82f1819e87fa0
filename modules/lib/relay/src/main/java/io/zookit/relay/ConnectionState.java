package io.zookit.relay;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.relay.Request.Kind;
import io.zookit.wire.JuteReader;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.RelayNotice;
import io.zookit.wire.RetainedCredentials;
import io.zookit.wire.WireFormatException;
import io.zookit.wire.Xid;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A copy of what a member stores for a connection, from which another member can continue: the credentials, and the watches as they were at the
 * <em>cursor</em>. That is the zxid up to which all events and all responses to writes have arrived.
 */
final class ConnectionState {
    private static final int NODE_DELETED = 2;
    private static final int NODE_CHILDREN_CHANGED = 4;
    /** The offset of the body in a request frame. */
    private static final int BODY_OFFSET = 3 * Integer.BYTES;

    private final long bytesMax;
    private final RequestQueue requests;
    private final WatchSet watches = new WatchSet();
    /** The watches that the client's own setWatches request, which is still in flight, has fired. */
    private final WatchSet firedByRestore = new WatchSet();

    private final RetainedCredentials credentials = new RetainedCredentials();
    /** The credentials that were sent to the current member again, and have no response yet. */
    private final Deque<byte[]> unconfirmedCredentials = new ArrayDeque<>(0);
    /** The delivered events of the transaction after the cursor. */
    private final List<Event> deliveredEvents = new ArrayList<>();
    /** How many of those events the current member has sent. */
    private int receivedEventCount;

    /** The frame of the relay's latest accepted token, or an empty array. */
    private byte[] token = new byte[0];

    private boolean restoringToken;
    private long cursor;
    /** The cursor in the latest attempt to move. */
    private long requestedCursor;

    private int flags;
    private long eventBytes;
    private byte[] ticket = new byte[0];
    /** Why the session can never be moved again, or {@code null}. */
    private @Nullable String pinReason;

    private record Event(int type, String path) {
        int firedKinds() {
            return switch (type) {
                case NODE_DELETED -> WatchSet.DATA | WatchSet.CHILD;
                case NODE_CHILDREN_CHANGED -> WatchSet.CHILD;
                default -> WatchSet.DATA;
            };
        }

        long heapBytes() {
            return Frames.ENTRY_BYTES + 2L * path.length();
        }
    }

    ConnectionState(long bytesMax, RequestQueue requests) {
        this.bytesMax = bytesMax;
        this.requests = requests;
    }

    /** Moves the cursor forward to a zxid, and removes the one-shot watches that the events up to it have fired. */
    void advance(long zxid) {
        if (zxid > cursor) {
            cursor = zxid;
            for (Event event : deliveredEvents) {
                watches.remove(event.path(), event.firedKinds());
                eventBytes -= event.heapBytes();
            }
            deliveredEvents.clear();
            receivedEventCount = 0;
        }
    }

    void notice(RelayNotice notice) {
        advance(notice.zxid());
        flags = notice.flags();
        if (notice.kind() == RelayNotice.Kind.TICKET) {
            ticket = notice.data();
        }
    }

    /** Records an event. Returns false if the client has already received it from the previous member. */
    boolean event(long zxid, JuteReader body) {
        int type = body.readInt();
        body.readInt(); // keeper state
        Event event = new Event(type, body.readRequiredString());
        advance(zxid - 1);
        if (zxid > cursor && receivedEventCount < deliveredEvents.size()) {
            // After a move, the new member repeats the events of the transaction that follows the cursor.
            if (!deliveredEvents.get(receivedEventCount++).equals(event)) {
                throw new WireFormatException("the replayed events differ from the delivered ones");
            }
            return false;
        }
        Request oldest = requests.oldest();
        if (pinReason != null) {
            return true;
        } else if (zxid > cursor) {
            deliveredEvents.add(event);
            receivedEventCount++;
            eventBytes += event.heapBytes();
        } else if (zxid <= 0 && oldest != null && oldest.restoresWatches()) {
            // A watch of the client's setWatches request has fired immediately, so it must not be recorded as set.
            firedByRestore.add(event.path(), event.firedKinds());
        } else {
            // The member has withheld this event until the client renewed its credentials.
            watches.remove(event.path(), event.firedKinds());
        }
        enforceLimit();
        return true;
    }

    void sent(Request request) {
        if (request.kind() == Kind.UNKNOWN) {
            pin("the session has used operation " + request.opcode());
        }
    }

    /** Records the credential or the watches that a completed request has left on the member. */
    void completed(Request request, long zxid, int error, byte[] response) {
        if (pinReason != null) {
            return;
        } else if (error == ErrorCode.SESSION_EXPIRED.code() || (error != 0 && request.authenticates())) {
            pin("the member has rejected the session with error " + error);
        } else if (request.kind() == Kind.AUTH && Frames.hasResponseBody(response)) {
            pin("an authentication with challenges cannot be repeated");
        } else if (request.isToken()) {
            token = request.frame();
        } else if (request.kind() == Kind.AUTH) {
            credentials.accepted(Arrays.copyOfRange(request.frame(), BODY_OFFSET, request.frame().length), zxid);
        } else if (request.kind() == Kind.READ) {
            updateWatches(request, error, response);
        }
        enforceLimit();
    }

    private void updateWatches(Request request, int error, byte[] response) {
        try {
            if (!request.is(OpCode.MULTI_READ)) {
                WatchRequests.apply(request, error, firedByRestore, watches);
            } else if (error == 0 && (flags & RelayNotice.EXTENDED_MULTI_READ) != 0) {
                WatchRequests.applyMultiRead(request.body(), Frames.responseBody(response), watches);
            }
        } catch (WireFormatException unknown) {
            pin("the session's watches are unknown: " + unknown.getMessage());
        }
        firedByRestore.clear();
    }

    private void enforceLimit() {
        if (bytes() > bytesMax) {
            pin("the session's watches and credentials exceed " + bytesMax + " bytes");
        }
    }

    /** Keeps the session on its member for good, and releases the copy. */
    void pin(String reason) {
        pinReason = reason;
        watches.clear();
        firedByRestore.clear();
        credentials.clear();
        token = new byte[0];
    }

    /** Returns why the client could notice a move now, or {@code null} if it could not. */
    @Nullable
    String obstacle() {
        if (pinReason != null) {
            return pinReason;
        } else if ((flags & RelayNotice.MOVABLE) == 0) {
            return "the member does not allow the session to move";
        } else if (requests.oldestIs(OpCode.SASL)) {
            return "a SASL exchange is in progress";
        }
        return firedByRestore.isEmpty() ? null : "a setWatches request is partly complete";
    }

    /** Returns whether a move that has been requested remains possible after a frame from the member, which may be a notice. */
    boolean staysMovable(@Nullable RelayNotice notice) {
        if (notice == null) {
            Request oldest = requests.oldest();
            return oldest == null || !oldest.restoresWatches();
        }
        return (notice.kind() == RelayNotice.Kind.HEARTBEAT || notice.kind() == RelayNotice.Kind.TICKET)
                && ((notice.flags() ^ flags) & ~RelayNotice.UNCONFIRMED) == 0;
    }

    /** Returns whether the session will never leave its member, so that no request needs to be repeatable. */
    boolean isPinned() {
        return pinReason != null;
    }

    /** Returns the condition of a move that only restarts the session timeout, and needs no replay. */
    RelayConnect.Move renewal(int attempt) {
        return new RelayConnect.Move(cursor, attempt, 0, false, false);
    }

    /** @param causeFlags the flags that state how much the session needs the move */
    RelayConnect.Move condition(int attempt, int causeFlags) {
        requestedCursor = cursor;
        List<Request> reads = requests.readsBeforeWrites();
        int moveFlags = flags | causeFlags | (reads.isEmpty() ? 0 : RelayConnect.Move.READS_BEFORE_WRITES);
        boolean hasWatches = !watches.isEmpty() || reads.stream().anyMatch(Request::setsWatch);
        return new RelayConnect.Move(cursor, attempt, moveFlags, hasWatches, requests.hasWrites(), watches.totals());
    }

    /** Sends the credentials, the watches and the requests in flight to a new member. */
    void replay(Consumer<byte[]> member) {
        receivedEventCount = 0;
        unconfirmedCredentials.clear();
        unconfirmedCredentials.addAll(credentials.bodies());
        restoringToken = token.length > 0;
        if (restoringToken) {
            member.accept(token);
        }
        unconfirmedCredentials.forEach(body -> member.accept(Request.authPacket(body)));
        if (cursor > requestedCursor) {
            member.accept(watches.setWatches(Xid.RELAY_WATCHES, cursor, List.of()));
        }
        watches.restore(member);
        requests.resend(watches.setWatches(Xid.RELAY_RESUME, 0, List.of()), member);
    }

    /** Returns whether a response belongs to an auth packet of {@link #replay}. */
    boolean restoredCredential(long renewalKey) {
        if (restoringToken) {
            restoringToken = false;
            return true;
        }
        byte[] body = unconfirmedCredentials.poll();
        if (body != null && pinReason == null) {
            credentials.accepted(body, renewalKey);
        }
        return body != null;
    }

    byte[] ticket() {
        return ticket;
    }

    long bytes() {
        return eventBytes
                + credentials.heapBytes(Frames.ENTRY_BYTES)
                + watches.bytes()
                + firedByRestore.bytes()
                + ticket.length
                + token.length;
    }
}
