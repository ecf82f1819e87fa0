package io.zookit.node;

import io.zookit.health.WaitMessage;
import io.zookit.integrity.DataState;
import io.zookit.jobs.RunningTask;
import io.zookit.member.Member;
import io.zookit.member.peer.LowerDataLimit;
import io.zookit.member.state.EnsembleOptions;
import io.zookit.monitoring.metrics.Summary;
import io.zookit.operator.Diagnostics;
import io.zookit.operator.GrantReload;
import io.zookit.operator.MemberController;
import io.zookit.operator.OperatorParts;
import io.zookit.operator.Operators;
import io.zookit.pipeline.PipelineCore;
import io.zookit.pipeline.Replication;
import io.zookit.pipeline.RequestPipeline;
import io.zookit.pipeline.Standalone;
import io.zookit.pipeline.auth.AccessPlugins;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.memory.HeapSettings;
import io.zookit.pipeline.setup.ClientAddresses;
import io.zookit.pipeline.setup.ConsensusHooks;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.snapshot.SessionRecovery;
import io.zookit.pipeline.snapshot.StateLoader;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.pipeline.state.TxnHistory;
import io.zookit.snapshotting.DigestComparison;
import io.zookit.snapshotting.Recovery;
import io.zookit.spi.consensus.EnsembleConsensus;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.metrics.ServerBusyException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Wires the modules of one server, for both a server process and the simulator. The consensus plugin decides whether that is a standalone
 * server or an ensemble member. Thread-safe.
 */
public final class Node implements AutoCloseable {
    private final PipelineCore core;
    private final @Nullable Member member;
    private final Relays relays;
    private final Operators operators;
    private final RequestPipeline pipeline;
    private final StateView view;
    private final String recoveryText;
    private final Summary pauseMillis;

    /**
     * Recovers the state and builds all components without starting them. The storage must be open.
     *
     * @throws io.zookit.spi.storage.StorageException if the state cannot be recovered
     */
    public Node(PipelineParts parts, OperatorParts operatorParts, Additions additions, NodeOptions options) {
        SessionMoves.Provider relaySupport = additions.sessionMoves().orElse(SessionMoves.Provider.OMITTED);
        boolean isMember = parts.consensus() instanceof EnsembleConsensus;
        SessionMoves moves = isMember ? relaySupport.forMember() : null;

        StateLoader loader = new StateLoader(parts, options.pipeline(), moves == null ? TxnHistory.NONE : moves.log());
        Recovery.Recovered<SessionRecovery> recovered = parts.repair().recover(loader::load);
        recoveryText = recovered.text();
        ServerContext server = loader.context(recovered, isMember ? Member.newRole() : new ServerRole());
        pauseMillis = server.metrics().summary("jvm_pause_time_ms");
        AccessPlugins access = new AccessPlugins(parts, options.pipeline().skipAcl());
        long serverId = options.pipeline().runtime().serverId();
        Diagnostics diagnostics = additions
                .diagnostics()
                .map(provider -> provider.create(server, access.users(), serverId))
                .orElse(Diagnostics.OMITTED);

        Replication replication;
        MemberController controller = null;
        // Only an ensemble member has session moves.
        if (moves == null) {
            ConsensusHooks hooks = ConsensusHooks.standalone(options.reconfigEnabled());
            core = new PipelineCore(parts, options.pipeline(), server, recovered, access, hooks, diagnostics);
            Standalone standalone = new Standalone(core);
            member = null;
            replication = standalone;
            relays = relaySupport.forStandalone(relayParts(core), options.gateways());
            long startMillis = server.clock().monotonicMillis();
            view = new StateView(
                    server.state(), core.memory, standalone.sessions()::pendingConnects, () -> startMillis);
            long mismatches = recovered.mismatchZxid() == 0 ? 0 : 1;
            server.metrics().gauge("digest_mismatches_count", () -> mismatches);
            server.metrics().gauge("digest_differs", () -> mismatches);
        } else {
            EnsembleOptions ensemble = Objects.requireNonNull(options.ensemble(), "the options of a member");
            ConsensusHooks hooks = Member.hooks((EnsembleConsensus) parts.consensus(), ensemble);
            core = new PipelineCore(parts, options.pipeline(), server, recovered, access, hooks, diagnostics);
            member = new Member(core, ensemble, loader, recovered, moves.log());
            replication = member.pipeline;
            relays = moves.createRelays(relayParts(core), member, options.gateways());
            controller = new MemberController(serverId, member, server.connections(), core.tasks, this::dismiss);
            view = new StateView(server.state(), core.memory, member::waitingClients, member.roles::sinceMillis);
        }

        boolean acceptsRelays = additions.sessionMoves().isPresent();
        operators = new Operators(core, replication, controller, diagnostics, acceptsRelays, operatorParts);

        pipeline = new RequestPipeline(core, replication, operators.operations(), operators, relays);
    }

    private static RelayParts relayParts(PipelineCore core) {
        return new RelayParts(
                core.server,
                core.replies,
                core.reads,
                core.memory,
                core.audit,
                core.access,
                core.parts.passwords(),
                core.violations);
    }

    private void dismiss(ClientConnection connection) {
        if (!relays.dismiss(connection)) {
            core.replies.disconnect(connection);
        }
    }

    /**
     * Starts the threads and the consensus, then accepts clients.
     *
     * @throws io.zookit.spi.transport.TransportException if an address cannot be bound
     */
    public void start(ClientAddresses addresses) {
        pipeline.start(addresses);
        if (member != null) {
            member.publishClientAddresses(addresses.secure().map(InetSocketAddress::getHostString));
        }
    }

    /** Returns a one-line summary of the recovered state and the recovery time, for the startup log. */
    public String recoveryText() {
        return recoveryText;
    }

    /** Returns the commands, queries and jobs for operators and monitoring systems. */
    public Operators operators() {
        return operators;
    }

    /** Returns a view of the server's state, for a simulation that runs the node step by step. */
    public StateView view() {
        return view;
    }

    /** Returns the server's current role, as clients see it. */
    public Role role() {
        return core.server.role().now();
    }

    public boolean isStandalone() {
        return member == null;
    }

    /** Returns why damaged or diverged data has not been repaired yet. */
    public String repairObstacle() {
        return WaitMessage.of(core.parts.repair().obstacle());
    }

    /** Returns whether the server can trust its data. */
    public DataState dataState() {
        return core.parts.repair().state().whileServing(role() != Role.LOOKING);
    }

    /**
     * Returns the client address with the port that is actually bound. A reconfiguration may change it at runtime. Returns the TLS address if
     * the server accepts only TLS, and an unresolved address before startup.
     */
    public InetSocketAddress clientAddress() {
        return core.port.bound();
    }

    /** Returns the bound TLS-only client address, if any. */
    public Optional<InetSocketAddress> secureClientAddress() {
        return core.port.secure();
    }

    /** Returns the number of changes of the role, the membership and the set of connected sessions. */
    public long changeCount() {
        return core.server.role().term()
                + (member == null ? 0 : member.configNode.changeCount())
                + core.server.statistics().connectionChangeCount();
    }

    /** Adds a value to the metric {@code jvm_pause_time_ms}. Only one thread may call this method. */
    public void recordPause(long millis) {
        pauseMillis.add(millis);
    }

    /** Returns the running tasks of the threads that serve clients, excluding workers. */
    public List<RunningTask> runningTasks() {
        return pipeline.runningTasks();
    }

    /**
     * Returns the results of comparing digests with the leader, or empty unless this is a synchronized member.
     *
     * @throws ServerBusyException if the state thread does not respond in time
     */
    public Optional<DigestComparison.Totals> digestTotals() {
        return operators.inspection.callOnStateThread(() -> member == null || role() == Role.LOOKING
                ? Optional.empty()
                : Optional.of(member.digests.comparison().totals()));
    }

    /**
     * Returns the data limit of another voter that would override the one in the given options.
     *
     * @throws ServerBusyException if the state thread does not respond in time
     */
    public Optional<LowerDataLimit> lowerDataLimit(NodeOptions options) {
        HeapSettings heap = options.pipeline().limits().sizes().heap();
        return operators.inspection.callOnStateThread(
                () -> member == null ? Optional.empty() : member.voters.lowerLimit(heap));
    }

    /**
     * Replaces the limits, the trusted gateways and the grants between two requests, and waits until that is done. See {@link
     * GrantReload#apply} for the parameters.
     *
     * @throws ServerBusyException if the state thread does not respond in time; nothing is changed
     */
    public void reload(NodeOptions options, Runnable replaceGrants, long requesterId) {
        core.diskSpace.prepare(options.pipeline().limits().freeSpace());
        AtomicBoolean decided = new AtomicBoolean();
        try {
            operators.inspection.callOnStateThread(() -> {
                if (decided.compareAndSet(false, true)) {
                    pipeline.reload(options.pipeline());
                    relays.reload(options.gateways());
                    new GrantReload(core.access.grants(), core.server.connections(), core.replies)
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

    /** Makes gateways and other relays move their sessions to other members, and waits briefly until they have left. */
    public void dismissRelays() {
        if (core.stateThread.isStopped() || member == null || relays.count() == 0) {
            return;
        }
        CountDownLatch left = new CountDownLatch(1);
        core.tasks.addAndSchedule(() -> {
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
        core.parts.consensus().close();
    }

    /** Stops all components. Unacknowledged writes may be lost. The transport must already be closed. Idempotent. */
    @Override
    public void close() {
        try (operators) {
            pipeline.close();
        }
    }
}
