package io.zookit.simulator;

import io.zookit.model.Id;
import io.zookit.simulator.check.Violation;
import io.zookit.simulator.keeper.KeeperChecker;
import io.zookit.simulator.keeper.KeeperRequest;
import io.zookit.simulator.keeper.KeeperWorkload;
import io.zookit.simulator.keeper.ResponseChecker;
import io.zookit.simulator.world.Endpoint;
import io.zookit.simulator.world.RandomStream;
import io.zookit.simulator.world.SimulatedConnection;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.WireFormatException;
import io.zookit.wire.Xid;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A client that pipelines Keeper's operations on each connection that has received the feature flags. After a
 * connection loss it either opens a new session, as ClickHouse does, or resumes its session without its watches.
 */
final class KeeperClient {
    private static final KeeperRequest READ_FLAGS =
            new KeeperRequest.Get(KeeperRequest.Operation.GET_DATA, "/keeper/feature_flags", false);
    private static final int PIPELINED_MAX = 8;
    private static final int TIMEOUT_MILLIS = 1_000;
    private static final long SILENCE_MICROS_MAX = 700L * TIMEOUT_MILLIS;
    private static final long IDLE_PAUSE_MICROS = 100_000;

    private final World world;
    private final int number;
    private final int machine;
    private final Id identity;
    private final RandomStream random;
    private final KeeperChecker checker;
    private final KeeperWorkload workload;
    private @Nullable Line line;
    private long sessionId;
    private long lastZxid;
    private int lastXid;
    private boolean retired;
    private boolean gone;

    private record Outstanding(int xid, KeeperRequest request) {}

    KeeperClient(World world, int number, KeeperChecker checker) {
        this.world = world;
        this.number = number;
        this.checker = checker;
        // Run on the machine of a standard client, so that the same network faults affect both.
        machine = world.options.servers() + number % Math.max(1, world.options.clients());
        identity = SimulatedAuthScheme.identity(number);
        random = world.random.named("keeper client " + number);
        workload = new KeeperWorkload(
                checker, random.named("workload"), identity, SimulatedAuthScheme.identity(ChangeStreamClient.NUMBER));
    }

    void start() {
        world.agenda.in(random.between(0, 200_000), this::act);
    }

    void retire() {
        retired = true;
    }

    void leave() {
        gone = true;
        disconnect();
    }

    boolean isDone() {
        return line == null || line.outstanding.isEmpty();
    }

    private void act() {
        if (gone) {
            return;
        }
        Line current = line;
        boolean idle = retired || world.healed || (current != null && current.responses == null);
        world.agenda.in(idle ? random.between(1, IDLE_PAUSE_MICROS) : random.duration(100, 15_000, 60_000), this::act);
        if (current == null) {
            connect();
        } else if (world.agenda.nowMicros() - current.receivedMicros > SILENCE_MICROS_MAX
                || (!retired && random.percent(1))) {
            disconnect();
        } else if (current.connected) {
            current.sendRequests();
        }
    }

    private void connect() {
        SimulatedServer server = random.of(world.servers);
        ServerProcess process = server.process();
        if (process != null && !retired && !world.network.isBlocked(machine, server.machine())) {
            Line opened = new Line(world.gateways.connect(world, machine, number, server, process));
            line = opened;
            opened.connection.setDialerEndpoint(opened);
            opened.connection.send(true, new ClientFrame.Connect(sessionId, lastZxid, TIMEOUT_MILLIS));
        }
    }

    private void disconnect() {
        Line current = line;
        if (current != null) {
            current.connection.close(true);
            current.closed();
        }
    }

    private int cxid(int xid) {
        return world.options.has(Feature.GATEWAY) ? RelayConnect.cxid(xid) : xid;
    }

    /** One connection. */
    private final class Line implements Endpoint<ClientFrame> {
        private final SimulatedConnection<ClientFrame> connection;
        private final Deque<Outstanding> outstanding = new ArrayDeque<>();
        private ByteBuffer input = ByteBuffer.allocate(0);
        private long receivedMicros = world.agenda.nowMicros();
        private boolean connected;
        /** Present once the server has announced the feature flags. */
        private @Nullable ResponseChecker responses;

        Line(SimulatedConnection<ClientFrame> connection) {
            this.connection = connection;
        }

        void sendRequests() {
            if (retired) {
                connection.send(true, new ClientFrame.Ping());
            } else if (responses != null) {
                for (int i = random.below(4); i >= 0 && outstanding.size() < PIPELINED_MAX; i--) {
                    send(workload.next(sessionId, !outstanding.isEmpty()));
                }
            } else if (outstanding.isEmpty()) {
                send(READ_FLAGS);
            }
        }

        private void send(KeeperRequest request) {
            outstanding.addLast(new Outstanding(++lastXid, request));
            if (request.isWrite()) {
                checker.sent(sessionId, cxid(lastXid), identity, request);
            }
            JuteWriter frame = new JuteWriter(128);
            int start = frame.beginFrame();
            frame.writeInt(lastXid);
            frame.writeInt(request.type().opcode());
            request.encode(frame);
            frame.endFrame(start);
            connection.send(true, new ClientFrame.Raw(frame.toByteArray()));
        }

        @Override
        public void received(ClientFrame frame) {
            receivedMicros = world.agenda.nowMicros();
            byte[] bytes = ((ClientFrame.Raw) frame).bytes();
            input = ByteBuffer.allocate(input.remaining() + bytes.length)
                    .put(input)
                    .put(bytes)
                    .flip();
            while (line == this
                    && input.remaining() >= Integer.BYTES
                    && input.remaining() - Integer.BYTES >= input.getInt(input.position())) {
                byte[] message = new byte[input.getInt()];
                input.get(message);
                try {
                    decode(JuteReader.of(message));
                } catch (WireFormatException malformed) {
                    throw new Violation("I30", "client " + number + " received a malformed response", malformed);
                }
            }
        }

        private void decode(JuteReader message) {
            if (!connected) {
                message.readInt();
                message.readInt();
                sessionId = message.readLong();
                world.secrets.passwordIssued(sessionId, Objects.requireNonNull(message.readBuffer()));
                connected = true;
                if (sessionId == 0) {
                    disconnect();
                } else {
                    sendRequests();
                }
                return;
            }
            int xid = message.readInt();
            long zxid = message.readLong();
            int error = message.readInt();
            if (KeeperChecker.isSessionError(error)) {
                disconnect();
            } else if (xid == Xid.NOTIFICATION) {
                Objects.requireNonNull(responses).notified(message);
            } else if (xid != Xid.PING) {
                responded(xid, zxid, error, message);
            }
        }

        private void responded(int xid, long zxid, int error, JuteReader body) {
            Outstanding first = outstanding.pollFirst();
            if (first == null || first.xid() != xid) {
                throw new Violation(
                        "I15", "client " + number + " received the response to " + xid + ", expected " + first);
            }
            lastZxid = zxid;
            if (responses != null) {
                responses.responded(first.request(), cxid(xid), zxid, error, body);
            } else if (error == 0) {
                responses = new ResponseChecker(checker, sessionId, identity, world.options.has(Feature.GATEWAY));
            } else {
                world.trace(number, "keeper flags withheld", error, 0);
            }
        }

        @Override
        public void closed() {
            if (line == this) {
                line = null;
                if (outstanding.stream().anyMatch(each -> each.request().isWrite())) {
                    world.trace(number, "keeper write interrupted", 0, 0);
                }
                sessionId = connected && random.coin() ? 0 : sessionId;
            }
        }
    }
}
