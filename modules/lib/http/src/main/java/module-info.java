/**
 * An HTTP/1.1 server on Netty for the admin and metrics plugins. The JDK's {@code jdk.httpserver} cannot serve TLS and plaintext on one
 * port, shares its limits with the whole process, and lets slow clients block probes. Netty is loaded with the first connection, so that it
 * does not delay the startup.
 */
module io.zookit.http {
    requires io.zookit.json;
    requires transitive io.zookit.spi;
    requires io.netty.buffer;
    requires io.netty.codec;
    requires io.netty.codec.http;
    requires io.netty.common;
    requires io.netty.handler;
    requires io.netty.transport;
    requires io.zookit.tls;
    requires jdk.management;
    requires org.slf4j;
    requires static org.jspecify;

    exports io.zookit.http;
}
