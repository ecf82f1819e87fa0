/** The storage and state transfer logic of an ensemble member, without sockets or threads. */
module io.zookit.ensemble {
    requires transitive io.zookit.spi;
    requires transitive io.zookit.zab;
    requires io.zookit.snapshot;
    requires org.slf4j;
    requires static org.jspecify;

    exports io.zookit.ensemble;
}
