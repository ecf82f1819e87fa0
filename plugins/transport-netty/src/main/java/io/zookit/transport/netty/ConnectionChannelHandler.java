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
import io.zookit.tls.HandshakeFailure;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Function;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * The last handler of a client channel; translates Netty events into calls on a {@link NettyConnection}. Not
 * thread-safe; used only by the channel's event loop.
 */
final class ConnectionChannelHandler extends ChannelInboundHandlerAdapter {
    private final LoopCycleEnd round;
    private final NettySettings settings;
    private final @Nullable Encryption encryption;
    private final Function<NettyConnection, ByteReceiver> receivers;
    private @Nullable NettyConnection connection;

    /**
     * Creates the handler for one channel.
     *
     * @param encryption receives handshake failures; {@code null} on a port without TLS
     * @param receivers creates the receiver for the connection
     */
    ConnectionChannelHandler(
            LoopCycleEnd round,
            NettySettings settings,
            @Nullable Encryption encryption,
            Function<NettyConnection, ByteReceiver> receivers) {
        this.receivers = receivers;
        this.round = round;
        this.settings = settings;
        this.encryption = encryption;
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
            opened.expectHandshake(encryption != null);
            opened.open(receivers);
        } else {
            // The peer has already disconnected.
            var unused = context.close();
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
        } else if (event instanceof SslHandshakeCompletionEvent handshake) {
            handshaken(context, connection, handshake.cause());
        }
    }

    private void handshaken(ChannelHandlerContext context, NettyConnection with, @Nullable Throwable failure) {
        if (failure == null) {
            SSLSession session =
                    context.pipeline().get(SslHandler.class).engine().getSession();
            with.identified(certificates(session));
        } else if (encryption != null
                && failure instanceof SSLException
                && context.channel().isOpen()) {
            encryption.failures().report(with.peer().remoteAddress(), HandshakeFailure.reason(failure));
        }
    }

    private static List<X509Certificate> certificates(SSLSession session) {
        try {
            return List.of((X509Certificate[]) session.getPeerCertificates());
        } catch (SSLPeerUnverifiedException none) {
            // No client certificate was requested, or it was optional.
            return List.of();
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
            var unused = context.close();
        } else if (failure.getCause() instanceof SSLException) {
            // Close gracefully, so that the pending TLS alert reaches the client.
            connection.close();
        } else {
            connection.failed(failure);
        }
    }
}
