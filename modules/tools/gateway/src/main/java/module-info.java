/**
 * The session gateway, which keeps clients connected while members restart or fail. All connections share one event loop, so a request
 * crosses no thread. Home members rotate from a random start, which also balances many gateways with one session each.
 */
module io.zookit.gateway {
    requires info.picocli;
    requires io.zookit.client;
    requires io.zookit.kernel;
    requires io.zookit.relay;
    requires io.zookit.health;
    requires io.zookit.wire;
    requires org.slf4j;
    requires static org.jspecify;

    exports io.zookit.gateway;
}
