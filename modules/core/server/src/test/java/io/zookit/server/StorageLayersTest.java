package io.zookit.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.config.Config;
import io.zookit.kernel.PluginSource;
import io.zookit.kernel.Plugins;
import io.zookit.kernel.Surroundings;
import io.zookit.model.ErrorCode;
import io.zookit.spi.PluginContext;
import io.zookit.spi.PluginProvider;
import io.zookit.spi.storage.ForwardingStorage;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageCodec;
import io.zookit.spi.storage.StorageCodecProvider;
import io.zookit.spi.storage.StorageProvider;
import io.zookit.spi.storage.StorageWrapperProvider;
import io.zookit.storagehost.StoredExtent;
import io.zookit.storagehost.layout.StorageOwnership;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Servers whose storage has a layout of its own, codecs or wrappers. */
class StorageLayersTest {
    @TempDir
    Path directory;

    private final List<String> opened = new ArrayList<>();

    private ZookitServer start(String storage, String wrappers, PluginProvider<?>... installed) {
        Config config = Config.builder()
                .dataDir(directory)
                .set("clientPortAddress", "127.0.0.1")
                .set("preAllocSize", 64)
                .set("plugin.storage", storage)
                .set("plugin.storageWrappers", wrappers)
                .build();
        return ZookitServer.start(
                config,
                PluginSource.several(
                        PluginSource.services(getClass().getClassLoader()), PluginSource.instances(installed)));
    }

    private static int create(ZookitServer server) {
        try (server;
                RawClient client = RawClient.open(server.clientAddress())) {
            return client.create("/a", "", 0).error();
        }
    }

    private static void assertRefused(String reason, Executable start) {
        String message = assertThrows(RuntimeException.class, start).getMessage();
        assertTrue(message.contains(reason), message);
    }

    @Test
    void dataInAnUnknownLayoutIsNotIgnored() throws IOException {
        Remote remote = new Remote();
        assertEquals(0, create(start("remote", "", remote)));
        assertRefused("plugin.storage=remote", () -> start("mapdb", "", remote));
        assertRefused("belongs to the storage engine remote, which cannot be opened", () -> start("mapdb", ""));
        Files.writeString(directory.resolve(StorageOwnership.FILE), "");
        assertRefused("names no owner", () -> start("mapdb", ""));
        Files.writeString(directory.resolve(StorageOwnership.FILE), "owner=mapdb");
        assertEquals(0, create(start("mapdb", "")));
    }

    @Test
    void ownerWithoutDataIsReplaced() {
        Remote remote = new Remote();
        start("remote", "", remote).close();
        assertEquals(0, create(start("mapdb", "", remote)));
        start("mapdb", "").close();
    }

    @Test
    void aConversionByAnEarlierReleaseIsRespected() throws IOException {
        create(start("mapdb", ""));
        Files.delete(directory.resolve(StorageOwnership.FILE));
        try (Storage storage = Plugins.loadStorage(
                Config.builder().dataDir(directory).build(),
                PluginSource.services(getClass().getClassLoader()),
                Surroundings.ofMachine("test"))) {
            storage.open();
            storage.values().put(StoredExtent.GIVEN_TO, "remote".getBytes(UTF_8));
        }
        assertRefused("plugin.storage=remote", () -> start("mapdb", ""));
    }

    @Test
    void codecsStackAndCannotBeDropped() {
        PluginProvider<?>[] codecs = {new Shift("shift-1"), new Shift("shift-2")};
        assertEquals(0, create(start("shift-1+shift-2+mapdb", "", codecs)));
        assertRefused("plugin.storage=shift-1+shift-2+mapdb", () -> start("shift-2+mapdb", "", codecs));
        assertRefused("plugin.storage=shift-1+shift-2+mapdb", () -> start("mapdb", "", codecs));
        assertEquals(ErrorCode.NODE_EXISTS.code(), create(start("shift-1+shift-2+mapdb", "", codecs)));
    }

    @Test
    void wrappersCanBeAddedAndRemoved() {
        assertEquals(
                0, create(start("mapdb", "outer, inner", new Wrapper("inner", opened), new Wrapper("outer", opened))));
        assertEquals(List.of("outer", "inner"), opened);
        assertEquals(ErrorCode.NODE_EXISTS.code(), create(start("mapdb", "")));
    }

    @Test
    void aPluginInTheWrongPositionIsExplained() {
        PluginProvider<?>[] all = {new Shift("shift"), new Wrapper("outer", opened)};
        assertRefused("plugin.storage=shift+mapdb", () -> start("shift", "", all));
        assertRefused("plugin.storageWrappers=outer", () -> start("outer", "", all));
        assertRefused("outer is not a storage codec", () -> start("outer+mapdb", "", all));
        assertRefused("shift is not a storage wrapper", () -> start("mapdb", "shift", all));
        assertRefused("there is no plugin storage/shfit", () -> start("shfit+mapdb", "", all));
        assertRefused("expected the id", () -> start("shift+", "", all));
    }

    /** Keeps its data outside the data directory, like a database. */
    private static final class Remote implements StorageProvider {
        private final StorageProvider memory =
                ServiceLoader.load(StorageProvider.class, getClass().getClassLoader()).stream()
                        .map(ServiceLoader.Provider::get)
                        .filter(provider -> provider.id().equals("memory"))
                        .findFirst()
                        .orElseThrow();

        @Override
        public String id() {
            return "remote";
        }

        @Override
        public Storage create(PluginContext context) {
            return memory.create(context);
        }
    }

    private record Shift(String id) implements StorageCodecProvider, StorageCodec {
        @Override
        public StorageCodec codec(PluginContext context) {
            return this;
        }

        @Override
        public byte[] encode(byte[] plain, byte[] context) {
            return ByteBuffer.allocate(1 + plain.length).put(1, plain).array();
        }

        @Override
        public byte[] decode(byte[] encoded, byte[] context) {
            return Arrays.copyOfRange(encoded, 1, encoded.length);
        }
    }

    private record Wrapper(String id, List<String> opened) implements StorageWrapperProvider {
        @Override
        public Storage wrap(Storage inner, PluginContext context) {
            return new ForwardingStorage() {
                @Override
                public Storage wrapped() {
                    return inner;
                }

                @Override
                public void open() {
                    opened.add(id);
                    inner.open();
                }
            };
        }
    }
}
