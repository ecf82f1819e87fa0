package io.zookit.gateway;

import io.zookit.gateway.MemberTable.Member;
import io.zookit.model.OpCode;
import io.zookit.relay.CloseCause;
import io.zookit.relay.MoveCause;
import io.zookit.relay.RelayEffects;
import io.zookit.relay.RelayOptions;
import io.zookit.relay.SessionRelay;
import io.zookit.wire.ConnectRequest;
import io.zookit.wire.RelayConnect;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Splits the byte streams into frames for a {@link SessionRelay}, and performs its effects. */
final class RelayedSession implements Upstream, RelayEffects<Member> {
    private static final Logger LOG = LoggerFactory.getLogger(RelayedSession.class);

    /** The length, xid, zxid and error code of a response. */
    private static final int RESPONSE_HEADER_BYTES = 20;

    /** The position of the opcode in a request, after its length and xid. */
    private static final int OPCODE_OFFSET = 8;

    // The delay before a rebalancing that has failed is repeated. It doubles each time.
    private static final int REBALANCE_DELAY_MILLIS_MIN = 5_000;
    private static final int REBALANCE_DELAY_MILLIS_MAX = 600_000;

    private final Gateway gateway;
    private final ClientHandler client;
    private final SessionRelay<Member> relay;
    private final int connectionNumber;
    private final RelayOptions options;
    private final int requestedTimeoutMillis;
    private final int requestBytesMax;
    private final FrameBudget.Share memoryShare;
    private final boolean sharesToken;
    private final FrameRun toClient;
    private final FrameRun toMember = new FrameRun(bytes -> link().send(bytes));

    /** The token that the relay has been given last. */
    private byte @Nullable [] token;

    /** The length of the request that waits for memory, or -1. */
    private long blockedRequestLength = -1;

    /** The bytes of an incomplete request that the transport has delivered before. */
    private int partialBytes;

    /** Whether to move to another member after the client's next request. */
    private boolean rebalancePlanned;

    private @Nullable Member rebalanceTarget;
    private long nextRebalanceMillis;
    private int rebalanceDelayMillis = REBALANCE_DELAY_MILLIS_MIN;

    /** About when a member last renewed the session. */
    private long renewedMillis;

    /** The rest of a response that is passed on as it arrives. */
    private long bytesLeftToStream;

    /** The connection to the member that serves the session. */
    private @Nullable MemberLink link;
    /** The connection on which the session is being opened or moved. {@link #promote} makes it the {@link #link}. */
    private @Nullable MemberLink candidate;

    private List<MemberLink> links = List.of();

    RelayedSession(
            Gateway gateway,
            ClientHandler client,
            RelayConnect.@Nullable ForwardedClient forwarded,
            boolean sharesToken,
            ConnectRequest request) {
        int timeoutMillis = request.timeoutMillis();
        // A client that reconnects may have waited for its read timeout.
        this.renewedMillis = gateway.nowMillis() - (request.sessionId() == 0 ? 0 : readTimeoutMillis(timeoutMillis));
        this.memoryShare = gateway.memory().newShare(client::resumeReading);
        this.gateway = gateway;
        this.client = client;
        this.toClient = new FrameRun(client::send);
        this.sharesToken = sharesToken;
        this.connectionNumber = gateway.nextNumber();
        this.requestBytesMax = gateway.options().config().juteMaxBufferBytes();
        this.requestedTimeoutMillis = timeoutMillis;
        this.options = gateway.options().relay().forSessionTimeout(timeoutMillis);
        this.relay = new SessionRelay<>(options, this, forwarded);
    }

    private static long readTimeoutMillis(int sessionTimeoutMillis) {
        return sessionTimeoutMillis * 2L / 3;
    }

    @Override
    public List<MemberLink> links() {
        return links;
    }

    private void setLinks(@Nullable MemberLink newLink, @Nullable MemberLink newCandidate) {
        link = newLink;
        candidate = newCandidate;
        if (newLink == null) {
            links = newCandidate == null ? List.of() : List.of(newCandidate);
        } else {
            links = newCandidate == null ? List.of(newLink) : List.of(newLink, newCandidate);
        }
    }

    @Override
    public void fromClient(ByteBuffer bytes) {
        long now = gateway.nowMillis();
        int start = bytes.position();

        blockedRequestLength = -1;
        byte[] current = sharesToken ? gateway.token() : null;
        if (current != null && current != token) {
            token = current;
            relay.useToken(current);
        }
        try {
            relayRequests(bytes, now);
        } finally {
            toMember.flush();
        }
        if (!client.isOpen()) {
            return;
        }

        boolean partialRequestGrew = bytes.position() == start && partialBytes > 0 && bytes.remaining() > partialBytes;
        if (partialRequestGrew) {
            relay.clientActive(now);
        } else if (bytes.position() > start && rebalancePlanned) {
            rebalancePlanned = shouldLeave(now);
            if (rebalancePlanned) {
                gateway.members()
                        .destination(connectionNumber, link().member(), now)
                        .ifPresent(target -> startRebalance(target, now));
            }
        }
        partialBytes = bytes.remaining();
    }

    private void relayRequests(ByteBuffer bytes, long now) {
        while (client.isOpen()
                && admitNextRequest(bytes)
                && hasFrame(bytes, requestBytesMax(bytes), "a request exceeds the gateway's jute.maxbuffer")) {
            gateway.metrics().requested();
            byte[] frame = toMember.take(bytes, Integer.MAX_VALUE);
            Member kerberosTarget =
                    KerberosRouting.target(frame, gateway.members().all()).orElse(null);
            if (kerberosTarget != null && link != null && kerberosTarget != link.member()) {
                relay.move(kerberosTarget, now);
            }
            relay.clientFrame(frame, now);
            chargeRequests();
        }
    }

    private void startRebalance(Member target, long now) {
        rebalancePlanned = false;
        nextRebalanceMillis = now + rebalanceDelayMillis;
        rebalanceDelayMillis = Math.min(REBALANCE_DELAY_MILLIS_MAX, 2 * rebalanceDelayMillis);
        rebalanceTarget = target;
        relay.move(target, now);
    }

    /** Members accept a multiRead of ClickHouse above jute.maxbuffer. */
    private long requestBytesMax(ByteBuffer frame) {
        boolean mayBeMultiRead = frame.remaining() < OPCODE_OFFSET + Integer.BYTES
                || frame.getInt(frame.position() + OPCODE_OFFSET) == OpCode.MULTI_READ.code();
        return mayBeMultiRead ? Math.max(requestBytesMax, gateway.memory().bytesMax() / 8) : requestBytesMax;
    }

    private void chargeRequests() {
        if (client.isOpen()) {
            memoryShare.pending(relay.requestBytes());
        }
    }

    private boolean admitNextRequest(ByteBuffer bytes) {
        if (bytes.remaining() >= Integer.BYTES && !memoryShare.admitsRequest(frameLength(bytes))) {
            blockedRequestLength = frameLength(bytes);
        }
        return blockedRequestLength < 0;
    }

    private static long frameLength(ByteBuffer frame) {
        return Integer.toUnsignedLong(frame.getInt(frame.position()));
    }

    @Override
    public void fromMember(MemberLink from, ByteBuffer bytes) {
        long now = gateway.nowMillis();
        if (from.member().heartbeats().received(now)) {
            gateway.sharedSilence(from.member(), false);
        }
        long unansweredBytes = relay.requestBytes();
        try {
            relayResponses(from, bytes, now);
        } finally {
            toClient.flush();
        }
        renewedMillis = relay.requestBytes() < unansweredBytes ? now : renewedMillis;
        if (from == link && bytes.hasRemaining()) {
            relay.memberReceiving(now);
        }
        chargeRequests();
    }

    private void relayResponses(MemberLink from, ByteBuffer bytes, long now) {
        while (from.isOpen() && bytes.hasRemaining()) {
            if (from == link && (bytesLeftToStream > 0 || beginStreaming(bytes, now))) {
                stream(bytes, now);
            } else if (bytes.remaining() < RESPONSE_HEADER_BYTES
                    || !hasFrame(bytes, gateway.responseBytesMax(), "a response exceeds an eighth of the heap")) {
                break;
            } else if (from == link) {
                memoryShare.responseEnded();
                boolean headerSuffices = relay.needsOnlyHeader(bytes.getInt(bytes.position() + Integer.BYTES));
                relay.memberFrame(
                        toClient.take(bytes, headerSuffices ? RESPONSE_HEADER_BYTES : Integer.MAX_VALUE), now);
            } else {
                relay.candidateFrame(toClient.take(bytes, Integer.MAX_VALUE), now);
            }
        }
    }

    /** Passes on the header of an incomplete response if there is no memory to collect it, and returns whether it did. */
    private boolean beginStreaming(ByteBuffer bytes, long now) {
        if (bytes.remaining() < RESPONSE_HEADER_BYTES
                || bytes.remaining() >= Integer.BYTES + frameLength(bytes)
                || memoryShare.collectsResponse(frameLength(bytes))) {
            return false;
        }
        byte[] header = new byte[RESPONSE_HEADER_BYTES];
        bytes.get(bytes.position(), header);
        if (!relay.partialFrame(header, now)) {
            return false;
        }
        bytesLeftToStream = Integer.BYTES + frameLength(bytes) - header.length;
        bytes.position(bytes.position() + header.length);
        return true;
    }

    private void stream(ByteBuffer bytes, long now) {
        int count = (int) Math.min(bytesLeftToStream, bytes.remaining());
        toClient.flush();
        client.send(bytes.slice(bytes.position(), count));
        bytes.position(bytes.position() + count);
        bytesLeftToStream -= count;
        if (bytesLeftToStream == 0) {
            relay.partialFrameEnded();
        }
        relay.memberReceiving(now);
    }

    private boolean hasFrame(ByteBuffer bytes, long lengthMax, String tooLong) {
        if (bytes.remaining() < Integer.BYTES) {
            return false;
        }
        long length = frameLength(bytes);
        if (length > lengthMax) {
            flush();
            client.close(CloseCause.PROTOCOL_ERROR, tooLong + " (" + length + " > " + lengthMax + " bytes)");
            return false;
        }
        return bytes.remaining() >= Integer.BYTES + length;
    }

    @Override
    public void memberConnected(MemberLink connected) {
        relay.candidateDelayed(connected.timeoutStartMillis());
        relay.candidateConnected(
                connected.chooseHeartbeatMillis(options.heartbeatMillis(), relay.timeoutMillis()), gateway.nowMillis());
    }

    @Override
    public void memberClosed(MemberLink closed) {
        if (closed == link) {
            relay.memberClosed(gateway.nowMillis());
        } else {
            relay.candidateDelayed(closed.timeoutStartMillis());
            relay.candidateClosed(gateway.nowMillis());
        }
    }

    @Override
    public boolean pauseReading(MemberLink from) {
        if (from == link) {
            relay.memberReadPaused(true, gateway.nowMillis());
        }
        return from == link;
    }

    @Override
    public void readingResumed(MemberLink from) {
        relay.memberReadPaused(false, gateway.nowMillis());
    }

    @Override
    public long deadlineMillis() {
        // The grace of a running handshake changes with the other connections.
        return (hasUnreadRequest() || (candidate != null && !candidate.isQueued()))
                ? Ticker.POLL
                : relay.deadlineMillis();
    }

    @Override
    public int sessionTimeoutMillis() {
        return relay.timeoutMillis();
    }

    @Override
    public void tick(long dueMillis, boolean clientHasRead) {
        memoryShare.stalled(client.isStalled());
        if (clientHasRead) {
            relay.clientActive(gateway.nowMillis());
        }
        if (candidate != null) {
            relay.candidateDelayed(candidate.timeoutStartMillis());
        }
        if (relay.deadlineMillis() <= dueMillis) {
            relay.tick(gateway.nowMillis());
        }
    }

    /**
     * Plans a move if the session should leave its member, and returns whether the plan is new. The move waits for a
     * request or ping, because it restarts the session timeout.
     */
    @Override
    public boolean rebalance() {
        boolean planned = rebalancePlanned;
        rebalancePlanned = shouldLeave(gateway.nowMillis());
        return rebalancePlanned && !planned;
    }

    private boolean shouldLeave(long now) {
        return now >= nextRebalanceMillis
                && relay.isMovable()
                && !client.isSlow()
                && gateway.members().shouldLeave(connectionNumber, link().member(), now);
    }

    @Override
    public void sharedSilence(Member member, boolean silent) {
        if (link != null && link.member() == member) {
            relay.sharedSilence(silent, gateway.nowMillis());
        }
    }

    @Override
    public boolean acceptsRequests(long bytesMax) {
        // The member may be waiting for the client to read, and the client for its requests to be read.
        boolean mayDeadlock = client.isSlow() && !gateway.memory().isLow();
        return (link == null || link.pendingBytes() <= bytesMax || mayDeadlock)
                && (!hasUnreadRequest() || memoryShare.admitsRequest(blockedRequestLength));
    }

    @Override
    public boolean hasUnreadRequest() {
        return blockedRequestLength >= 0;
    }

    /** A renewal that had to queue would only delay the handshake of the client's own reconnect. */
    @Override
    public void clientClosed() {
        if ((candidate == null || !candidate.isQueued()) && relay.clientClosed(gateway.nowMillis())) {
            LOG.info(
                    "The client of session 0x{} has disconnected while its member is unresponsive. Trying to renew the session through another member",
                    sessionId());
        }
    }

    @Override
    public boolean isRenewing() {
        return relay.isRenewing();
    }

    @Override
    public void closed() {
        memoryShare.release();
    }

    @Override
    public boolean hasHeldRequests() {
        return relay.isServing() && relay.hasHeldRequests();
    }

    @Override
    public long requestBytes() {
        return relay.requestBytes();
    }

    @Override
    public long retainedBytes() {
        return relay.retainedBytes();
    }

    @Override
    public void releaseRetained() {
        long bytes = relay.retainedBytes();
        if (relay.releaseRetained("the gateway was short of memory")) {
            LOG.warn(
                    "Session 0x{} can no longer be moved: its watches and credentials took {} bytes, and the gateway"
                            + " is short of memory. Increase the heap",
                    sessionId(),
                    bytes);
        }
    }

    @Override
    public void count(GatewayMetrics.Census census, long now) {
        census.add(relay.isBoundToMember(), relay.pauseMillis(now));
    }

    // ---- the relay's effects

    @Override
    public void sendToClient(byte[] frame) {
        toClient.send(frame);
    }

    @Override
    public void sendToMember(byte[] frame) {
        toMember.send(frame);
    }

    @Override
    public void memberUnresponsive(boolean cutOff) {
        link().member().failed(true, gateway.nowMillis());
        if (cutOff) {
            link().member().suspect(gateway.nowMillis());
        }
        // The other connections may have received one later heartbeat.
        RelayOptions defaults = gateway.options().relay();
        if (link().member()
                .heartbeats()
                .reportSilence(gateway.nowMillis() - defaults.silenceMillis() + defaults.heartbeatMillis())) {
            gateway.sharedSilence(link().member(), true);
        }
    }

    @Override
    public void disconnect(MoveCause cause) {
        toMember.flush();
        MemberLink old = link();
        LOG.debug(
                "Session 0x{} leaves {}: {}", sessionId(), old.member().report().endpoint(), cause);
        setLinks(null, candidate);
        memoryShare.responseEnded();
        close(old, cause);
    }

    @Override
    public @Nullable Member connect(Predicate<Member> eligible) {
        Member member = gateway.members()
                .choose(connectionNumber, false, eligible, gateway.nowMillis())
                .orElse(null);
        if (member == null
                || (client.isGone()
                        && (!relay.isRenewing() || member.handshakes().isFull()))) {
            return null;
        }
        MemberLink next = new MemberLink(member, gateway, client, this);
        setLinks(link, next);
        boolean isMove = relay.sessionId() != 0 && !relay.isRenewing();
        next.connect(
                renewedMillis + relay.timeoutMillis(),
                isMove ? renewedMillis + readTimeoutMillis(relay.timeoutMillis()) : Long.MAX_VALUE);
        return member;
    }

    @Override
    public void sendToCandidate(byte[] frame) {
        Objects.requireNonNull(candidate).send(ByteBuffer.wrap(frame));
    }

    @Override
    public void cancel(MoveCause cause) {
        MemberLink failed = Objects.requireNonNull(candidate);
        setLinks(link, null);
        // A member that has no room for this session may have room for others.
        boolean refusedOnlyThisSession = cause == MoveCause.REFUSED && failed.member() == rebalanceTarget;
        rebalanceTarget = null;
        close(failed, refusedOnlyThisSession ? MoveCause.REQUESTED : cause);
    }

    private void close(MemberLink ended, MoveCause cause) {
        ended.close(false);
        if (cause == MoveCause.CONNECTION_LOST && relay.sessionId() == 0 && ended.wasOpened()) {
            ended.member().refusedClient(gateway.nowMillis());
        } else if (cause != MoveCause.REQUESTED) {
            ended.member().failed(cause == MoveCause.UNRESPONSIVE, gateway.nowMillis());
        }
    }

    @Override
    public void promote() {
        rebalanceTarget = null;
        setLinks(candidate, null);
        link().member().heartbeats().granted(requestedTimeoutMillis, relay.timeoutMillis());
    }

    @Override
    public void moved(MoveCause cause, long pauseMillis) {
        if (cause != MoveCause.REQUESTED) {
            nextRebalanceMillis = 0;
            rebalanceDelayMillis = REBALANCE_DELAY_MILLIS_MIN;
        }
        gateway.metrics().moved(cause, pauseMillis);
        LOG.info(
                "Moved session 0x{} to {} in {} ms: {}",
                sessionId(),
                link().member().report().endpoint(),
                pauseMillis,
                GatewayMetrics.label(cause));
    }

    @Override
    public void close(CloseCause cause) {
        flush();
        if (cause == CloseCause.SESSION_ENDED || client.isGone()) {
            client.close();
        } else {
            client.close(
                    cause, (relay.sessionId() == 0 ? "" : "session 0x" + sessionId() + ": ") + relay.closeDetail());
        }
    }

    private void flush() {
        toMember.flush();
        toClient.flush();
    }

    private MemberLink link() {
        return Objects.requireNonNull(link);
    }

    private String sessionId() {
        return Long.toHexString(relay.sessionId());
    }
}
