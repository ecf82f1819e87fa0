package io.zookit.transport.netty;

import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.handler.ssl.SslHandler;
import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import java.util.concurrent.Executor;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/** Sets up the handlers of one outbound channel. */
final class OutboundInitializer extends ChannelInitializer<Channel> {
    private final LoopCycleEnd round;
    private final NettySettings settings;
    private final @Nullable SslHandler tls;
    private final Function<Connection, ByteReceiver> opened;

    OutboundInitializer(
            LoopCycleEnd round,
            NettySettings settings,
            @Nullable SSLEngine engine,
            Executor handshakes,
            Function<Connection, ByteReceiver> opened) {
        this.round = round;
        this.settings = settings;
        this.tls = engine == null ? null : new SslHandler(engine, handshakes);
        this.opened = opened;
    }

    @Override
    protected void initChannel(Channel channel) {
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
        channel.pipeline().addLast(new ConnectionChannelHandler(round, settings, null, this::open));
    }

    private ByteReceiver open(NettyConnection connection) {
        connection.markOutbound();
        if (tls != null) {
            connection.byTls(new TlsState(tls));
        }
        return opened.apply(connection);
    }
}
