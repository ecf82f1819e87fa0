package io.zookit.simulator;

import io.zookit.model.ErrorCode;
import io.zookit.simulator.world.Endpoint;
import io.zookit.simulator.world.SimulatedConnection;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A client of a {@link ScriptedCluster}. It sends pings by itself, but connects and sends requests only when the script
 * does. Each response is reported to the checker of session leases (I29).
 */
final class ScriptedClient {
    private static final int PINGS_PER_TIMEOUT = 8;
    private static final int ANY_VERSION = -1;

    /** The position of the opcode in a request, after the length and the xid. */
    private static final int OPCODE_OFFSET = 2 * Integer.BYTES;

    private final ScriptedCluster cluster;
    private final World world;
    private final int number;
    private int timeoutMillis;
    private @Nullable Line line;
    private long sessionId;
    private long lastZxid;
    private int lastXid;
    private int watchEvents;
    private boolean usesGateway;
    private @Nullable SimulatedGateway gateway;

    /** A request, and its response once that has arrived. */
    final class Call {
        private final long sentMicros = world.agenda.nowMicros();
        private ClientFrame.@Nullable Reply reply;

        boolean isDone() {
            return reply != null;
        }

        boolean hasSucceeded() {
            return reply != null && reply.error() == ErrorCode.OK;
        }

        /** Runs the simulation until the response arrives. */
        ClientFrame.Reply await() {
            cluster.await("a request completes", this::isDone);
            return Objects.requireNonNull(reply);
        }
    }

    ScriptedClient(ScriptedCluster cluster, World world, int number, int timeoutMillis) {
        this.cluster = cluster;
        this.world = world;
        this.number = number;
        this.timeoutMillis = timeoutMillis;
        world.again(() -> 1_000L * timeoutMillis / PINGS_PER_TIMEOUT, () -> false, this::ping);
    }

    /** Makes later connections pass through a gateway. */
    ScriptedClient throughGateway() {
        usesGateway = true;
        return this;
    }

    /** Makes the gateway start a planned move. */
    void startMove(long serverId) {
        Objects.requireNonNull(gateway).moveTo(world.server(serverId));
    }

    /** Makes the gateway treat the session as unmovable. */
    void pin() {
        Objects.requireNonNull(gateway).pin();
    }

    /** Closes the connection, but not the session. */
    void disconnect() {
        Objects.requireNonNull(line).connection.close(true);
        line = null;
    }

    int timeoutMillis() {
        return timeoutMillis;
    }

    /** Closes the connection, and resumes the session with another timeout. */
    void reconnect(long serverId, int newTimeoutMillis) {
        disconnect();
        timeoutMillis = newTimeoutMillis;
        connectTo(serverId);
    }

    boolean hasMoved() {
        return world.gateways.hasMoved(sessionId);
    }

    int watchEvents() {
        return watchEvents;
    }

    /** Sends a connect request. The previous connection is abandoned, which its server does not notice. */
    void dial(long serverId) {
        if (line != null) {
            line.connection.abandon();
        }
        line = new Line(serverId);
    }

    /** Like {@link #dial}, and waits until the server has accepted the session. */
    ScriptedClient connectTo(long serverId) {
        dial(serverId);
        cluster.await("a client connects to server " + serverId, this::isConnected);
        return this;
    }

    boolean isConnected() {
        return line != null && line.connected;
    }

    /** Returns whether the server has reported the session as expired. */
    boolean isRefused() {
        return line != null && line.refused;
    }

    long sessionId() {
        return sessionId;
    }

    Call send(ClientOperation operation) {
        return send(operation.opCode(), operation);
    }

    /** Sends the body of an operation with another opcode. */
    Call send(int opcode, ClientOperation operation) {
        cluster.confirm("the client is connected", isConnected());
        Line current = Objects.requireNonNull(line);
        byte[] request = current.codec.request(new ClientFrame.Request(++lastXid, operation));
        ByteBuffer.wrap(request).putInt(OPCODE_OFFSET, opcode);
        Call call = new Call();
        current.calls.add(call);
        current.connection.send(true, new ClientFrame.Raw(request));
        return call;
    }

    Call startCreate(String path) {
        return send(new ClientOperation.Create(path, "", false, false));
    }

    Call startSet(String path, String value) {
        return send(new ClientOperation.SetData(path, value, ANY_VERSION));
    }

    Call startRead(String path) {
        return send(new ClientOperation.Read(path, false));
    }

    void create(String path) {
        complete(startCreate(path));
    }

    void set(String path, String value) {
        complete(startSet(path, value));
    }

    /** Sets a one-time data watch. */
    void watch(String path) {
        complete(send(new ClientOperation.Read(path, true)));
    }

    /** Reads the latest value of a znode. */
    String syncAndRead(String path) {
        complete(send(new ClientOperation.Sync()));
        return Objects.requireNonNull(complete(startRead(path)).value());
    }

    void closeSession() {
        complete(send(new ClientOperation.CloseSession()));
    }

    private ClientFrame.Reply complete(Call call) {
        ClientFrame.Reply reply = call.await();
        cluster.confirm("a request succeeds, but got " + reply.error(), call.hasSucceeded());
        return reply;
    }

    private void ping() {
        if (line != null && line.connected) {
            line.pingsSentMicros.add(world.agenda.nowMicros());
            line.send(new ClientFrame.Ping());
        }
    }

    /** One connection. */
    private final class Line implements Endpoint<ClientFrame> {
        private final ClientCodec codec = new ClientCodec(world, number);
        private final Deque<Call> calls = new ArrayDeque<>();
        private final Deque<Long> pingsSentMicros = new ArrayDeque<>();
        private final SimulatedConnection<ClientFrame> connection;
        private boolean connected;
        private boolean refused;

        Line(long serverId) {
            int machine = world.options.servers();
            SimulatedServer server = world.server(serverId);
            connection = world.network.connect(machine, usesGateway ? machine : server.machine());
            connection.setDialerEndpoint(this);
            if (usesGateway) {
                gateway =
                        new SimulatedGateway(world, world.random.named("gateway"), machine, number, connection, server);
                connection.setAcceptorEndpoint(gateway);
            } else {
                ServerProcess process = cluster.process(serverId);
                process.enter(() -> process.replica().accept(number, connection));
            }
            send(new ClientFrame.Connect(sessionId, lastZxid, timeoutMillis));
        }

        void send(ClientFrame frame) {
            connection.send(true, new ClientFrame.Raw(codec.request(frame)));
        }

        @Override
        public void received(ClientFrame raw) {
            codec.replies(ByteBuffer.wrap(((ClientFrame.Raw) raw).bytes()), this::handle);
        }

        private void handle(ClientFrame frame) {
            if (frame instanceof ClientFrame.Connected response) {
                sessionId = response.sessionId();
                connected = sessionId != 0;
                refused = !connected;
            } else if (frame instanceof ClientFrame.Event) {
                watchEvents++;
            } else if (frame instanceof ClientFrame.Ping) {
                grantsLease(pingsSentMicros.remove());
            } else if (frame instanceof ClientFrame.Reply reply) {
                world.trace(number, "answer", reply.zxid(), reply.error().code());
                Call call = calls.remove();
                call.reply = reply;
                lastZxid = Math.max(lastZxid, reply.zxid());
                if (call.hasSucceeded()) {
                    grantsLease(call.sentMicros);
                }
            }
        }

        private void grantsLease(long sentMicros) {
            if (!world.deployment.isMixed() && !world.deployment.hasLocalSessions()) {
                world.checkers.leases().responded(sessionId, sentMicros, timeoutMillis);
            }
        }

        @Override
        public void closed() {
            connected = false;
        }
    }
}
