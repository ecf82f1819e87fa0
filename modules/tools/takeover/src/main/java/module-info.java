/**
 * Rolling migration of a running ensemble between Apache ZooKeeper and Zookit. Progress is derived from the members' status, so an
 * interrupted migration can resume in either direction.
 */
module io.zookit.takeover {
    requires info.picocli;
    requires io.zookit.backup;
    requires io.zookit.client;
    requires io.zookit.config;
    requires io.zookit.health;
    requires static org.jspecify;

    exports io.zookit.takeover;
}
