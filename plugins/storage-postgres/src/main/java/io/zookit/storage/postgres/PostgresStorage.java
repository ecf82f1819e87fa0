package io.zookit.storage.postgres;

import io.zookit.spi.storage.RemoteByteStorage;
import io.zookit.spi.storage.RemoteConnection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import org.postgresql.Driver;

/**
 * Connects to PostgreSQL, and creates the tables.
 *
 * @param address the hosts and the database
 */
record PostgresStorage(
        String url, String address, String name, String user, Optional<Path> passwordFile, long leaseMillis)
        implements RemoteByteStorage {
    private static final Pattern LOOPBACK = Pattern.compile("(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d+)?/.*");

    /**
     * The SQLSTATEs of a lost connection other than a rejected login, a database that has become a standby, a timeout, a conflict, a
     * lack of resources, a shutdown and an I/O error.
     */
    private static final Pattern TEMPORARY = Pattern.compile("08(?!004)...|25006|25P0[34]|55P03|(40|53|57|58)...");

    /**
     * Overrides the defaults of the database, if its version has the setting. No transaction spans two statements, but a client can
     * freeze within one. Each statement is planned once, and must not scan a table that was small then.
     */
    private static final String SESSION = """
            SELECT set_config(name, wanted, false) FROM pg_settings JOIN (VALUES
                ('synchronous_commit', 'on'), ('default_transaction_isolation', 'read committed'),
                ('idle_in_transaction_session_timeout', 'TIMEOUT'), ('lock_timeout', 'TIMEOUT'), ('transaction_timeout', 'TIMEOUT0'),
                ('statement_timeout', '0'), ('plan_cache_mode', 'force_generic_plan'), ('enable_seqscan', 'off'))
                AS settings (name, wanted) USING (name)
            """;

    /** Needs the privilege to create tables only once. The lock serializes servers that start together. */
    private static final String TABLES = """
            DO $$ BEGIN IF to_regclass('zookit_parts') IS NULL THEN
                PERFORM pg_advisory_xact_lock(hashtext('zookit_parts'));
                CREATE TABLE IF NOT EXISTS zookit_leases (name text PRIMARY KEY, lease text NOT NULL);
                CREATE TABLE IF NOT EXISTS zookit_parts (name text COLLATE "C", blob text COLLATE "C", start bigint,
                    bytes bytea NOT NULL, PRIMARY KEY (name, blob, start));
                ALTER TABLE zookit_parts ALTER bytes SET STORAGE EXTERNAL;
            END IF; END $$
            """;

    @Override
    public String location() {
        return "postgresql://" + address + " (name " + name + ")";
    }

    @Override
    public RemoteConnection connect(int timeoutMillis) throws IOException, SQLException {
        Connection connection = new Driver().connect(url, defaults(timeoutMillis));
        try (Statement statement = connection.createStatement()) {
            statement.execute(SESSION.replace("TIMEOUT", Integer.toString(timeoutMillis)));
            statement.execute(TABLES);
            return new PostgresConnection(connection, name);
        } catch (SQLException failure) {
            connection.close();
            throw failure;
        }
    }

    /** Returns the parameters that apply unless the URL has them. */
    private Properties defaults(int timeoutMillis) throws IOException {
        String seconds = Integer.toString(Math.ceilDiv(timeoutMillis, 1000));
        Properties properties = new Properties();
        properties.setProperty("user", user);
        if (passwordFile.isPresent()) {
            properties.setProperty(
                    "password", Files.readString(passwordFile.get()).replaceFirst("[\r\n]+\\z", ""));
        }
        properties.setProperty("sslmode", LOOPBACK.matcher(address).matches() ? "prefer" : "verify-full");
        properties.setProperty("connectTimeout", seconds);
        properties.setProperty("socketTimeout", seconds);
        properties.setProperty("targetServerType", "primary");
        properties.setProperty("ApplicationName", "zookit");
        // Transfers binary data from the first execution, and keeps it out of error messages.
        properties.setProperty("prepareThreshold", "-1");
        properties.setProperty("logServerErrorDetail", "false");
        return properties;
    }

    @Override
    public boolean isTemporary(Exception failure) {
        return failure instanceof SQLException sql
                && TEMPORARY.matcher(String.valueOf(sql.getSQLState())).matches();
    }

    /** Omits the URL, which may have a password. */
    @Override
    public String toString() {
        return location();
    }
}
