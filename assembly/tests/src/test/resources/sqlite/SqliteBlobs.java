package com.example.zookit.sqlite;

import io.zookit.spi.storage.BlobStore;
import io.zookit.spi.storage.CorruptStorageException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Stores one row for each append. Appends wait in an open transaction, which a sync commits. */
final class SqliteBlobs implements BlobStore {
    private static final int SQLITE_CORRUPT = 11;
    private static final int SQLITE_NOTADB = 26;

    private final Path file;
    private final Connection connection;

    SqliteBlobs(Path file) throws SQLException {
        this.file = file;
        connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        try {
            run("PRAGMA auto_vacuum = FULL");
            run("PRAGMA journal_mode = WAL");
            run("PRAGMA synchronous = FULL");
            run("CREATE TABLE IF NOT EXISTS parts (name TEXT, start INTEGER, bytes BLOB, PRIMARY KEY (name, start))");
            connection.setAutoCommit(false);
        } catch (SQLException | RuntimeException failure) {
            connection.close();
            throw failure;
        }
    }

    @Override
    public List<String> names() throws SQLException {
        return run("SELECT DISTINCT name FROM parts").stream()
                .map(String::valueOf)
                .toList();
    }

    @Override
    public long length(String name) throws SQLException {
        List<Object> end =
                run("SELECT start + length(bytes) FROM parts WHERE name = ? ORDER BY start DESC LIMIT 1", name);
        return end.isEmpty() ? 0 : ((Number) end.get(0)).longValue();
    }

    @Override
    public void append(String name, long offset, byte[] bytes) throws SQLException {
        run("INSERT OR REPLACE INTO parts VALUES (?, ?, ?)", name, offset, bytes);
    }

    @Override
    public synchronized void sync(String name) throws SQLException {
        connection.commit();
    }

    @Override
    public byte[] read(String name, long offset) throws SQLException {
        List<Object> part = run("SELECT bytes FROM parts WHERE name = ? AND start = ?", name, offset);
        return part.isEmpty() ? new byte[0] : (byte[]) part.get(0);
    }

    @Override
    public synchronized void truncate(String name, long length) throws SQLException {
        run("DELETE FROM parts WHERE name = ? AND start >= ?", name, length);
        connection.commit();
    }

    @Override
    public void delete(String name) throws SQLException {
        truncate(name, 0);
    }

    void close() throws SQLException {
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
        } catch (SQLException failure) {
            if (failure.getErrorCode() == SQLITE_CORRUPT || failure.getErrorCode() == SQLITE_NOTADB) {
                throw new CorruptStorageException(file + ": " + failure.getMessage(), failure);
            }
            throw failure;
        }
    }
}
