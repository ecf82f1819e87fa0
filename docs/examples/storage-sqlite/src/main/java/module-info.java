module com.example.zookit.sqlite {
    requires io.zookit.spi;
    requires java.sql;

    provides io.zookit.spi.storage.StorageProvider with com.example.zookit.sqlite.SqliteStorageProvider;
}
