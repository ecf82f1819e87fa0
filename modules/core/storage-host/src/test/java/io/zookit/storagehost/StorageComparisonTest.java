package io.zookit.storagehost;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.config.Config;
import io.zookit.spi.storage.Storage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StorageComparisonTest {
    @TempDir
    Path directory;

    private final Map<String, MemoryProvider> installed =
            new TreeMap<>(Map.of("left", new MemoryProvider("left"), "right", new MemoryProvider("right")));

    private Config config(String id) {
        return Config.builder().dataDir(directory).set("plugin.storage", id).build();
    }

    private Storage load(Config config) {
        MemoryProvider provider = installed.get(StorageSelection.name(config));
        if (provider == null) {
            throw new IllegalArgumentException("the plugin is not installed");
        }
        return provider.storage(directory, directory);
    }

    /** Uses a storage as a server would. */
    private void use(String id, long zxid, Map<String, String> values) throws IOException {
        try (Storage storage = load(config(id))) {
            storage.open();
            StorageOwnership.claim(config(id), storage);
            new ExpectedLog().write(storage.log(), zxid, zxid, 0);
            values.forEach((name, value) -> storage.values().put(name, value.getBytes(UTF_8)));
        }
    }

    private List<String> newerThan(String id) throws IOException {
        try (Storage storage = load(config(id))) {
            storage.open();
            return new StorageComparison(config(id), this::load, installed::containsKey).newerThan(storage);
        }
    }

    private void assertOnlyLeftIsStale(String finding) throws IOException {
        List<String> findings = newerThan("left");
        assertEquals(1, findings.size());
        assertTrue(findings.get(0).contains(finding), findings::toString);
        assertTrue(findings.get(0).contains("plugin.storage=right"), findings::toString);
        assertEquals(List.of(), newerThan("right"));
    }

    @Test
    void equalCopiesAreBothCurrent() throws IOException {
        use("left", 5, Map.of());
        use("right", 5, Map.of());
        assertEquals(List.of(), newerThan("left"));
        assertEquals(List.of(), newerThan("right"));
    }

    @Test
    void aHigherZxidIsNewer() throws IOException {
        use("right", 6, Map.of());
        use("left", 5, Map.of());
        assertOnlyLeftIsStale("(0x6, epoch 0");
    }

    @Test
    void aHigherAcceptedEpochIsNewer() throws IOException {
        use("left", 5, Map.of());
        use("right", 5, Map.of("acceptedEpoch", "2"));
        assertOnlyLeftIsStale("(0x5, epoch 2");
    }

    @Test
    void theTargetOfAConversionIsNewerThanItsSource() throws IOException {
        use("left", 5, Map.of(StoredExtent.GIVEN_TO, "right"));
        use("right", 5, Map.of());
        assertOnlyLeftIsStale("converted since");
    }

    @Test
    void aLaterWriteIsNewerOnlyBeyondTheClockSkew() {
        StoredExtent own = new StoredExtent(9, 0, 1_000, false);
        assertFalse(own.isOlderThan(new StoredExtent(5, 0, 301_000, false)));
        assertTrue(own.isOlderThan(new StoredExtent(5, 0, 301_001, false)));
    }

    @Test
    void aStorageThatCannotBeOpenedIsComparedByItsFileNames() throws IOException {
        use("left", 5, Map.of());
        Path folder = Files.createDirectory(directory.resolve("version-2"));
        Files.createFile(folder.resolve("log.5"));
        assertEquals(List.of(), newerThan("left"));
        Files.createFile(folder.resolve("snapshot.6"));
        assertTrue(newerThan("left").get(0).contains("plugin.storage=files"));
    }
}
