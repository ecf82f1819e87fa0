/** Storage plugin that keeps the transaction log on MapDB volumes and snapshots in MapDB sorted tables. */
module io.zookit.storage.mapdb {
    requires io.zookit.disk;
    requires io.zookit.spi;
    requires io.zookit.wire;
    requires kotlin.stdlib;
    requires mapdb;
    requires org.slf4j;
    requires static org.jspecify;

    provides io.zookit.spi.storage.StorageProvider with
            io.zookit.storage.mapdb.MapdbStorageProvider;
}
