/** The session gateway, which keeps clients connected while members restart or fail. */
module io.zookit.gateway {
    requires info.picocli;
    requires io.zookit.client;
    requires io.zookit.kernel;
    requires io.zookit.relay;
    requires io.zookit.status;
    requires io.zookit.wire;
    requires org.slf4j;
    requires static org.jspecify;

    exports io.zookit.gateway;
}
