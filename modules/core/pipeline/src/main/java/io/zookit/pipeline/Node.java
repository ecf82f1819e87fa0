package io.zookit.pipeline;

import io.zookit.integrity.DataState;
import io.zookit.jobs.RunningTask;
import io.zookit.memberstatus.WaitMessage;
import io.zookit.monitoring.Inspection;
import io.zookit.monitoring.metrics.Summary;
import io.zookit.operation.MemberChange;
import io.zookit.operation.RequestLimits;
import io.zookit.pipeline.member.peer.LowerDataLimit;
import io.zookit.pipeline.member.peer.StatusAttributes;
import io.zookit.pipeline.member.state.EnsembleOptions;
import io.zookit.pipeline.member.state.MemberAttributes;
import io.zookit.pipeline.memory.HeapSettings;
import io.zookit.pipeline.operator.Administration;
import io.zookit.pipeline.operator.EnsembleMemberFacts;
import io.zookit.pipeline.operator.GrantReload;
import io.zookit.pipeline.operator.MemberQueries;
import io.zookit.pipeline.operator.OperatorParts;
import io.zookit.pipeline.operator.PurgeJob;
import io.zookit.pipeline.setup.ClientAddresses;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.snapshot.SessionRecovery;
import io.zookit.pipeline.snapshot.StateLoader;
import io.zookit.pipeline.stage.accept.ClientPort;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.pipeline.state.TxnHistory;
import io.zookit.pipeline.thread.CycleTimer;
import io.zookit.snapshotting.DigestComparison;
import io.zookit.snapshotting.Recovery;
import io.zookit.spi.consensus.ConsensusEvent;
import io.zookit.spi.consensus.EnsembleConsensus;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.metrics.ServerBusyException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Wires one server, for both a server process and the simulator. Each group of components is built from the earlier ones, and
 * {@link RequestPipeline} runs them. The two variants, {@link StandalonePipeline} and {@link MemberPipeline}, add what only they need.
 *
 * <p>Only this package sees the groups. Every other class receives the components that it needs. The public methods are thread-safe.
 */
public final class Node implements AutoCloseable {
    final StateComponents state;
    final SnapshotComponents storage;
    final LimitComponents limits;
    final OutputComponents output;
    final WriteComponents writes;
    final Replication replication;
    final @Nullable MemberPipeline member;
    final Relays relays;
    final IntakeComponents intake;
    final RequestPipeline pipeline;
    private final OperatorComponents operators;
    private final ClientPort port;
    private final CycleTimer timer;
    private final LogThread logThread;
    private final String recoveryText;
    private final Summary pauseMillis;

    /**
     * Recovers the state and builds all components without starting them. The storage must be open.
     *
     * @throws io.zookit.spi.storage.StorageException if the state cannot be recovered
     */
    public Node(PipelineParts parts, OperatorParts operatorParts, Additions additions, NodeOptions configured) {
        PipelineOptions options = configured.pipeline();
        EnsembleOptions ensemble = configured.ensemble();
        SessionMoves.Provider relaySupport = additions.sessionMoves().orElse(SessionMoves.Provider.OMITTED);
        SessionMoves moves = ensemble == null ? SessionMoves.NONE : relaySupport.forMember();
        StateLoader loader = new StateLoader(parts, options, ensemble == null ? TxnHistory.NONE : moves.log());
        Recovery.Recovered<SessionRecovery> recovered = parts.repair().recover(loader::load);
        recoveryText = recovered.text();
        ServerContext server =
                loader.context(recovered, ensemble == null ? new ServerRole() : MemberPipeline.createRole());
        pauseMillis = server.metrics().summary("jvm_pause_time_ms");

        int logSlots = Math.max(options.logRingSize(), ensemble == null ? 1 : ensemble.logSlotsMin());
        LogComponents log = new LogComponents(parts, server, logSlots);
        state = new StateComponents(parts, options, server, additions, log.queue);
        storage = new SnapshotComponents(
                state,
                log.stage,
                recovered,
                ensemble == null ? () -> {} : MemberPipeline.snapshotListener(parts.consensus()));
        limits = new LimitComponents(state, storage);
        output = new OutputComponents(state, limits);
        MemberChange membership = ensemble == null
                ? StandalonePipeline.memberChange(configured.reconfigEnabled())
                : MemberPipeline.memberChange(parts.consensus());
        writes = new WriteComponents(
                state, log.records, storage.growth, limits, output, recovered.lastZxid(), membership);
        port = new ClientPort(parts.transport(), parts.workers());

        RelayParts relayParts = RelayParts.of(state, limits, output);
        if (ensemble == null) {
            member = null;
            replication = new StandalonePipeline(state, log, limits.data, output, writes, recovered.mismatchZxid());
            relays = relaySupport.forStandalone(relayParts, configured.gateways());
        } else {
            member = new MemberPipeline(
                    ensemble,
                    state,
                    log,
                    storage.snapshots,
                    limits,
                    output,
                    writes,
                    port,
                    loader,
                    recovered,
                    moves.log());
            replication = member;
            relays = moves.createRelays(relayParts, member, configured.gateways());
        }

        EnsembleMemberFacts facts = member == null ? null : member.newFacts(state, relays);
        boolean movesSessions = additions.sessionMoves().isPresent();
        operators = new OperatorComponents(
                state,
                storage,
                limits,
                output.audit,
                writes,
                replication.sessions(),
                port,
                facts,
                operatorParts,
                movesSessions);
        replication.dataBudget().own(options.limits().sizes().heap());
        intake = new IntakeComponents(
                state, storage.diskSpace, limits, output, writes.proposals, replication, relays, operators);
        CycleDuties duties = new CycleDuties(state, storage, limits, output, replication, relays, operators, intake);
        timer = duties.timer;
        pipeline = new RequestPipeline(state, intake, writes, replication, log.queue, output, duties);
        logThread = new LogThread(parts.workers(), log.ring, log.stage, state.thread);
        state.thread.cycle(pipeline::runCycle);
    }

    /**
     * Starts the threads and the consensus, then accepts clients.
     *
     * @throws io.zookit.spi.transport.TransportException if an address cannot be bound
     */
    public void start(ClientAddresses addresses) {
        logThread.start();
        storage.diskSpace.start(
                state.parts.workers(),
                state.executor::schedule,
                failure -> state.thread.fail("the check of the free disk space", failure));
        storage.snapshots.start();
        timer.start();
        state.parts.consensus().start(replication.replica(), writes.commit.committedZxid());
        port.start(addresses, intake.accept);
        if (member != null) {
            MemberAttributes attributes = member.peers.attributes;
            state.tasks.addAndSchedule(() -> {
                InetSocketAddress secure = port.secure().orElse(null);
                InetSocketAddress plain = port.bound().equals(secure) ? null : port.bound();
                StatusAttributes.publish(
                        attributes, plain, secure, addresses.secure().map(InetSocketAddress::getHostString));
            });
        }
    }

    /** Returns a one-line summary of the recovered state and the recovery time, for the startup log. */
    public String recoveryText() {
        return recoveryText;
    }

    /** Returns the queries of monitoring systems. */
    public Inspection inspection() {
        return operators.inspection;
    }

    /** Returns the operations that take and restore snapshots. */
    public Administration administration() {
        return operators.administration;
    }

    public MemberQueries queries() {
        return operators.queries;
    }

    public PurgeJob purge() {
        return operators.purge;
    }

    /** Returns a view of the server's state, for a simulation that runs the node step by step. */
    public StateView view() {
        return new StateView(state.server.state(), limits.memory, member);
    }

    /** Returns the server's current role, as clients see it. */
    public Role role() {
        return state.server.role().now();
    }

    public boolean isStandalone() {
        return member == null;
    }

    /** Returns why damaged or diverged data has not been repaired yet. */
    public String repairObstacle() {
        return WaitMessage.of(state.parts.repair().obstacle());
    }

    /** Returns whether the server can trust its data. */
    public DataState dataState() {
        return state.parts.repair().state().whileServing(role() != Role.LOOKING);
    }

    /**
     * Returns the client address with the port that is actually bound. A reconfiguration may change it at runtime. Returns the TLS address if
     * the server accepts only TLS, and an unresolved address before startup.
     */
    public InetSocketAddress clientAddress() {
        return port.bound();
    }

    /** Returns the bound TLS-only client address, if any. */
    public Optional<InetSocketAddress> secureClientAddress() {
        return port.secure();
    }

    /** Returns the number of changes of the role, the membership and the set of connected sessions. */
    public long changeCount() {
        return state.server.role().term()
                + (member == null ? 0 : member.peers.configNode.changeCount())
                + state.server.statistics().connectionChangeCount();
    }

    /** Adds a value to the metric {@code jvm_pause_time_ms}. Only one thread may call this method. */
    public void recordPause(long millis) {
        pauseMillis.add(millis);
    }

    /** Returns the running tasks of the threads that serve clients, excluding workers. */
    public List<RunningTask> runningTasks() {
        List<RunningTask> running = new ArrayList<>(intake.accept.runningPluginCalls());
        state.executor.runningTask().ifPresent(running::add);
        return running;
    }

    /**
     * Returns the results of comparing digests with the leader, or empty unless this is a synchronized member.
     *
     * @throws ServerBusyException if the state thread does not respond in time
     */
    public Optional<DigestComparison.Totals> digestTotals() {
        return operators.inspection.callOnStateThread(() -> member == null || role() == Role.LOOKING
                ? Optional.empty()
                : Optional.of(member.roles.digests.comparison().totals()));
    }

    /**
     * Returns the data limit of another voter that would override the one in the given options.
     *
     * @throws ServerBusyException if the state thread does not respond in time
     */
    public Optional<LowerDataLimit> lowerDataLimit(NodeOptions changed) {
        HeapSettings settings = changed.pipeline().limits().sizes().heap();
        return operators.inspection.callOnStateThread(
                () -> member == null ? Optional.empty() : member.peers.voters.lowerLimit(settings));
    }

    /**
     * Replaces the limits, the trusted gateways and the grants between two requests, and waits until that is done. See {@link
     * GrantReload#apply} for the parameters.
     *
     * @throws ServerBusyException if the state thread does not respond in time; nothing is changed
     */
    public void reload(NodeOptions changed, Runnable replaceGrants, long requesterId) {
        storage.diskSpace.prepare(changed.pipeline().limits().freeSpace());
        AtomicBoolean decided = new AtomicBoolean();
        try {
            operators.inspection.callOnStateThread(() -> {
                if (decided.compareAndSet(false, true)) {
                    replaceLimits(changed.pipeline());
                    relays.reload(changed.gateways());
                    EnsembleOptions ensemble = changed.ensemble();
                    if (ensemble != null && member != null && member.peers.secret != null) {
                        member.peers.secret.verifyMembers(ensemble.verifiesMembers());
                    }
                    new GrantReload(state.access.grants(), state.server.connections(), output.replies)
                            .apply(replaceGrants, requesterId);
                }
                return true;
            });
        } catch (ServerBusyException late) {
            // The task is still queued. Cancel it, unless the state thread has already started it.
            if (decided.compareAndSet(false, true)) {
                throw late;
            }
        }
    }

    /** Lets servers prove their membership at the addresses in some {@code server.N} entries, which the membership lacks so far. */
    public void nameServers(String entries) {
        if (state.parts.consensus() instanceof EnsembleConsensus ensemble) {
            ensemble.handle(new ConsensusEvent.ServersNamed(entries));
        }
    }

    void replaceLimits(PipelineOptions changed) {
        intake.accept.reload(changed);
        limits.reload(changed);
        RequestLimits requestLimits = limits.requests(changed.limits());
        output.reads.limits(requestLimits);
        writes.prepare.limits(requestLimits);
        replication.dataBudget().own(changed.limits().sizes().heap());
        intake.admission.reload(changed.limits());
    }

    /** Makes gateways and other relays move their sessions to other members, and waits briefly until they have left. */
    public void dismissRelays() {
        if (state.thread.isStopped() || member == null || relays.count() == 0) {
            return;
        }
        CountDownLatch left = new CountDownLatch(1);
        state.tasks.addAndSchedule(() -> {
            member.role.draining(true);
            relays.dismissAll(left::countDown);
        });
        try {
            // A relay that is late moves when its connection closes.
            left.await(Relays.LEAVE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Stops the consensus, early in a graceful shutdown. The other members can then elect a leader while this server closes its connections.
     * Idempotent.
     */
    public void leaveEnsemble() {
        state.parts.consensus().close();
    }

    /** Stops all components. Unacknowledged writes may be lost. The transport must already be closed. Idempotent. */
    @Override
    public void close() {
        // The operators' threads stop last, even after a failure.
        try (operators) {
            state.thread.stop();
            port.close();
            timer.close();
            intake.authenticate.close();
            state.parts.consensus().close();
            logThread.close();
            storage.snapshots.close();
            storage.diskSpace.close();
            state.bookkeeping.close();
        }
    }
}
