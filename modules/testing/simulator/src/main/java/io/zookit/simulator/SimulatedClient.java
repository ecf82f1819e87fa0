package io.zookit.simulator;

import io.zookit.model.ErrorCode;
import io.zookit.pipeline.member.state.SessionScope;
import io.zookit.simulator.SimulationOptions.Fault;
import io.zookit.simulator.check.Violation;
import io.zookit.simulator.history.Operation;
import io.zookit.simulator.history.ZnodeModel.Answer;
import io.zookit.simulator.history.ZnodeModel.Question;
import io.zookit.simulator.world.Endpoint;
import io.zookit.simulator.world.RandomStream;
import io.zookit.simulator.world.SimulatedConnection;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A client that runs one session after another, changes servers, pipelines mixed requests and sometimes abandons a
 * connection without closing it. It checks every response against ZooKeeper's ordering guarantees
 * ({@link SessionOrderChecker}) and the committed transactions (invariants I11 and I17). Each response is also recorded
 * to check that the session does not expire too soon afterwards (invariant I29).
 */
final class SimulatedClient {
    private static final int PIPELINED_MAX = 6;
    private static final int GIVES_UP_SESSION_PERCENT = 5;
    private static final long THINK_MICROS_MAX = 60_000;
    private static final long IDLE_MICROS_MAX = 3_000_000;

    private static final Set<ErrorCode> LOCAL_REFUSALS =
            Set.of(ErrorCode.NOT_READ_ONLY, ErrorCode.EPHEMERAL_ON_LOCAL_SESSION);

    private final World world;
    private final int number;
    private final int machine;
    private final RandomStream random;
    private final ClientLedger ledger;
    private final Workload workload;
    private final ClientWatches watches = new ClientWatches();
    private final Deque<PendingRequest> pending = new ArrayDeque<>();
    private final ClientSession session;
    private final ReplyChecker replies;
    private final SessionOrderChecker order;

    /** Whether the client numbers its requests from 1 on each connection, as kazoo does. */
    private final boolean restartsXids;

    /** Whether the client is idle most of the time, like the holder of a lock. */
    private final boolean holdsLocks;

    private @Nullable Line line;
    private long lastZxid;

    private int lastXid;
    private long silentUntilMicros;

    /** The time until which the client sends only pings, like the holder of a lock. */
    private long idleUntilMicros;

    private long lastServer;
    private boolean retired;
    private boolean gone;

    /**
     * An outstanding operation.
     *
     * @param begin the time at which the request was sent; for a read after a sync, the time at which the sync was sent
     * @param floor the newest zxid that any client had received when the operation began
     * @param latest whether it is a read that must see the latest state
     */
    private record PendingRequest(
            int xid, ClientOperation operation, long sentMicros, long begin, long floor, boolean latest) {}

    SimulatedClient(World world, int number, ClientLedger ledger) {
        this.world = world;
        this.number = number;
        this.ledger = ledger;
        machine = world.options.servers() + number;
        random = world.random.named("client " + number);
        // A client that only reads is useful only for testing a deposed leader, so include one only with that fault.
        boolean readsOnly = number == 1 && world.options.faults().contains(Fault.OLD_LEADER);
        workload = new Workload(
                number,
                readsOnly,
                AdmissionScenario.hasStranger(world.options),
                world.random.named("workload " + number));
        session = new ClientSession(world, number, (int) random.between(500, 2_000));
        replies = new ReplyChecker(world, number, watches);
        order = new SessionOrderChecker(number, workload.privatePath());
        restartsXids = random.percent(30);
        holdsLocks = random.percent(25);
    }

    /** One connection. */
    private final class Line implements Endpoint<ClientFrame> {
        private final SimulatedConnection<ClientFrame> connection;
        private final long server;
        private boolean connected;
        private final long openedMicros = world.agenda.nowMicros();
        private final Deque<Long> pingMicros = new ArrayDeque<>();
        private long lastReceivedMicros = openedMicros;

        private Line(SimulatedConnection<ClientFrame> connection, long server) {
            this.connection = connection;
            this.server = server;
        }

        @Override
        public void received(ClientFrame frame) {
            if (line == this) {
                lastReceivedMicros = world.agenda.nowMicros();
                SimulatedClient.this.received(this, frame);
            }
        }

        @Override
        public void closed() {
            if (line == this) {
                lost();
            }
        }
    }

    void start() {
        world.agenda.in(random.between(0, 200_000), this::act);
    }

    /** Stops issuing operations. Outstanding ones still complete. */
    void retire() {
        retired = true;
    }

    /** Disconnects permanently without closing the session. */
    void leave() {
        gone = true;
        hangUp();
    }

    /** Returns whether every request has completed or been abandoned. */
    boolean isDone() {
        return pending.isEmpty();
    }

    private void act() {
        if (gone) {
            return;
        }
        long pause = world.agenda.nowMicros() < idleUntilMicros
                ? random.between(1, session.timeoutMillis() * 1_000L / 3)
                : random.duration(100, retired ? 20_000 : 5_000, THINK_MICROS_MAX);
        world.agenda.in(pause, this::act);
        Line current = line;
        long now = world.agenda.nowMicros();
        if (now < silentUntilMicros) {
            return;
        }
        if (current == null) {
            if (session.id() != 0 && session.allowsReadOnly() && !retired && random.percent(GIVES_UP_SESSION_PERCENT)) {
                // A read-only server accepts only a new session.
                endSession();
            }
            dial();
        } else if (now - current.lastReceivedMicros > session.timeoutMillis() * 700L) {
            giveUp();
        } else if (current.connected) {
            act(current);
        }
    }

    private void act(Line current) {
        int roll = random.below(1_000);
        if (retired || world.agenda.nowMicros() < idleUntilMicros) {
            ping(current);
        } else if (roll < 4) {
            silentUntilMicros = world.agenda.nowMicros() + session.timeoutMillis() * 1_000L * random.between(1, 4) / 2;
        } else if (roll < 12) {
            giveUp();
        } else if (roll < 16) {
            sendRequest(current, new ClientOperation.CloseSession());
        } else if (roll < (holdsLocks ? 56 : 18)) {
            idleFor(random.between(1, IDLE_MICROS_MAX));
        } else if (roll < 60) {
            ping(current);
        } else {
            for (int i = random.below(3); i >= 0 && pending.size() < PIPELINED_MAX; i--) {
                sendRequest(current, workload.next());
            }
        }
    }

    private void ping(Line current) {
        current.pingMicros.addLast(world.agenda.nowMicros());
        current.connection.send(true, new ClientFrame.Ping());
    }

    private void sendRequest(Line current, ClientOperation operation) {
        long now = world.agenda.nowMicros();
        PendingRequest before = pending.peekLast();
        boolean latest = operation instanceof ClientOperation.Read
                && before != null
                && before.operation() instanceof ClientOperation.Sync;
        PendingRequest next = new PendingRequest(
                ++lastXid,
                operation,
                now,
                latest && before != null ? before.begin() : now,
                latest && before != null ? before.floor() : ledger.floor(),
                latest);
        pending.addLast(next);
        current.connection.send(true, new ClientFrame.Request(next.xid(), operation));
        if (operation instanceof ClientOperation.Sync) {
            sendRequest(current, workload.readAfterSync());
        }
    }

    private void dial() {
        SimulatedServer server = nextServer();
        world.agenda.in(world.network.latencyMicros(machine, server.machine()), () -> {
            ServerProcess process = server.process();
            if (process == null || line != null || world.network.isBlocked(machine, server.machine())) {
                return;
            }
            SimulatedConnection<ClientFrame> connection =
                    world.gateways.connect(world, machine, number, server, process);
            Line opened = new Line(connection, server.id());
            line = opened;
            connection.setDialerEndpoint(opened);
            connection.send(true, session.connectRequest(lastZxid));
        });
    }

    /** Chooses a server. A local session can resume only on its own server, so its client often returns there. */
    private SimulatedServer nextServer() {
        boolean returns = session.id() != 0 && !session.isGlobal() && random.coin();
        return returns ? world.server(lastServer) : random.of(world.servers);
    }

    /** Closes the connection. */
    void hangUp() {
        Line current = line;
        if (current != null) {
            current.connection.close(true);
            lost();
        }
    }

    private void giveUp() {
        if (random.coin()) {
            hangUp();
        } else {
            abandon();
        }
    }

    /** Stops using the connection without the server noticing. */
    void abandon() {
        Line current = line;
        if (current != null) {
            world.trace(100 + number, "abandons", current.server, pending.size());
            current.connection.abandon();
            lost();
        }
    }

    /** Sends only pings for a while. */
    void idleFor(long micros) {
        idleUntilMicros = world.agenda.nowMicros() + micros;
    }

    /**
     * Sends a write to the client's private znode, which no other client writes. Does nothing if the client is
     * disconnected.
     */
    void writePrivateZnode() {
        Line current = line;
        if (current != null && current.connected) {
            sendRequest(current, workload.privateWrite());
        }
    }

    /** Returns the id of the server to which the client has an established connection, or 0 if there is none. */
    long server() {
        Line current = line;
        return current != null && current.connected ? current.server : 0;
    }

    int machine() {
        return machine;
    }

    /** Handles connection loss. The outcome of outstanding operations is unknown. */
    private void lost() {
        line = null;
        order.disconnected(pending.stream().map(PendingRequest::operation).toList());
        for (PendingRequest lost : pending) {
            Question question = Workload.question(lost.operation());
            if (question != null && lost.operation().isWrite()) {
                ledger.add(lost.operation().path(), Operation.unanswered(number, lost.begin(), question));
            }
        }
        if (!pending.isEmpty() && mayExecuteLate()) {
            replacePrivateZnode();
        }
        pending.clear();
    }

    /**
     * Returns whether the requests of a connection may execute after those of the next one. An Apache leader allows
     * that. So does a leader that cannot distinguish an observer master from its observers, because either of the two
     * lacks that extension.
     */
    private boolean mayExecuteLate() {
        return world.deployment.earlyRevalidation() || Failovers.mayHaveUnfencedObserver(world.options);
    }

    private void received(Line current, ClientFrame frame) {
        if (frame instanceof ClientFrame.Connected connected) {
            connected(current, connected);
        } else if (frame instanceof ClientFrame.Reply reply) {
            answered(reply);
        } else if (frame instanceof ClientFrame.Ping) {
            session.responded(current.pingMicros.removeFirst());
        } else if (frame instanceof ClientFrame.Event event) {
            world.trace(100 + number, "event", event.path().hashCode(), 0);
            watches.fired(number, event.path());
            order.notified(event.path());
        }
    }

    private void connected(Line current, ClientFrame.Connected connected) {
        world.trace(100 + number, "session", connected.sessionId(), session.id());
        if (connected.sessionId() == 0) {
            if (session.isGlobal() && !world.secrets.mayRefuse(current.server, session.id())) {
                SessionCloser.expiryReported(world, session.id());
            }
            hangUp();
            endSession();
            return;
        }
        if (session.id() != 0 && current.server != lastServer) {
            world.trace(100 + number, "moves", lastServer, current.server);
        }
        lastServer = current.server;
        if (session.id() == 0) {
            workload.newSession();
        }
        session.connected(connected);
        if (connected.readOnly()) {
            checkReadOnlyConnect(current);
        }
        current.connected = true;
        lastXid = restartsXids ? 0 : lastXid;
        session.responded(current.openedMicros);
        current.connection.send(true, watches.bringAlong(lastZxid));
        if (!retired && random.coin()) {
            // Read the private znode, as an application would to find out whether its interrupted write took effect.
            sendRequest(current, workload.privateRead());
        }
    }

    private void checkReadOnlyConnect(Line current) {
        world.trace(100 + number, "read-only session", current.server, 0);
        if (!session.allowsReadOnly() || session.isGlobal()) {
            throw new Violation(
                    "I32",
                    "server " + current.server + " accepts client " + number + " in read-only mode, although"
                            + " the client has a global session or does not allow that mode");
        }
    }

    private void endSession() {
        if (world.deployment.hasLocalSessions() || world.deployment.readOnlyMode()) {
            // A local session starts and ends without a transaction, so it is not ordered with the client's other
            // sessions.
            replacePrivateZnode();
        }
        session.end();
        watches.clear();
    }

    private void replacePrivateZnode() {
        workload.replacePrivateZnode();
        order.continueWith(workload.privatePath());
    }

    private void answered(ClientFrame.Reply reply) {
        PendingRequest first = pending.pollFirst();
        world.trace(100 + number, "answer", reply.xid(), reply.zxid());
        if (first == null || first.xid() != reply.xid()) {
            throw new Violation(
                    "I15",
                    "client " + number + " hears the answer to " + reply.xid() + " and waits for "
                            + (first == null ? "none" : "that to " + first.xid()));
        }
        if (session.isReadOnly()
                && reply.zxid() != 0
                && !world.checkers.history().contains(reply.zxid())) {
            // As in Apache ZooKeeper, a restarted server has applied its whole log, which may end with uncommitted
            // transactions. No model predicts that state.
            hangUp();
            endSession();
            return;
        }
        order.responded(first.operation(), reply);
        lastZxid = reply.zxid();
        if (reply.error() != ErrorCode.SESSION_EXPIRED) {
            session.responded(first.sentMicros());
        }
        if (reply.zxid() != 0 && !world.checkers.history().contains(reply.zxid())) {
            throw new Violation(
                    "I11",
                    "client " + number + " has an answer of 0x" + Long.toHexString(reply.zxid())
                            + ", which is not committed");
        }
        watches.shown(number, world.checkers.reference(), lastZxid);
        replies.check(first.operation(), reply);
        checkSessionKind(first.operation(), reply);
        if (!isServedLocally(first.operation(), reply)) {
            record(first, reply);
        }
        if (first.operation() instanceof ClientOperation.Create create
                && create.ephemeral()
                && reply.error() == ErrorCode.OK) {
            session.ownsEphemeral();
        }
        if (first.operation() instanceof ClientOperation.CloseSession && reply.error() == ErrorCode.OK) {
            hangUp();
            endSession();
        } else if (reply.error() == ErrorCode.SESSION_EXPIRED || reply.error() == ErrorCode.SESSION_MOVED) {
            hangUp();
        }
    }

    /** Checks that a session is refused exactly the requests that its kind rules out (invariant I32). */
    private void checkSessionKind(ClientOperation operation, ClientFrame.Reply reply) {
        boolean needsLeader = !operation.isRead() && !(operation instanceof ClientOperation.CloseSession);
        boolean ephemeral = operation instanceof ClientOperation.Create create && create.ephemeral();
        ErrorCode required = null;
        if (session.isReadOnly() && needsLeader) {
            required = ErrorCode.NOT_READ_ONLY;
        } else if (ephemeral && world.deployment.sessionScope() == SessionScope.LOCAL) {
            required = ErrorCode.EPHEMERAL_ON_LOCAL_SESSION;
        }
        boolean refused = LOCAL_REFUSALS.contains(reply.error());
        if (required == null ? refused : reply.error() != required) {
            throw new Violation(
                    "I32",
                    "client " + number + " received " + reply.error() + " for " + operation + " in a "
                            + (session.isReadOnly() ? "read-only" : world.deployment.sessionScope()) + " session");
        }
        if (refused) {
            world.trace(100 + number, "refused " + reply.error(), reply.xid(), 0);
        }
    }

    /** Returns whether a server may have responded without the leader, so that the response shows an older state. */
    private boolean isServedLocally(ClientOperation operation, ClientFrame.Reply reply) {
        return session.isReadOnly()
                || LOCAL_REFUSALS.contains(reply.error())
                || (operation instanceof ClientOperation.CloseSession && !session.isGlobal());
    }

    private void record(PendingRequest first, ClientFrame.Reply reply) {
        if (first.operation().isWrite()) {
            ledger.wrote(number, reply.zxid(), first.floor());
        } else if (first.latest()) {
            ledger.readLatest(number, reply.zxid(), first.floor());
        }
        Question question = Workload.question(first.operation());
        Answer answer = Workload.answer(first.operation(), reply);
        if (question != null && answer != null && (first.operation().isWrite() || first.latest())) {
            long end = Math.max(world.agenda.nowMicros(), first.begin() + 1);
            ledger.add(first.operation().path(), new Operation<>(number, first.begin(), end, question, answer));
        }
    }

    /** Returns the xids of the outstanding requests, for failure messages. */
    List<Integer> outstanding() {
        return pending.stream().map(PendingRequest::xid).toList();
    }
}
