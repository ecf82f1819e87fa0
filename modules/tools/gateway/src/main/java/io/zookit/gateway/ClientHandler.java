package io.zookit.gateway;

import io.zookit.relay.CloseCause;
import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.wire.ConnectRequest;
import io.zookit.wire.JuteReader;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.WireFormatException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One client connection. Selects an {@link Upstream} from the first bytes, and controls the flow in both directions. */
final class ClientHandler implements ByteReceiver {
    /** The longest time between ticks, which release the charge for written output. */
    private static final int SAMPLE_MILLIS = 1_000;

    private static final int LINGER_MILLIS = 1_000;
    private static final int FIRST_FRAME_MILLIS = 10_000;
    private static final int FIRST_FRAME_BYTES_MAX = 4_096;
    /** Reading pauses above this many buffered bytes in one direction. */
    private static final int WINDOW_BYTES = 1 << 20;

    private static final int FLUSHED_BYTES_MAX = 64 << 10;
    static final int LOW_MEMORY_WINDOW_BYTES = 1 << 10;

    private final Gateway gateway;
    private final Connection connection;
    private final long openedMillis;
    private final DeadlineQueue<ClientHandler>.Entry deadline;
    private final OutputProgress output = new OutputProgress();
    private @Nullable Upstream upstream;
    private long closedMillis = -1;
    private long lastInputMillis;
    private int connectionBytes;
    private long bufferedBytes;
    /** The part of {@link #bufferedBytes} that is output to a client that is still reading. */
    private long drainingBytes;
    /** The memory that is kept so that the session can move: its watches and credentials. */
    private long retainedBytes;

    /** Whether the client has sent bytes since the last tick. */
    private boolean hasInput;

    private boolean paused;
    private boolean closing;
    private boolean released;

    ClientHandler(Gateway gateway, Connection connection) {
        this.gateway = gateway;
        this.connection = connection;
        this.openedMillis = gateway.nowMillis();
        this.deadline = gateway.deadlines().new Entry(this);
    }

    /** Charges the connection itself, with the link to its member. Returns false if there is no memory for it. */
    boolean admit() {
        int bytes = gateway.options().connectionBytes(connection.peer());
        connectionBytes = gateway.memory().admitsConnection(bytes) ? bytes : 0;
        return connectionBytes > 0;
    }

    @Override
    public boolean received(ByteBuffer bytes) {
        hasInput = true;
        if (upstream == null && !closing && bytes.remaining() >= Integer.BYTES) {
            selectUpstream(bytes);
        }
        if (upstream != null) {
            upstream.fromClient(bytes);
            updateFlow();
        }
        paused = upstream != null && (upstream.hasUnreadRequest() || !upstream.acceptsRequests(windowBytes()));
        if (paused) {
            resumeLinks();
        }
        scheduleTick();
        return !paused;
    }

    private void selectUpstream(ByteBuffer bytes) {
        String name = StandardCharsets.ISO_8859_1
                .decode(bytes.slice(bytes.position(), Integer.BYTES))
                .toString();
        int length = bytes.getInt(bytes.position());
        if (name.matches("[a-z]{4}")) {
            handleCommand(name);
        } else if (length < 0 || length > FIRST_FRAME_BYTES_MAX) {
            close(CloseCause.PROTOCOL_ERROR, "it sent no connect request; it may use TLS on a plaintext port");
        } else if (bytes.remaining() >= Integer.BYTES + length) {
            byte[] payload = new byte[length];
            bytes.get(bytes.position() + Integer.BYTES, payload);
            openSession(payload);
        }
    }

    private void handleCommand(String name) {
        // A command cannot carry the client's identity, so it would run with the rights of the gateway.
        if (name.equals("ruok")) {
            respond("imok");
        } else if (!gateway.options().mustForward(connection.peer())) {
            openProxy(true);
        } else if (name.equals("isro") && gateway.availableMembers() > 0) {
            // A read-only client reconnects only after this response.
            respond("rw");
        } else {
            respond(name + " is not available through this gateway. Send it to a member.\n");
        }
    }

    private void respond(String text) {
        send(StandardCharsets.US_ASCII.encode(text));
        close();
    }

    private void openSession(byte[] connectRequest) {
        try {
            ConnectRequest request = ConnectRequest.read(JuteReader.of(connectRequest));
            // Members trust the identities in such a frame if it comes from this gateway.
            if (RelayConnect.isPrefix(request)) {
                close(CloseCause.PROTOCOL_ERROR, "gateways cannot be chained");
            } else if (usesPlainMembers()) {
                openProxy(false);
            } else {
                upstream = new RelayedSession(
                        gateway, this, forwardedClient(), gateway.options().sharesToken(connection.peer()), request);
            }
        } catch (WireFormatException | CertificateEncodingException malformed) {
            close(CloseCause.PROTOCOL_ERROR, "invalid connect request: " + malformed.getMessage());
        }
    }

    private RelayConnect.@Nullable ForwardedClient forwardedClient() throws CertificateEncodingException {
        PeerFacts peer = connection.peer();
        if (!gateway.options().mustForward(peer)) {
            return null;
        }
        List<byte[]> chain = new ArrayList<>();
        for (X509Certificate certificate : peer.certificates()) {
            chain.add(certificate.getEncoded());
        }
        boolean secure = !chain.isEmpty()
                || gateway.options().config().secureClientPort().orElse(0)
                        == peer.localAddress().getPort();
        InetSocketAddress remote = peer.remoteAddress();
        return new RelayConnect.ForwardedClient(remote.getAddress().getAddress(), remote.getPort(), secure, chain);
    }

    private boolean usesPlainMembers() {
        return gateway.options().allowPlainProxy()
                && !gateway.members().hasWorkingRelayMember()
                && gateway.members().serving(true) > 0;
    }

    private void openProxy(boolean command) {
        Optional<MemberTable.Member> member = gateway.members()
                .choose(command ? 0 : gateway.nextNumber(), usesPlainMembers(), any -> true, gateway.nowMillis());
        if (member.isEmpty()) {
            close(CloseCause.NO_MEMBER, "no usable member is known");
        } else {
            PlainProxy proxy = new PlainProxy(gateway, this, member.get(), command);
            upstream = proxy;
            proxy.connect();
        }
    }

    private List<MemberLink> links() {
        return upstream == null ? List.of() : upstream.links();
    }

    /** Returns whether the client has closed its connection. */
    boolean isGone() {
        return closedMillis >= 0;
    }

    void send(ByteBuffer bytes) {
        output.sent(bytes.remaining());
        connection.send(bytes);
    }

    boolean isOpen() {
        return !closing;
    }

    boolean isSlow() {
        return connection.pendingBytes() > windowBytes();
    }

    /** Returns whether to read from the member. A client whose requests are not read may be unable to read until they are. */
    boolean takesResponses() {
        return !isSlow() || (paused && gateway.memory().isPlentiful());
    }

    boolean isStalled() {
        return !released && output.isStalled();
    }

    private int windowBytes() {
        return gateway.memory().isLow() ? LOW_MEMORY_WINDOW_BYTES : WINDOW_BYTES;
    }

    @Override
    public void taken() {
        updateFlow();
    }

    /** Updates the memory account, and resumes reading where buffers have drained. */
    void updateFlow() {
        charge();
        gateway.memory().enforceLimits();
        resumeReading();
        resumeLinks();
        scheduleTick();
    }

    private void resumeLinks() {
        if (takesResponses()) {
            links().forEach(MemberLink::resumeReading);
        }
    }

    /** Resumes reading from the client if that is allowed. */
    void resumeReading() {
        if (paused && upstream != null && upstream.acceptsRequests(windowBytes())) {
            paused = false;
            connection.resumeReading();
        }
    }

    /** Ensures that {@link #tick} runs in time. Call after any event of this client or its links. */
    void scheduleTick() {
        long millis = deadlineMillis();
        deadline.dueBy(millis);
        gateway.tickBy(millis);
    }

    /** Returns when {@link #tick} has work. Flow control is polled while the buffers exceed the smallest window. */
    private long deadlineMillis() {
        if (isGone() || closing || paused || bufferedBytes > LOW_MEMORY_WINDOW_BYTES) {
            return Ticker.POLL;
        }
        return upstream == null ? openedMillis + FIRST_FRAME_MILLIS : upstream.deadlineMillis();
    }

    /** Reports the change in this connection's memory use to the gateway's budget. */
    void charge() {
        long buffered = released ? 0 : connection.pendingBytes();
        long draining = upstream == null || isStalled() || buffered <= LOW_MEMORY_WINDOW_BYTES ? 0 : buffered;
        long retained = 0;
        if (upstream != null) {
            buffered += upstream.requestBytes();
            retained = upstream.retainedBytes();
            for (MemberLink link : upstream.links()) {
                buffered += link.pendingBytes();
            }
        }
        gateway.memory().add(buffered - bufferedBytes, draining - drainingBytes, retained - retainedBytes);
        bufferedBytes = buffered;
        drainingBytes = draining;
        retainedBytes = retained;
    }

    long bufferedBytes() {
        return bufferedBytes;
    }

    long retainedBytes() {
        return retainedBytes;
    }

    /** Gives up the ability to move the session, to free memory. */
    void releaseRetained() {
        if (upstream != null) {
            upstream.releaseRetained();
            charge();
        }
    }

    void count(GatewayMetrics.Census census, long now) {
        if (upstream != null) {
            upstream.count(census, now);
        }
    }

    void tick(long now) {
        if (releaseIfDisconnected(now)) {
            return;
        }
        deadline.dueBy(now + SAMPLE_MILLIS);
        lastInputMillis = hasInput ? now : lastInputMillis;
        hasInput = false;
        if (upstream != null) {
            boolean requestsAreHeld = paused || upstream.hasHeldRequests();
            boolean hasRead = output.sample(connection.pendingBytes(), isSlow(), requestsAreHeld, now) && !isGone();
            if (isStuck(upstream.sessionTimeoutMillis(), now)) {
                // The member's close would not be noticed, because its link is not read.
                close(GatewayMetrics.SLOW_CLIENT, "it has read none of its responses for a session timeout");
            } else {
                upstream.tick(now, hasRead);
            }
        } else if (now - openedMillis > FIRST_FRAME_MILLIS) {
            close(CloseCause.PROTOCOL_ERROR, "it sent no connect request in time");
        }
        updateFlow();
    }

    /**
     * Returns whether to disconnect a client that has not read its output for a timeout. A client that does not read, but still sends pings, stays
     * connected until others need the memory.
     */
    private boolean isStuck(int timeoutMillis, long now) {
        return output.isStalled()
                && output.stuckMillis(now) > timeoutMillis
                && (now - lastInputMillis > timeoutMillis || gateway.memory().isLow());
    }

    void sharedSilence(MemberTable.Member member, boolean silent) {
        if (upstream != null) {
            upstream.sharedSilence(member, silent);
            scheduleTick();
        }
    }

    boolean rebalance() {
        return upstream != null && upstream.rebalance();
    }

    /** Closes both connections and frees their memory immediately. */
    void evict() {
        links().forEach(link -> link.close(false));
        close(
                "memory_limit",
                "it holds " + (bufferedBytes + retainedBytes) + " bytes, and the buffers are full. Increase the heap");
        connection.abort();
        released = true;
        charge();
    }

    void close(CloseCause cause, String reason) {
        close(GatewayMetrics.label(cause), reason);
    }

    /** Like {@link #close()}, for a disconnect that the operator should know about. */
    void close(String cause, String reason) {
        if (!closing) {
            gateway.disconnected(connection.peer(), cause, reason);
            close();
        }
    }

    /** Closes both connections after their pending output. */
    void close() {
        closing = true;
        List<MemberLink> links = links();
        if (upstream != null) {
            upstream.closed();
        }
        upstream = null;
        connection.close();
        // Output is not charged once the client is gone, so a large backlog is discarded.
        links.forEach(link -> link.close(link.pendingBytes() <= FLUSHED_BYTES_MAX));
    }

    @Override
    public void closed() {
        closedMillis = gateway.nowMillis();
        if (upstream != null) {
            upstream.clientClosed();
        }
        if (!releaseIfDisconnected(closedMillis)) {
            scheduleTick();
        }
    }

    /**
     * Releases everything if the client has disconnected, and returns whether it did. Requests that are held back are
     * sent first, because some clients do not wait for the response to closeSession.
     */
    private boolean releaseIfDisconnected(long now) {
        if (!isGone()
                || (upstream != null && upstream.isRenewing())
                || (upstream != null && upstream.hasHeldRequests() && now - closedMillis < LINGER_MILLIS)) {
            return false;
        }
        close();
        released = true;
        gateway.memory().connectionEnded(connectionBytes);
        connectionBytes = 0;
        charge();
        deadline.close();
        gateway.closed(this);
        return true;
    }
}
