/** Deterministic, single-threaded simulation of a cluster, with its clocks, network, disks, clients and checkers. */
module io.zookit.simulator {
    requires transitive io.zookit.model;
    requires io.zookit.client;
    requires io.zookit.recipes;
    requires io.zookit.relay;
    requires io.zookit.wire;
    requires io.zookit.tree;
    requires io.zookit.session;
    requires io.zookit.integrity;
    requires io.zookit.replication;
    requires io.zookit.snapshotformat;
    requires io.zookit.zab;
    requires io.zookit.pipeline;
    requires io.zookit.spi;
    requires io.zookit.disk;
    requires io.zookit.tck;
    requires static org.jspecify;
    // The tests compile mutated storages.
    requires static java.compiler;

    exports io.zookit.simulator;

    uses io.zookit.spi.protocol.ProtocolExtensionProvider;
    uses io.zookit.spi.session.SessionExpiryProvider;
    uses io.zookit.spi.storage.StorageProvider;
}
