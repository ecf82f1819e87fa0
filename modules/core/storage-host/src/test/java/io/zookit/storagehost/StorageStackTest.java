package io.zookit.storagehost;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.config.Config;
import io.zookit.config.keys.BasicKey;
import io.zookit.spi.PluginContext;
import io.zookit.spi.SettingException;
import io.zookit.spi.storage.ForwardingStorage;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageCodec;
import io.zookit.spi.storage.StorageCodecProvider;
import io.zookit.spi.storage.StorageProvider;
import io.zookit.spi.storage.StorageWrapperProvider;
import io.zookit.storagehost.layout.StorageStack;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StorageStackTest {
    @TempDir
    Path directory;

    private final MemoryProvider journal = new MemoryProvider("journal");

    private record Codec(String id) implements StorageCodecProvider {
        @Override
        public StorageCodec codec(PluginContext context) {
            return new KeyedCodec(1);
        }
    }

    private record Wrapper(String id) implements StorageWrapperProvider {
        @Override
        public Storage wrap(Storage inner, PluginContext context) {
            return new Wrapped(inner);
        }
    }

    private record Wrapped(Storage wrapped) implements ForwardingStorage {}

    private Config config(String storage, String wrappers) {
        return Config.builder()
                .dataDir(directory)
                .set("plugin.storage", storage)
                .set(BasicKey.PLUGIN_STORAGE_WRAPPERS.key(), wrappers)
                .build();
    }

    private Storage build(Config config, StorageProvider... innermostFirst) {
        StorageStack stack = new StorageStack(config);
        Storage top = null;
        for (StorageProvider provider : innermostFirst) {
            assertTrue(stack.isReadyFor(provider.id()));
            Path own = stack.directory(provider.id(), directory);
            PluginContext context = new DirectoryContext(own, own);
            top = stack.create(provider, context, () -> context);
            stack.push(top);
        }
        return top;
    }

    @Test
    void layersAreListedInnermostFirst() {
        Config config = config("zip + keyed + journal", "outer, inner");
        assertEquals("zip+keyed+journal", StorageSelection.name(config));
        assertEquals(List.of("keyed", "zip"), StorageSelection.codecs(config));
        assertEquals(List.of("journal", "keyed", "zip", "inner", "outer"), StorageSelection.layers(config));
        assertFalse(new StorageStack(config).isReadyFor("keyed"));
    }

    @Test
    void encodedDataHasItsOwnSubdirectoryAndAWrapperIsOutermost() {
        byte[] value = "plain text".getBytes(UTF_8);
        try (Storage storage =
                build(config("keyed+journal", "audit"), journal, new Codec("keyed"), new Wrapper("audit"))) {
            storage.open();
            storage.values().put("name", value);

            assertInstanceOf(Wrapped.class, storage);
            assertArrayEquals(value, storage.values().get("name"));
            assertFalse(journal.bytes().contains(value));
            assertEquals(Set.of(directory.resolve("keyed+journal")), Set.copyOf(storage.paths()));
            assertTrue(Files.isDirectory(directory.resolve("keyed+journal/journal")));
        }
    }

    @Test
    void codecsAndWrappersCannotChangePlaces() {
        assertThrows(SettingException.class, () -> build(config("audit+journal", ""), journal, new Wrapper("audit")));
        assertThrows(SettingException.class, () -> build(config("journal", "keyed"), journal, new Codec("keyed")));
    }
}
