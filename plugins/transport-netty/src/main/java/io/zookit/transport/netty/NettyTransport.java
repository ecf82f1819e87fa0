package io.zookit.transport.netty;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.SingleThreadEventLoop;
import io.zookit.model.Check;
import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.ConnectionHandler;
import io.zookit.spi.transport.Transport;
import io.zookit.spi.transport.TransportException;
import io.zookit.tls.ServerTls;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Netty transport. The event loops are created on first use, so tasks can run before the transport listens. The
 * first event loop also accepts connections.
 */
final class NettyTransport implements Transport {
    private static final Logger LOG = LoggerFactory.getLogger(NettyTransport.class);

    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;

    private final NettySettings settings;
    private final ThreadFactory threads;
    private final Supplier<Encryption> tlsLoader;
    private final HandshakePool outboundHandshakes;
    /** The tasks of {@link #execute}. This queue keeps them in order, whichever thread submits them. */
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

    private volatile @Nullable EventLoops loops;
    // This field and all following ones are written under the lock of this.
    private volatile Map<EventLoop, LoopCycleEnd> cycles = Map.of();
    /** Volatile because metrics read it without the lock. */
    private volatile @Nullable Encryption encryption;

    private volatile @Nullable ListeningPort port;
    private @Nullable ListeningPort securePort;
    private boolean monitorsKeyFiles;
    private boolean closed;

    /**
     * Creates the transport.
     *
     * @param tlsLoader loads the TLS key material on first use
     */
    NettyTransport(
            NettySettings settings, ThreadFactory threads, ThreadFactory tlsThreads, Supplier<Encryption> tlsLoader) {
        this.settings = settings;
        this.threads = threads;
        this.tlsLoader = tlsLoader;
        this.outboundHandshakes = new HandshakePool(HandshakePool.defaultThreads(), tlsThreads, System::nanoTime);
    }

    /** Returns a TLS metric, or NaN if TLS is not initialized. Thread-safe. */
    double tlsMetric(ToDoubleFunction<Encryption> metric) {
        Encryption shared = encryption;
        return shared == null ? Double.NaN : metric.applyAsDouble(shared);
    }

    /** Returns empty if TLS is not initialized. Thread-safe. */
    Optional<ServerTls> tls() {
        return Optional.ofNullable(encryption).map(Encryption::tls);
    }

    /** Returns why no client can connect. Thread-safe. */
    Optional<String> readinessFailure() {
        return port == null && tls().filter(ServerTls::rejectsAllClients).isPresent()
                ? Optional.of(
                        "all clients are rejected, because a certificate revocation list (.crl) is outdated or cannot apply; see the log")
                : Optional.empty();
    }

    @Override
    public synchronized void prepareSecure() {
        if (encryption == null) {
            encryption = tlsLoader.get();
        }
    }

    @Override
    public synchronized InetSocketAddress start(InetSocketAddress address, int backlog, ConnectionHandler handler) {
        Check.state(!closed && port == null, "The transport is already listening");
        ListeningPort opened = open(address, backlog, handler, settings.portUnification() ? encryption : null, true);
        port = opened;
        LOG.info(
                "Listening on {} with {} event loops ({}){}",
                opened.address(),
                settings.threads(),
                openLoops().serverChannelType().getSimpleName(),
                settings.portUnification() ? ", with and without TLS" : "");
        return opened.address();
    }

    @Override
    public synchronized InetSocketAddress startSecure(
            InetSocketAddress address, int backlog, ConnectionHandler handler) {
        Check.state(!closed && securePort == null, "The transport is already listening for TLS");
        prepareSecure();
        ListeningPort opened = open(address, backlog, handler, encryption, false);
        securePort = opened;
        LOG.info("Listening on {} for TLS", opened.address());
        return opened.address();
    }

    private ListeningPort open(
            InetSocketAddress address,
            int backlog,
            ConnectionHandler handler,
            @Nullable Encryption portTls,
            boolean plaintext) {
        EventLoops group = openLoops();
        boolean first = cycles.isEmpty();
        Map<EventLoop, LoopCycleEnd> activeCycles = first ? newCycles(group, handler) : cycles;
        // The first accepted connection may already cause an outbound one.
        cycles = activeCycles;
        try {
            ListeningPort opened = ListeningPort.open(
                    bootstrap(group, backlog, new ConnectionInitializer(activeCycles, settings, portTls, plaintext)),
                    address);
            monitorKeyFiles(group);
            return opened;
        } catch (TransportException failure) {
            if (first) {
                cycles = Map.of();
                activeCycles.values().forEach(LoopCycleEnd::release);
            }
            throw failure;
        }
    }

    private Map<EventLoop, LoopCycleEnd> newCycles(EventLoops group, ConnectionHandler handler) {
        Map<EventLoop, LoopCycleEnd> created = new HashMap<>();
        for (EventLoop loop : group.all()) {
            created.put(
                    loop,
                    new LoopCycleEnd(
                            (SingleThreadEventLoop) loop,
                            handler,
                            new InboundBufferBudget(
                                    settings.partialRequestBytes() / settings.threads(), System::nanoTime)));
        }
        return created;
    }

    private void monitorKeyFiles(EventLoops group) {
        Encryption current = encryption;
        if (current != null && !monitorsKeyFiles) {
            monitorsKeyFiles = true;
            var _ = group.first()
                    .scheduleAtFixedRate(
                            () -> current.checkFiles(settings.certReload(), () -> closeRevoked(current.tls())),
                            ServerTls.REFRESH_MILLIS,
                            ServerTls.REFRESH_MILLIS,
                            TimeUnit.MILLISECONDS);
        }
    }

    private void closeRevoked(ServerTls tls) {
        cycles.values().forEach(cycle -> cycle.execute(() -> cycle.abortIf(peer -> tls.revoked(peer.certificates()))));
    }

    @Override
    public synchronized InetSocketAddress listenAt(InetSocketAddress address) {
        ListeningPort moving = port;
        if (closed || moving == null) {
            throw new IllegalStateException("Cannot change the address of a transport that is not listening");
        }
        InetSocketAddress old = moving.address();
        moving.moveTo(address);
        LOG.info("Listening on {} instead of {}", moving.address(), old);
        return moving.address();
    }

    private ServerBootstrap bootstrap(EventLoops group, int backlog, ConnectionInitializer initializer) {
        ServerBootstrap bootstrap = new ServerBootstrap()
                .group(group.first(), group.group())
                .channel(group.serverChannelType())
                .option(ChannelOption.SO_REUSEADDR, true)
                // Clients of four-letter commands may close their output before they read the response.
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childHandler(initializer);
        // Each option costs a system call per connection. Netty already enables TCP_NODELAY.
        if (settings.tcpKeepAlive()) {
            bootstrap.childOption(ChannelOption.SO_KEEPALIVE, true);
        }
        if (backlog >= 0) {
            bootstrap.option(ChannelOption.SO_BACKLOG, backlog);
        }
        return bootstrap;
    }

    @Override
    public void connect(
            InetSocketAddress address,
            @Nullable SSLEngine tls,
            Function<Connection, ByteReceiver> opened,
            Consumer<Throwable> failed) {
        EventLoops group = loops;
        LoopCycleEnd cycle = group == null ? null : cycles.get(group.first());
        if (group == null || cycle == null) {
            throw new IllegalStateException("Cannot connect through a transport that is not listening");
        }
        var _ = new Bootstrap()
                .group(group.first())
                .channel(group.channelType())
                .disableResolver()
                .option(ChannelOption.AUTO_READ, false)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
                .handler(new OutboundInitializer(cycle, settings, tls, outboundHandshakes, opened, failed))
                .connect(address)
                .addListener(attempt -> {
                    if (!attempt.isSuccess()) {
                        execute(() -> failed.accept(attempt.cause()));
                    }
                });
    }

    @Override
    public void execute(Runnable task) {
        EventLoops group = loops;
        if (group == null) {
            synchronized (this) {
                if (closed) {
                    return;
                }
                group = openLoops();
            }
        }
        try {
            tasks.add(task);
            if (group.first().inEventLoop()) {
                // Netty would run an ordinary task before it reads and writes again, for as long as tasks add further
                // ones.
                var _ = group.first().schedule(this::runOldestTask, 0, TimeUnit.NANOSECONDS);
            } else {
                group.first().execute(this::runOldestTask);
            }
        } catch (RejectedExecutionException ended) {
            tasks.remove(task);
            LOG.debug("Dropped a task: the transport is closed");
        }
    }

    private void runOldestTask() {
        tasks.remove().run();
    }

    private synchronized EventLoops openLoops() {
        EventLoops group = loops;
        if (group == null) {
            group = EventLoops.open(settings, threads);
            loops = group;
            group.first().execute(group::tryChannel);
        }
        return group;
    }

    @Override
    public synchronized void close() {
        EventLoops group = loops;
        if (closed || group == null) {
            closed = true;
            return;
        }
        for (EventLoop loop : group.all()) {
            Check.state(
                    !loop.inEventLoop(), "A transport cannot be closed by its own thread, which would wait for itself");
        }
        closed = true;
        try {
            for (ListeningPort each : new ListeningPort[] {port, securePort}) {
                if (each != null) {
                    each.close(settings.closeTimeoutMillis() + 1000);
                }
            }
            closeConnections();
            group.end(settings.closeTimeoutMillis());
            outboundHandshakes.end(settings.closeTimeoutMillis());
            if (encryption != null) {
                encryption.end(settings.closeTimeoutMillis());
            }
        } catch (InterruptedException interrupted) {
            LOG.warn("Interrupted while closing the transport; unsent responses may be lost");
            Thread.currentThread().interrupt();
        } finally {
            cycles.values().forEach(LoopCycleEnd::release);
            cycles = Map.of();
        }
    }

    private void closeConnections() throws InterruptedException {
        CountDownLatch remainingLoops = new CountDownLatch(cycles.size());
        // No accepted channel is missed, because its registration task reaches the event loop before this task.
        cycles.forEach((loop, cycle) -> loop.execute(() -> cycle.closeAll(remainingLoops::countDown)));
        if (!remainingLoops.await(settings.closeTimeoutMillis() + 1000, TimeUnit.MILLISECONDS)) {
            LOG.warn("Aborting connections that did not close within {} ms", settings.closeTimeoutMillis());
        }
    }
}
