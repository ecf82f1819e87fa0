package io.zookit.transport.netty;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.zookit.spi.transport.TransportException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When the previous port is released. Each bind creates a new listening socket. */
@Tag("slow")
class ListeningPortTest {
    /** An address that is reserved for documentation, so no machine has it. */
    private static final String ABSENT = "192.0.2.1";

    private final MultiThreadIoEventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final AtomicInteger sockets = new AtomicInteger();
    private final ServerBootstrap bootstrap = new ServerBootstrap()
            .group(loops)
            .channel(NioServerSocketChannel.class)
            .handler(counting(sockets))
            .childHandler(counting(new AtomicInteger()));

    private static ChannelInitializer<Channel> counting(AtomicInteger made) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                made.incrementAndGet();
            }
        };
    }

    @AfterEach
    void end() {
        loops.shutdownGracefully().awaitUninterruptibly();
    }

    /** Clients can still connect, however often the move is attempted. */
    @Test
    void theOldPortIsKeptIfTheNewAddressIsUnavailable() throws InterruptedException {
        for (InetAddress from :
                new InetAddress[] {InetAddress.getLoopbackAddress(), new InetSocketAddress(0).getAddress()}) {
            sockets.set(0);
            ListeningPort port = ListeningPort.open(bootstrap, new InetSocketAddress(from, 0));
            InetSocketAddress before = port.address();
            InetSocketAddress absent = new InetSocketAddress(ABSENT, before.getPort());
            assertThrows(TransportException.class, () -> port.moveTo(absent));
            assertEquals(before, port.address());
            assertEquals(2, sockets.get(), "the one that listens, and the one that could not");
            port.close(1_000);
        }
    }
}
