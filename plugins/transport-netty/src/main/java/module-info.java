/**
 * The {@code netty} transport plugin, which moves bytes between clients and the request pipeline. Reads share one buffer, so an idle
 * connection holds none. Large responses are not copied, and a write quota for each cycle keeps them from delaying small ones. TLS
 * handshakes have their own pool, so that mass reconnects do not delay connected clients.
 */
module io.zookit.transport.netty {
    requires io.netty.buffer;
    requires io.netty.common;
    requires io.netty.handler;
    requires io.netty.transport;
    requires io.netty.transport.classes.epoll;
    requires io.zookit.model;
    requires io.zookit.spi;
    requires io.zookit.tls;
    requires io.zookit.wire;
    requires static org.jspecify;
    requires org.slf4j;

    provides io.zookit.spi.transport.TransportProvider with
            io.zookit.transport.netty.NettyTransportProvider;
}
