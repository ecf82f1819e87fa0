package io.zookit.client;

import io.zookit.client.AddressSelector.Endpoint;
import io.zookit.relay.CloseCause;
import io.zookit.relay.MoveCause;
import io.zookit.relay.RelayEffects;
import io.zookit.relay.RelayOptions;
import io.zookit.relay.SessionRelay;
import io.zookit.wire.JuteReader;
import io.zookit.wire.RelayConnect;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Puts a {@link SessionRelay} between a session and its sockets, so that the session sees a series of them as one connection. */
final class SessionMover implements RelayEffects<Endpoint> {
    private static final Logger LOG = LoggerFactory.getLogger(SessionMover.class);
    /** The shortest silence that tolerates a late heartbeat. */
    private static final int SILENCE_MILLIS_MIN = RelayConnect.DEFAULT_HEARTBEAT_MILLIS * 3 / 2;

    private static final int SILENCE_MILLIS_MAX = 2_500;

    private final ClientSession session;
    private final AddressSelector addresses;
    private final Function<Endpoint, ServerChannel> channels;
    private final Consumer<String> onClose;
    private final SessionRelay<Endpoint> relay;
    private @Nullable ServerChannel member;
    private @Nullable ServerChannel candidate;

    /**
     * Takes over a connection whose connect response is the next frame.
     *
     * @param channels creates a channel, which the driver opens in its next cycle
     * @param onClose ends the session's connection, for the given reason
     */
    SessionMover(
            ClientSession session,
            ServerChannel first,
            ByteBuffer firstFrame,
            AddressSelector addresses,
            Function<Endpoint, ServerChannel> channels,
            Consumer<String> onClose) {
        this.session = session;
        this.addresses = addresses;
        this.channels = channels;
        this.onClose = onClose;
        candidate = first;
        int silenceMillis = silenceMillis(firstFrame, session.timeoutMillis());
        relay = new SessionRelay<>(
                new RelayOptions(RelayConnect.DEFAULT_HEARTBEAT_MILLIS, silenceMillis, Long.MAX_VALUE), this, null);
        relay.adopt(session.connectRequest(), first.endpoint(), SocketDriver.now());
    }

    /**
     * Returns the silence after which to move: half of the granted timeout, so that the move precedes the read timeout.
     *
     * @param firstFrame a connect response, or a refusal notice, which has a negative xid and grants no timeout
     */
    static int silenceMillis(ByteBuffer firstFrame, int knownTimeoutMillis) {
        JuteReader frame = new JuteReader(firstFrame.duplicate());
        int timeoutMillis = frame.readInt() < 0 ? knownTimeoutMillis : frame.readInt();
        return Math.clamp(timeoutMillis / 2, SILENCE_MILLIS_MIN, SILENCE_MILLIS_MAX);
    }

    @Nullable
    ServerChannel member() {
        return member;
    }

    @Nullable
    ServerChannel candidate() {
        return candidate;
    }

    /** Handles timeouts. The member's silence is ignored while the client does not read. */
    void tick(boolean readingSuspended, long now) {
        relay.memberReadPaused(readingSuspended || (member != null && member.isPaused()), now);
        relay.tick(now);
    }

    /** Returns whether a candidate must be opened, or the session has output that the relay has not taken. */
    boolean hasWork() {
        return (candidate != null && candidate.isNew()) || session.out().size() > 0;
    }

    long deadlineMillis() {
        return relay.deadlineMillis();
    }

    void established() {
        relay.candidateConnected(SocketDriver.now());
    }

    /** Handles a frame from a server, which has no length prefix. */
    void received(ServerChannel from, ByteBuffer payload) {
        int length = payload.remaining();
        byte[] frame = ByteBuffer.allocate(Integer.BYTES + length)
                .putInt(length)
                .put(payload)
                .array();
        if (from == member) {
            relay.memberFrame(frame, SocketDriver.now());
        } else {
            relay.candidateFrame(frame, SocketDriver.now());
        }
    }

    void receivedPartOfFrame(ServerChannel from) {
        if (from == member) {
            relay.memberReceiving(SocketDriver.now());
        }
    }

    void failed(ServerChannel channel, String why) {
        channel.close(why);
        if (channel == member) {
            relay.memberClosed(SocketDriver.now());
        } else if (channel == candidate) {
            relay.candidateClosed(SocketDriver.now());
        }
    }

    /** Passes the session's output to the relay. */
    void takeRequests() {
        ByteBuffer requests = ByteBuffer.wrap(session.out().toByteArray());
        session.out().clear();
        while (requests.hasRemaining()) {
            byte[] frame = new byte[Integer.BYTES + requests.getInt(requests.position())];
            requests.get(frame);
            relay.clientFrame(frame, SocketDriver.now());
        }
    }

    void closeChannels(String why) {
        if (member != null) {
            member.close(why);
        }
        if (candidate != null) {
            candidate.close(why);
        }
    }

    // ---- the relay's effects

    @Override
    public void sendToClient(byte[] frame) {
        session.received(new JuteReader(ByteBuffer.wrap(frame).position(Integer.BYTES)), SocketDriver.now());
    }

    @Override
    public void sendToMember(byte[] frame) {
        Objects.requireNonNull(member).out().writeRaw(frame, 0, frame.length);
    }

    @Override
    public void memberUnresponsive(boolean cutOff) {
        LOG.debug("Server {} does not respond", Objects.requireNonNull(member).endpoint());
    }

    @Override
    public void disconnect(MoveCause cause) {
        Objects.requireNonNull(member).close(cause.name());
        member = null;
    }

    @Override
    public @Nullable Endpoint connect(Predicate<Endpoint> eligible) {
        // The count is an estimate, because each name is resolved only when it is reached.
        for (int tried = 0; tried <= 2 * addresses.count(); tried++) {
            try {
                Endpoint next = addresses.next();
                if (eligible.test(next)) {
                    candidate = channels.apply(next);
                    return next;
                }
            } catch (UnknownHostException unknown) {
                LOG.debug("Cannot resolve a server's name: {}", unknown.getMessage());
            }
        }
        return null;
    }

    @Override
    public void sendToCandidate(byte[] frame) {
        Objects.requireNonNull(candidate).out().writeRaw(frame, 0, frame.length);
    }

    @Override
    public void cancel(MoveCause cause) {
        Objects.requireNonNull(candidate).close(cause.name());
        candidate = null;
    }

    @Override
    public void promote() {
        member = candidate;
        candidate = null;
    }

    @Override
    public void moved(MoveCause cause, long pauseMillis) {
        LOG.debug("Moved session 0x{} in {} ms: {}", Long.toHexString(relay.sessionId()), pauseMillis, cause);
    }

    @Override
    public void close(CloseCause cause) {
        onClose.accept(relay.closeDetail());
    }
}
