package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.config.Config;
import io.zookit.server.data.UnencodedData;
import io.zookit.storagehost.layout.StorageOwnership;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The search for plaintext beside an encrypted storage. */
class UnencodedDataTest {
    @TempDir
    Path directory;

    @BeforeEach
    void createEncryptedData() throws IOException {
        for (String file : List.of(
                "data/myid",
                "data/encrypted+mapdb/mapdb-1/snapshot.5",
                "data/encrypted+files.until-20300101-000000/version-2/log.1",
                "data/data.until-20300101-000000/encrypted+mapdb/mapdb-1/log.1",
                "log/encrypted+mapdb/mapdb-1/log.6")) {
            create(file);
        }
        Files.writeString(
                directory.resolve("data").resolve(StorageOwnership.FILE),
                "owner=encrypted+mapdb\npaths.encrypted+mapdb=encrypted+mapdb\npaths.journal=wal\n");
    }

    private void create(String file) throws IOException {
        Files.createDirectories(directory.resolve(file).getParent());
        Files.createFile(directory.resolve(file));
    }

    private Config config(String storage, String data) {
        return Config.builder()
                .dataDir(directory.resolve(data))
                .set("dataLogDir", directory.resolve("log").toString())
                .set("plugin.storage", storage)
                .build();
    }

    private void assertNames(String path, List<String> warnings) {
        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(warnings.get(0).contains("remains in " + directory.resolve(path) + ". "), warnings::toString);
    }

    @ParameterizedTest
    @CsvSource({
        "data/version-2/snapshot.0, data/version-2",
        "log/version-2/log.1, log/version-2",
        "data/version-2.converted/snapshot.0, data/version-2.converted",
        "data/version-2.tar.gz, data/version-2.tar.gz",
        "data/mapdb-1/value.sessionSecret, data/mapdb-1",
        "data/mapdb-1.until-20300101-000000/log.1, data/mapdb-1.until-20300101-000000",
        "data/data.until-20300101-000000/mapdb-1/log.1, data/data.until-20300101-000000/mapdb-1",
        "log/data.until-20300101-000000-2/other/table, log/data.until-20300101-000000-2/other",
        "data/history-index/index.1, data/history-index",
        "data/wal/0001, data/wal",
        "data/other.until-20300101-000000/table, data/other.until-20300101-000000",
        "data/compressed+mapdb/mapdb-1/log.1, data/compressed+mapdb/mapdb-1",
        "data/copies/monday/snapshot.7.gz, data/copies/monday",
        "data/snapshot.7, data/snapshot.7"
    })
    void eachPlaceIsNamed(String file, String named) throws IOException {
        create(file);
        assertNames(named, UnencodedData.warnings(config("encrypted+mapdb", "data")));
        assertEquals(List.of(), UnencodedData.warnings(config("mapdb", "data")));
    }

    @Test
    void encryptedDataAndEmptyDirectoriesAreNotNamed() throws IOException {
        Files.createDirectory(directory.resolve("data/version-2"));
        assertEquals(List.of(), UnencodedData.warnings(config("encrypted+mapdb", "data")));
    }

    @Test
    void theSourceOfAConversionIsSearchedToo() throws IOException {
        create("earlier/mapdb-1/log.1");
        Config target = config("encrypted+mapdb", "data");
        assertNames("earlier/mapdb-1", UnencodedData.warnings(target, List.of(config("mapdb", "earlier"), target)));
    }
}
