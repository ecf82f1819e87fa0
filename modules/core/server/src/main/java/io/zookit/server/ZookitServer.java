package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.integrity.DataRepair;
import io.zookit.kernel.ClosingStack;
import io.zookit.kernel.NamedThreads;
import io.zookit.kernel.PluginSource;
import io.zookit.kernel.Plugins;
import io.zookit.kernel.ServerMemory;
import io.zookit.kernel.StartException;
import io.zookit.kernel.Surroundings;
import io.zookit.model.ReloadReport;
import io.zookit.monitoring.audit.AuditLog;
import io.zookit.node.Additions;
import io.zookit.node.Node;
import io.zookit.operator.ConfigReloader;
import io.zookit.operator.HistoryJobs;
import io.zookit.operator.OperatorParts;
import io.zookit.pipeline.setup.ClientAddresses;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.thread.RunningTask;
import io.zookit.pipeline.thread.ThreadWorkers;
import io.zookit.server.repair.DirectorySite;
import io.zookit.server.repair.IntegritySettings;
import io.zookit.server.repair.UnencodedData;
import io.zookit.session.SessionIds;
import io.zookit.spi.ServerClock;
import io.zookit.spi.consensus.EnsembleConsensus;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.transport.Transport;
import io.zookit.spi.transport.TransportException;
import io.zookit.storage.SnapshotRequestFile;
import io.zookit.storage.StorageAdapters;
import io.zookit.storage.StorageComparison;
import io.zookit.storage.guard.GuardedStorage;
import io.zookit.wire.ProductVersion;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running server. Several servers can run in one process, and share no state.
 *
 * <pre>{@code
 * Config config = Config.builder().dataDir(directory).build();
 * try (ZookitServer server = ZookitServer.start(config, PluginSource.services(getClass().getClassLoader()))) {
 *     connectTo(server.clientAddress());
 * }
 * }</pre>
 *
 * <p>Thread-safe.
 */
public final class ZookitServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ZookitServer.class);
    /** The duration of recovery after which the server starts responding to liveness probes on the client port. */
    private static final long RECOVERY_PORT_MILLIS = 1_000;

    private static final long ROLE_POLL_MILLIS = 10;

    /** What outlives a {@link #restart}. */
    private final ClosingStack attachments = new ClosingStack();

    private volatile ClosingStack running = new ClosingStack();
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private volatile ServerWatch watched = new ServerWatch();
    private volatile StallMonitor stalls = new StallMonitor(LOG::warn);
    private final String name;
    private final AuditLog audit;
    private volatile Supplier<InetSocketAddress> clientAddress = () -> InetSocketAddress.createUnresolved("none", 0);

    private volatile Supplier<Optional<InetSocketAddress>> secureClientAddress = Optional::empty;

    private volatile Supplier<Role> role = () -> Role.LOOKING;
    private volatile ConfigReloader reloader = (dryRun, sessionId) -> ReloadReport.failed("The server is starting.");
    /** Null until the plugins are created. */
    private volatile @Nullable Plugins plugins;
    /** The failure that stopped the server, or null if there was none. */
    private volatile @Nullable Throwable reason;

    /** Guarded by {@link #stopped}, like the next field. */
    private boolean closing;

    private @Nullable Thread restarter;

    private ZookitServer(String name, AuditLog audit) {
        this.name = name;
        this.audit = audit;
    }

    /**
     * Starts a server and waits until it listens for clients. An ensemble member serves them only once it has a leader; see {@link #awaitServing}.
     *
     * @param config the configuration, from {@link Config#read} or {@link Config#builder}; if it has no client port, a
     *     free port is used
     * @param plugins the source of the plugins
     * @throws StartException if the configuration or the plugins are invalid; the exception lists all errors
     * @throws DataDirectoryException if a data directory cannot be used
     * @throws io.zookit.spi.storage.StorageException if the stored data cannot be opened or read
     * @throws io.zookit.spi.transport.TransportException if the client address cannot be bound
     * @throws ServerFailedException if the server had a fatal failure before it accepted clients
     */
    public static ZookitServer start(Config config, PluginSource plugins) {
        Config identified = config.withServerId();
        ZookitServer server = new ZookitServer(threadName(identified), audit(config));
        try {
            server.run(identified, plugins);
            return server;
        } catch (RuntimeException | Error failure) {
            // Read this before closing anything, because closing may cause further failures.
            Throwable reason = server.reason;
            if (reason == null) {
                server.logStartupFailure(failure);
            }
            server.audit.serverFailedToStart();
            server.closeAfter(failure);
            if (reason == null) {
                throw failure;
            }
            // Startup failed only because an earlier failure was already shutting the server down.
            throw new ServerFailedException(reason);
        }
    }

    private static AuditLog audit(Config config) {
        return config.flag("audit.enable")
                ? AuditLog.to(
                        config.text("audit.impl.class").orElse(AuditLog.LOGGER),
                        Config.processProperties().getOrDefault("user.name", ServerMachine.UNKNOWN_VALUE))
                : AuditLog.off();
    }

    private static String threadName(Config config) {
        int port = config.clientPort().orElse(0);
        return port == 0 ? "server" : Integer.toString(port);
    }

    private void run(Config config, PluginSource source) {
        LOG.info(
                "Zookit {} (ZooKeeper protocol {}) on Java {}. {}",
                ProductVersion.get(),
                ServerVersion.PROTOCOL,
                Runtime.version(),
                ServerVersion.revision());
        Surroundings surroundings = Surroundings.ofMachine(name);
        Plugins made = Plugins.load(config, source, surroundings);
        plugins = made;
        made.watch("start", () -> run(config, source, surroundings, made));
    }

    private void run(Config config, PluginSource source, Surroundings surroundings, Plugins plugins) {
        Additions additions = Additions.find();
        if (!additions.omitted().isEmpty()) {
            LOG.info(
                    "Running without the optional modules {}, which are not on the module path or class path",
                    additions.omitted());
        }
        TrustedGateways.check(config, plugins.authSchemes(), additions);
        RequiredSchemes.check(config, plugins.authSchemes());
        if (config.secureClientPort().isPresent()) {
            plugins.transport().prepareSecure();
        }
        Transport sockets = plugins.transport();
        running.push(sockets::close);
        BackgroundTask.run(new NamedThreads(name, "sockets"), () -> open(sockets));
        watched.shows(stalls.track(plugins.pages()));
        plugins.startMetrics(watched, running);
        plugins.startAuthentication(running);

        DataDirectories.prepare(config);
        if (config.flag("shadow.enabled")) {
            ShadowSpaceGuard space = new ShadowSpaceGuard(config, full -> fail("The shadow", full));
            running.push(space::stop);
            space.start(new ThreadWorkers(role -> new NamedThreads(name, role)));
        }
        DirectorySite site = new DirectorySite(
                config, surroundings.clock(), () -> GuardedStorage.of(plugins.newStorage(config, surroundings)));
        DataRepair repair = openData(config, site, source, surroundings, plugins);
        Storage storage = repair.storage();
        LOG.info("Using the data in {}", storage.location());
        LocalToolJobs tools = new LocalToolJobs();
        tools.listen(config, new NamedThreads(name, "tools"), running);
        DataDirectories.outdatedApacheData(config).forEach(warning -> LOG.warn("{}", warning));
        UnencodedData.warnings(config).forEach(warning -> LOG.warn("{}", warning));

        ServerIdentity identity = ServerIdentity.of(config);
        InProcessTransport transport = new InProcessTransport(sockets);
        ThreadWorkers workers = new ThreadWorkers(role -> new NamedThreads(name, role));
        AtomicReference<Config> inEffect = new AtomicReference<>(config);
        HistoryJobs history = additions
                .history()
                .map(provider -> provider.create(
                        watched,
                        () -> StorageAdapters.archive(storage),
                        config.dataDir(),
                        ServerMemory.budget(config).historyQueryBytes(),
                        surroundings.clock()))
                .orElse(HistoryJobs.OMITTED);
        Node node = recovered(
                config,
                identity,
                () -> node(inEffect, identity, plugins, repair, transport, surroundings, workers, additions, history));
        if (!repair.state().awaitsRepair()) {
            DataDirectories.claim(config, storage);
            site.deleteJournal();
        }
        site.watchDirectories();
        role = node::role;
        clientAddress = node::clientAddress;
        secureClientAddress = node::secureClientAddress;
        LOG.info("recovered {}", node.recoveryText());
        running.push(stalls::stop);
        SnapshotRequestWatcher snapshotRequests = new SnapshotRequestWatcher(
                new SnapshotRequestFile(config.dataDir()), node.operators().administration::takeSnapshotToReclaim);
        running.push(snapshotRequests::stop);
        IntegrityJob integrity = new IntegrityJob(
                config,
                repair,
                site,
                node,
                surroundings.clock(),
                replaced -> fail("The check of the data directories", replaced),
                () -> restart(inEffect::get, plugins.loaded()));
        running.push(integrity::stop);
        running.push(node::close);
        running.push(transport::close);
        running.push(node::leaveEnsemble);
        running.push(node::dismissRelays);
        running.push(storage::closesSoon);
        node.start(new ClientAddresses(identity.clients(), identity.secureClients(), config.clientPortListenBacklog()));
        stalls.start(
                () -> {
                    List<RunningTask> tasks = new ArrayList<>(node.runningTasks());
                    tasks.addAll(workers.runningTasks());
                    return tasks;
                },
                plugins::holding,
                plugins::progress,
                new NamedThreads(name, "standstill-watch"));
        snapshotRequests.start(workers);
        if (config.flag("shadow.enabled")) {
            ShadowRecorder recorder = new ShadowRecorder(config.dataDir(), node, surroundings.clock());
            running.push(recorder::stop);
            recorder.start(workers);
        }
        // The check pauses inside the storage plugin, which the stall monitor must not report.
        integrity.start(new ThreadWorkers(role -> new NamedThreads(name, role)));
        watched.setDataState(node::dataState);

        watched.setHistory(history);
        watched.serves(node, transport, new NamedThreads(name, "status"));
        tools.enable(history, node.operators().purge, storage);
        if (config.flag("jvm.pause.monitor")) {
            JvmPauseMonitor pauses = new JvmPauseMonitor(config, ServerClock.system(), node::recordPause);
            running.push(pauses.start(new NamedThreads(name, "pause-monitor"))::stop);
        }
        audit.serverStarted();
        running.push(audit::serverStops);
        LOG.info(ExposureSummary.text(config, clientAddress()));
        Stream.concat(Stream.of(clientAddress()), secureClientAddress().stream())
                .distinct()
                .forEach(ZookitServer::logBinding);
        LOG.info("ready: {}, clients {}", plugins.consensus().mode(), addressesText());
    }

    /** Opens the storage. If the data of an ensemble member is damaged, an empty storage takes its place. */
    private DataRepair openData(
            Config config, DirectorySite site, PluginSource source, Surroundings surroundings, Plugins plugins) {
        boolean repairable = plugins.consensus() instanceof EnsembleConsensus ensemble && ensemble.supportsRepair();
        DataRepair repair =
                new DataRepair(GuardedStorage.of(plugins.storage()), site, IntegritySettings.of(config, repairable));
        running.push(repair::close);
        repair.open();
        return repair.read(() -> {
            // A member that awaits the leader's data cannot serve older data.
            if (repair.state().isTrusted()) {
                DataDirectories.refuseForeignData(
                        config,
                        repair.storage(),
                        new StorageComparison(config, other -> Plugins.loadStorage(other, source, surroundings)));
            }
            return repair;
        });
    }

    /** Replaces all components on a new thread. A member that waits for its repair has built them on an empty storage. */
    private void restart(Supplier<Config> config, PluginSource source) {
        LOG.warn("The files that were damaged are intact again. Restarting the server with them");
        Runnable restart = () -> {
            try {
                watched.ends("the server restarts", true);
                closeComponents();
                running = new ClosingStack();
                watched = new ServerWatch();
                stalls = new StallMonitor(LOG::warn);
                run(config.get(), source);
            } catch (RuntimeException | Error failure) {
                fail("The restart", failure);
            }
        };
        synchronized (stopped) {
            if (!closing) {
                restarter = new NamedThreads(name, "restart").newThread(restart);
                restarter.start();
            }
        }
    }

    /** Prevents a restart, and waits for one that has begun. */
    private void endRestarts() {
        Thread thread;
        synchronized (stopped) {
            closing = true;
            thread = restarter;
        }
        try {
            if (thread != null) {
                thread.join();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Submits an empty task so that the transport creates its threads early. Creating those threads takes as long as
     * recovering a small tree.
     */
    private static void open(Transport transport) {
        try {
            transport.execute(() -> {});
        } catch (TransportException refused) {
            LOG.debug("Cannot initialize the transport; the error is reported when the transport starts", refused);
        }
    }

    /** Logs the message of Apache ZooKeeper that container tests wait for. */
    private static void logBinding(InetSocketAddress address) {
        boolean wildcard = !address.isUnresolved() && address.getAddress().isAnyLocalAddress();
        LOG.info("binding to port {}", wildcard ? "0.0.0.0/0.0.0.0:" + address.getPort() : address);
    }

    private String addressesText() {
        String secure =
                secureClientAddress().map(address -> "over TLS on " + address).orElse("");
        boolean secureAlone =
                secureClientAddress().filter(clientAddress()::equals).isPresent();
        return secureAlone ? secure : "on " + clientAddress() + (secure.isEmpty() ? "" : ", " + secure);
    }

    /** Recovers the stored state and builds the pipeline, responding to liveness probes in the meantime. */
    private Node recovered(Config config, ServerIdentity identity, Supplier<Node> node) {
        Optional<RecoveryPort> port = identity.clients()
                .filter(address -> address.getPort() != 0)
                .map(address -> new RecoveryPort(
                        RECOVERY_PORT_MILLIS,
                        address,
                        PipelineSettings.words(config),
                        watched.recovery()::text,
                        new NamedThreads(name, "recovery-port")));
        port.ifPresent(RecoveryPort::start);
        try {
            return node.get();
        } finally {
            port.ifPresent(RecoveryPort::close);
        }
    }

    private Node node(
            AtomicReference<Config> inEffect,
            ServerIdentity identity,
            Plugins plugins,
            DataRepair repair,
            InProcessTransport transport,
            Surroundings surroundings,
            ThreadWorkers workers,
            Additions additions,
            HistoryJobs history) {
        Config config = Objects.requireNonNull(inEffect.get());
        SessionSecret secret = new SessionSecret(config, repair.storage().values());
        Function<String, ThreadFactory> threads = role -> new NamedThreads(name, role);
        PipelineParts parts = new PipelineParts(
                transport,
                plugins.consensus(),
                repair.storage(),
                repair,
                plugins.sessionExpiry(),
                // A shadow listens on loopback, where an address proves nothing.
                plugins.authSchemes().stream()
                        .filter(scheme -> !(config.flag("shadow.enabled")
                                && scheme.scheme().equals("ip")))
                        .toList(),
                plugins.grants(),
                plugins.authorizers(),
                plugins.protocolExtensions(),
                surroundings.clock(),
                new SplittableRandom(surroundings.randomSeed()),
                threads,
                workers,
                new SessionIds(identity.serverId(), surroundings.clock().wallMillis()),
                secret.passwords(),
                watched.recovery(),
                this::fail,
                audit);
        ServerMachine machine = machine(inEffect::get, identity, plugins);
        OperatorParts operators =
                new OperatorParts(ServerVersion.text(), PipelineSettings.words(config), reloader(), history);
        Node node = new Node(
                parts,
                operators,
                additions,
                PipelineSettings.ofNode(
                        config, machine, plugins.consensus(), SharedKeys.of(config, plugins, secret.passwords())));
        try {
            secret.save(repair.storage().values());
        } catch (RuntimeException failure) {
            node.close();
            throw failure;
        }
        reloader = new ServerReloader(inEffect, plugins, node, machine);

        return node;
    }

    private ServerMachine machine(Supplier<Config> config, ServerIdentity identity, Plugins plugins) {
        HostName host = HostName.ofMachine(new NamedThreads(name, "host-name"));
        return new ServerMachine(
                config,
                identity,
                host,
                Config.processProperties(),
                this::clientAddress,
                this::secureClientAddress,
                stalls.track(plugins::numbers),
                stalls.track(plugins::publishedMetrics),
                stalls.track(plugins::readinessFailures));
    }

    /** Adds an action that runs at the start of the shutdown, while the data directory is still locked. */
    void closeFirst(Runnable action) {
        try {
            attachments.push(action::run);
        } catch (IllegalStateException alreadyStopped) {
            action.run();
        }
    }

    /** Returns the reloader of the configuration file. */
    ConfigReloader reloader() {
        return (dryRun, sessionId) -> reloader.reload(dryRun, sessionId);
    }

    /**
     * Returns the client address, with the port actually bound. Reconfiguring an ensemble may change it. If only a TLS
     * port is configured, this is the TLS address.
     */
    public InetSocketAddress clientAddress() {
        return clientAddress.get();
    }

    /** Returns the address of the TLS-only client port, or empty if {@code secureClientPort} is not set. */
    public Optional<InetSocketAddress> secureClientAddress() {
        return secureClientAddress.get();
    }

    /** Returns a connect string for clients on this machine, such as {@code 127.0.0.1:2181}. */
    public String connectString() {
        InetSocketAddress clients = clientAddress();
        String host = clients.getAddress().isAnyLocalAddress()
                ? "127.0.0.1"
                : clients.getAddress().getHostAddress();
        return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + clients.getPort();
    }

    /**
     * Returns the server's current role. A standalone server is LEADING. A server that is LOOKING for a leader serves
     * either no clients or only read-only ones. A stopped server also returns LOOKING.
     */
    public Role role() {
        return stopped.isDone() ? Role.LOOKING : role.get();
    }

    /**
     * Returns whether the server has stopped, on request or after a failure. {@link #awaitStop} distinguishes the two.
     */
    public boolean isStopped() {
        return stopped.isDone();
    }

    /**
     * Waits until the server serves clients that may write. An ensemble member needs a running majority for that.
     *
     * @return false if the timeout has elapsed, or the server has been closed
     * @throws ServerFailedException if it stopped because of a failure
     */
    public boolean awaitServing(Duration timeout) throws InterruptedException {
        long begin = System.nanoTime();
        while (role() == Role.LOOKING) {
            if (isStopped()) {
                awaitStop();
                return false;
            }
            if (timeout.compareTo(Duration.ofNanos(System.nanoTime() - begin)) <= 0) {
                return false;
            }
            TimeUnit.MILLISECONDS.sleep(ROLE_POLL_MILLIS);
        }
        return true;
    }

    /**
     * Waits until the server has stopped.
     *
     * @throws ServerFailedException if it stopped because of a failure
     */
    public void awaitStop() {
        try {
            stopped.join();
        } catch (CompletionException failure) {
            throw new ServerFailedException(failure.getCause());
        }
    }

    /**
     * Logs the plugin that caused a startup failure. Configuration errors are not logged here, because their message
     * already names the cause and the caller receives that message.
     */
    private void logStartupFailure(Throwable failure) {
        if (!(failure instanceof StartException)) {
            blamed(failure).ifPresent(plugin -> LOG.error("Startup failed{}: {}", plugin, failure.toString()));
        }
    }

    /**
     * Returns a phrase that names the cause of a failure if it is a plugin or a lack of memory. In a log
     * message, the phrase follows the word "failed".
     */
    private Optional<String> blamed(Throwable failure) {
        if (failure instanceof OutOfMemoryError || failure.getCause() instanceof OutOfMemoryError) {
            // The allocation that fails is rarely the one that has used up the memory.
            return Optional.of(" because the JVM is out of memory");
        }
        Plugins made = plugins;
        return made == null
                ? Optional.empty()
                : made.blamedFor(failure).map(" because of a fault in the plugin "::concat);
    }

    /** Handles a fatal failure. The server acknowledges nothing further, and a new thread closes all components. */
    private void fail(String where, Throwable cause) {
        reason = cause;
        synchronized (stopped) {
            closing = true;
        }
        LOG.error(
                "{} failed{}; stopping the server to avoid acknowledging writes that could be lost",
                where,
                blamed(cause).orElse(""),
                cause);
        try {
            new NamedThreads(name, "stop").newThread(() -> closeAfter(cause)).start();
        } catch (OutOfMemoryError noThread) {
            // No thread can be created, so report the failure without closing the components. The process then exits,
            // which releases the resources.
            cause.addSuppressed(noThread);
            stopped.completeExceptionally(cause);
        }
    }

    private void closeAfter(Throwable cause) {
        watched.ends("the server stopped because of a failure", false);
        try {
            closeRunning();
        } catch (RuntimeException | Error further) {
            // A storage may rethrow its first failure, and an exception cannot be added to itself as a suppressed
            // exception.
            if (further != cause) {
                cause.addSuppressed(further);
            }
        } finally {
            stopped.completeExceptionally(cause);
        }
    }

    private void closeRunning() {
        try {
            attachments.close();
        } finally {
            closeComponents();
        }
    }

    private void closeComponents() {
        Plugins made = plugins;
        if (made == null) {
            running.close();
            return;
        }
        made.watch("stop", running::close);
    }

    /**
     * Stops the server. It leaves the ensemble, disconnects its clients, and then closes the pipeline and the storage.
     * Sessions remain valid until their timeout. Idempotent.
     */
    @Override
    public void close() {
        endRestarts();
        watched.ends("the server stops", true);
        try {
            closeRunning();
        } finally {
            if (stopped.complete(null)) {
                LOG.info("stopped");
            }
        }
    }
}
