package io.zookit.simulator;

import io.zookit.model.ErrorCode;
import io.zookit.simulator.world.Endpoint;
import io.zookit.simulator.world.SimulatedConnection;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A client of {@link TwinScenario}. Like ZooKeeper's client, it leaves a silent connection and tries the members in turn. */
final class TwinClient {
    static final int TIMEOUT_MILLIS = 6_000;

    private static final long TIMEOUT_MICROS = 1_000L * TIMEOUT_MILLIS;
    private static final long READ_TIMEOUT_MICROS = TIMEOUT_MICROS * 2 / 3;
    private static final long TICK_MICROS = 100_000;
    private static final int CLIENT = 81;

    /** The pause of ZooKeeper's client after it has tried all its addresses. With a gateway's single address, it precedes every reconnect. */
    private static final long ROUND_PAUSE_MICROS = 1_000_000;

    /** The pairs of a read and a write that are in flight while the throughput is measured. */
    private static final int MIXED_PAIRS = 4;

    /** What a client does besides pings. Each batch has a watched read before each write. */
    enum Load {
        IDLE(0, 0, 0),
        BULK_WRITES(4, 1, 0),
        LARGE_VALUES(1, 2_000, 0),
        MANY_WATCHES(1, 1, 200);

        private final int writes;
        private final int valueBytes;
        private final int watches;

        Load(int writes, int valueBytes, int watches) {
            this.writes = writes;
            this.valueBytes = valueBytes;
            this.watches = watches;
        }
    }

    private final World world;
    private final int machine;
    private final List<SimulatedServer> members;
    private final Load load;
    private final boolean viaGateway;
    private int nextMember;
    private int failures;
    private long nextDialMicros;

    /** The member that served the first connection that was lost, if that is known. */
    private @Nullable SimulatedServer lostAt;

    private @Nullable Line line;
    private long sessionId;
    private long lastZxid;
    private int lastXid;
    private long servedMicros;
    private long firstServedMicros = Long.MAX_VALUE;
    private long lostMicros = Long.MAX_VALUE;
    private long longestSilenceMicros;

    private boolean lostConnection;
    private boolean lostSession;
    private boolean stopped;
    private boolean frozen;

    /** The read that alternates with writes in place of the load, or {@code null}. */
    private @Nullable ClientOperation mixedRead;

    private int responses;

    /** Creates a client that starts to connect to the member with the index {@code first}. */
    TwinClient(World world, int machine, List<SimulatedServer> members, int first, Load load, boolean viaGateway) {
        this.world = world;
        this.machine = machine;
        this.members = members;
        this.nextMember = first;
        this.load = load;
        this.viaGateway = viaGateway;
        world.again(() -> TICK_MICROS, () -> stopped || frozen || lostSession, this::tick);
    }

    private final class Line implements Endpoint<ClientFrame> {
        private final SimulatedConnection<ClientFrame> connection;
        private long receivedMicros = world.agenda.nowMicros();
        private long sentMicros;
        private boolean connected;
        private int pending;

        Line(SimulatedConnection<ClientFrame> connection) {
            this.connection = connection;
        }

        void send(ClientFrame frame) {
            sentMicros = world.agenda.nowMicros();
            connection.send(true, frame);
        }

        void request(ClientOperation operation) {
            pending++;
            send(new ClientFrame.Request(++lastXid, operation));
        }

        void sendMixed() {
            while (mixedRead != null && pending + 2 <= 2 * MIXED_PAIRS) {
                request(mixedRead);
                request(new ClientOperation.SetData("/", "x", -1));
            }
        }

        @Override
        public void received(ClientFrame frame) {
            receivedMicros = world.agenda.nowMicros();
            if (frozen) {
                return;
            } else if (frame instanceof ClientFrame.Connected response) {
                connected(this, response.sessionId());
            } else if (frame instanceof ClientFrame.Reply reply) {
                pending--;
                responses++;
                sendMixed();
                lastZxid = Math.max(lastZxid, reply.zxid());
                if (reply.error() == ErrorCode.OK) {
                    served(receivedMicros);
                }
            } else if (frame instanceof ClientFrame.Ping) {
                served(receivedMicros);
            }
        }

        @Override
        public void closed() {
            world.trace(CLIENT, "twin disconnected", viaGateway ? 1 : 0, sessionId);
            if (connected && !lostConnection) {
                lostMicros = world.agenda.nowMicros();
                lostAt = viaGateway
                        ? world.gateways.destination(sessionId)
                        : members.get((nextMember - 1) % members.size());
            }
            lostConnection |= connected;
            line = null;
            failed();
        }
    }

    private void tick() {
        Line current = line;
        long now = world.agenda.nowMicros();
        if (current != null && current.connected) {
            longestSilenceMicros = Math.max(longestSilenceMicros, now - current.receivedMicros);
        }
        if (now < nextDialMicros) {
            return;
        } else if (current == null) {
            dial(members.get(nextMember++ % members.size()));
        } else if (now - current.receivedMicros > (current.connected ? READ_TIMEOUT_MICROS : connectTimeoutMicros())) {
            current.connection.close(true);
            current.closed();
        } else if (current.connected && current.pending == 0 && load.writes > 0) {
            for (int i = 0; i < load.writes; i++) {
                current.request(new ClientOperation.Read("/", true));
                current.request(new ClientOperation.SetData("/", "x".repeat(load.valueBytes), -1));
            }
        } else if (current.connected && now - current.sentMicros >= TIMEOUT_MICROS / 3) {
            current.send(new ClientFrame.Ping());
        }
    }

    private void served(long micros) {
        servedMicros = micros;
        firstServedMicros = Math.min(firstServedMicros, micros);
    }

    private void failed() {
        if (++failures % addresses() == 0) {
            nextDialMicros = world.agenda.nowMicros() + ROUND_PAUSE_MICROS;
        }
    }

    private int addresses() {
        return viaGateway ? 1 : members.size();
    }

    /** Divides the session timeout among the addresses in the connect string. */
    private long connectTimeoutMicros() {
        return TIMEOUT_MICROS / addresses();
    }

    private void dial(SimulatedServer server) {
        ServerProcess process = server.process();
        if (viaGateway) {
            open(world.gateways.connectToGateway(world, machine, CLIENT, server));
        } else if (process != null) {
            open(GatewayScenario.connectDirectly(world, machine, CLIENT, server, process));
        } else {
            failed();
        }
    }

    private void open(SimulatedConnection<ClientFrame> connection) {
        Line opened = new Line(connection);
        line = opened;
        connection.setDialerEndpoint(opened);
        opened.send(new ClientFrame.Connect(sessionId, lastZxid, TIMEOUT_MILLIS));
    }

    private void connected(Line current, long id) {
        world.trace(CLIENT, "twin session", viaGateway ? 1 : 0, id);
        lostSession = id == 0;
        if (lostSession) {
            return;
        }
        current.connected = true;
        failures = 0;
        current.send(new ClientFrame.Rewatch(
                lastZxid,
                List.of(),
                IntStream.range(0, load.watches).mapToObj(i -> "/absent-" + i).toList()));
        if (sessionId == 0) {
            // An ephemeral znode upgrades a local session.
            current.request(new ClientOperation.Create("/twin-", "", true, true));
        }
        sessionId = id;
    }

    /** Alternates a read with writes from now on, or returns to the load for {@code null}. */
    void mix(@Nullable ClientOperation read) {
        mixedRead = read;
        if (line != null && line.connected) {
            line.sendMixed();
        }
    }

    /** Sends a last batch of requests, and then neither sends nor handles anything. The connection stays open. */
    void freeze() {
        mix(new ClientOperation.Sync());
        frozen = true;
    }

    /** Returns the number of responses so far. */
    int responses() {
        return responses;
    }

    /** Returns whether all running servers have closed the session. */
    boolean isExpired() {
        return members.stream().noneMatch(member -> member.sessions().contains(sessionId));
    }

    /** Disconnects permanently without closing the session. */
    void stop() {
        stopped = true;
        if (line != null) {
            line.connection.close(true);
        }
    }

    /** Returns whether the client has had a successful response since the given time, or has lost its session. */
    boolean isSettledSince(long micros) {
        return lostSession || servedMicros > micros;
    }

    boolean hasMoved() {
        return world.gateways.hasMoved(sessionId);
    }

    boolean hasMovedTo(SimulatedServer member) {
        return hasMoved() && world.gateways.destination(sessionId) == member;
    }

    boolean wasHistoryEvicted() {
        return world.gateways.wasHistoryEvicted(sessionId);
    }

    boolean hasLostConnection() {
        return lostConnection;
    }

    /** Returns whether this client has lost its connection after a move to a member at which a direct client has lost its own. */
    boolean wasDisconnectedWith(TwinClient direct) {
        return lostAt != null && lostAt == direct.lostAt;
    }

    /** Returns whether this client has lost its connection while its twin still waited for its first response. */
    boolean wasDisconnectedBeforeServiceOf(TwinClient twin) {
        return lostMicros < twin.firstServedMicros;
    }

    /** Returns whether this client has timed out, and its twin came within a margin of that. */
    boolean timedOutJustBefore(TwinClient twin, long marginMicros) {
        return longestSilenceMicros > READ_TIMEOUT_MICROS
                && twin.longestSilenceMicros > READ_TIMEOUT_MICROS - marginMicros;
    }

    boolean hasLostSession() {
        return lostSession;
    }

    @Override
    public String toString() {
        return "the " + (viaGateway ? "gateway" : "direct") + " client with session 0x" + Long.toHexString(sessionId)
                + " and the load " + load;
    }
}
