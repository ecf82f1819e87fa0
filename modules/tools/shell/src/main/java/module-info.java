/** The command-line client, which {@code bin/zkCli.sh} starts from the class path. */
module io.zookit.shell {
    requires io.zookit.client;
    requires io.zookit.config;
    requires io.zookit.tree;
    requires io.zookit.subtree;
    requires io.zookit.wire;
    requires static info.picocli;
    requires static org.jline.reader;
    requires static org.jspecify;

    exports io.zookit.shell;
}
