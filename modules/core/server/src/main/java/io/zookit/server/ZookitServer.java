package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.config.keys.MonitoringKey;
import io.zookit.kernel.NamedThreads;
import io.zookit.kernel.PluginSource;
import io.zookit.kernel.StartException;
import io.zookit.monitoring.audit.AuditLog;
import io.zookit.pipeline.operator.ConfigReloader;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.Directories;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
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

    private static final long ROLE_POLL_MILLIS = 10;
    private static final long FULL_VOLUME_BYTES = 1 << 20;

    private volatile RunningServer running;
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();

    private final String name;
    private final AuditLog audit;
    private final List<Path> directories;

    /** The failure that stopped the server, or null if there was none. */
    private volatile @Nullable Throwable fatalFailure;

    /** Guarded by {@link #stopped}, like the next field. */
    private boolean closing;

    private @Nullable Thread restarter;

    private ZookitServer(Config config, boolean isProcess) {
        this.name = threadName(config);
        this.audit = audit(config);
        this.directories = Directories.of(config);
        this.running = new RunningServer(name, isProcess, audit, this::fail, this::restart);
    }

    /**
     * Starts a server and waits until it listens for clients. An ensemble member serves them only once it has a leader; see {@link #awaitServing}.
     *
     * @param config the configuration, from {@link Config#read} or {@link Config#builder}; a standalone server without a
     *     client port uses a free one, which is on the loopback address unless {@code clientPortAddress} names another
     * @param plugins the source of the plugins
     * @throws StartException if the configuration or the plugins are invalid; the exception lists all errors
     * @throws io.zookit.spi.SettingException if a file that a setting names is unusable, such as a key store
     * @throws DataDirectoryException if a data directory cannot be used
     * @throws io.zookit.spi.storage.StorageException if the stored data cannot be opened or read
     * @throws io.zookit.spi.transport.TransportException if the client address cannot be bound
     * @throws ServerFailedException if the server had a fatal failure before it accepted clients
     */
    public static ZookitServer start(Config config, PluginSource plugins) {
        return start(config, plugins, false);
    }

    /** @param isProcess whether the server is a process of its own, which an operator reloads and may purge with a scheduled job */
    static ZookitServer start(Config config, PluginSource plugins, boolean isProcess) {
        Config identified = config.withServerId();
        ZookitServer server = new ZookitServer(identified, isProcess);
        try {
            server.running.start(identified, plugins);
            return server;
        } catch (RuntimeException | Error failure) {
            // Read this before closing anything, because closing may cause further failures.
            Throwable fatalFailure = server.fatalFailure;
            if (fatalFailure == null) {
                server.logStartupFailure(failure);
            }
            server.audit.serverFailedToStart();
            server.closeAfter(failure);
            if (fatalFailure == null) {
                throw failure;
            }
            // Startup failed only because an earlier failure was already shutting the server down.
            throw new ServerFailedException(fatalFailure);
        }
    }

    private static AuditLog audit(Config config) {
        return MonitoringKey.AUDIT_ENABLE.flag(config)
                ? AuditLog.to(
                        MonitoringKey.AUDIT_IMPL_CLASS.text(config).orElse(AuditLog.LOGGER),
                        Config.processProperties().getOrDefault("user.name", ServerRuntimeInfo.UNKNOWN_VALUE))
                : AuditLog.off();
    }

    private static String threadName(Config config) {
        int port = config.clientPort().orElse(0);
        return port == 0 ? "server" : Integer.toString(port);
    }

    /** Replaces all components on a new thread. A member that waits for its repair has built them on an empty storage. */
    private void restart(Supplier<Config> config, PluginSource source) {
        LOG.warn("The files that were corrupt are intact again. Restarting the server with them");
        Runnable restart = () -> {
            try {
                RunningServer old = running;
                old.ends("the server restarts", true);
                old.close();
                running = old.successor();
                running.start(config.get(), source);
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

    /** Returns the reloader of the configuration file. */
    ConfigReloader reloader() {
        return (dryRun, sessionId) -> running.reload(dryRun, sessionId);
    }

    /**
     * Returns the client address, with the port actually bound. Reconfiguring an ensemble may change it. If only a TLS
     * port is configured, this is the TLS address. It is unresolved if a member has no client port.
     */
    public InetSocketAddress clientAddress() {
        return running.clientAddress();
    }

    /** Returns the address of the TLS-only client port, or empty if {@code secureClientPort} is not set. */
    public Optional<InetSocketAddress> secureClientAddress() {
        return running.secureClientAddress();
    }

    /**
     * Returns a connect string for clients on this machine, such as {@code 127.0.0.1:2181}.
     *
     * @throws IllegalStateException if this member has no client port
     */
    public String connectString() {
        InetSocketAddress clients = clientAddress();
        if (clients.isUnresolved()) {
            throw new IllegalStateException("This member has no client port. Set clientPort, to 0 for any free port");
        }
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
        return stopped.isDone() ? Role.LOOKING : running.role();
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
            describeCause(failure).ifPresent(plugin -> LOG.error("Startup failed{}: {}", plugin, failure.toString()));
        }
    }

    /**
     * Returns a phrase that names the cause of a failure if it is a plugin or a lack of memory. In a log
     * message, the phrase follows the word "failed".
     */
    private Optional<String> describeCause(Throwable failure) {
        if (failure instanceof OutOfMemoryError || failure.getCause() instanceof OutOfMemoryError) {
            // The allocation that fails is rarely the one that has used up the memory.
            return Optional.of(" because the JVM is out of memory");
        }
        // A storage reports conditions such as a full disk in this way.
        String phrase = failure instanceof StorageException ? " in the plugin " : " because of a fault in the plugin ";
        return running.blamedFor(failure).map(phrase::concat);
    }

    /** Handles a fatal failure. The server acknowledges nothing further, and a new thread closes all components. */
    private void fail(String where, Throwable cause) {
        fatalFailure = cause;
        synchronized (stopped) {
            closing = true;
        }
        LOG.error(
                "{} failed{}; stopping the server to avoid acknowledging writes that could be lost",
                where,
                describeCause(cause).orElse(""),
                cause);
        try {
            new NamedThreads(name, "stop").newThread(() -> stopAfter(cause)).start();
        } catch (OutOfMemoryError noThread) {
            // No thread can be created, so report the failure without closing the components. The process then exits,
            // which releases the resources.
            cause.addSuppressed(noThread);
            stopped.completeExceptionally(cause);
        }
    }

    /** Runs on its own thread, because a stalled volume blocks the query for its free space. */
    private void stopAfter(Throwable cause) {
        for (Path directory : directories) {
            if (directory.toFile().getTotalSpace() > 0 && directory.toFile().getUsableSpace() < FULL_VOLUME_BYTES) {
                LOG.error("The volume of {} is full. Free space there, then restart the server", directory);
            }
        }
        closeAfter(cause);
    }

    private void closeAfter(Throwable cause) {
        running.ends("the server stopped because of a failure", false);
        try {
            running.close();
        } catch (RuntimeException | Error closeFailure) {
            // A storage may rethrow its first failure, and an exception cannot be added to itself as a suppressed
            // exception.
            if (closeFailure != cause) {
                cause.addSuppressed(closeFailure);
            }
        } finally {
            stopped.completeExceptionally(cause);
        }
    }

    /**
     * Stops the server. It leaves the ensemble, disconnects its clients, and then closes the pipeline and the storage.
     * Sessions remain valid until their timeout. Idempotent.
     */
    @Override
    public void close() {
        endRestarts();
        running.ends("the server stops", true);
        try {
            running.close();
        } finally {
            if (stopped.complete(null)) {
                LOG.info("stopped");
            }
        }
    }
}
