/** The state machine that moves a session between members without its client noticing. */
module io.zookit.relay {
    requires transitive io.zookit.wire;
    requires static org.jspecify;

    exports io.zookit.relay;
}
