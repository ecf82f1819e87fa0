/** The jute encoding, the frames of the client protocol, the messages between servers, transactions and snapshot blocks. */
module io.zookit.wire {
    requires transitive io.zookit.model;
    requires static org.jspecify;

    exports io.zookit.wire;
}
