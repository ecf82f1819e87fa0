package io.zookit.pipeline.session;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.zookit.model.EphemeralOwner;
import io.zookit.monitoring.metrics.Counter;
import io.zookit.operation.CloseSessionOperation;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.stage.propose.OutstandingProposals;
import io.zookit.pipeline.stage.propose.ProposeStage;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.session.Session;
import io.zookit.session.SessionEvent;
import io.zookit.spi.session.SessionExpiry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restarts the timeouts of active sessions, and expires the others. The leader tracks the global sessions, and each
 * server tracks its local ones.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class SessionTracker {
    private static final Logger LOG = LoggerFactory.getLogger(SessionTracker.class);

    /**
     * If an expiry check runs this much later than scheduled, this server is assumed to have been paused. Sessions at
     * learners may then only appear idle: learners may report session activity only when the leader polls them, and a
     * paused leader does not poll.
     */
    private static final int PAUSE_MILLIS = 1_000;

    private final ReplicaState state;
    private final ServerRole role;
    private final ServerContext server;
    private final Counter expiredSessions;
    private final SessionExpiry expiry;
    private final ActivityListener activity;
    private final OutstandingProposals proposals;
    private final ProposeStage propose;
    private final ReplyStage replies;
    private final List<ClientConnection> activeConnections = new ArrayList<>();

    /** The global sessions that have timed out, and wait for a proposal credit. */
    private final ArrayDeque<Long> expired = new ArrayDeque<>();

    private record Revocation(long sessionId, long expiryMillis) {}

    private final PriorityQueue<Revocation> revocations =
            new PriorityQueue<>(Comparator.comparingLong(Revocation::expiryMillis));

    /** Receives the activity of global sessions. */
    @FunctionalInterface
    public interface ActivityListener {
        /**
         * @param nowNanos the time of the activity, which is not earlier than the arrival of the connection's latest request. A server that leads
         *     has already restarted the session's timeout, counting from this time
         */
        void active(ClientConnection connection, Session<ClientConnection> session, long nowNanos);
    }

    public SessionTracker(
            ServerContext server,
            SessionExpiry expiry,
            ActivityListener activity,
            OutstandingProposals proposals,
            ProposeStage propose,
            ReplyStage replies) {
        this.state = server.state();
        this.role = server.role();
        this.server = server;
        this.expiredSessions = server.metrics().counter("stale_sessions_expired");
        this.expiry = expiry;
        this.activity = activity;
        this.proposals = proposals;
        this.propose = propose;
        this.replies = replies;
    }

    /**
     * Starts session expiry when this server begins to lead. Every session gets its full timeout, and ephemeral znodes
     * whose session no longer exists are scheduled for deletion.
     */
    public void begin(long millis) {
        for (Session<ClientConnection> session : state.sessions()) {
            // The client may have negotiated the longer timeout with another member.
            expiry.touch(session.id(), Math.max(session.timeoutMillis(), session.loggedTimeoutMillis()), millis);
        }
        int ttlOwners = 0;
        for (long owner : state.tree().ephemeralsBySession().keySet()) {
            if (EphemeralOwner.isTtl(owner)) {
                ttlOwners++;
            } else if (state.sessions().find(owner) == null) {
                expired.add(owner);
            }
        }
        if (ttlOwners > 0) {
            LOG.warn("Found TTL znodes, but extendedTypesEnabled is not true; they are treated as ephemeral"
                    + " znodes and do not expire");
        }
    }

    /** Stops tracking the global sessions when a role ends. The next leader decides which of them expire. */
    public void end() {
        expired.clear();
        revocations.clear();
        state.sessions().forEach(session -> expiry.remove(session.id()));
    }

    /** Gives a session its full timeout. */
    public void track(long sessionId, int timeoutMillis) {
        expiry.touch(sessionId, timeoutMillis, server.clock().monotonicMillis());
    }

    /**
     * Expires a revoked session after 63/64 of its timeout. That fraction lies between two bounds:
     *
     * <ul>
     *   <li>The client may rely on the session for up to 47/48 of the timeout. A member may respond until its lease ends, after
     *       5/16 of the timeout (see {@link Session}), and the client's read timeout adds 2/3 after the last response.
     *   <li>After the whole timeout, Curator gives up the session by itself. The ordinary expiry is rounded up to a tick, so
     *       Curator's next session would find the old ephemeral znodes.
     * </ul>
     */
    public void expireAfterLease(Session<ClientConnection> session) {
        int longestMillis = Math.max(session.loggedTimeoutMillis(), session.timeoutMillis());
        revocations.add(
                new Revocation(session.id(), server.clock().monotonicMillis() + longestMillis - longestMillis / 64));
    }

    /** Expires a global session without waiting for its timeout. */
    public void expireNow(long sessionId) {
        untrack(sessionId);
        expired.add(sessionId);
    }

    public void untrack(long sessionId) {
        expiry.remove(sessionId);
    }

    /** Removes a global session whose close has been applied. The requester's connection is closed after its response instead. */
    public void closed(long sessionId, @Nullable ClientConnection requester) {
        untrack(sessionId);
        Session<ClientConnection> session = state.sessions().remove(sessionId);
        ClientConnection connection = session == null ? null : session.connection();
        if (connection != null && connection != requester) {
            replies.close(connection);
        }
    }

    /** Records activity on a connection in the current cycle. */
    public void markActive(ClientConnection connection) {
        if (!connection.activity().inThisCycle) {
            connection.activity().inThisCycle = true;
            activeConnections.add(connection);
        }
    }

    /** Restarts the timeout of each session that was active in this cycle, once per session. */
    public void touchActive() {
        if (activeConnections.isEmpty()) {
            return;
        }
        // Read the clock again instead of using the cycle's start time: the process may have paused during this cycle,
        // and the requests may have arrived during that pause.
        long nowNanos = server.clock().monotonicNanos();
        for (int i = 0; i < activeConnections.size(); i++) {
            ClientConnection connection = activeConnections.get(i);
            connection.activity().inThisCycle = false;
            touch(connection, nowNanos);
        }
        activeConnections.clear();
    }

    /** Restarts the timeout of the session of a connection. */
    public void touch(ClientConnection connection, long nowNanos) {
        Session<ClientConnection> session = connection.session();
        if (session == null || session.isClosing() || session.connection() != connection) {
            return;
        }
        connection.activity().touchedMillis = NANOSECONDS.toMillis(nowNanos);
        if (session.isLocal() || role.leads()) {
            expiry.touch(session.id(), session.timeoutMillis(), NANOSECONDS.toMillis(nowNanos));
        }
        if (!session.isLocal()) {
            activity.active(connection, session, nowNanos);
        }
    }

    /** Expires sessions. All requests that arrived before this cycle must have counted as activity. */
    public void run(long nowMillis) {
        while (nowMillis >= nextRevocationMillis()) {
            expireNow(revocations.remove().sessionId());
        }
        long deadlineMillis = nextDeadlineMillis(nowMillis);
        if (nowMillis >= deadlineMillis) {
            expiry.expired(nowMillis, id -> timedOut(id, nowMillis, nowMillis - deadlineMillis > PAUSE_MILLIS));
        }
        while (!expired.isEmpty() && proposals.hasCreditForRemoval()) {
            expireGlobal(expired.poll(), nowMillis);
        }
    }

    private void timedOut(long sessionId, long nowMillis, boolean serverWasPaused) {
        Session<ClientConnection> session = state.findSession(sessionId);
        ClientConnection client = session == null ? null : session.connection();
        // The client may be active although this server has not noticed: its input is not being read, or its learner
        // was not polled.
        boolean mayHaveUnreadActivity =
                client != null ? client.input().isPaused() : serverWasPaused && role.leads() && !role.isStandalone();
        if (session != null && mayHaveUnreadActivity) {
            expiry.touch(sessionId, session.timeoutMillis(), nowMillis);
        } else if (session != null && session.isLocal()) {
            markExpired(session, "Local session");
            state.localSessions().remove(sessionId);
            if (client != null) {
                replies.close(client);
            }
        } else if (role.leads()) {
            expired.add(sessionId);
        }
    }

    private void expireGlobal(long sessionId, long nowMillis) {
        // While this expiry waited for a credit, the client may have become active or closed the session.
        Session<ClientConnection> session = state.findSession(sessionId);
        if (session != null) {
            if (session.isClosing() || expiry.deadlineMillis(sessionId) > nowMillis) {
                return;
            }
            markExpired(session, "Session");
        } else if (!hasDeletableOrphans(sessionId)) {
            return;
        }
        propose.propose(propose.nextHeader(sessionId, 0), CloseSessionOperation.end(state.pending(), sessionId));
    }

    /**
     * Returns whether an unknown session owns znodes, none of which has children. A znode with children was never ephemeral, so its owner is not a
     * session. ZooKeeper 3.5.3 stored TTL znodes that way.
     */
    private boolean hasDeletableOrphans(long owner) {
        List<String> paths = state.pending().ephemerals(owner);
        for (String path : paths) {
            if (CloseSessionOperation.hasChildren(state.pending(), path)) {
                LOG.warn(
                        "Keeping the znodes of the unknown session 0x{}, because {} has children. They may be TTL znodes of ZooKeeper 3.5.3; delete them and create them again",
                        Long.toHexString(owner),
                        path);
                return false;
            }
        }
        return !paths.isEmpty();
    }

    private void markExpired(Session<ClientConnection> session, String kind) {
        session.on(SessionEvent.EXPIRED);
        expiredSessions.increment();
        LOG.info("{} 0x{} expired after {} ms", kind, Long.toHexString(session.id()), session.timeoutMillis());
    }

    /** Omits the expiries that wait for credits, because the commit that returns a credit triggers a cycle. */
    public long nextDeadlineMillis(long nowMillis) {
        return role.serves() || role.readsOnly()
                ? Math.min(expiry.nextDeadlineMillis(), nextRevocationMillis())
                : Long.MAX_VALUE;
    }

    private long nextRevocationMillis() {
        return revocations.isEmpty() ? Long.MAX_VALUE : revocations.element().expiryMillis();
    }
}
