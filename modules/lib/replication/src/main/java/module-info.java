/** The storage and state transfer logic of an ensemble member, without sockets or threads. */
module io.zookit.replication {
    requires transitive io.zookit.spi;
    requires transitive io.zookit.zab;
    requires io.zookit.snapshotformat;
    requires org.slf4j;
    requires static org.jspecify;

    exports io.zookit.replication;
}
