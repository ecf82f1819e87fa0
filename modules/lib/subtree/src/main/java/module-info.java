/**
 * Writes and deletes subtrees of a running ensemble. The tools, the Java client and the console share it, so that they treat concurrent
 * writes alike. Each traverses the tree itself, because their needs conflict: the shell prefetches, the console holds no response between
 * HTTP requests, and a backup runs in callbacks.
 */
module io.zookit.subtree {
    requires transitive io.zookit.model;
    requires io.zookit.wire;
    // Optional: only the in-process client needs it, and that runs in a server.
    requires static io.zookit.spi;
    requires static org.jspecify;

    exports io.zookit.subtree;
}
