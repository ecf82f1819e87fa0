/**
 * Moves sessions between members for gateways and for Zookit's client. Every member keeps the recent moves and write outcomes, because a
 * relay may arrive with writes that another member has forwarded. {@code RelayMoves} explains why a move is safe.
 */
module io.zookit.moves {
    requires transitive io.zookit.pipeline;
    requires static org.jspecify;

    exports io.zookit.moves;

    provides io.zookit.pipeline.SessionMoves.Provider with
            io.zookit.moves.SessionMovesProvider;
}
