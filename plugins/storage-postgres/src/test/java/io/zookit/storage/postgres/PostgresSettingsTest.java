package io.zookit.storage.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.SettingException;
import io.zookit.spi.storage.Storage;
import io.zookit.tck.PluginUnderTest;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PostgresSettingsTest {
    @TempDir
    Path directory = Path.of("");

    private Storage create(String url, String name) {
        return PluginUnderTest.create(
                new PostgresStorageProvider(), Map.of("url", url, "name", name), directory, directory);
    }

    @Test
    void theLocationOmitsTheParameters() {
        try (Storage storage =
                create("jdbc:postgresql://db1:5432,db2:5432/main?password=secret&sslpassword=x", "prod")) {
            assertEquals("postgresql://db1:5432,db2:5432/main (name prod)", storage.location());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "postgresql://db/main",
                "jdbc:postgresql://db",
                "jdbc:postgresql://user:secret@db/main",
                "jdbc:postgresql://db/main;password=secret",
                "jdbc:postgresql://db/main?sslmode=require;password=secret",
                "jdbc:postgresql://db/main?user=zookit?password=secret",
                "jdbc:postgresql://db/main?sslkey=key sslpassword=secret",
                "jdbc:postgresql://db:port/main?password=secret"
            })
    void anInvalidUrlIsRefused(String url) {
        String message =
                assertThrows(SettingException.class, () -> create(url, "prod")).getMessage();
        assertTrue(message.contains("expected jdbc:postgresql://HOST:PORT/DATABASE"), message);
    }

    @Test
    void theNameIsRequired() {
        String message = assertThrows(SettingException.class, () -> create("jdbc:postgresql://db/main", ""))
                .getMessage();
        assertTrue(message.contains("expected a name for the data"), message);
    }
}
