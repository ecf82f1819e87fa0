package io.zookit.assembly.faults;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.ProductionSecurity;
import io.zookit.assembly.fixture.Running;
import io.zookit.model.ErrorCode;
import io.zookit.simulator.ClientFrame;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.LocalTime;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.ConnectResponse;

/**
 * One client of a {@link Workload}, with its own thread. It keeps one batch of requests in flight, and handles its session as ZooKeeper's Java client
 * does: it pings after a third of the session timeout, abandons a connection that is silent for two thirds, and gives up the session after four
 * thirds without a response or a new connection.
 */
final class WorkloadClient {
    private static final int RECONNECT_MILLIS = 100;
    private static final int STAY_MILLIS_MAX = 2_000;
    private static final int PASSWORD_BYTES = 16;

    /** Errors after which the server closes the connection. They leave the outcome of later requests unknown. */
    private static final Set<ErrorCode> CLOSING_ERRORS =
            EnumSet.of(ErrorCode.SESSION_MOVED, ErrorCode.SESSION_EXPIRED, ErrorCode.CONNECTION_LOSS);

    enum Role {
        /** Owns an ephemeral znode and sends all kinds of requests. It leaves its home member only when the connection fails. */
        WRITER,
        /** Only reads and watches. Its session stays local if local sessions are enabled, and it then never leaves its home member. */
        READER,
        /** A writer that keeps moving its session to a random member, with requests in flight. */
        ROAMER,
        /** A writer that connects only to the gateway. Its home member represents whichever member the gateway uses. */
        RELAYED,
        /** Opens a short session on one random member after another, and accepts read-only mode. */
        VISITOR;

        boolean isResident() {
            return this == WRITER || this == READER;
        }
    }

    private final Workload workload;
    private final int number;
    private final Role role;
    private final Member home;
    private final Random random;
    private final int paceMillis;
    private final Thread thread;

    // Only the client's thread uses these.
    private WorkloadSession session;
    private byte[] password = new byte[PASSWORD_BYTES];
    private long lastReceivedNanos;

    private volatile Member member;
    private volatile ClientConnection connection = new ClientConnection();
    private volatile String state = "starting";
    private volatile Throwable failure;
    private volatile long progressNanos = System.nanoTime();
    private volatile long ephemeralOwner;
    private volatile boolean homing = true;
    private volatile boolean draining;
    private volatile boolean idle;
    private volatile boolean closed;

    WorkloadClient(Workload workload, int number, Role role, Member home, long seed) {
        this.workload = workload;
        this.number = number;
        this.role = role;
        this.home = home;
        this.member = home;
        this.random = new Random(seed * 31 + number);
        this.paceMillis = workload.timing().paceMillis();
        this.thread = new Thread(this::run, name());
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    Role role() {
        return role;
    }

    Member home() {
        return home;
    }

    /** Makes a resident connect to its home member, and to no other until that succeeds. */
    void returnHome() {
        homing = true;
    }

    /** Returns whether the home member has completed a write, or a reader's read, that was sent after the given time. */
    boolean hasProgressedSince(long nanos) {
        return progressNanos - nanos > 0;
    }

    /** Returns the id of the session if it owns an ephemeral znode, otherwise 0. */
    long ephemeralOwner() {
        return ephemeralOwner;
    }

    /** Stops sending requests, but keeps the session. */
    void drain() {
        draining = true;
    }

    /** Returns whether a draining client has no request in flight. */
    boolean isIdle() {
        return idle;
    }

    /** Throws if the client has observed a violation. */
    void assertNoViolation() {
        if (failure != null) {
            throw new AssertionError(this + ": " + failure.getMessage(), failure);
        }
    }

    void close() throws IOException, InterruptedException {
        closed = true;
        connection.close();
        thread.join(Running.PATIENCE.toMillis());
    }

    private void run() {
        try {
            while (!closed) {
                if (draining && role == Role.VISITOR) {
                    idle = true;
                    return;
                }
                useConnection();
                member = nextMember();
            }
        } catch (RuntimeException | Error violation) {
            failure = violation;
        }
    }

    private Member nextMember() {
        List<Member> members = workload.members();
        if (role == Role.RELAYED) {
            return home;
        }
        if (!role.isResident()) {
            return members.get(random.nextInt(members.size()));
        }
        return homing || mayBeLocal() ? home : members.get(member.id() % members.size());
    }

    private boolean mayBeLocal() {
        return workload.hasLocalSessions() && (session == null || !session.ownsEphemeral());
    }

    /** Connects, and exchanges requests until the connection ends. */
    private void useConnection() {
        boolean connected = false;
        try (ClientConnection opened = new ClientConnection()) {
            connection = opened;
            ConnectResponse response = connect();
            connected = response.getTimeOut() > 0;
            if (connected) {
                exchangeRequests(response.getReadOnly());
            } else {
                loseSession();
            }
        } catch (IOException e) {
            state = "disconnected from server " + member.id() + " at " + LocalTime.now() + " by " + e;
            if (connected && role.isResident()) {
                workload.disruption()
                        .add(new Disruption.Disconnect(name(), member.id(), e.toString(), session.pendingCount()));
            } else if (connected && role == Role.RELAYED) {
                workload.gatewayDisconnected(toString());
            }
            LockSupport.parkNanos(MILLISECONDS.toNanos(connected ? 0 : RECONNECT_MILLIS));
        }
        if (session != null) {
            session.disconnected(workload.ordersConnections());
            if (role == Role.VISITOR) {
                forgetSession();
            } else if (millisSince(lastReceivedNanos) > sessionTimeoutMillis() * 4 / 3) {
                loseSession();
            }
        }
    }

    private ConnectResponse connect() throws IOException {
        ConnectRequest request = new ConnectRequest(
                0,
                session == null ? 0 : session.lastZxid(),
                sessionTimeoutMillis(),
                session == null ? 0 : session.id(),
                password,
                role == Role.VISITOR && opensReadOnlySessions());
        ConnectResponse response = connection.connect(
                role == Role.RELAYED ? workload.gatewayPort() : member.clientPort(),
                workload.production().filter(unused -> role != Role.RELAYED).map(ProductionSecurity::sockets),
                request,
                workload.timing().connectTimeoutMillis(),
                this::accepted);
        if (response.getTimeOut() > 0) {
            if (session == null) {
                session = new WorkloadSession(number, response.getSessionId(), workload.histories(), random);
            }
            password = response.getPasswd();
            lastReceivedNanos = System.nanoTime();
            state = "session 0x%x connected to server %d at %s".formatted(session.id(), member.id(), LocalTime.now());
            if (workload.production().isPresent()) {
                connection.authenticate(ProductionSecurity.CREDENTIALS);
            }
        }
        return response;
    }

    /** ZooKeeper's client restarts its expiry timer at each connection, except with Netty, which it needs for TLS. */
    private void accepted() {
        if (workload.production().isEmpty()) {
            lastReceivedNanos = System.nanoTime();
        }
    }

    /** Without local sessions, a read-only ZooKeeper member sends an error header in place of the connect response. */
    private boolean opensReadOnlySessions() {
        return member.kind() != Member.Kind.APACHE || workload.hasLocalSessions();
    }

    private void loseSession() {
        if (session != null && (role.isResident() || !mayBeLocal())) {
            String name = "%s, session 0x%x, at server %d".formatted(name(), session.id(), member.id());
            workload.disruption().add(new Disruption.LostSession(name, role, home, mayBeLocal()));
        }
        forgetSession();
    }

    private void forgetSession() {
        session = null;
        ephemeralOwner = 0;
        password = new byte[PASSWORD_BYTES];
    }

    /** Returns when the client chooses to leave the member. */
    private void exchangeRequests(boolean readOnly) throws IOException {
        long connectedNanos = System.nanoTime();
        int stayMillis = random.nextInt(STAY_MILLIS_MAX);
        long sentNanos = connectedNanos - MILLISECONDS.toNanos(paceMillis);
        connection.send(session.connected(member));
        while (!closed) {
            if (role.isResident() && homing) {
                if (member != home) {
                    return;
                }
                homing = false;
            }
            boolean ready = session.pendingCount() == 0;
            idle = draining && ready;
            if (ready && role == Role.VISITOR && (draining || millisSince(connectedNanos) > stayMillis)) {
                closeSession(readOnly);
                return;
            }
            if (ready && !draining && millisSince(sentNanos) >= paceMillis) {
                connection.send(nextBatch(readOnly));
                sentNanos = System.nanoTime();
            } else if (millisSince(sentNanos) > sessionTimeoutMillis() / 3) {
                connection.send(List.of(new ClientFrame.Ping()));
                sentNanos = System.nanoTime();
            }
            boolean mayMove = role == Role.ROAMER && !draining && !mayBeLocal();
            if (mayMove && session.pendingCount() > 0 && millisSince(connectedNanos) > stayMillis) {
                return;
            }
            long untilNextBatch = paceMillis - millisSince(sentNanos);
            receive(untilNextBatch > 0 ? (int) untilNextBatch : paceMillis, readOnly);
        }
    }

    private List<ClientFrame> nextBatch(boolean readOnly) {
        if (readOnly) {
            return session.readOnlyProbe();
        }
        return role == Role.READER ? session.reads() : session.mixedBatch(role != Role.VISITOR);
    }

    private void closeSession(boolean readOnly) throws IOException {
        connection.send(session.close());
        while (session.pendingCount() > 0) {
            receive(paceMillis, readOnly);
        }
    }

    private void receive(int timeoutMillis, boolean readOnly) throws IOException {
        for (ClientFrame frame : connection.receive(timeoutMillis)) {
            lastReceivedNanos = System.nanoTime();
            if (frame instanceof ClientFrame.Event event) {
                session.notified(event.path());
            } else if (frame instanceof ClientFrame.Reply reply) {
                responded(reply, readOnly);
            }
        }
        if (millisSince(lastReceivedNanos) > sessionTimeoutMillis() * 2 / 3) {
            throw new SocketTimeoutException("no response within two thirds of the session timeout");
        }
    }

    private void responded(ClientFrame.Reply reply, boolean readOnly) throws IOException {
        if (CLOSING_ERRORS.contains(reply.error())) {
            throw new IOException("a request failed with " + reply.error());
        }
        // Apache ZooKeeper omits the response to a request of a moved session, and may send later ones before it
        // disconnects.
        if (member.kind() == Member.Kind.APACHE && !session.isNextResponse(reply)) {
            throw new IOException("the server skipped a response");
        }
        WorkloadSession.Pending request = session.responded(reply, member, readOnly);
        ephemeralOwner = session.ownsEphemeral() ? session.id() : 0;
        boolean wrote = request.operation().isWrite() && reply.error() == ErrorCode.OK;
        if (wrote && role == Role.WRITER) {
            workload.disruption().writeAcknowledged();
        }
        if (member == home && (wrote || role == Role.READER)) {
            progressNanos = request.sentNanos();
        }
    }

    private int sessionTimeoutMillis() {
        return workload.timing().sessionTimeoutMillis();
    }

    private static long millisSince(long nanos) {
        return NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }

    private String name() {
        return role + " " + number + (role.isResident() ? " of server " + home.id() : "");
    }

    @Override
    public String toString() {
        return name() + " (" + state + ")";
    }
}
