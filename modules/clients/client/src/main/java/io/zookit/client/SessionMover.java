package io.zookit.client;

import io.zookit.relay.CloseCause;
import io.zookit.relay.MoveCause;
import io.zookit.relay.RelayEffects;
import io.zookit.relay.RelayOptions;
import io.zookit.relay.SessionRelay;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.RelayConnect;
import java.nio.ByteBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Puts a {@link SessionRelay} between a session and its driver, so that the session sees a series of sockets as one connection. */
final class SessionMover implements RelayEffects {
    private static final Logger LOG = LoggerFactory.getLogger(SessionMover.class);
    private static final RelayOptions OPTIONS =
            new RelayOptions(RelayConnect.DEFAULT_HEARTBEAT_MILLIS, 2_500, Long.MAX_VALUE);

    private final ClientSession session;
    private final SocketDriver driver;
    private final SessionRelay relay = new SessionRelay(OPTIONS, this, null);
    private final JuteWriter out = new JuteWriter(512);

    /** Takes over a connection whose connect response is the next frame. */
    SessionMover(ClientSession session, SocketDriver driver) {
        this.session = session;
        this.driver = driver;
        relay.adopt(session.connectRequest(), SocketDriver.now());
    }

    SessionRelay relay() {
        return relay;
    }

    /** Handles a frame from the server, which has no length prefix. */
    void received(ByteBuffer payload) {
        int length = payload.remaining();
        relay.memberFrame(
                ByteBuffer.allocate(Integer.BYTES + length)
                        .putInt(length)
                        .put(payload)
                        .array(),
                SocketDriver.now());
    }

    /** Passes the session's output to the relay, and returns the bytes to send, which the driver clears. */
    JuteWriter out() {
        ByteBuffer requests = ByteBuffer.wrap(session.out().toByteArray());
        session.out().clear();
        while (requests.hasRemaining()) {
            byte[] frame = new byte[Integer.BYTES + requests.getInt(requests.position())];
            requests.get(frame);
            relay.clientFrame(frame, SocketDriver.now());
        }
        return out;
    }

    @Override
    public void sendToClient(byte[] frame) {
        session.received(new JuteReader(ByteBuffer.wrap(frame).position(Integer.BYTES)), SocketDriver.now());
    }

    @Override
    public void sendToMember(byte[] frame) {
        out.writeRaw(frame, 0, frame.length);
    }

    @Override
    public void connect() {
        driver.connectSoon();
    }

    @Override
    public void disconnect(MoveCause cause) {
        out.clear();
        driver.closeSocket(cause.name());
    }

    @Override
    public void moved(MoveCause cause, long pauseMillis) {
        LOG.debug("Moved session 0x{} in {} ms: {}", Long.toHexString(relay.sessionId()), pauseMillis, cause);
    }

    @Override
    public void close(CloseCause cause) {
        driver.close(relay.closeDetail());
    }
}
