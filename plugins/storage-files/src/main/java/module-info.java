/** Storage plugin that uses the file formats of Apache ZooKeeper. */
module io.zookit.storage.files {
    requires aircompressor.v3;
    requires io.zookit.disk;
    requires io.zookit.snapshotformat;
    requires io.zookit.spi;
    // aircompressor uses sun.misc.Unsafe and, as an automatic module, cannot require it.
    requires jdk.unsupported;
    requires org.slf4j;
    requires static org.jspecify;

    provides io.zookit.spi.storage.StorageProvider with
            io.zookit.storage.files.FilesStorageProvider;
}
