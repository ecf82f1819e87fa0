/** The consensus plugin for an ensemble, which runs Zab over TCP. */
module io.zookit.consensus.zab {
    requires io.zookit.replication;
    requires io.zookit.sasl;
    requires io.zookit.spi;
    requires io.zookit.tls;
    requires io.zookit.wire;
    requires io.zookit.zab;
    requires org.slf4j;
    requires static org.jspecify;

    provides io.zookit.spi.consensus.ConsensusProvider with
            io.zookit.consensus.zab.ZabConsensusProvider;
}
