package io.zookit.transport.netty;

import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.handler.ssl.SslHandler;
import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Sets up the handlers of one outbound channel once it is connected. With TLS, the keys for the ClientHello are first generated on another thread.
 * The channel must not read until then.
 */
final class OutboundInitializer extends ChannelInboundHandlerAdapter {
    private final LoopCycleEnd round;
    private final NettySettings settings;
    private final @Nullable SslHandler tls;
    private final Executor handshakes;
    private final Function<Connection, ByteReceiver> opened;
    private final Consumer<Throwable> failed;

    OutboundInitializer(
            LoopCycleEnd round,
            NettySettings settings,
            @Nullable SSLEngine engine,
            Executor handshakes,
            Function<Connection, ByteReceiver> opened,
            Consumer<Throwable> failed) {
        this.round = round;
        this.settings = settings;
        this.tls = engine == null ? null : new SslHandler(engine, handshakes);
        this.handshakes = handshakes;
        this.opened = opened;
        this.failed = failed;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        if (tls == null) {
            activate(context);
            return;
        }
        SSLEngine engine = tls.engine();
        try {
            handshakes.execute(() -> {
                try {
                    engine.beginHandshake();
                    round.execute(() -> activate(context));
                } catch (SSLException | RuntimeException failure) {
                    round.execute(() -> fail(context, failure));
                }
            });
        } catch (RejectedExecutionException | OutOfMemoryError noThread) {
            fail(context, noThread);
        }
    }

    /** {@link #activate} reports the closed channel. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        var _ = context.close();
    }

    private void fail(ChannelHandlerContext context, Throwable failure) {
        var _ = context.close();
        failed.accept(failure);
    }

    private void activate(ChannelHandlerContext context) {
        Channel channel = context.channel();
        if (!channel.isActive()) {
            fail(context, new ClosedChannelException());
            return;
        }
        channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        if (tls == null) {
            channel.config().setRecvByteBufAllocator(round.receiveBuffer());
        } else {
            // The TLS handler retains its input, so it cannot use the shared receive buffer.
            // One short read in each cycle limits the bytes that a paused connection keeps.
            channel.config()
                    .setRecvByteBufAllocator(
                            new AdaptiveRecvByteBufAllocator(64, 2_048, TlsState.PART_BYTES).maxMessagesPerRead(1));
            channel.pipeline().addLast(tls);
        }
        channel.pipeline().addLast(new ConnectionChannelHandler(round, settings, false, this::open));
        channel.pipeline().remove(this);
        channel.config().setAutoRead(true);
        channel.pipeline().fireChannelActive();
        // Sends the ClientHello.
        channel.flush();
    }

    private ByteReceiver open(NettyConnection connection) {
        connection.markOutbound();
        if (tls != null) {
            TlsState state = new TlsState();
            state.use(tls);
            connection.enableTls(state);
        }
        return opened.apply(connection);
    }
}
