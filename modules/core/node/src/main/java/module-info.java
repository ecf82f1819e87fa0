/** Wires the modules of one server. */
module io.zookit.node {
    requires transitive io.zookit.operator;
    requires static org.jspecify;

    exports io.zookit.node;

    uses io.zookit.node.SessionMoves.Provider;
    uses io.zookit.operator.Diagnostics.Provider;
    uses io.zookit.operator.HistoryJobs.Provider;
}
