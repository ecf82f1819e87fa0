package com.example.zookit.sqlite;

import io.zookit.spi.storage.*;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

final class SqliteStorage implements ByteStorage {
    private SqliteBlobs log;
    private SqliteBlobs data;
    private List<Path> files;

    public void open(Path dataDirectory, Path logDirectory) throws SQLException {
        log = new SqliteBlobs(logDirectory.resolve("transactions.db"));
        data = new SqliteBlobs(dataDirectory.resolve("data.db"));
        files = List.of(logDirectory.resolve("transactions.db"), logDirectory.resolve("transactions.db-wal"),
                dataDirectory.resolve("data.db"), dataDirectory.resolve("data.db-wal"));
    }

    public BlobStore log() { return log; }

    public BlobStore snapshots() { return data; }

    public List<Path> permanentFiles() { return files; }

    /** The codes are SQLITE_CORRUPT and SQLITE_NOTADB. */
    public boolean isCorruption(Throwable failure) {
        return failure instanceof SQLException sql && (sql.getErrorCode() == 11 || sql.getErrorCode() == 26);
    }

    public void close() throws SQLException {
        try (SqliteBlobs first = log; SqliteBlobs second = data) {}
    }
}
