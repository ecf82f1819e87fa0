package io.zookit.pipeline.role;

import io.zookit.monitoring.metrics.Summary;
import io.zookit.operation.Request;
import io.zookit.pipeline.apply.ApplyStage;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.InFlight;
import io.zookit.pipeline.connection.ReplyStage;
import io.zookit.pipeline.connection.RunQueue;
import io.zookit.pipeline.ensemble.LeaderRequestHandler;
import io.zookit.pipeline.ensemble.RequestForwarder;
import io.zookit.pipeline.reply.ResponseSequencer;
import io.zookit.pipeline.schedule.TimedTask;
import io.zookit.pipeline.session.SessionLifecycle;
import io.zookit.pipeline.session.SessionMoves;
import io.zookit.pipeline.setup.EnsembleOptions;
import io.zookit.pipeline.state.OutstandingProposals;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.session.Session;
import io.zookit.spi.ServerClock;
import io.zookit.spi.consensus.Role;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the role transitions of an ensemble member by starting and stopping the components that depend on the role. The replicated state
 * survives a transition. Client connections and their pending requests can survive it too, if the next role starts soon
 * enough.
 *
 * <p>A <em>move</em> is a transaction that transfers a session to a new connection (see {@link SessionMoves}).
 * <em>Session fencing</em> means that the leader logs such moves.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class RoleTransitions implements TimedTask {
    private static final Logger LOG = LoggerFactory.getLogger(RoleTransitions.class);

    /**
     * How many times longer than others the connections of local sessions wait for a leader. Their clients would lose
     * their sessions by trying another member.
     */
    private static final int LOCAL_WAIT_FACTOR = 4;

    private final ServerRole role;
    private final ServerClock clock;
    private final Set<ClientConnection> connections;
    private final ApplyStage apply;
    private final OutstandingProposals proposals;
    private final ResponseSequencer responses;
    private final RunQueue runQueue;
    private final ReplyStage replies;
    private final SessionLifecycle sessions;
    private final SessionMoves moves;
    private final RequestForwarder forwarder;
    private final LeaderRequestHandler leader;
    private final ContainerReaper reaper;
    private final ReadOnlyMode readOnly;
    private final LeaderWait wait;
    private final LeaderWait localWait;
    private final boolean leaderServes;
    private final boolean observerMasters;
    private final Summary unavailableMillis = new Summary();
    private long lookingCount;
    /** The epoch of the last role. */
    private long lastEpoch;

    /** Whether the leader of the last role logged session moves. */
    private boolean lastRoleFenced;

    /** Whether the leader of the last role may still execute a request that this server has forwarded. */
    private boolean requestsInDoubt;

    private long sinceMillis;

    /**
     * Creates the handler, initially without a leader.
     *
     * @param connections all client connections; the set may change during iteration
     */
    public RoleTransitions(
            ServerContext server,
            Set<ClientConnection> connections,
            ApplyStage apply,
            OutstandingProposals proposals,
            ResponseSequencer responses,
            RunQueue runQueue,
            ReplyStage replies,
            SessionLifecycle sessions,
            SessionMoves moves,
            RequestForwarder forwarder,
            LeaderRequestHandler leader,
            ContainerReaper reaper,
            ReadOnlyMode readOnly,
            EnsembleOptions options) {
        this.role = server.role();
        this.clock = server.clock();
        this.connections = connections;
        this.apply = apply;
        this.proposals = proposals;
        this.responses = responses;
        this.runQueue = runQueue;
        this.replies = replies;
        this.sessions = sessions;
        this.moves = moves;
        this.forwarder = forwarder;
        this.leader = leader;
        this.reaper = reaper;
        this.readOnly = readOnly;
        this.wait = new LeaderWait(options.leaderWaitMillis());
        this.localWait = new LeaderWait(LOCAL_WAIT_FACTOR * options.leaderWaitMillis());
        this.observerMasters = options.observerMasters();
        this.leaderServes = options.leaderServes();
        this.sinceMillis = clock.monotonicMillis();
        startLeaderWait(sinceMillis);
    }

    private void startLeaderWait(long nowMillis) {
        wait.begin(nowMillis);
        localWait.begin(nowMillis);
        readOnly.startTimer(nowMillis);
    }

    /** Returns when the current role or election began, in milliseconds of the monotonic clock. */
    public long sinceMillis() {
        return sinceMillis;
    }

    /** Returns the durations of the periods without a leader. */
    public Summary unavailableMillis() {
        return unavailableMillis;
    }

    /** Returns how many times a role has ended and the server has started looking for a leader. */
    public long lookingCount() {
        return lookingCount;
    }

    /**
     * Starts a role, in which clients are served.
     *
     * @param committedZxid the zxid up to which transactions are applied before the role starts
     * @param previousEpoch with session fencing, the newest earlier epoch that may have committed a transaction;
     *     empty without fencing
     */
    public void begin(Role next, long epoch, long committedZxid, OptionalLong previousEpoch) {
        endReadOnly();
        long nowMillis = clock.monotonicMillis();
        unavailableMillis.add(nowMillis - sinceMillis);
        sinceMillis = nowMillis;
        apply.applyUpTo(committedZxid);
        role.become(next, epoch, previousEpoch.isPresent());
        if (role.leads()) {
            proposals.beginEpoch(epoch);
            lead();
        }
        if (epoch > lastEpoch || !requestsInDoubt) {
            resumeClients(knowsAllMoves(epoch, previousEpoch));
        } else if ((next == Role.FOLLOWING || !observerMasters)
                && role.fencesSessions()
                && sessions.local().exist()) {
            resumeAfterSync(nowMillis);
        } else {
            sessions.local().end();
            resumeClients(false);
        }
        lastEpoch = epoch;
        lastRoleFenced = role.fencesSessions();
    }

    /**
     * Keeps the local sessions of a learner that has rejoined the same leader directly. A Zookit leader handles the requests from
     * the lost connection before any from the new one, so none is in doubt once a sync has completed.
     */
    private void resumeAfterSync(long nowMillis) {
        disconnectClients("this server has rejoined the same leader", connection -> !isLocal(connection));
        wait.begin(nowMillis);
        localWait.begin(nowMillis);
        forwarder.syncFirst(() -> {
            if (wait.isOn()) {
                resumeClients(false);
            }
        });
    }

    /**
     * Returns whether the log shows every session move, and thus which connections still own their sessions (see
     * {@link SessionMoves}). This requires session fencing in both the previous and the new role. No other leader
     * may have committed a transaction between the two roles, because that leader may not have logged moves. The new
     * role must also have a new epoch, because a leader that stayed in its epoch may still execute requests that it
     * received over the lost connection to this server.
     */
    private boolean knowsAllMoves(long epoch, OptionalLong previousEpoch) {
        return lastRoleFenced && epoch > lastEpoch && previousEpoch.equals(OptionalLong.of(lastEpoch));
    }

    /**
     * Ends the wait for a leader. Keeps connections if possible, and retries those of their requests that have no
     * transaction in the log. Closes the other connections.
     *
     * @param keepsGlobal whether the connections of global sessions may be kept
     */
    private void resumeClients(boolean keepsGlobal) {
        requestsInDoubt = false;
        wait.end();
        localWait.end();
        forwarder.clearOrphans();
        sessions.local().continueInNewRole(clock.monotonicMillis());
        boolean servesClients = leaderServes || !role.leads();
        int clients = 0;
        for (ClientConnection connection : connections) {
            if (connection.session() == null || connection.isAbandoned()) {
                continue;
            }
            if (servesClients && (keepsGlobal || isLocal(connection)) && sessions.canRetain(connection)) {
                clients++;
                sessions.retain(connection);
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

    /** Returns whether a connection has a local session, which cannot have moved to another member. */
    private static boolean isLocal(ClientConnection connection) {
        Session<ClientConnection> session = connection.session();
        return session != null && session.isLocal();
    }

    private void retryUndecided(ClientConnection connection) {
        if (connection.waitingCount() > 0) {
            proposals.addForwarded(-connection.clearForwardedWrites());
            List<Request> undecided = responses.undecided(connection);
            if (!undecided.isEmpty()) {
                runQueue.retry(connection, undecided);
            }
        }
    }

    private void lead() {
        long nowMillis = clock.monotonicMillis();
        sessions.begin(nowMillis);
        reaper.begin(nowMillis);
    }

    /**
     * Ends the role. No client is served until the next role starts. Requests whose transactions are committed get
     * their responses first, and the other requests keep waiting. When the next role starts, each waiting request
     * either has a transaction in the log or is retried.
     *
     * @param committedZxid the highest zxid committed in this role
     * @param loggedZxid the newest zxid that was sent to the log
     * @param ended called before connections are closed, so that the election can proceed while many connections are
     *     being closed
     */
    public void end(long committedZxid, long loggedZxid, Runnable ended) {
        apply.applyUpTo(committedZxid);
        role.become(Role.LOOKING, 0);
        requestsInDoubt |= !proposals.queue().isEmpty()
                || forwarder.hasOrphans()
                || connections.stream().anyMatch(each -> each.waitingCount() > 0);
        lookingCount++;
        sinceMillis = clock.monotonicMillis();
        discardProposalsAfter(loggedZxid);
        forwarder.end(replies);
        moves.end();
        leader.end();
        reaper.end();
        sessions.end();
        ended.run();
        disconnectClients(
                "their connections cannot be kept across the election",
                connection -> !(lastRoleFenced || isLocal(connection)) || !sessions.canRetain(connection));
        startLeaderWait(sinceMillis);
    }

    /** Discards the proposals that are not in the log. Their clients wait for the next role, as for a forwarded write. */
    void discardProposalsAfter(long zxid) {
        responses.abandon(proposals.queue(), ClientConnection::isClosed);
        proposals.endEpoch(zxid);
        forwarder.discardMovesAfter(zxid);
    }

    /** Returns whether the requests of a connection stay queued until there is a leader. */
    public boolean waitsForLeader(ClientConnection connection) {
        return wait.isOn() || (localWait.isOn() && isLocal(connection));
    }

    /** Disconnects the clients whose wait for a leader has timed out. */
    @Override
    public void run(long nowMillis) {
        if (wait.isOver(nowMillis) && role.serves()) {
            sessions.local().end();
            resumeClients(false);
        } else if (localWait.isOver(nowMillis) || (localWait.isOn() && role.readsOnly())) {
            endWait(noLeaderSince(nowMillis));
        } else if (wait.isOver(nowMillis) && sessions.local().exist()) {
            wait.end();
            responses.abandon(proposals.queue(), connection -> !isLocal(connection));
            disconnectClients(noLeaderSince(nowMillis), connection -> !isLocal(connection));
        } else if (wait.isOver(nowMillis)) {
            endWait(noLeaderSince(nowMillis));
        }
    }

    private String noLeaderSince(long nowMillis) {
        return "there has been no leader for " + (nowMillis - sinceMillis) + " ms";
    }

    private void endWait(String reason) {
        wait.end();
        localWait.end();
        responses.abandon(proposals.queue(), connection -> true);
        forwarder.clearOrphans();
        disconnectClients(reason, connection -> true);
    }

    @Override
    public long nextDeadlineMillis(long nowMillis) {
        return localWait.isOn() && role.readsOnly() ? nowMillis : Math.min(wait.endMillis(), localWait.endMillis());
    }

    private void endReadOnly() {
        if (readOnly.end()) {
            sessions.end();
            sessions.local().end();
            disconnectClients("read-only mode has ended", connection -> true);
        }
    }

    private void disconnectClients(String reason, Predicate<ClientConnection> chosen) {
        int clients = 0;
        for (ClientConnection connection : connections) {
            boolean isClient = connection.session() != null || connection.waitingCount() > 0;
            if (isClient && !connection.isAbandoned() && chosen.test(connection)) {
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
            session.detach(connection);
        }
        replies.close(connection);
    }

    /**
     * Disconnects all clients and restarts the wait for a leader, because the state is about to be replaced. Connected
     * clients would miss the watch events for the changes between the old and the new state.
     */
    void prepareForReload() {
        endReadOnly();
        endWait("the server state is being reloaded");
        sessions.local().endUpgrades();
        startLeaderWait(clock.monotonicMillis());
    }
}
