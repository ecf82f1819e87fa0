package io.zookit.transport.netty;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.tls.ServerTls;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.function.Function;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * The last handler of a client channel; translates Netty events into calls on a {@link NettyConnection}. Not
 * thread-safe; used only by the channel's event loop.
 */
final class ConnectionChannelHandler extends ChannelInboundHandlerAdapter {
    private final LoopCycleEnd round;
    private final NettySettings settings;
    private final boolean acceptsTls;
    private final Function<NettyConnection, ByteReceiver> receivers;
    private @Nullable NettyConnection connection;

    /**
     * Creates the handler for one channel.
     *
     * @param acceptsTls whether the peer may start a TLS handshake
     * @param receivers creates the receiver for the connection
     */
    ConnectionChannelHandler(
            LoopCycleEnd round,
            NettySettings settings,
            boolean acceptsTls,
            Function<NettyConnection, ByteReceiver> receivers) {
        this.receivers = receivers;
        this.round = round;
        this.settings = settings;
        this.acceptsTls = acceptsTls;
    }

    /** Returns the connection, or {@code null} until the channel is active. */
    @Nullable
    NettyConnection connection() {
        return connection;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        SocketAddress remote = context.channel().remoteAddress();
        SocketAddress local = context.channel().localAddress();
        if (remote instanceof InetSocketAddress from && local instanceof InetSocketAddress to) {
            NettyConnection opened = new NettyConnection(context, round, settings, new PeerFacts(from, to, List.of()));
            connection = opened;
            opened.expectHandshake(acceptsTls);
            opened.open(receivers);
        } else {
            // The peer has already disconnected.
            var _ = context.close();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            if (connection != null) {
                connection.arrived(bytes);
            }
        } finally {
            bytes.release();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (connection == null) {
            return;
        }
        if (event instanceof ChannelInputShutdownEvent
                || (event instanceof SslCloseCompletionEvent end && end.isSuccess())) {
            connection.inputEnded();
        } else if (event instanceof SslHandshakeCompletionEvent handshake && handshake.isSuccess()) {
            connection.setPeerCertificates(ServerTls.peerCertificates(
                    context.pipeline().get(SslHandler.class).engine().getSession()));
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (connection != null) {
            connection.gone();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        if (connection == null) {
            var _ = context.close();
        } else if (failure.getCause() instanceof SSLException) {
            // Close gracefully, so that the pending TLS alert reaches the client.
            connection.close();
        } else {
            connection.failed(failure);
        }
    }
}
