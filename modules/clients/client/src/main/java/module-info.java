/**
 * An asynchronous client for ZooKeeper's protocol, with a blocking view. The session is a state machine without a thread, clock or socket,
 * so that the simulator can drive it. The modules {@code tls} and {@code sasl} are optional. A process that loads plugins omits them,
 * because plugins bundle their own copies.
 */
@SuppressWarnings("module") // Some modules named here may be compiled after this one.
module io.zookit.client {
    requires transitive io.zookit.model;
    requires io.zookit.relay;
    requires io.zookit.subtree;
    requires io.zookit.wire;
    requires org.slf4j;
    // Optional: a process that loads plugins omits these two, and tools that use TLS or SASL add them.
    requires static io.zookit.sasl;
    requires static io.zookit.tls;
    requires static org.jspecify;

    exports io.zookit.client;
    exports io.zookit.client.subtree to
            io.zookit.backup,
            io.zookit.shell;
}
