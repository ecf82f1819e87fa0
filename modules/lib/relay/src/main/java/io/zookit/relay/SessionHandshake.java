package io.zookit.relay;

import io.zookit.wire.ConnectRequest;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.RelayConnect.ForwardedClient;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Creates the first frame of each connection to a member: the client's connect request at first, and a conditional move afterward. */
final class SessionHandshake {
    private final @Nullable ForwardedClient client;

    /** The client's request until the session is established, and then the request that resumes it. */
    private ConnectRequest request;

    private long sessionId;
    private int attempts;

    SessionHandshake(ConnectRequest first, @Nullable ForwardedClient client) {
        this.client = client;
        // Inside a RelayConnect, the bit requests renewal keys.
        this.request = new ConnectRequest(
                first.protocolVersion() | RelayConnect.ABILITY,
                first.lastZxidSeen(),
                first.timeoutMillis(),
                first.sessionId(),
                first.password(),
                first.readOnly(),
                first.hasReadOnly());
    }

    /** Returns a connect response for a gateway's client, which receives no notices and must not expect any. */
    static byte[] withoutRelayAbility(byte[] response) {
        ByteBuffer copy = ByteBuffer.wrap(response.clone());
        return copy.putInt(Integer.BYTES, copy.getInt(Integer.BYTES) & ~RelayConnect.ABILITY)
                .array();
    }

    /** @param causeFlags see {@link ConnectionState#condition} */
    byte[] nextFrame(ConnectionState state, int causeFlags, int heartbeatMillis) {
        return frame(heartbeatMillis, state.ticket(), sessionId == 0 ? null : state.condition(++attempts, causeFlags));
    }

    /** Returns the frame of a move that only restarts the session timeout. */
    byte[] renewalFrame(ConnectionState state, int heartbeatMillis) {
        return frame(heartbeatMillis, new byte[0], state.renewal(++attempts));
    }

    private byte[] frame(int heartbeatMillis, byte[] ticket, RelayConnect.@Nullable Move condition) {
        JuteWriter writer = new JuteWriter(128);
        new RelayConnect(request, heartbeatMillis, client, ticket, condition).write(writer);
        return writer.toByteArray();
    }

    /** Records the connect response that the client has received. */
    void established(long id, int timeoutMillis, byte[] password) {
        sessionId = id;
        request = new ConnectRequest(
                request.protocolVersion(), request.lastZxidSeen(), timeoutMillis, id, password, false, true);
    }

    /** Returns whether a later connect response grants what the client has received. */
    boolean matches(int timeoutMillis, byte[] password) {
        return timeoutMillis >= request.timeoutMillis() && Arrays.equals(password, request.password());
    }

    /** Returns whether the client's own reconnect has no response yet. */
    boolean isClientResuming() {
        return sessionId == 0 && request.sessionId() != 0;
    }

    /** Returns the session id, or 0 until a member has accepted the session. */
    long sessionId() {
        return sessionId;
    }

    int timeoutMillis() {
        return request.timeoutMillis();
    }

    /** Returns the number of conditional moves that were sent. */
    int attempts() {
        return attempts;
    }
}
