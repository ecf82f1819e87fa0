package io.zookit.simulator;

import io.zookit.model.OpCode;
import io.zookit.relay.CloseCause;
import io.zookit.relay.MoveCause;
import io.zookit.relay.RelayEffects;
import io.zookit.relay.RelayOptions;
import io.zookit.relay.SessionRelay;
import io.zookit.simulator.world.Endpoint;
import io.zookit.simulator.world.RandomStream;
import io.zookit.simulator.world.SimulatedConnection;
import io.zookit.wire.JuteReader;
import io.zookit.wire.RelayConnect.ForwardedClient;
import io.zookit.wire.RelayNotice;
import io.zookit.wire.Xid;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs the production {@link SessionRelay} for one client connection, on the client's machine. While faults are injected, it also starts planned
 * moves, and breaks or stalls a connection between any two frames.
 */
final class SimulatedGateway implements Endpoint<ClientFrame>, RelayEffects<SimulatedServer> {
    private static final RelayOptions OPTIONS = new RelayOptions(100, 300, 1 << 20);
    private static final int RESPONSE_HEADER_BYTES = 20;
    private static final int BREAK_PERCENT = 3;
    private static final int BREAK_AFTER_EVENT_PERCENT = 15;
    private static final int STALL_PERCENT = 2;
    private static final long STALL_MICROS_MAX = 900_000;
    private static final int UNTRUSTED_PERCENT = 10;

    private final World world;
    private final RandomStream random;
    private final int machine;
    private final int number;
    private final SimulatedConnection<ClientFrame> client;
    private final ClientCodec codec;
    private final SessionRelay<SimulatedServer> relay;
    private final long openedMicros;
    private final boolean hasTwin;

    /** Whether the only address is that of a load balancer. The relay treats it as the first server. */
    private final boolean balanced;

    private @Nullable SimulatedServer first;
    private long acceptedMicros = Long.MAX_VALUE;
    private long nextTickMillis = Long.MAX_VALUE;
    private @Nullable MemberLink member;
    private @Nullable MemberLink candidate;
    private byte[] latestFrame = new byte[0];
    private byte[] latestHeader = latestFrame;
    private boolean closesSession;
    private boolean hasPlannedMove;
    private boolean isClientGone;
    private boolean closed;

    SimulatedGateway(
            World world,
            RandomStream random,
            int machine,
            int number,
            SimulatedConnection<ClientFrame> client,
            @Nullable SimulatedServer first) {
        this.world = world;
        this.random = random;
        this.machine = machine;
        this.number = number;
        this.client = client;
        this.first = first;
        codec = new ClientCodec(world, number);
        hasTwin = first != null;
        balanced = GatewayScenario.hasLoadBalancer(world.options) && injectsFaults();
        InetSocketAddress address = SimulatedAuthScheme.address(number);
        relay = new SessionRelay<>(
                OPTIONS,
                this,
                new ForwardedClient(address.getAddress().getAddress(), address.getPort(), false, List.of()));
        openedMicros = world.agenda.nowMicros();
    }

    /** Starts a planned move. */
    void moveTo(SimulatedServer target) {
        planMove(target);
        scheduleTick();
    }

    private void planMove(@Nullable SimulatedServer target) {
        // The session may become movable while the relay waits for the outstanding responses.
        boolean wasMoving = isMoving();
        relay.move(target, now());
        hasPlannedMove |= !wasMoving && isMoving();
    }

    private boolean isMoving() {
        return relay.pauseMillis(Long.MAX_VALUE) > 0;
    }

    /** Makes the session unmovable. */
    void pin() {
        relay.releaseRetained("the session is pinned");
    }

    @Override
    public void received(ClientFrame frame) {
        takeFrames(ByteBuffer.wrap(codec.request(frame)), each -> {
            closesSession |= ByteBuffer.wrap(each).getInt(2 * Integer.BYTES) == OpCode.CLOSE_SESSION.code();
            relay.clientFrame(each, now());
        });
        scheduleTick();
    }

    @Override
    public void closed() {
        isClientGone = true;
        if (!closed && relay.clientClosed(now())) {
            world.trace(100 + number, "gateway renews", relay.sessionId(), 0);
            scheduleTick();
        } else {
            closeLinks();
        }
    }

    /** As the gateway does, passes only the header of a frame if that suffices. */
    private void passFromMember(byte[] frame) {
        boolean headerSuffices = relay.needsOnlyHeader(ByteBuffer.wrap(frame).getInt(Integer.BYTES));
        latestFrame = frame;
        latestHeader = headerSuffices ? Arrays.copyOf(frame, RESPONSE_HEADER_BYTES) : frame;
        relay.memberFrame(latestHeader, now());
    }

    private void closeLinks() {
        closed = true;
        disconnect(MoveCause.REQUESTED);
        cancel(MoveCause.REQUESTED);
    }

    @Override
    public void sendToClient(byte[] passed) {
        byte[] frame = passed == latestHeader ? latestFrame : passed;
        if (relay.sessionId() != 0 && !relay.isServing()) {
            world.trace(100 + number, isEvent(frame) ? "gateway replays event" : "gateway replays response", 0, 0);
        }
        if (ClientLink.decodesResponses(number)) {
            client.send(false, new ClientFrame.Raw(frame));
        } else {
            codec.replies(ByteBuffer.wrap(frame), decoded -> client.send(false, decoded));
        }
    }

    @Override
    public void sendToMember(byte[] frame) {
        send(member, frame);
    }

    @Override
    public void sendToCandidate(byte[] frame) {
        send(candidate, frame);
    }

    private static void send(@Nullable MemberLink link, byte[] frame) {
        if (link != null && !link.ended) {
            link.connection.send(true, new ClientFrame.Raw(frame));
        }
    }

    @Override
    public void memberUnresponsive(boolean cutOff) {}

    @Override
    public @Nullable SimulatedServer connect(Predicate<SimulatedServer> eligible) {
        List<SimulatedServer> servers = world.servers.stream()
                .limit(balanced ? 1 : Long.MAX_VALUE)
                .filter(eligible)
                .toList();
        if (servers.isEmpty()) {
            return null;
        }
        SimulatedServer address = first != null ? first : random.of(servers);
        first = null;
        SimulatedServer server = balanced ? random.of(world.servers) : address;
        boolean untrusted = GatewayScenario.hasUntrustedGateway(world.options)
                && injectsFaults()
                && random.percent(UNTRUSTED_PERCENT);
        int source = untrusted ? GatewayScenario.UNTRUSTED : GatewayScenario.TRUSTED;
        MemberLink link = new MemberLink(server, world.network.connect(machine, server.machine()), untrusted);
        candidate = link;
        link.connection.setDialerEndpoint(link);
        link.superseded = world.gateways.isSuperseded(relay.sessionId(), acceptedMicros);
        world.trace(100 + number, "gateway connects", server.id(), relay.sessionId());
        world.agenda.in(world.network.latencyMicros(machine, server.machine()), () -> {
            ServerProcess process = server.process();
            if (process == null) {
                link.closed();
            } else if (candidate == link && !world.network.isBlocked(machine, server.machine())) {
                process.enter(() -> process.replica().accept(source, link.connection));
                relay.candidateConnected(now());
                scheduleTick();
            }
        });
        return address;
    }

    @Override
    public void disconnect(MoveCause cause) {
        end(member, cause);
        member = null;
    }

    @Override
    public void cancel(MoveCause cause) {
        if (candidate != null && member != null) {
            world.trace(100 + number, "gateway stays", relay.sessionId(), 0);
        }
        end(candidate, cause);
        candidate = null;
    }

    private void end(@Nullable MemberLink link, MoveCause cause) {
        if (link != null && cause != MoveCause.REQUESTED && injectsFaults() && random.coin()) {
            link.connection.abandon();
        } else if (link != null) {
            link.connection.close(true);
        }
    }

    @Override
    public void promote() {
        if (acceptedMicros != Long.MAX_VALUE) {
            world.gateways.moved(relay.sessionId(), Objects.requireNonNull(candidate).server);
        }
        member = candidate;
        candidate = null;
    }

    @Override
    public void moved(MoveCause cause, long pauseMillis) {
        hasPlannedMove = false;
        world.trace(100 + number, "gateway moved " + cause, relay.sessionId(), pauseMillis);
        // An Apache leader does not log reconnects.
        if (Objects.requireNonNull(member).superseded && !world.deployment.isMixed()) {
            throw GatewayScenario.violation(number, "has taken the session back from a later connection");
        }
    }

    @Override
    public void close(CloseCause cause) {
        world.trace(100 + number, "gateway closed " + cause, relay.sessionId(), 0);
        if (cause == CloseCause.PROTOCOL_ERROR) {
            throw GatewayScenario.violation(number, "has received an " + relay.closeDetail());
        }
        boolean needsPassword = cause == CloseCause.NOT_MOVABLE && world.secrets.mustReconnect(relay.sessionId());
        if (member != null && !member.ended && !member.mayEndSession && !isClientGone && !needsPassword) {
            throw GatewayScenario.violation(number, "has given up a usable connection: " + relay.closeDetail());
        }
        client.close(false);
        closeLinks();
    }

    /** A client with a direct twin gets only the faults that also affect the twin. */
    private boolean injectsFaults() {
        return !world.healed && !hasTwin;
    }

    private void scheduleTick() {
        long next = relay.deadlineMillis();
        if (next < nextTickMillis) {
            nextTickMillis = next;
            world.agenda.in(Math.max(0, next * 1_000 - world.agenda.nowMicros()), () -> {
                if (nextTickMillis == next && !closed) {
                    nextTickMillis = Long.MAX_VALUE;
                    relay.tick(now());
                    scheduleTick();
                }
            });
        }
    }

    private long now() {
        return world.agenda.nowMicros() / 1_000;
    }

    private static boolean isEvent(byte[] frame) {
        return ByteBuffer.wrap(frame).getInt(Integer.BYTES) == Xid.NOTIFICATION;
    }

    private static RelayNotice.@Nullable Kind noticeKind(byte[] frame) {
        ByteBuffer payload = ByteBuffer.wrap(frame).position(Integer.BYTES);
        return payload.getInt(Integer.BYTES) == Xid.RELAY_NOTICE
                ? RelayNotice.read(new JuteReader(payload)).kind()
                : null;
    }

    /** Returns whether a notice ends a replay whose history the member still had when it accepted the move. */
    private static boolean reportsEvictedHistory(byte[] notice) {
        ByteBuffer payload = ByteBuffer.wrap(notice).position(Integer.BYTES);
        return RelayNotice.read(new JuteReader(payload)).reason().startsWith("the member no longer has");
    }

    private static void takeFrames(ByteBuffer bytes, Consumer<byte[]> consumer) {
        while (bytes.remaining() >= Integer.BYTES
                && bytes.remaining() - Integer.BYTES >= bytes.getInt(bytes.position())) {
            byte[] frame = new byte[Integer.BYTES + bytes.getInt(bytes.position())];
            bytes.get(frame);
            consumer.accept(frame);
        }
    }

    private final class MemberLink implements Endpoint<ClientFrame> {
        private final SimulatedConnection<ClientFrame> connection;
        private final SimulatedServer server;
        private final boolean untrusted;
        private final Queue<byte[]> frames = new ArrayDeque<>();
        private ByteBuffer input = ByteBuffer.allocate(0);
        private boolean stalled;
        private boolean closedByPeer;
        private boolean ended;
        private boolean superseded;
        private boolean isLeaving;

        /** Whether the member has sent something after which a direct connection would end too. */
        private boolean mayEndSession;

        MemberLink(SimulatedServer server, SimulatedConnection<ClientFrame> connection, boolean untrusted) {
            this.server = server;
            this.untrusted = untrusted;
            this.connection = connection;
        }

        @Override
        public void received(ClientFrame frame) {
            byte[] bytes = ((ClientFrame.Raw) frame).bytes();
            input = ByteBuffer.allocate(input.remaining() + bytes.length)
                    .put(input)
                    .put(bytes)
                    .flip();
            takeFrames(input, frames::add);
            deliver();
        }

        @Override
        public void closed() {
            closedByPeer = true;
            deliver();
        }

        private boolean isUsed() {
            return !ended && (member == this || candidate == this);
        }

        private void deliver() {
            while (!stalled && !frames.isEmpty() && isUsed()) {
                pass(frames.remove());
            }
            if (!stalled && closedByPeer) {
                breakOff();
            }
            scheduleTick();
        }

        private void pass(byte[] frame) {
            RelayNotice.Kind notice = noticeKind(frame);
            hasPlannedMove &= isMoving();
            if (untrusted && notice == null) {
                throw GatewayScenario.violation(number, "is not trusted, but has forwarded its client");
            }
            if (member == this) {
                boolean mayIgnore = candidate != null || isLeaving || (hasPlannedMove && !relay.isServing());
                isLeaving |= notice == RelayNotice.Kind.LEAVE;
                if (notice == RelayNotice.Kind.LEAVE && reportsEvictedHistory(frame)) {
                    world.gateways.historyEvicted(relay.sessionId());
                }
                mayEndSession |= notice == RelayNotice.Kind.CLOSE || (notice == null && closesSession);
                passFromMember(frame);
                if (notice == RelayNotice.Kind.CLOSE && !mayIgnore && !closed) {
                    throw GatewayScenario.violation(number, "has hidden a deliberate close");
                }
            } else {
                relay.candidateFrame(frame, now());
            }
            if (relay.sessionId() != 0 && acceptedMicros == Long.MAX_VALUE) {
                acceptedMicros = world.agenda.nowMicros();
                world.gateways.accepted(relay.sessionId(), openedMicros);
            }
            if (injectsFaults() && !closed) {
                injectFault(frame);
            }
        }

        private void injectFault(byte[] frame) {
            if (random.percent(isEvent(frame) ? BREAK_AFTER_EVENT_PERCENT : BREAK_PERCENT)) {
                breakOff();
            } else if (random.percent(STALL_PERCENT)) {
                stalled = true;
                world.agenda.in(random.between(1, STALL_MICROS_MAX), () -> {
                    stalled = false;
                    deliver();
                });
            } else if (random.percent(1)) {
                planMove(null);
            }
        }

        private void breakOff() {
            if (isUsed()) {
                ended = true;
                if (member == this) {
                    relay.memberClosed(now());
                } else {
                    relay.candidateClosed(now());
                }
            }
        }
    }
}
