package io.zookit.gateway;

import io.zookit.relay.CloseCause;
import io.zookit.relay.MoveCause;
import io.zookit.relay.RelayEffects;
import io.zookit.relay.SessionRelay;
import io.zookit.wire.Endpoint;
import io.zookit.wire.RelayConnect;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Splits both byte streams into frames for a {@link SessionRelay}, and performs its effects. */
final class RelayedSession implements Upstream, RelayEffects {
    private static final Logger LOG = LoggerFactory.getLogger(RelayedSession.class);

    private final Gateway gateway;
    private final ClientHandler client;
    private final SessionRelay relay;
    private final int number;
    private final int requestBytesMax;

    RelayedSession(Gateway gateway, ClientHandler client, RelayConnect.@Nullable ForwardedClient forwarded) {
        this.gateway = gateway;
        this.client = client;
        this.number = gateway.nextNumber();
        this.requestBytesMax = gateway.options().config().juteMaxBufferBytes();
        this.relay = new SessionRelay(gateway.options().relay(), this, forwarded);
    }

    @Override
    public void fromClient(ByteBuffer bytes) {
        long now = gateway.nowMillis();
        while (client.isOpen() && hasFrame(bytes, requestBytesMax, "a request exceeds the gateway's jute.maxbuffer")) {
            gateway.metrics().requested();
            relay.clientFrame(nextFrame(bytes), now);
        }
    }

    @Override
    public void fromMember(ByteBuffer bytes) {
        long now = gateway.nowMillis();
        MemberLink link = client.link();
        while (link.isOpen() && hasFrame(bytes, gateway.bytesMax() / 2, "a response exceeds an eighth of the heap")) {
            relay.memberFrame(nextFrame(bytes), now);
        }
    }

    private boolean hasFrame(ByteBuffer bytes, long lengthMax, String tooLong) {
        if (bytes.remaining() < Integer.BYTES) {
            return false;
        }
        long length = Integer.toUnsignedLong(bytes.getInt(bytes.position()));
        if (length > lengthMax) {
            client.close(CloseCause.PROTOCOL_ERROR, tooLong + " (" + length + " > " + lengthMax + " bytes)");
            return false;
        }
        return bytes.remaining() >= Integer.BYTES + length;
    }

    private static byte[] nextFrame(ByteBuffer bytes) {
        byte[] frame = new byte[Integer.BYTES + bytes.getInt(bytes.position())];
        bytes.get(frame);
        return frame;
    }

    @Override
    public void memberConnected() {
        // The previous connection may have ended while it was paused.
        memberReadPaused(false);
        relay.memberConnected(gateway.nowMillis());
    }

    @Override
    public void memberClosed() {
        relay.memberClosed(gateway.nowMillis());
    }

    @Override
    public void memberReadPaused(boolean paused) {
        relay.memberReadPaused(paused, gateway.nowMillis());
    }

    @Override
    public void tick(long dueMillis) {
        if (relay.deadlineMillis() <= dueMillis) {
            relay.tick(gateway.nowMillis());
        }
    }

    @Override
    public boolean rebalance() {
        boolean moves = relay.isMovable()
                && !client.isSlow()
                && gateway.members().shouldLeave(number, client.link().member());
        if (moves) {
            relay.move(gateway.nowMillis());
        }
        return moves;
    }

    @Override
    public boolean acceptsRequests(long bytesMax) {
        return relay.requestBytes() <= bytesMax;
    }

    @Override
    public boolean hasHeldRequests() {
        return relay.isServing() && relay.hasHeldRequests();
    }

    @Override
    public long heldBytes() {
        return relay.requestBytes() + relay.retainedBytes();
    }

    @Override
    public void sendToClient(byte[] frame) {
        client.send(ByteBuffer.wrap(frame));
    }

    @Override
    public void sendToMember(byte[] frame) {
        client.link().send(ByteBuffer.wrap(frame));
    }

    @Override
    public void connect() {
        client.connect(number, false);
    }

    @Override
    public void disconnect(MoveCause cause) {
        LOG.debug("Session 0x{} leaves {}: {}", sessionId(), endpoint(), cause);
        client.link().close(false);
        if (cause != MoveCause.REQUESTED) {
            client.link().member().failed(cause == MoveCause.UNRESPONSIVE, gateway.nowMillis());
        }
    }

    @Override
    public void moved(MoveCause cause, long pauseMillis) {
        gateway.metrics().moved(cause);
        LOG.info(
                "Moved session 0x{} to {} in {} ms: {}",
                sessionId(),
                endpoint(),
                pauseMillis,
                GatewayMetrics.label(cause));
    }

    @Override
    public void close(CloseCause cause) {
        if (cause == CloseCause.SESSION_ENDED) {
            client.close();
        } else {
            client.close(cause, "session 0x" + sessionId() + ": " + relay.closeDetail());
        }
    }

    private String sessionId() {
        return Long.toHexString(relay.sessionId());
    }

    private Endpoint endpoint() {
        return client.link().member().report().endpoint();
    }
}
