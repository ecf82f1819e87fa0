package io.zookit.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.Executor;

/** Inspects the first byte of a connection and inserts a TLS handler if that byte begins a TLS handshake. */
final class TlsDetector extends ByteToMessageDecoder {
    private static final int HANDSHAKE_RECORD = 0x16;

    private final TlsPolicy policy;
    private final Executor handshakeTasks;

    /**
     * @param handshakeTasks runs certificate validation, which can block on DNS or a revocation check
     */
    TlsDetector(TlsPolicy policy, Executor handshakeTasks) {
        this.policy = policy;
        this.handshakeTasks = handshakeTasks;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (in.getByte(in.readerIndex()) != HANDSHAKE_RECORD) {
            if (policy.allowsPlaintext()) {
                policy.countPlaintextConnection();
            }
            context.pipeline().remove(this);
            return;
        }
        InetSocketAddress client = (InetSocketAddress) context.channel().remoteAddress();
        SslHandler tls = new SslHandler(policy.startHandshake(client), handshakeTasks);
        // The request deadline covers the handshake.
        tls.setHandshakeTimeoutMillis(0);
        var _ = tls.handshakeFuture().addListener(done -> policy.handshakeEnded(client, done.cause()));
        context.pipeline().replace(this, null, tls);
    }
}
