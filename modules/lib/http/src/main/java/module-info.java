/** An HTTP/1.1 server on Netty for the admin and metrics plugins. */
module io.zookit.http {
    requires transitive io.zookit.spi;
    requires io.netty.buffer;
    requires io.netty.codec;
    requires io.netty.codec.http;
    requires io.netty.common;
    requires io.netty.handler;
    requires io.netty.transport;
    requires io.zookit.tls;
    requires io.zookit.wire;
    requires jdk.management;
    requires org.slf4j;
    requires static org.jspecify;

    exports io.zookit.http;
}
