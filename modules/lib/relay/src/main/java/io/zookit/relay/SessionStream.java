package io.zookit.relay;

import io.zookit.model.OpCode;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.RelayNotice;
import io.zookit.wire.Xid;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The requests, responses and events of a session, across the members that serve it in turn. */
final class SessionStream {
    /** Stops a request that makes each member reset the connection. */
    private static final int RESENDS_MAX = 8;

    /** What a frame from the member means for the connection. */
    enum Progress {
        NONE,
        /** The member has sent everything that the previous connection had missed. */
        REPLAYED,
        /** The member has rejected a credential or a watch. */
        NOT_RESTORED,
        /** The member has not accepted the token of the relay. */
        TOKEN_REJECTED,
        SESSION_CLOSED
    }

    private final RelayEffects<?> effects;
    private final RequestQueue requests = new RequestQueue();
    private final ConnectionState state;
    private boolean passesRenewalKeys;
    private boolean isResponsePartial;
    private int resends;

    SessionStream(RelayEffects<?> effects, long retainedBytesMax) {
        this.effects = effects;
        this.state = new ConnectionState(retainedBytesMax, requests);
    }

    RequestQueue requests() {
        return requests;
    }

    ConnectionState state() {
        return state;
    }

    /** Sets whether the client understands a renewal key in the response to an auth packet. */
    void passesRenewalKeys(boolean passes) {
        passesRenewalKeys = passes;
    }

    /** Sends the requests that may be in flight together. With {@code readsOnly}, stops at anything but a read or a ping. */
    void sendRequests(boolean readsOnly) {
        Request next;
        while ((next = requests.nextToSend(state.isPinned(), readsOnly)) != null) {
            state.sent(next);
            effects.sendToMember(next.frame());
        }
    }

    /** Sends a new member what it needs to continue. */
    void replay() {
        resends += requests.oldest() == null ? 0 : 1;
        state.replay(effects::sendToMember);
    }

    /** Handles a frame other than a {@link RelayNotice}. */
    Progress received(byte[] frame, int xid) {
        long zxid = Frames.longAfter(Integer.BYTES, frame);
        int error = Frames.intAfter(Integer.BYTES + Long.BYTES, frame);
        if (xid == Xid.NOTIFICATION) {
            if (state.event(zxid, Frames.responseBody(frame))) {
                effects.sendToClient(frame);
            }
            return Progress.NONE;
        }
        state.advance(zxid);
        // A new member first responds to the replayed credentials, in order. restoredCredential() consumes the next
        // such response, if one is due. In an auth response, the zxid field may hold a renewal key instead of a zxid.
        boolean isReplay = state.restoredCredential(zxid) || xid == Xid.RELAY_WATCHES || xid == Xid.RELAY_RESUME;
        if (isReplay) {
            if (error != 0) {
                return Progress.NOT_RESTORED;
            }
            return xid == Xid.RELAY_RESUME ? Progress.REPLAYED : Progress.NONE;
        }
        Request request = requests.complete(xid);
        if (request.isKeepAlive()) {
            return Progress.NONE;
        }
        state.completed(request, zxid, error, frame);
        resends = 0;
        if (request.isToken()) {
            // A response with a body is a challenge, to which the relay cannot respond.
            return error == 0 && !Frames.hasResponseBody(frame) ? Progress.NONE : Progress.TOKEN_REJECTED;
        }
        // A negative value in the zxid field of an auth response is a renewal key. It is equal for credentials that
        // grant the same identities.
        boolean hasRenewalKey = request.authenticates() && zxid < 0;
        effects.sendToClient(hasRenewalKey && !passesRenewalKeys ? withoutZxid(frame) : frame);
        return request.is(OpCode.CLOSE_SESSION) && error == 0 ? Progress.SESSION_CLOSED : Progress.NONE;
    }

    /** Returns a copy of a response with 0 in the zxid field, which follows the frame length and the xid. */
    private static byte[] withoutZxid(byte[] frame) {
        return ByteBuffer.wrap(frame.clone()).putLong(2 * Integer.BYTES, 0).array();
    }

    /** Returns whether a frame is the next response, and can be handled without its body. The session cannot move until {@link #endPartial}. */
    boolean beginPartial(byte[] header) {
        isResponsePartial = isNextResponse(Frames.xid(header));
        return isResponsePartial;
    }

    /** Returns whether an xid is that of the next response, and that response is passed on without reading its body. */
    boolean ignoresBody(int xid) {
        return isNextResponse(xid) && !requests.oldestIs(OpCode.MULTI_READ);
    }

    private boolean isNextResponse(int xid) {
        Request oldest = requests.oldest();
        return oldest != null && !oldest.authenticates() && oldest.xid() == xid;
    }

    void endPartial() {
        isResponsePartial = false;
    }

    /** Returns why the session cannot be moved now, or {@code null} if it can. */
    @Nullable
    String obstacle(int attempts) {
        if (isResponsePartial) {
            return "the client has received a part of a response";
        }
        return resends >= RESENDS_MAX || attempts == RelayConnect.Move.ATTEMPT_MAX
                ? "the session has moved too often"
                : state.obstacle();
    }
}
