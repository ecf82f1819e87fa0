package com.example.zookit.sqlite;

import io.zookit.spi.storage.BlobStore;
import io.zookit.spi.storage.ByteStorage;
import java.nio.file.Path;
import java.sql.SQLException;

/** Keeps the log in one SQLite database, and the snapshots and values in another. */
final class SqliteStorage implements ByteStorage {
    private SqliteBlobs log;
    private SqliteBlobs data;

    @Override
    public void open(Path dataDirectory, Path logDirectory) throws SQLException {
        log = new SqliteBlobs(logDirectory.resolve("transactions.db"));
        data = new SqliteBlobs(dataDirectory.resolve("data.db"));
    }

    @Override
    public BlobStore log() {
        return log;
    }

    @Override
    public BlobStore snapshots() {
        return data;
    }

    @Override
    public byte[] get(String name) throws SQLException {
        byte[] value = data.read("value." + name, 0);
        return value.length == 0 ? null : value;
    }

    @Override
    public void put(String name, byte[] value) throws SQLException {
        data.append("value." + name, 0, value);
        data.sync("value." + name);
    }

    @Override
    public void close() throws SQLException {
        try {
            if (log != null) {
                log.close();
            }
        } finally {
            if (data != null) {
                data.close();
            }
        }
    }
}
