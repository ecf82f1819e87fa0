/** Rolling migration of a running ensemble between Apache ZooKeeper and Zookit. */
module io.zookit.takeover {
    requires info.picocli;
    requires io.zookit.backup;
    requires io.zookit.client;
    requires io.zookit.config;
    requires io.zookit.status;
    requires static org.jspecify;

    exports io.zookit.takeover;
}
