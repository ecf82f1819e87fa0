package io.zookit.pipeline;

import com.lmax.disruptor.ExceptionHandler;
import com.lmax.disruptor.RingBuffer;
import io.zookit.monitoring.FourLetterCommandRunner;
import io.zookit.monitoring.Inspection;
import io.zookit.monitoring.Statistics;
import io.zookit.monitoring.words.ServerFacts.SnapshotAt;
import io.zookit.pipeline.arrival.AcceptStage;
import io.zookit.pipeline.arrival.AuthenticateStage;
import io.zookit.pipeline.arrival.ClientPort;
import io.zookit.pipeline.arrival.RequestRing;
import io.zookit.pipeline.cycle.DutyCycle;
import io.zookit.pipeline.ensemble.MemberAttributes;
import io.zookit.pipeline.ensemble.StatusAttributes;
import io.zookit.pipeline.inspection.Administration;
import io.zookit.pipeline.inspection.PipelineFacts;
import io.zookit.pipeline.limits.SizeLimits;
import io.zookit.pipeline.log.LogEvent;
import io.zookit.pipeline.log.LogQueue;
import io.zookit.pipeline.log.LogWaitStrategy;
import io.zookit.pipeline.log.RecordRing;
import io.zookit.pipeline.reload.LiveSettings;
import io.zookit.pipeline.reload.ReloadRequests;
import io.zookit.pipeline.schedule.CycleTimer;
import io.zookit.pipeline.schedule.RunningTask;
import io.zookit.pipeline.schedule.StateExecutor;
import io.zookit.pipeline.schedule.StateTaskQueue;
import io.zookit.pipeline.schedule.Workers;
import io.zookit.pipeline.setup.ClientAddresses;
import io.zookit.pipeline.setup.ConfigReloader;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.snapshot.Recovery;
import io.zookit.pipeline.snapshot.Snapshots;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.spi.consensus.EnsembleConsensus;
import io.zookit.spi.consensus.EnsembleFacts;
import io.zookit.spi.consensus.Replica;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.spi.metrics.StateAccess;
import io.zookit.tree.ChildListCache;
import io.zookit.tree.TreeOptions;
import io.zookit.wire.Endpoint;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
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
    private final ServerRole role;
    private final StateView view;
    private final Replica replica;
    private final StateExecutor executor;
    private final AcceptStage accept;
    private final AuthenticateStage authenticate;
    private final FourLetterCommandRunner commandRunner;
    private final Snapshots snapshots;
    private final DutyCycle cycle;
    private final LogQueue logQueue;
    private final Workers.RingReader logReader;
    private final CycleTimer timer;
    private final ClientPort clients;
    private final StateTaskQueue tasks;
    private final MemberAttributes attributes;
    private final Inspection inspection;
    private final Statistics statistics;
    private final Administration administration;
    private final ReloadRequests reloads;
    private final LiveSettings live;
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
        Supplier<Recovery.Recovered> recovery = () -> new Recovery(
                        parts.storage(),
                        treeOptions,
                        parts.clock(),
                        parts.progress(),
                        parts.threads().apply("recovery"))
                .recover();
        Recovery.Recovered recovered = recovery.get();
        this.recoveryText = recovered.text();
        this.recoveredZxid = recovered.lastZxid();
        SizeLimits sizes = options.limits().sizes();
        ReplicaState state = new ReplicaState(
                recovered.tree(),
                recovered.sessions(),
                parts.random().nextLong(),
                new ChildListCache(sizes.childLists(), sizes.childListBytes()));
        this.executor = new StateExecutor(this::runCycle, parts.transport());

        RequestRing requests = new RequestRing(options.requestRingSize());
        EnsembleConsensus ensemble = parts.consensus() instanceof EnsembleConsensus member ? member : null;
        int logSlots = Math.max(
                options.logRingSize(), ensemble == null ? 1 : options.ensemble().logSlotsMin());
        LogWaitStrategy logWait = new LogWaitStrategy();
        // There is one producer at a time, but not always the same thread, so a single-producer ring cannot be used.
        RingBuffer<LogEvent> log = RingBuffer.createMultiProducer(LogEvent::new, logSlots, logWait);
        this.tasks = new StateTaskQueue(executor::schedule);
        this.role = new ServerRole(ensemble == null);
        // An ensemble member retains log records for learners, so each record needs its own array.
        RecordRing records = new RecordRing(role.isStandalone() ? RecordRing.BYTES : 0);
        this.logQueue = new LogQueue(log, logWait, records, parts.workers()::pause);

        this.statistics = new Statistics();
        long snapshotZxid = recovered.snapshotZxid();
        statistics.snapshotWritten(
                new SnapshotAt(snapshotZxid, parts.storage().snapshots().completedMillis(snapshotZxid)));
        ServerContext server = new ServerContext(state, role, parts.clock(), statistics);
        StagesBuilder stages =
                new StagesBuilder(parts, options, server, executor, tasks, requests, logQueue, records, recovered);
        this.accept = stages.accept;
        this.authenticate = stages.authenticate;
        this.commandRunner = stages.commandRunner;
        this.snapshots = stages.snapshots;
        this.attributes = stages.attributes;
        this.reloads = stages.reloads;
        this.live = stages.live;
        this.clients = new ClientPort(parts.transport(), parts.workers());
        this.timer = new CycleTimer(parts.clock(), executor::schedule, parts.workers());
        StagesBuilder.Result built = ensemble == null
                ? stages.standalone(timer)
                : stages.ensemble(ensemble, timer, clients, recovery, this::fail);
        this.replica = built.replica();
        this.cycle = built.cycle();
        this.view = built.view();

        PipelineFacts facts = built.facts();
        commandRunner.setFacts(facts);
        Consumer<Consumer<@Nullable EnsembleFacts>> ensembleFacts =
                ensemble == null ? callback -> callback.accept(null) : ensemble::facts;
        this.inspection = new Inspection(
                facts,
                facts.metrics(),
                options.description().machine(),
                stages.traceMask(),
                query -> ensembleFacts.accept(status -> tasks.addAndSchedule(() -> query.accept(status))),
                ensemble == null ? (reset, callback) -> callback.accept(List.of()) : ensemble::observers,
                clients::bound,
                clients::secure);
        this.administration = new Administration(inspection, facts, stages.propose, snapshots);
        this.logReader = parts.workers().read("log", log, stages.log, new StopOnException());
    }

    /** Returns a one-line summary of the recovered state and the recovery time, for the startup log. */
    public String recoveryText() {
        return recoveryText;
    }

    /** Returns the interface through which operators and monitoring systems query the started pipeline. */
    public Inspection inspection() {
        return inspection;
    }

    /** Adds a value to the metric {@code jvm_pause_time_ms}. Only one thread may call this method. */
    public void recordPause(long millis) {
        statistics.pauseMillis().add(millis);
    }

    /** Returns the running tasks of the threads that serve clients, excluding workers. Thread-safe. */
    public List<RunningTask> runningTasks() {
        List<RunningTask> pieces = new ArrayList<>(accept.runningPluginCalls());
        executor.runningTask().ifPresent(pieces::add);
        return pieces;
    }

    /** Returns a view of the server's state, for a simulation that runs the pipeline step by step. */
    public StateView view() {
        return view;
    }

    /** Returns administrative access to all data of the started pipeline. */
    public StateAccess state() {
        return administration;
    }

    /** Returns the server's current role, as clients see it. Thread-safe. */
    public Role role() {
        return role.now();
    }

    /**
     * Starts the threads and the consensus, then accepts clients.
     *
     * @param addresses the addresses on which to listen for clients
     * @throws io.zookit.spi.transport.TransportException if an address cannot be bound
     */
    public void start(ClientAddresses addresses) {
        logReader.start();
        snapshots.start();
        timer.start();
        parts.consensus().start(replica, recoveredZxid);
        clients.start(addresses, accept);
        tasks.addAndSchedule(this::publishClientAddresses);
    }

    /** See {@link Administration#takeSnapshotToReclaim}. */
    public long takeSnapshotToReclaim() {
        return administration.takeSnapshotToReclaim();
    }

    /** Sets the reloader that authorized clients can invoke. */
    public void reloader(ConfigReloader reloader) {
        reloads.reloader(reloader);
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
                    live.apply(options, replaceGrants, requesterId);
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

    private void publishClientAddresses() {
        InetSocketAddress secure = clients.secure().orElse(null);
        InetSocketAddress plain = clients.bound().equals(secure) ? null : clients.bound();
        StatusAttributes.publish(attributes, endpoint(plain), endpoint(secure));
    }

    private static @Nullable Endpoint endpoint(@Nullable InetSocketAddress address) {
        return address == null ? null : new Endpoint(address.getHostString(), address.getPort());
    }

    /** Returns the bound TLS-only client address, if any. Thread-safe. */
    public Optional<InetSocketAddress> secureClientAddress() {
        return clients.secure();
    }

    /**
     * Returns the client address with the port that is actually bound. A reconfiguration may change it at runtime.
     * Returns the TLS address if the server accepts only TLS, and an unresolved address before startup. Thread-safe.
     */
    public InetSocketAddress clientAddress() {
        return clients.bound();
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
        logQueue.end();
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

    /**
     * Stops the consensus, as the first step of a graceful shutdown. The other members can then elect a leader while
     * this server closes its connections. Idempotent.
     */
    public void leaveEnsemble() {
        parts.consensus().close();
    }

    /** Stops the pipeline. Unacknowledged writes may be lost. The transport must already be closed. Idempotent. */
    @Override
    public void close() {
        closed = true;
        clients.close();
        releaseConsensus();
        timer.close();
        administration.close();
        reloads.close();
        commandRunner.close();
        authenticate.close();
        parts.consensus().close();
        logReader.close();
        if (replica instanceof EnsembleReplicaAdapter ensemble) {
            ensemble.stopBookkeeping();
        }
        snapshots.close();
    }

    /** Stops the server after a disk error or a bug on the log thread, so that nothing later is acknowledged. */
    private final class StopOnException implements ExceptionHandler<LogEvent> {
        @Override
        public void handleEventException(Throwable cause, long sequence, LogEvent event) {
            logReader.halt();
            fail("the transaction log", cause);
        }

        @Override
        public void handleOnStartException(Throwable cause) {
            fail("the log thread", cause);
        }

        @Override
        public void handleOnShutdownException(Throwable cause) {
            fail("the log thread", cause);
        }
    }
}
