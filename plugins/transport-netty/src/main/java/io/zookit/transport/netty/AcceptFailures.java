package io.zookit.transport.netty;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.zookit.tls.ConnectionFailures;
import java.util.function.LongSupplier;

/**
 * The last handler of a listening channel; logs accept failures at a limited rate. When file descriptors run out,
 * accepting fails every second while clients keep connecting, and Netty would log each failure with a stack trace.
 */
final class AcceptFailures extends ChannelInboundHandlerAdapter {
    private final ConnectionFailures failures;

    /**
     * Creates the handler.
     *
     * @param clockNanos a monotonic clock
     */
    AcceptFailures(LongSupplier clockNanos) {
        this.failures = new ConnectionFailures(clockNanos);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        failures.reportPortFailure(context.channel().localAddress(), String.valueOf(cause.getMessage()));
    }
}
