package io.zookit.transport.netty;

import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Sets up the handlers of an accepted channel. All channels of an event loop share one receive buffer, so the first
 * handler must not keep a reference to that buffer after a read.
 */
final class ConnectionInitializer extends ChannelInitializer<Channel> {
    private final Map<EventLoop, LoopCycleEnd> rounds;
    private final NettySettings settings;
    private final @Nullable Encryption encryption;
    private final boolean takesPlain;

    /**
     * Creates the initializer for one port.
     *
     * @param encryption the TLS support, or {@code null} if the port does not accept TLS
     * @param takesPlain whether the port accepts plaintext connections
     */
    ConnectionInitializer(
            Map<EventLoop, LoopCycleEnd> rounds,
            NettySettings settings,
            @Nullable Encryption encryption,
            boolean takesPlain) {
        this.rounds = rounds;
        this.settings = settings;
        this.encryption = encryption;
        this.takesPlain = takesPlain;
    }

    @Override
    protected void initChannel(Channel channel) {
        LoopCycleEnd round = rounds.get(channel.eventLoop());
        if (round == null) {
            throw new IllegalStateException("A channel was registered on a loop of another transport");
        }
        channel.config().setRecvByteBufAllocator(round.receiveBuffer());
        ConnectionChannelHandler last =
                new ConnectionChannelHandler(round, settings, encryption != null, round.handler()::opened);
        if (encryption != null) {
            channel.pipeline().addLast(new TlsRecordFramer(encryption, takesPlain, last));
        }
        channel.pipeline().addLast(last);
    }
}
