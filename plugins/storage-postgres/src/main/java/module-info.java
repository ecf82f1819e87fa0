/** Storage plugin that keeps all data of a standalone server in PostgreSQL. */
module io.zookit.storage.postgres {
    requires io.zookit.spi;
    requires java.sql;
    requires org.postgresql.jdbc;
    requires static org.jspecify;

    provides io.zookit.spi.storage.StorageProvider with
            io.zookit.storage.postgres.PostgresStorageProvider;
}
