/**
 * The command-line client, which {@code bin/zkCli.sh} starts from the class path. For a short startup, it loads picocli only for the
 * commands that ZooKeeper lacks, and JLine only on a terminal. All terminal output passes through {@code TerminalOutput}, because other
 * clients' data must not control the terminal.
 */
module io.zookit.shell {
    requires io.zookit.client;
    requires io.zookit.config;
    requires io.zookit.export;
    requires io.zookit.json;
    requires io.zookit.tree;
    requires io.zookit.subtree;
    requires io.zookit.wire;
    requires static info.picocli;
    requires static org.jline.reader;
    requires static org.jspecify;

    exports io.zookit.shell;
}
