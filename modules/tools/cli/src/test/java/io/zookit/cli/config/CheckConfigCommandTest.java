package io.zookit.cli.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.config.ConfigEntry;
import io.zookit.config.Origin;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckConfigCommandTest {
    @ParameterizedTest
    @CsvSource({
        "storage.jdbc.url, jdbc:postgresql://db:5432/zk, jdbc:postgresql://db:5432/zk",
        "storage.jdbc.url, jdbc:postgresql://db/zk?user=zk&password=hunter2, ***",
        "auth.ldap.url, ldap://zk:hunter2@directory, ***",
        "ssl.keyStore.password, hunter2, ***",
        "session.secretUse, require, require"
    })
    void effectiveValuesHideCredentials(String key, String value, String shown) {
        assertEquals(shown, CheckConfigCommand.masked(new ConfigEntry(key, value, new Origin.Application())));
    }
}
