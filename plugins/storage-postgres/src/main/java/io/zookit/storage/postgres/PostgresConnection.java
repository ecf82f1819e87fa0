package io.zookit.storage.postgres;

import io.zookit.spi.storage.RemoteConnection;
import java.io.ByteArrayOutputStream;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;

/**
 * Stores one row for the lease, and one for each append. Each call is one statement that commits by itself. A statement that has waited
 * for the lock of the lease compares the lease again.
 */
record PostgresConnection(Connection connection, String name) implements RemoteConnection {
    private static final int READ_BYTES = 1 << 20;
    private static final String LOCKED_LEASE = "FROM zookit_leases WHERE name = ? AND lease = ? FOR UPDATE";

    /** Jumps from the last row of one blob to that of the next, instead of reading all rows. */
    private static final String LENGTHS = """
            WITH RECURSIVE ends AS (
                (SELECT name, blob, start + length(bytes) AS size FROM zookit_parts WHERE name = ?
                    ORDER BY blob DESC, start DESC LIMIT 1)
                UNION ALL
                SELECT previous.* FROM ends, LATERAL (SELECT name, blob, start + length(bytes) FROM zookit_parts
                    WHERE name = ends.name AND blob < ends.blob ORDER BY blob DESC, start DESC LIMIT 1) AS previous)
            SELECT blob, size FROM ends
            """;

    @Override
    public String lease() throws SQLException {
        try (ResultSet rows =
                prepare("SELECT lease FROM zookit_leases WHERE name = ?", name).executeQuery()) {
            return rows.next() ? rows.getString(1) : "";
        }
    }

    @Override
    public boolean replaceLease(String expected, String next) throws SQLException {
        if (expected.isEmpty()) {
            return changesRow("INSERT INTO zookit_leases VALUES (?, ?) ON CONFLICT DO NOTHING", name, next);
        }
        return changesRow("UPDATE zookit_leases SET lease = ? WHERE name = ? AND lease = ?", next, name, expected);
    }

    @Override
    public boolean append(String lease, String blob, long offset, byte[] bytes) throws SQLException {
        String sql = "INSERT INTO zookit_parts SELECT name, ?, ?, ? " + LOCKED_LEASE;
        return changesRow(sql, blob, offset, bytes, name, lease);
    }

    @Override
    public boolean truncate(String lease, String blob, long length) throws SQLException {
        String sql = "WITH owner AS (SELECT 1 " + LOCKED_LEASE + "), deleted AS (DELETE FROM zookit_parts"
                + " WHERE name = ? AND blob = ? AND start >= ? AND EXISTS (TABLE owner)) TABLE owner";
        try (ResultSet rows = prepare(sql, name, lease, name, blob, length).executeQuery()) {
            return rows.next();
        }
    }

    @Override
    public Map<String, Long> lengths() throws SQLException {
        Map<String, Long> lengths = new HashMap<>();
        try (ResultSet rows = prepare(LENGTHS, name).executeQuery()) {
            while (rows.next()) {
                lengths.put(rows.getString(1), rows.getLong(2));
            }
        }
        return lengths;
    }

    /** Stops before a missing row, which the server then reports as corruption. */
    @Override
    public byte[] read(String blob, long offset) throws SQLException {
        String sql =
                "SELECT start, bytes FROM zookit_parts WHERE name = ? AND blob = ? AND start >= ? AND start < ? ORDER BY start";
        ByteArrayOutputStream part = new ByteArrayOutputStream();
        try (ResultSet rows =
                prepare(sql, name, blob, offset, offset + READ_BYTES).executeQuery()) {
            while (rows.next() && rows.getLong(1) == offset + part.size()) {
                part.writeBytes(rows.getBytes(2));
            }
        }
        return part.toByteArray();
    }

    /** The driver returns the result only after the commit. */
    private boolean changesRow(String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = prepare(sql, parameters)) {
            return statement.executeUpdate() == 1;
        }
    }

    /** The statement is closed with its result or, after a failure, with the connection. */
    private PreparedStatement prepare(String sql, Object... parameters) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(sql);
        statement.closeOnCompletion();
        for (int i = 0; i < parameters.length; i++) {
            statement.setObject(i + 1, parameters[i]);
        }
        return statement;
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
