package io.zookit.pipeline.member.session;

import io.zookit.model.Check;
import io.zookit.model.Zxid;
import io.zookit.operation.Request;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.Closure;
import io.zookit.pipeline.connection.InFlight;
import io.zookit.pipeline.connection.RunQueue;
import io.zookit.pipeline.member.forward.RequestForwarder;
import io.zookit.pipeline.member.state.EnsembleOptions;
import io.zookit.pipeline.member.state.MemberContext;
import io.zookit.pipeline.member.state.MemberRole;
import io.zookit.pipeline.member.state.MoveLog;
import io.zookit.pipeline.stage.propose.OutstandingProposals;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.stage.reply.ResponseSequencer;
import io.zookit.session.Session;
import io.zookit.spi.consensus.Role;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps client connections across an election, which usually takes less time than a reconnect. Their requests stay
 * queued until the next role starts. If no leader is found in time, this server may be partitioned, so its clients
 * are disconnected and try another one. If the other members have no leader either, a client stays for half of its
 * session timeout. That covers its lease, and still leaves it time to find a member that does serve.
 *
 * <pre>
 *   Wait       Event                                          Next       Connections
 *   any        a role ends, or the state is reloaded          ALL
 *   ALL        its deadline, and some clients may stay        SESSIONS   the others are closed
 *   SESSIONS   a recheck, and some clients may stay           SESSIONS   the others are closed
 *   not NONE   its deadline otherwise, or read-only mode      NONE       all are closed
 *   any        a role starts, and no request is in doubt      NONE       kept, if their sessions allow that
 *   any        the same leader is rejoined directly           ALL        only local sessions stay, until a sync has completed
 *   any        any other role starts, or that sync times out  NONE       all are closed
 * </pre>
 *
 * <p>A request is <em>in doubt</em> while a leader that has stayed in its epoch may still execute it. Local sessions survive only if each
 * of their earlier requests has been applied or will never execute.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class ConnectionRetention {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionRetention.class);

    /**
     * How many times longer than others the connections of local sessions wait for a leader. Their clients would lose
     * their sessions by trying another member.
     */
    private static final int LOCAL_WAIT_FACTOR = 4;

    /** The interval at which an extended wait is reconsidered. */
    private static final int RECHECK_MILLIS = 200;

    /** The connections whose requests stay queued until there is a leader. */
    private enum Wait {
        NONE,
        ALL,
        /** The regular wait has ended, and only connections with a session still wait. */
        SESSIONS
    }

    /** A role that this member has had, and whether its leader logged session moves. */
    private record EarlierRole(long epoch, boolean fenced) {}

    private final MemberRole role;
    private final MemberContext server;
    private final EnsembleOptions options;
    private final Set<ClientConnection> connections;
    private final MemberSessions sessions;
    private final RequestForwarder forwarder;
    private final OutstandingProposals proposals;
    private final ResponseSequencer responses;
    private final RunQueue runQueue;
    private final ReplyStage replies;
    private final MoveLog moves;

    private Wait wait = Wait.NONE;
    private long waitStartMillis;

    /** When the current wait ends or is reconsidered. */
    private long deadlineMillis;

    private EarlierRole lastRole = new EarlierRole(0, false);

    private boolean outageShared;

    /** Whether the leader of the last role may still execute a request that this server has forwarded. */
    private boolean requestsInDoubt;

    // As of the last call of pollElection.
    private int polledTerm;
    private boolean wasElecting;

    public ConnectionRetention(
            MemberContext server,
            EnsembleOptions options,
            Set<ClientConnection> connections,
            MemberSessions sessions,
            RequestForwarder forwarder,
            OutstandingProposals proposals,
            ResponseSequencer responses,
            RunQueue runQueue,
            ReplyStage replies,
            MoveLog moves) {
        this.role = server.role();
        this.server = server;
        this.options = options;
        this.connections = connections;
        this.sessions = sessions;
        this.forwarder = forwarder;
        this.proposals = proposals;
        this.responses = responses;
        this.runQueue = runQueue;
        this.replies = replies;
        this.moves = moves;
        this.polledTerm = role.term();
    }

    /** Returns whether the requests of a connection stay queued until there is a leader. */
    public boolean waitsForLeader(ClientConnection connection) {
        return switch (wait) {
            case NONE -> false;
            case ALL -> true;
            case SESSIONS -> connection.session() != null && !connection.isAbandoned();
        };
    }

    /** Records whether the other members are probably without a leader too. */
    public void outageShared(boolean shared) {
        outageShared = shared;
    }

    /** Returns whether an election is in progress, or has ended since the last call. */
    public boolean pollElection() {
        boolean electing = !role.serves() || wait != Wait.NONE;
        boolean electionEnded = !electing && (wasElecting || polledTerm != role.term());
        if (electionEnded) {
            // The new role does not retry their requests, but their sockets may close only later.
            connections.stream().filter(ClientConnection::isAbandoned).forEach(responses::abandon);
        }
        wasElecting = electing;
        polledTerm = role.term();
        return electing || electionEnded;
    }

    /** Starts or restarts the wait for a leader. */
    public void startWait(long nowMillis) {
        wait = Wait.ALL;
        waitStartMillis = nowMillis;
        deadlineMillis = nowMillis + options.leaderWaitMillis();
    }

    /** Records whether requests are pending at the end of a role, before any of them is discarded. */
    public void recordPendingRequests() {
        requestsInDoubt |= !proposals.queue().isEmpty()
                || forwarder.hasOrphans()
                || connections.stream().anyMatch(each -> each.waitingCount() > 0);
    }

    /** Closes the connections that no later role could keep. */
    public void roleEnded() {
        disconnectClients("their connections cannot be kept across the election", connection -> {
            boolean mayKeepSession = lastRole.fenced() || connection.hasLocalSession();
            return !mayKeepSession || !sessions.isAttached(connection);
        });
    }

    /** Keeps or closes each connection. All transactions of earlier roles must have been applied. */
    public void roleStarted(long epoch, OptionalLong previousEpoch) {
        boolean reachesLeaderDirectly = role.now() == Role.FOLLOWING || !options.observerMasters();
        if (epoch > lastRole.epoch() || !requestsInDoubt) {
            resumeClients(knowsAllMoves(epoch, previousEpoch));
        } else if (reachesLeaderDirectly && role.fencesSessions() && hasLocalSessions()) {
            resumeAfterSync();
        } else {
            resumeWithoutClients();
        }
        lastRole = new EarlierRole(epoch, role.fencesSessions());
        if (!lastRole.fenced()) {
            moves.unloggedUpTo(Zxid.of(epoch, Zxid.COUNTER_MAX));
        }
    }

    private boolean hasLocalSessions() {
        return server.state().localSessions().size() > 0;
    }

    /**
     * Returns whether the log shows every session move, and thus which connections still own their sessions (see
     * {@code SessionTransitions}). This requires session fencing in both the previous and the new role. No other leader
     * may have committed a transaction between the two roles, because that leader may not have logged moves. The new
     * role must also have a new epoch, because a leader that stayed in its epoch may still execute requests that it
     * received over the lost connection to this server.
     */
    private boolean knowsAllMoves(long epoch, OptionalLong previousEpoch) {
        return lastRole.fenced() && epoch > lastRole.epoch() && previousEpoch.equals(OptionalLong.of(lastRole.epoch()));
    }

    /**
     * Keeps the local sessions of a learner that has rejoined the same leader directly. A Zookit leader handles the requests from
     * the lost connection before any from the new one, so none is in doubt once a sync has completed.
     */
    private void resumeAfterSync() {
        disconnectClients("this server has rejoined the same leader", connection -> !connection.hasLocalSession());
        startWait(server.clock().monotonicMillis());
        forwarder.syncFirst();
    }

    /** Completes {@link #resumeAfterSync}, unless the clients have stopped waiting. */
    public void firstSyncCompleted() {
        if (wait == Wait.ALL) {
            resumeClients(false);
        }
    }

    private void resumeWithoutClients() {
        sessions.endLocalSessions(session -> true);
        resumeClients(false);
    }

    /**
     * Ends the wait for a leader. Keeps connections if possible, and retries those of their requests that have no
     * transaction in the log. Closes the other connections.
     */
    private void resumeClients(boolean knowsAllMoves) {
        requestsInDoubt = false;
        wait = Wait.NONE;
        forwarder.clearOrphans();
        sessions.continueLocalSessions();
        boolean servesClients = options.leaderServes() || !role.leads();
        int clients = 0;
        for (ClientConnection connection : connections) {
            if (connection.session() == null || connection.isAbandoned()) {
                continue;
            }
            if (servesClients && sessions.retain(connection, knowsAllMoves)) {
                clients++;
                retryUndecided(connection);
            } else {
                disconnect(connection);
            }
        }
        responses.endBarriers();
        if (clients > 0) {
            LOG.info("Kept {} client connections across the election", clients);
        }
    }

    private void retryUndecided(ClientConnection connection) {
        if (connection.waitingCount() > 0) {
            proposals.addForwarded(-connection.clearForwardedWrites());
            List<Request> undecided = responses.withdraw(connection, decidedCount(connection));
            if (!undecided.isEmpty()) {
                runQueue.retry(connection, undecided);
            }
        }
    }

    /**
     * Returns the number of pending requests before the first one that must be retried with a new leader. The log now holds everything that
     * earlier leaders have committed, so a write that is not in the log was never executed. A pending sync is retried too, unless a logged
     * write follows it ({@link ResponseSequencer#respondAheadOf}).
     */
    private static int decidedCount(ClientConnection connection) {
        int decided = connection.waitingCount();
        int index = 0;
        boolean writeLost = false;
        for (InFlight each : connection.waiting()) {
            if (each.isUndecided()) {
                decided = Math.min(decided, index);
                writeLost |= each instanceof InFlight.Write;
            } else if (each instanceof InFlight.Write) {
                Check.state(!writeLost, "a write was decided before an earlier one");
                decided = connection.waitingCount();
            }
            index++;
        }
        return decided;
    }

    /** Disconnects the clients whose wait has timed out. */
    public void run(long nowMillis) {
        if (nowMillis < nextDeadlineMillis(nowMillis)) {
            return;
        }
        String reason = "there has been no leader for " + (nowMillis - waitStartMillis) + " ms";
        Predicate<ClientConnection> hasTimedOut = each -> nowMillis - waitStartMillis >= extendedWaitMillis(each);
        if (role.serves()) {
            // The sync of resumeAfterSync has timed out.
            resumeWithoutClients();
        } else if (!role.readsOnly() && connections.stream().anyMatch(hasTimedOut.negate())) {
            // Some connections may wait longer. Start or continue the extended wait, and disconnect the others.
            wait = Wait.SESSIONS;
            deadlineMillis = nowMillis + Math.min(RECHECK_MILLIS, options.leaderWaitMillis());
            responses.abandon(proposals.queue(), hasTimedOut);
            disconnectClients(reason, hasTimedOut);
        } else {
            endWait(reason);
        }
    }

    /** Returns how long a connection may wait beyond the usual limit, counting from the start of the wait. */
    private long extendedWaitMillis(ClientConnection connection) {
        Session<ClientConnection> session = connection.session();
        if (session == null || connection.isAbandoned() || connection.isClosed() || options.leaderWaitMillis() == 0) {
            return 0;
        }
        long localMillis = connection.hasLocalSession() ? (long) LOCAL_WAIT_FACTOR * options.leaderWaitMillis() : 0;
        return Math.max(localMillis, outageShared ? session.timeoutMillis() / 2 : 0);
    }

    public long nextDeadlineMillis(long nowMillis) {
        if (wait == Wait.NONE) {
            return Long.MAX_VALUE;
        }
        return role.readsOnly() ? nowMillis : deadlineMillis;
    }

    /** Ends the sessions of read-only mode. */
    public void readOnlyEnded() {
        sessions.endLocalSessions(session -> true);
        disconnectClients("read-only mode has ended", connection -> true);
    }

    /** Disconnects all clients before the state is replaced, because they would miss watch events. */
    public void prepareForReload() {
        prepareForUnseenChanges("the server state is being reloaded");
    }

    /** Disconnects all clients before transactions are applied that may not be committed. */
    public void prepareForReplay() {
        prepareForUnseenChanges("this server is far behind its leader");
    }

    private void prepareForUnseenChanges(String reason) {
        endWait(reason);
        // The new state shows whether such a session is global, but not whether it has been global and has ended.
        sessions.endLocalSessions(Session::isUpgrading);
    }

    private void endWait(String reason) {
        wait = Wait.NONE;
        responses.abandon(proposals.queue(), connection -> true);
        forwarder.clearOrphans();
        disconnectClients(reason, connection -> true);
    }

    private void disconnectClients(String reason, Predicate<ClientConnection> filter) {
        int clients = 0;
        for (ClientConnection connection : connections) {
            boolean isClient = connection.session() != null || connection.waitingCount() > 0;
            if (isClient && !connection.isAbandoned() && filter.test(connection)) {
                clients++;
                disconnect(connection);
            }
        }
        if (clients > 0) {
            LOG.info("Disconnected {} clients: {}", clients, reason);
        }
    }

    private void disconnect(ClientConnection connection) {
        connection.abandon();
        connection.waiting().forEach(InFlight::detachConnection);
        responses.abandon(connection);
        forwarder.disconnected(connection);
        Session<ClientConnection> session = connection.session();
        if (session != null) {
            session.onDisconnected(connection);
        }
        replies.disconnect(connection, Closure.TRY_ANOTHER_SERVER, "the member has lost its leader");
    }
}
