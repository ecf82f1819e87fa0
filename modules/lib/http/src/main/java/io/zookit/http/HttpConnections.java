package io.zookit.http;

import com.sun.management.UnixOperatingSystemMXBean;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.util.concurrent.Future;
import java.lang.management.ManagementFactory;
import java.nio.channels.SocketChannel;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs the connections of one port on one Netty event loop, and enforces the connection limit and the timeouts.
 *
 * <p>At the limit, new clients wait in the listen backlog while the oldest idle connection is evicted. Running and
 * queued requests never fill {@link #CONNECTIONS_MAX} slots (see {@link HandlerPools}), so health probes can connect
 * even when other clients are idle or slow. A process with few file descriptors has fewer slots.
 */
final class HttpConnections {
    static final int CONNECTIONS_MAX = 512;

    /**
     * A port uses at most the process's file descriptor limit divided by this number. The server keeps about a quarter
     * of the descriptors from its clients, and its files and quorum links need those that two ports leave.
     */
    private static final int DESCRIPTORS_DIVISOR = 16;

    private static final long SWEEP_MILLIS = 250;
    private static final long EVICTION_RETRY_MILLIS = 50;

    private final HttpPort.Options options;
    private final EventLoop loop;
    private final HandlerPools pools;
    private final Semaphore slots = new Semaphore(connectionsMax(descriptorsMax()));
    /** Heap buffers need no pool, and leave no native memory behind in a process that embeds the server. */
    private final ByteBufAllocator allocator = new UnpooledByteBufAllocator(false);

    // Confined to the event loop.
    private final Set<HttpExchange> oldestFirst = new LinkedHashSet<>();
    private @Nullable Future<?> nextSweep;

    HttpConnections(HttpPort.Options options) {
        this.options = options;
        this.loop = new SingleThreadIoEventLoop(null, options.threads(), NioIoHandler.newFactory());
        this.pools = new HandlerPools(options.isBulk(), options.threads());
    }

    /** Returns the connection limit of a port. The descriptor limit is 0 or less if it is unknown. */
    static int connectionsMax(long descriptorsMax) {
        return descriptorsMax <= 0
                ? CONNECTIONS_MAX
                : Math.clamp(descriptorsMax / DESCRIPTORS_DIVISOR, 1, CONNECTIONS_MAX);
    }

    static long descriptorsMax() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount()
                : 0;
    }

    /** Takes ownership of an accepted socket. Blocks while the port is at its connection limit. */
    void add(SocketChannel socket) throws InterruptedException {
        boolean acquired = slots.tryAcquire();
        while (!acquired) {
            loop.execute(this::evictOne);
            acquired = slots.tryAcquire(EVICTION_RETRY_MILLIS, TimeUnit.MILLISECONDS);
        }
        try {
            NioSocketChannel channel = new NioSocketChannel(socket);
            channel.config().setAllocator(allocator).setAllowHalfClosure(true);
            loop.execute(() -> register(channel));
        } catch (RuntimeException | OutOfMemoryError failure) {
            slots.release();
            throw failure;
        }
    }

    private void register(NioSocketChannel channel) {
        HttpExchange exchange = new HttpExchange(channel, options, pools);
        if (options.tls().allowsTls()) {
            channel.pipeline().addLast(new TlsDetector(options.tls(), pools::runHandshakeTask));
        }
        channel.pipeline()
                .addLast(new HttpResponseEncoder(), new HttpRequestDecoder(RequestValidator.decoderConfig()), exchange);
        oldestFirst.add(exchange);
        ChannelFuture unusedClose = channel.closeFuture().addListener(closed -> {
            oldestFirst.remove(exchange);
            slots.release();
        });
        // A failed registration closes the channel.
        ChannelFuture unusedRegistration = loop.register(channel);
        scheduleSweep();
    }

    private void evictOne() {
        if (slots.availablePermits() == 0) {
            oldestFirst.stream().filter(HttpExchange::isIdle).findFirst().ifPresent(HttpExchange::evict);
        }
    }

    /**
     * Schedules the next check of the connection deadlines. Nothing is scheduled while there are no connections, so an
     * idle port does not wake the event loop.
     */
    private void scheduleSweep() {
        if (nextSweep == null && !oldestFirst.isEmpty() && !loop.isShuttingDown()) {
            nextSweep = loop.schedule(this::sweep, SWEEP_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void sweep() {
        nextSweep = null;
        scheduleSweep();
        List.copyOf(oldestFirst).forEach(HttpExchange::checkDeadline);
    }

    /**
     * Closes all connections, then interrupts the handlers. If the handlers were interrupted first, an interrupted
     * handler could still send a response.
     */
    void close() {
        // Close the connections in a task, which runs after pending registrations. Shutting down the loop alone would
        // miss the connections that are not registered yet.
        loop.execute(() -> List.copyOf(oldestFirst).forEach(HttpExchange::close));
        loop.shutdownGracefully(0, 0, TimeUnit.MILLISECONDS).awaitUninterruptibly();
        pools.close();
    }
}
