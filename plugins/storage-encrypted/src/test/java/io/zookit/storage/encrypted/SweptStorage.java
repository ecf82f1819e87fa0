package io.zookit.storage.encrypted;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskStorageProvider;
import io.zookit.spi.PluginContext;
import io.zookit.spi.ServerClock;
import io.zookit.spi.Settings;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageProvider;
import io.zookit.storagehost.StorageAdapters;
import io.zookit.tck.PluginUnderTest;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.ServiceLoader;
import java.util.concurrent.ThreadFactory;
import java.util.random.RandomGenerator;

/** The storage formats that the damage sweep covers. */
enum SweptStorage {
    MAPDB("mapdb", Map.of()),
    FILES("files", Map.of()),
    FILES_GZIP("files", Map.of("snapshotCompression", "gz")),
    FILES_SNAPPY("files", Map.of("snapshotCompression", "snappy")),
    ENCRYPTED_MAPDB("mapdb", Map.of()),
    ENCRYPTED_FILES("files", Map.of());

    private final DiskStorageProvider provider;
    private final Map<String, String> settings = new HashMap<>(Map.of("preAllocSize", "4"));

    SweptStorage(String id, Map<String, String> more) {
        provider = (DiskStorageProvider) ServiceLoader.load(StorageProvider.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(found -> found.id().equals(id))
                .findFirst()
                .orElseThrow();
        if (isMapdb()) {
            settings.put("txnLogSizeLimitInKb", "4");
        }
        settings.putAll(more);
    }

    boolean isMapdb() {
        return provider.id().equals("mapdb");
    }

    /** Creates an unopened storage with a separate log directory. */
    Storage on(DiskCalls disk, Path keys) {
        Storage plain = provider.create(
                new Context(
                        PluginUnderTest.settings(provider, settings),
                        ServerClock.system(),
                        new Random(1),
                        Path.of("/data"),
                        Path.of("/log")),
                disk);
        return name().startsWith("ENCRYPTED")
                ? StorageAdapters.encoded(plain, "encrypted", new EncryptionCodec(keys))
                : plain;
    }

    private record Context(
            Settings settings, ServerClock clock, RandomGenerator random, Path dataDirectory, Path logDirectory)
            implements PluginContext {
        @Override
        public ThreadFactory threads(String role) {
            return Thread::new;
        }
    }
}
