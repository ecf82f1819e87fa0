/** Authenticated encryption for any storage. */
module io.zookit.storage.encrypted {
    requires io.zookit.spi;
    requires org.slf4j;
    requires static org.jspecify;

    provides io.zookit.spi.storage.StorageProvider with
            io.zookit.storage.encrypted.EncryptionProvider;
}
