package io.zookit.pipeline;

import io.zookit.integrity.DataState;
import io.zookit.monitoring.Inspection;
import io.zookit.monitoring.Metrics;
import io.zookit.persistence.DigestComparison;
import io.zookit.persistence.Recovery;
import io.zookit.persistence.SnapshotPreloader;
import io.zookit.pipeline.cycle.ConsensusIntake;
import io.zookit.pipeline.cycle.CycleOutput;
import io.zookit.pipeline.cycle.DutyCycle;
import io.zookit.pipeline.ensemble.StatusAttributes;
import io.zookit.pipeline.inspection.Administration;
import io.zookit.pipeline.inspection.PipelineFacts;
import io.zookit.pipeline.inspection.PipelineMetrics;
import io.zookit.pipeline.memory.LowerDataLimit;
import io.zookit.pipeline.query.MemberJob;
import io.zookit.pipeline.query.PurgeJob;
import io.zookit.pipeline.query.QueryExecutor;
import io.zookit.pipeline.reload.LiveSettings;
import io.zookit.pipeline.session.RelayHeartbeats;
import io.zookit.pipeline.setup.ClientAddresses;
import io.zookit.pipeline.setup.ConfigReloader;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.snapshot.SessionRecovery;
import io.zookit.pipeline.stage.accept.ClientPort;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.thread.CycleTimer;
import io.zookit.pipeline.thread.RunningTask;
import io.zookit.pipeline.thread.StateExecutor;
import io.zookit.pipeline.thread.TimedTask;
import io.zookit.spi.consensus.EnsembleConsensus;
import io.zookit.spi.consensus.EnsembleFacts;
import io.zookit.spi.consensus.Replica;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.spi.metrics.StateAccess;
import io.zookit.tree.TreeOptions;
import io.zookit.wire.Endpoint;
import io.zookit.wire.MemberQuery;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The request pipeline of a server. Recovers the state, builds the stages and the ring buffers between them, and runs
 * them. A standalone server, a leader and a follower all use this pipeline and differ in the consensus implementation
 * that the pipeline calls.
 *
 * <p>A <em>cycle</em> is one pass of the state thread over its pending work.
 */
public final class Pipeline implements AutoCloseable {
    private final PipelineParts parts;
    private final String recoveryText;
    private final long recoveredZxid;
    private final StateStages stages;
    private final ClientStages clients;
    private final StateView view;
    private final Replica replica;
    private final StateExecutor executor;
    private final DutyCycle cycle;
    private final CycleTimer timer;
    private final ClientPort port;
    private final Inspection inspection;
    private final Administration administration;
    private volatile boolean closed;

    /**
     * Recovers the state and builds the stages without starting them. The storage must be open.
     *
     * @throws io.zookit.spi.storage.StorageException if the state cannot be recovered
     */
    public Pipeline(PipelineParts parts, PipelineOptions options) {
        this.parts = parts;
        TreeOptions treeOptions = new TreeOptions(
                options.digest(), options.extendedTypes(), parts.random().nextLong(), options.changesBytesMax());
        ThreadFactory loaders = parts.threads().apply("recovery");
        SnapshotPreloader preloader = new SnapshotPreloader(parts.storage(), treeOptions, loaders);
        Supplier<Recovery.Recovered<SessionRecovery>> recovery = () -> new Recovery<>(
                        parts.storage(), treeOptions, parts.clock(), parts.progress(), loaders, SessionRecovery::new)
                .recover(preloader);
        Recovery.Recovered<SessionRecovery> recovered = parts.repair().recover(recovery);
        this.recoveryText = recovered.text();
        this.recoveredZxid = recovered.lastZxid();
        this.executor = new StateExecutor(this::runCycle, parts.transport());
        this.stages = new StateStages(parts, options, executor, recovered, this::fail);
        this.clients = new ClientStages(stages);
        this.port = new ClientPort(parts.transport(), parts.workers());
        this.timer = new CycleTimer(parts.clock(), executor::schedule, parts.workers());
        ServerContext server = stages.server;
        EnsembleConsensus ensemble = server.consensus();
        EnsembleStages member = ensemble == null ? null : new EnsembleStages(stages, clients, recovery);
        this.replica = member == null
                ? new StandaloneReplica(stages)
                : new EnsembleReplicaAdapter(
                        stages, member, preloader, port, options.memory().budget(), this::fail);
        this.cycle = dutyCycle(member);

        long startMillis = parts.clock().monotonicMillis();
        this.view = new StateView(
                server.state(),
                stages.limits.memory(),
                () -> stages.members.forwarder().waiting() + stages.sessions.pendingConnects(),
                member == null ? () -> startMillis : member.roles::sinceMillis);
        PipelineFacts facts = new PipelineFacts(
                options,
                parts,
                server,
                stages.access.control(),
                clients.accept,
                stages.sessions.lifecycle(),
                stages.propose.outstanding(),
                stages.apply.digests(),
                stages.log.diskSpace(),
                stages.heap.monitor(),
                stages.reply.responses().usage(),
                member == null ? null : member.facts,
                new Metrics(server.statistics(), stages.limits.violations()),
                new PipelineMetrics(parts.clock(), recovered, clients.authenticate, clients.prepare::dropProbability));
        clients.operators.commands().setFacts(facts);
        clients.operators
                .queries()
                .handler(new QueryExecutor(
                        facts,
                        stages.members.attributes(),
                        stages.members.channel(),
                        stages.reply.responses().slowRequests(),
                        clients.operators.jobs())::execute);
        Consumer<Consumer<@Nullable EnsembleFacts>> ensembleFacts =
                ensemble == null ? callback -> callback.accept(null) : ensemble::facts;
        this.inspection = new Inspection(
                facts,
                facts.metrics(),
                options.description().machine(),
                clients.decode.commands().traces(),
                query -> ensembleFacts.accept(status -> stages.tasks.addAndSchedule(() -> query.accept(status))),
                ensemble == null ? (reset, callback) -> callback.accept(List.of()) : ensemble::observers,
                port::bound,
                port::secure);
        this.administration = new Administration(inspection, facts, stages.propose.stage(), stages.snapshots);
    }

    private DutyCycle dutyCycle(@Nullable EnsembleStages member) {
        List<TimedTask> backlog = member == null
                ? List.of(clients.slowClients)
                : List.of(stages.writes.leader(), clients.slowClients, clients.prepare.retention());
        List<TimedTask> timers = member == null
                ? List.of(stages.sessions.tracker(), stages.propose.reaper())
                : List.of(
                        stages.sessions.leases(),
                        stages.sessions.tracker(),
                        stages.propose.reaper(),
                        member.readOnly,
                        stages.heap.voters(),
                        member.divergence);
        return new DutyCycle(
                parts.clock(),
                new ConsensusIntake(stages.tasks, stages.commit, stages.apply, stages.writes.leader()),
                backlog,
                clients.intake,
                Stream.concat(timers.stream(), clients.timers.stream()).toList(),
                stages.reply.responses(),
                stages.log.diskSpace(),
                new CycleOutput(
                        stages.log.queue(),
                        stages.reply.stage(),
                        clients.decode.paused(),
                        stages.snapshots,
                        stages.propose.outstanding()),
                timer,
                member == null ? () -> {} : stages.server.ensemble()::roundEnded);
    }

    /** Returns a one-line summary of the recovered state and the recovery time, for the startup log. */
    public String recoveryText() {
        return recoveryText;
    }

    /** Returns the interface through which operators and monitoring systems query the started pipeline. */
    public Inspection inspection() {
        return inspection;
    }

    /** Returns the number of changes of the role, the membership and the set of connected sessions. Thread-safe. */
    public long changeCount() {
        return stages.server.role().term()
                + stages.members.configNode().changeCount()
                + stages.server.statistics().connectionChangeCount();
    }

    /** Adds a value to the metric {@code jvm_pause_time_ms}. Only one thread may call this method. */
    public void recordPause(long millis) {
        stages.server.statistics().pauseMillis().add(millis);
    }

    /** Returns the running tasks of the threads that serve clients, excluding workers. Thread-safe. */
    public List<RunningTask> runningTasks() {
        List<RunningTask> tasks = new ArrayList<>(clients.accept.runningPluginCalls());
        executor.runningTask().ifPresent(tasks::add);
        return tasks;
    }

    /** Returns a view of the server's state, for a simulation that runs the pipeline step by step. */
    public StateView view() {
        return view;
    }

    /** Returns administrative access to all data of the started pipeline. */
    public StateAccess state() {
        return administration;
    }

    /** Returns whether the server can trust its data. Thread-safe. */
    public DataState dataState() {
        return parts.repair().state().whileServing(role() != Role.LOOKING);
    }

    /**
     * Returns the results of comparing digests with the leader, or empty unless this server is synchronized.
     *
     * @throws ServerBusyException if the state thread does not respond in time
     */
    public Optional<DigestComparison.Totals> digestTotals() {
        return inspection.callOnStateThread(() -> role() == Role.LOOKING
                ? Optional.empty()
                : Optional.of(stages.apply.digests().comparison().totals()));
    }

    /** Returns whether the server has no ensemble. Thread-safe. */
    public boolean isStandalone() {
        return stages.server.role().isStandalone();
    }

    /** Returns the server's current role, as clients see it. Thread-safe. */
    public Role role() {
        return stages.server.role().now();
    }

    /**
     * Starts the threads and the consensus, then accepts clients.
     *
     * @param addresses the addresses on which to listen for clients
     * @throws io.zookit.spi.transport.TransportException if an address cannot be bound
     */
    public void start(ClientAddresses addresses) {
        stages.log.start();
        stages.snapshots.start();
        timer.start();
        parts.consensus().start(replica, recoveredZxid);
        port.start(addresses, clients.accept);
        stages.tasks.addAndSchedule(this::publishClientAddresses);
    }

    /** See {@link Administration#takeSnapshotToReclaim}. */
    public long takeSnapshotToReclaim() {
        return administration.takeSnapshotToReclaim();
    }

    /** See {@link Administration#rewriteSnapshot}. */
    public long rewriteSnapshot() {
        return administration.rewriteSnapshot();
    }

    /** See {@code MemberQueries.submit}. */
    public CompletableFuture<byte[]> query(long serverId, MemberQuery query) {
        return clients.operators.queries().submit(serverId, query);
    }

    /**
     * Lets operators read the history and purge.
     *
     * @param afterPurge runs each time that an operator's purge has deleted files
     * @return the job that purges
     */
    public MemberJob enableJobs(MemberJob history, Runnable afterPurge) {
        IntConsumer retain = count -> {
            stages.snapshots.purge(count);
            afterPurge.run();
        };
        PurgeJob purge = new PurgeJob(retain, parts.storage(), administration::takeSnapshotToReclaim);
        clients.operators.jobs().register(MemberQuery.Kind.HISTORY, history);
        clients.operators.jobs().register(MemberQuery.Kind.PURGE, purge);
        clients.operators.jobs().register(MemberQuery.Kind.RECLAIM, purge);
        return purge;
    }

    /** Sets the reloader that authorized clients can invoke. */
    public void reloader(ConfigReloader reloader) {
        clients.operators.reloads().reloader(reloader);
    }

    /**
     * Replaces the limits and the grants between two requests, and waits until that is done. See
     * {@link LiveSettings#apply} for the parameters.
     *
     * @throws ServerBusyException if the state thread does not respond in time; nothing is changed
     */
    public void reload(PipelineOptions options, Runnable replaceGrants, long requesterId) {
        AtomicBoolean decided = new AtomicBoolean();
        try {
            inspection.callOnStateThread(() -> {
                if (decided.compareAndSet(false, true)) {
                    clients.live.apply(options, replaceGrants, requesterId);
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

    /**
     * Returns the data limit of another voter that would override the one in the given options.
     *
     * @throws ServerBusyException if the state thread does not respond in time
     */
    public Optional<LowerDataLimit> lowerDataLimit(PipelineOptions options) {
        return inspection.callOnStateThread(
                () -> stages.heap.voters().lowerLimit(options.limits().sizes().heap()));
    }

    private void publishClientAddresses() {
        InetSocketAddress secure = port.secure().orElse(null);
        InetSocketAddress plain = port.bound().equals(secure) ? null : port.bound();
        StatusAttributes.publish(stages.members.attributes(), endpoint(plain), endpoint(secure));
    }

    private static @Nullable Endpoint endpoint(@Nullable InetSocketAddress address) {
        return address == null ? null : new Endpoint(address.getHostString(), address.getPort());
    }

    /** Returns the bound TLS-only client address, if any. Thread-safe. */
    public Optional<InetSocketAddress> secureClientAddress() {
        return port.secure();
    }

    /**
     * Returns the client address with the port that is actually bound. A reconfiguration may change it at runtime.
     * Returns the TLS address if the server accepts only TLS, and an unresolved address before startup. Thread-safe.
     */
    public InetSocketAddress clientAddress() {
        return port.bound();
    }

    private void runCycle() {
        if (closed) {
            return;
        }
        try {
            if (cycle.run()) {
                executor.continueLater();
            }
        } catch (RuntimeException | Error bug) {
            fail("the request pipeline", bug);
        }
    }

    private void fail(String where, Throwable cause) {
        closed = true;
        releaseConsensus();
        stages.log.queue().end();
        parts.fatal().stop(where, cause);
    }

    /**
     * Releases a consensus thread that is waiting for the state thread. Called once the state thread runs no more
     * cycles.
     */
    private void releaseConsensus() {
        if (replica instanceof EnsembleReplicaAdapter ensemble) {
            ensemble.close();
        }
    }

    /** Sends LEAVE to gateways and other relays, so that they move their sessions to other members, and waits briefly until they have left. */
    public void dismissRelays() {
        if (closed
                || stages.server.role().isStandalone()
                || stages.sessions.relays().count() == 0) {
            return;
        }
        CountDownLatch left = new CountDownLatch(1);
        stages.tasks.addAndSchedule(() -> {
            stages.server.role().draining(true);
            stages.sessions.relays().dismissAll(left::countDown);
        });
        try {
            // A relay that is late moves when its connection closes.
            left.await(RelayHeartbeats.LEAVE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Stops the consensus, early in a graceful shutdown. The other members can then elect a leader while
     * this server closes its connections. Idempotent.
     */
    public void leaveEnsemble() {
        parts.consensus().close();
    }

    /** Stops the pipeline. Unacknowledged writes may be lost. The transport must already be closed. Idempotent. */
    @Override
    public void close() {
        closed = true;
        port.close();
        releaseConsensus();
        timer.close();
        administration.close();
        clients.operators.reloads().close();
        clients.operators.commands().close();
        clients.authenticate.close();
        parts.consensus().close();
        stages.log.close();
        if (replica instanceof EnsembleReplicaAdapter ensemble) {
            ensemble.stopBookkeeping();
        }
        stages.snapshots.close();
        clients.operators.jobs().close();
    }
}
