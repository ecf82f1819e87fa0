package com.example.zookit.sqlite;

import io.zookit.spi.storage.BlobStore;
import java.nio.file.Path;
import java.sql.*;
import java.util.*;

/** Stores one row for each append. Each statement is durable when it returns. */
final class SqliteBlobs implements BlobStore, AutoCloseable {
    private final Connection connection;

    SqliteBlobs(Path file) throws SQLException {
        connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        try {
            run("PRAGMA auto_vacuum = INCREMENTAL");
            run("PRAGMA journal_mode = WAL");
            run("PRAGMA synchronous = FULL");
            run("CREATE TABLE IF NOT EXISTS parts (name TEXT, start INTEGER, bytes BLOB, PRIMARY KEY (name, start))");
        } catch (SQLException | RuntimeException failure) {
            connection.close();
            throw failure;
        }
    }

    public List<String> names() throws SQLException {
        return run("SELECT DISTINCT name FROM parts").stream().map(String::valueOf).toList();
    }

    public long length(String name) throws SQLException {
        List<Object> end = run("SELECT start + length(bytes) FROM parts WHERE name = ? ORDER BY start DESC LIMIT 1", name);
        return end.isEmpty() ? 0 : ((Number) end.get(0)).longValue();
    }

    public void append(String name, long offset, byte[] bytes) throws SQLException {
        run("INSERT INTO parts VALUES (?, ?, ?)", name, offset, bytes);
    }

    public void sync(String name) {}

    public byte[] read(String name, long offset) throws SQLException {
        List<Object> part = run("SELECT bytes FROM parts WHERE name = ? AND start = ?", name, offset);
        return part.isEmpty() ? new byte[0] : (byte[]) part.get(0);
    }

    public void truncate(String name, long length) throws SQLException {
        run("DELETE FROM parts WHERE name = ? AND start >= ?", name, length);
    }

    public void delete(String name) throws SQLException {
        truncate(name, 0);
    }

    /** Works in small steps, because each one needs free space for its WAL and blocks the appends. */
    public void reclaimSpace() throws SQLException, InterruptedException {
        for (long pages = ((Number) run("PRAGMA freelist_count").get(0)).longValue(); pages > 0; pages -= 256) {
            synchronized (this) {
                try (Statement statement = connection.createStatement()) {
                    statement.executeUpdate("PRAGMA incremental_vacuum(256)");
                }
            }
            Thread.sleep(1);
        }
        run("PRAGMA wal_checkpoint(TRUNCATE)");
    }

    public void close() throws SQLException {
        connection.close();
    }

    /** Runs a statement, and returns the first column of its rows. */
    private synchronized List<Object> run(String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            List<Object> column = new ArrayList<>();
            if (statement.execute()) {
                ResultSet rows = statement.getResultSet();
                while (rows.next()) {
                    column.add(rows.getObject(1));
                }
            }
            return column;
        }
    }
}
