package io.zookit.simulator;

import io.zookit.model.ErrorCode;
import io.zookit.simulator.world.Endpoint;
import io.zookit.simulator.world.SimulatedConnection;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * A client that measures availability. It stays with one server, pings regularly, and resumes its session there when
 * its connection closes. It records each lost connection, lost session and failed request for {@link AvailabilityScenario}.
 */
final class AvailabilityProbe {

    /** The session timeout. It exceeds the duration of every fault that a probe must survive. */
    private static final int TIMEOUT_MILLIS = 6_000;

    private static final int CLIENT = 80;
    private static final long PING_MICROS = 250_000;
    private static final long RETRY_MICROS = 50_000;

    private final World world;
    private final boolean allowsReadOnly;
    private final Deque<ClientOperation> pending = new ArrayDeque<>();

    private SimulatedServer server;
    private @Nullable Line line;
    private long sessionId;
    private long lastZxid;
    private long syncedZxid = Long.MAX_VALUE;
    private int lastXid;
    private boolean readOnly;
    private boolean stopped;

    private int lostConnections;
    private int lostSessions;
    private int completedWrites;
    private ErrorCode lastError = ErrorCode.OK;

    /** Creates a probe that starts to connect. */
    AvailabilityProbe(World world, SimulatedServer server, boolean allowsReadOnly) {
        this.world = world;
        this.server = server;
        this.allowsReadOnly = allowsReadOnly;
        dial();
        world.again(() -> PING_MICROS, () -> stopped, this::ping);
    }

    private final class Line implements Endpoint<ClientFrame> {

        private final SimulatedConnection<ClientFrame> connection;
        private final ServerProcess process;
        private boolean connected;
        private int unansweredPings;

        Line(SimulatedConnection<ClientFrame> connection, ServerProcess process) {
            this.process = process;
            this.connection = connection;
        }

        @Override
        public void received(ClientFrame frame) {
            if (frame instanceof ClientFrame.Connected response) {
                connected(this, response);
            } else if (frame instanceof ClientFrame.Reply reply) {
                responded(reply);
            } else if (frame instanceof ClientFrame.Ping) {
                unansweredPings--;
            }
        }

        @Override
        public void closed() {
            world.trace(CLIENT, "probe disconnected", server.id(), sessionId);
            lostConnections += connected ? 1 : 0;
            line = null;
            pending.clear();
            world.agenda.in(RETRY_MICROS, AvailabilityProbe.this::dial);
        }
    }

    private void dial() {
        ServerProcess process = server.process();
        if (stopped || line != null) {
            return;
        } else if (process == null) {
            world.agenda.in(RETRY_MICROS, this::dial);
            return;
        }
        int machine = world.options.servers() + world.options.clients();
        SimulatedConnection<ClientFrame> connection = world.network.connect(machine, server.machine());
        Line opened = new Line(connection, process);
        line = opened;
        // Like kazoo, number the requests of each connection from 1.
        lastXid = 0;
        connection.setDialerEndpoint(opened);
        process.enter(() -> process.replica().accept(CLIENT, connection));
        connection.send(true, new ClientFrame.Connect(sessionId, lastZxid, TIMEOUT_MILLIS, allowsReadOnly));
    }

    private void connected(Line current, ClientFrame.Connected response) {
        world.trace(CLIENT, "probe session", server.id(), response.sessionId());
        lostSessions += response.sessionId() == 0 ? 1 : 0;
        sessionId = response.sessionId();
        readOnly = response.readOnly();
        current.connected = sessionId != 0;
    }

    private void responded(ClientFrame.Reply reply) {
        ClientOperation operation = pending.removeFirst();
        world.trace(CLIENT, "probe response", server.id(), reply.zxid());
        lastZxid = Math.max(lastZxid, reply.zxid());
        if (reply.error() != ErrorCode.OK) {
            lastError = reply.error();
        } else if (operation.isWrite()) {
            completedWrites++;
        } else if (operation instanceof ClientOperation.Sync) {
            syncedZxid = reply.zxid();
        }
    }

    private void ping() {
        Line current = line;
        if (current != null && current.connected) {
            current.unansweredPings++;
            current.connection.send(true, new ClientFrame.Ping());
        } else if (current != null && current.process.isDead()) {
            // A machine that loses power does not close its connections, so the connect request times out.
            moveTo(server);
        }
    }

    /** Sends a write that succeeds on a healthy server. */
    void write() {
        send(new ClientOperation.Create("/probe-", "", false, true));
    }

    /** Creates an ephemeral znode, which upgrades a local session. */
    void createEphemeral() {
        send(new ClientOperation.Create("/probe-", "", true, true));
    }

    /** Sends a write whose transaction has another type than that of {@link #write}. */
    void setData() {
        send(new ClientOperation.SetData("/", "", -1));
    }

    void writeBytes(int bytes) {
        send(new ClientOperation.SetData("/", "x".repeat(bytes), -1));
    }

    void read() {
        send(new ClientOperation.Read("/", false));
    }

    void sync() {
        send(new ClientOperation.Sync());
    }

    /** Sends a request, unless the probe is disconnected. */
    private void send(ClientOperation operation) {
        Line current = line;
        if (current != null && current.connected) {
            pending.addLast(operation);
            current.connection.send(true, new ClientFrame.Request(++lastXid, operation));
        }
    }

    /** Closes the connection and resumes the session on a server. */
    void moveTo(SimulatedServer next) {
        hangUp();
        server = next;
        dial();
    }

    /** Stops using the connection without the server noticing, and resumes the session on another server. */
    void abandonFor(SimulatedServer next) {
        Line current = line;
        if (current != null) {
            current.connection.abandon();
            line = null;
        }
        moveTo(next);
    }

    /** Disconnects permanently without closing the session. */
    void stop() {
        stopped = true;
        hangUp();
    }

    private void hangUp() {
        Line current = line;
        if (current != null) {
            current.connection.close(true);
        }
        line = null;
        pending.clear();
    }

    SimulatedServer server() {
        return server;
    }

    /** Returns whether the probe is connected, and all its requests and pings have had their responses. */
    boolean isIdle() {
        Line current = line;
        return current != null && current.connected && pending.isEmpty() && current.unansweredPings == 0;
    }

    /** Returns whether the probe is connected and has no pending request. */
    boolean isReady() {
        return isConnected() && pending.isEmpty();
    }

    boolean isConnected() {
        Line current = line;
        return current != null && current.connected;
    }

    /** Returns the newest zxid in any response. */
    long lastZxid() {
        return lastZxid;
    }

    /** Returns the zxid in the latest response to a sync, or {@link Long#MAX_VALUE} if there was none. */
    long syncedZxid() {
        return syncedZxid;
    }

    boolean isReadOnly() {
        return readOnly;
    }

    /** Returns how many established connections the server has closed. */
    int lostConnections() {
        return lostConnections;
    }

    int lostSessions() {
        return lostSessions;
    }

    int completedWrites() {
        return completedWrites;
    }

    /** Returns the error of the latest failed request, or {@link ErrorCode#OK} if none has failed. */
    ErrorCode lastError() {
        return lastError;
    }

    @Override
    public String toString() {
        return "the client of server " + server.id() + " (session 0x" + Long.toHexString(sessionId) + ", "
                + lostSessions + " lost sessions, " + lostConnections + " lost connections, " + completedWrites
                + " writes, last error " + lastError + ", pending " + pending + ")";
    }
}
