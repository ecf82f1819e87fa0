package io.zookit.assembly.security;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.unix.IntegerUnixChannelOption;
import io.netty.handler.ssl.SslHandler;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/** A TLS 1.3 client that completes its handshake, stops reading, and then only requests key updates. Needs epoll. */
final class KeyUpdatePeer implements AutoCloseable {
    /**
     * The responses first fill the server's send buffer, which Linux sizes by the segment size. With the segments of
     * the loopback interface, that would take 70,000 updates.
     */
    private static final ChannelOption<Integer> TCP_MAXSEG = new IntegerUnixChannelOption("TCP_MAXSEG", 6, 2);

    /** Several times the updates that the buffers of both sockets hold. */
    private static final int UPDATES_MAX = 30_000;

    private static final int BATCH = 100;

    enum Outcome {
        DISCONNECTED,
        /** The server has stopped reading. */
        BLOCKED,
        UNLIMITED
    }

    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
    private final SSLEngine engine;
    private final Channel channel;

    KeyUpdatePeer(SSLContext tls, int port) throws InterruptedException {
        engine = tls.createSSLEngine();
        engine.setUseClientMode(true);
        SslHandler handshake = new SslHandler(engine);
        handshake.setHandshakeTimeoutMillis(0);
        channel = new Bootstrap()
                .group(loop)
                .channel(EpollSocketChannel.class)
                .option(TCP_MAXSEG, 536)
                .option(ChannelOption.SO_RCVBUF, 4096)
                .option(ChannelOption.SO_SNDBUF, 4096)
                .handler(handshake)
                .connect("127.0.0.1", port)
                .sync()
                .channel();
        handshake.handshakeFuture().sync();
        loop.submit(() -> {
                    channel.config().setAutoRead(false);
                    channel.pipeline().remove(handshake);
                })
                .sync();
    }

    /** Requests key updates until the server closes the connection, or accepts none for the given time. */
    Outcome requestUpdates(Duration patience) throws InterruptedException, SSLException {
        for (int sent = 0; sent < UPDATES_MAX; sent += BATCH) {
            ByteBuffer records = ByteBuffer.allocate(2 * engine.getSession().getPacketBufferSize());
            for (int i = 0; i < BATCH; i++) {
                engine.beginHandshake();
                engine.wrap(ByteBuffer.allocate(0), records);
            }
            ChannelFuture written = channel.writeAndFlush(Unpooled.wrappedBuffer(records.flip()));
            if (!written.await(patience.toMillis())) {
                return Outcome.BLOCKED;
            }
            if (!written.isSuccess()) {
                return Outcome.DISCONNECTED;
            }
        }
        return Outcome.UNLIMITED;
    }

    @Override
    public void close() {
        loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
    }
}
