/**
 * Wires the modules of one server. The server process and the simulator both use it, so the simulator runs the production wiring.
 */
module io.zookit.node {
    requires transitive io.zookit.operator;
    requires static org.jspecify;

    exports io.zookit.node;

    uses io.zookit.node.SessionMoves.Provider;
    uses io.zookit.operator.Diagnostics.Provider;
    uses io.zookit.operator.HistoryJobs.Provider;
}
