/** Writes and deletes subtrees of a running ensemble. */
module io.zookit.subtree {
    requires transitive io.zookit.model;
    requires io.zookit.wire;
    // Optional: only the in-process client needs it, and that runs in a server.
    requires static io.zookit.spi;
    requires static org.jspecify;

    exports io.zookit.subtree;
}
