/** Moves sessions between members for gateways and for Zookit's client. */
module io.zookit.moves {
    requires transitive io.zookit.node;
    requires static org.jspecify;

    exports io.zookit.moves;

    provides io.zookit.node.SessionMoves.Provider with
            io.zookit.moves.SessionMovesProvider;
}
