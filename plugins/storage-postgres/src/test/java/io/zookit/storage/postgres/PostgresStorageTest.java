package io.zookit.storage.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.ports.Ports;
import io.zookit.postgresserver.DatabaseProxy;
import io.zookit.postgresserver.PostgresProcess;
import io.zookit.spi.storage.RemoteConnection;
import io.zookit.spi.storage.RemoteStorageProvider;
import io.zookit.tck.RemoteStorageContract;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the contract on a real PostgreSQL, and checks the logins. */
@Tag("slow")
class PostgresStorageTest extends RemoteStorageContract {
    private static final int TIMEOUT_MILLIS = 30_000;

    private static PostgresProcess database;
    private static DatabaseProxy proxy;

    @BeforeAll
    static void startDatabase() throws Exception {
        assumeTrue(PostgresProcess.isInstalled(), PostgresProcess.MISSING);
        database = new PostgresProcess(0);
        proxy = new DatabaseProxy(database.port());
    }

    @AfterAll
    static void stopDatabase() throws Exception {
        try (PostgresProcess _ = database) {
            if (proxy != null) {
                proxy.close();
            }
        }
    }

    @Override
    protected RemoteStorageProvider provider() {
        return new PostgresStorageProvider();
    }

    @Override
    protected Map<String, String> settings(String dataName) {
        return Map.of(
                "url", PostgresProcess.url(proxy.port()) + "?password=" + PostgresProcess.PASSWORD, "name", dataName);
    }

    @Override
    protected List<String> secrets() {
        return List.of(PostgresProcess.PASSWORD);
    }

    @Override
    protected Map<String, String> unreachableSettings() {
        return Map.of("url", PostgresProcess.url(Ports.free()), "name", "test");
    }

    @Override
    protected void dropConnections() throws Exception {
        database.sql("SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity WHERE application_name = 'zookit'");
    }

    @Override
    protected void freezeConnections() {
        proxy.freeze();
    }

    @Override
    protected void crashDatabase() throws Exception {
        database.kill();
        database.start();
    }

    private static PostgresStorage storage(String host, String parameters, Optional<Path> passwordFile) {
        String address = host + ":" + database.port() + "/postgres";
        return new PostgresStorage(
                "jdbc:postgresql://" + address + parameters, address, "test", "zookit", passwordFile, 5_000);
    }

    @Test
    void aWrongOrMissingPasswordIsNotTemporary() {
        for (String parameters : List.of("", "?password=wrong")) {
            PostgresStorage storage = storage("127.0.0.1", parameters, Optional.empty());
            SQLException refused = assertThrows(SQLException.class, () -> storage.connect(TIMEOUT_MILLIS));
            assertTrue(refused.getMessage().contains("password"), refused.getMessage());
            assertFalse(storage.isTemporary(refused));
        }
    }

    @Test
    void anotherHostNeedsTlsWithAVerifiedCertificate() throws Exception {
        Optional<Path> password = Optional.of(database.passwordFile());
        PostgresStorage defaults = storage("127.0.0.2", "", password);
        SQLException plaintext = assertThrows(SQLException.class, () -> defaults.connect(TIMEOUT_MILLIS));
        assertTrue(plaintext.getMessage().contains("SSL"), plaintext.getMessage());

        String trust = "?sslrootcert=" + database.enableTls("127.0.0.3");
        assertThrows(SQLException.class, () -> defaults.connect(TIMEOUT_MILLIS));
        PostgresStorage trusting = storage("127.0.0.2", trust, password);
        SQLException otherName = assertThrows(SQLException.class, () -> trusting.connect(TIMEOUT_MILLIS));
        assertTrue(otherName.getMessage().contains("hostname"), otherName.getMessage());

        var _ = database.enableTls("127.0.0.2");
        RemoteConnection connection = trusting.connect(TIMEOUT_MILLIS);
        assertEquals("", connection.lease());
        connection.close();
    }
}
