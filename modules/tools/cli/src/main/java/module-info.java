/** The commands of {@code zkTool.sh} for stored data, configurations, backups and plugins. */
module io.zookit.cli {
    requires io.zookit.backup;
    requires io.zookit.client;
    requires io.zookit.integrity;
    requires io.zookit.json;
    requires io.zookit.kernel;
    requires io.zookit.snapshotting;
    requires io.zookit.planner;
    requires io.zookit.storagehost;
    requires io.zookit.server;
    requires io.zookit.health;
    requires io.zookit.tree;
    requires io.zookit.subtree;
    requires io.zookit.wire;
    requires info.picocli;
    requires jdk.unsupported;
    requires static io.zookit.history;
    requires static org.jspecify;

    exports io.zookit.cli;

    // picocli sets the fields of the commands.
    opens io.zookit.cli to
            info.picocli;
    opens io.zookit.cli.assembly to
            info.picocli;
    opens io.zookit.cli.backup to
            info.picocli;
    opens io.zookit.cli.common to
            info.picocli;
    opens io.zookit.cli.config to
            info.picocli;
    opens io.zookit.cli.data to
            info.picocli;
    opens io.zookit.cli.ensemble to
            info.picocli;
    opens io.zookit.cli.files to
            info.picocli;
    opens io.zookit.cli.history to
            info.picocli;
    opens io.zookit.cli.monitor to
            info.picocli;
    opens io.zookit.cli.rollout to
            info.picocli;
}
