package io.zookit.pipeline.member.role;

import io.zookit.monitoring.metrics.Measurements;
import io.zookit.monitoring.metrics.MetricRegistry;
import io.zookit.monitoring.metrics.Summary;
import io.zookit.pipeline.member.forward.RequestForwarder;
import io.zookit.pipeline.member.session.ConnectionRetention;
import io.zookit.pipeline.member.session.MemberSessions;
import io.zookit.pipeline.member.state.MemberChannel;
import io.zookit.pipeline.member.state.MemberContext;
import io.zookit.pipeline.member.state.MemberRole;
import io.zookit.pipeline.member.write.LeaderRequestHandler;
import io.zookit.pipeline.stage.apply.ApplyStage;
import io.zookit.pipeline.stage.propose.ContainerReaper;
import io.zookit.pipeline.stage.propose.OutstandingProposals;
import io.zookit.spi.ServerClock;
import io.zookit.spi.consensus.Role;
import java.util.OptionalLong;

/**
 * Starts and stops the components that depend on the role of an ensemble member. The replicated state survives a
 * transition, and {@link ConnectionRetention} decides which connections do.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class RoleTransitions implements MetricRegistry.Source {
    private final MemberRole role;
    private final ServerClock clock;
    private final ApplyStage apply;
    private final OutstandingProposals proposals;
    private final RequestForwarder forwarder;
    private final LeaderRequestHandler leader;
    private final MemberChannel channel;
    private final MemberSessions sessions;
    private final ConnectionRetention clients;
    private final ContainerReaper reaper;
    private final ReadOnlyMode readOnly;
    private final Summary unavailableMillis = new Summary();
    private long lookingCount;
    private long sinceMillis;
    private boolean synchronizing;
    private boolean incomplete;

    private boolean electionSeen;

    public RoleTransitions(
            MemberContext server,
            ApplyStage apply,
            OutstandingProposals proposals,
            RequestForwarder forwarder,
            LeaderRequestHandler leader,
            MemberChannel channel,
            MemberSessions sessions,
            ConnectionRetention clients,
            ContainerReaper reaper,
            ReadOnlyMode readOnly) {
        this.role = server.role();
        this.clock = server.clock();
        this.apply = apply;
        this.proposals = proposals;
        this.forwarder = forwarder;
        this.leader = leader;
        this.channel = channel;
        this.sessions = sessions;
        this.clients = clients;
        this.reaper = reaper;
        this.readOnly = readOnly;
        this.sinceMillis = clock.monotonicMillis();
        startLeaderWait(sinceMillis);
        server.metrics().register(this);
    }

    private void startLeaderWait(long nowMillis) {
        clients.startWait(nowMillis);
        startReadOnlyTimer(nowMillis);
    }

    private void startReadOnlyTimer(long nowMillis) {
        if (!synchronizing && !incomplete) {
            readOnly.startTimer(nowMillis);
        }
    }

    /** Suspends read-only mode, because other members have the current state and this one may still be empty. */
    public void synchronizationStarted() {
        synchronizing = true;
        endReadOnly();
    }

    /** Suspends read-only mode until the next role, because clients would take missing znodes for deleted ones. */
    public void dataIncomplete() {
        incomplete = true;
        endReadOnly();
    }

    /**
     * Allows read-only mode again if a synchronization has failed. The first election also restarts the timer, so that
     * a slow startup does not count as time without a leader.
     */
    public void electionStarted() {
        if (synchronizing || !electionSeen) {
            synchronizing = false;
            electionSeen = true;
            endReadOnly();
            startReadOnlyTimer(clock.monotonicMillis());
        }
    }

    /** Returns when the current role or election began, in milliseconds of the monotonic clock. */
    public long sinceMillis() {
        return sinceMillis;
    }

    @Override
    public void writeTo(Measurements measurements) {
        measurements.put("looking_count", lookingCount);
        measurements.put("unavailable_time", unavailableMillis);
        measurements.put("leader_unavailable_time", unavailableMillis);
        if (role.leads()) {
            measurements.put("leader_uptime", clock.monotonicMillis() - sinceMillis);
        }
    }

    /**
     * Starts a role, in which clients are served.
     *
     * @param committedZxid the zxid up to which transactions are applied before the role starts
     * @param previousEpoch with session fencing, the newest earlier epoch that may have committed a transaction;
     *     empty without fencing
     */
    public void begin(Role next, long epoch, long committedZxid, OptionalLong previousEpoch) {
        incomplete = false;
        synchronizing = false;
        electionSeen = true;
        endReadOnly();
        long nowMillis = clock.monotonicMillis();
        unavailableMillis.add(nowMillis - sinceMillis);
        sinceMillis = nowMillis;
        apply.applyUpTo(committedZxid);
        role.become(next, epoch, previousEpoch.isPresent());
        if (role.leads()) {
            proposals.beginEpoch(epoch);
            sessions.tracker().begin(clock.monotonicMillis());
            reaper.begin(clock.monotonicMillis());
        }
        clients.roleStarted(epoch, previousEpoch);
    }

    /**
     * Ends the role. No client is served until the next role starts. Requests whose transactions are committed get
     * their responses first, and the other requests keep waiting. When the next role starts, each waiting request
     * either has a transaction in the log or is retried. Call {@link #awaitLeader} next.
     *
     * @param committedZxid the highest zxid committed in this role
     * @param loggedZxid the newest zxid that was sent to the log
     */
    public void end(long committedZxid, long loggedZxid) {
        apply.applyUpTo(committedZxid);
        role.become(Role.LOOKING, 0);
        clients.recordPendingRequests();
        lookingCount++;
        sinceMillis = clock.monotonicMillis();
        forwarder.discardProposalsAfter(loggedZxid);
        forwarder.end();
        leader.end();
        channel.roleEnded();
        reaper.end();
        sessions.roleEnded();
    }

    /** Closes the connections that cannot wait for the next role. That may take long, so the election can start before this call. */
    public void awaitLeader() {
        clients.roleEnded();
        startLeaderWait(sinceMillis);
    }

    private void endReadOnly() {
        if (readOnly.end()) {
            clients.readOnlyEnded();
        }
    }

    /** Disconnects all clients and restarts the wait for a leader, because the state is about to be replaced. */
    void prepareForReload() {
        endReadOnly();
        clients.prepareForReload();
        startLeaderWait(clock.monotonicMillis());
    }

    /** Applies transactions that may still be truncated, as a recovery does. Clients are disconnected first, so that no watch fires. */
    public void replay(long zxid) {
        endReadOnly();
        clients.prepareForReplay();
        apply.applyUpTo(zxid);
    }
}
