/** The consensus plugin for a standalone server. */
module io.zookit.consensus.single {
    requires io.zookit.spi;
    requires static org.jspecify;

    provides io.zookit.spi.consensus.ConsensusProvider with
            io.zookit.consensus.single.SingleConsensusProvider;
}
