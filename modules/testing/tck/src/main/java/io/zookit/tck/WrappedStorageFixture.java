package io.zookit.tck;

import io.zookit.disk.DiskStorageProvider;
import io.zookit.spi.PluginContext;
import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageCodec;
import io.zookit.spi.storage.StorageCodecProvider;
import io.zookit.spi.storage.StorageProvider;
import io.zookit.spi.storage.StorageWrapperProvider;
import io.zookit.storagehost.StorageAdapters;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * A fixture for a codec or a wrapper on top of another storage, on a {@link SimulatedDisk}. It supports all
 * capabilities: to corrupt encoded data, it looks up the encoded form of the content.
 */
public final class WrappedStorageFixture implements StorageFixture {
    private static final Path DIRECTORY = Path.of("/data");
    private static final int SEARCHED_BYTES = 16;

    private record Unit(byte[] plain, byte[] encoded) {}

    private final Queue<Unit> units = new ConcurrentLinkedQueue<>();
    private final SimulatedDiskFixture disk;
    private @Nullable Storage wrapped;

    /**
     * Opens an empty storage.
     *
     * @param provider a {@link StorageCodecProvider} or a {@link StorageWrapperProvider}
     * @param settings its settings by name, without the prefix
     * @param storage the id of the storage to wrap, {@code mapdb} or {@code files}, which must be a test dependency
     */
    public WrappedStorageFixture(StorageProvider provider, Map<String, String> settings, String storage) {
        DiskStorageProvider inner = (DiskStorageProvider) ServiceLoader.load(StorageProvider.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(found -> found.id().equals(storage))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalStateException("add io.zookit:zookit-storage-" + storage + " with scope test"));
        Map<String, String> smallFiles = storage.equals("mapdb")
                ? Map.of("preAllocSize", "64", "txnLogSizeLimitInKb", "64")
                : Map.of("preAllocSize", "64");
        disk = new SimulatedDiskFixture(
                calls -> wrap(inner.create(context(inner, smallFiles), calls), provider, context(provider, settings)));
    }

    private static PluginContext context(StorageProvider provider, Map<String, String> settings) {
        return new ContractContext(provider, settings, ServerClock.system(), DIRECTORY, DIRECTORY);
    }

    private Storage wrap(Storage inner, StorageProvider provider, PluginContext context) {
        wrapped = inner;
        return provider instanceof StorageCodecProvider codec
                ? StorageAdapters.encoded(inner, codec.id(), new Recording(codec.codec(context), units))
                : ((StorageWrapperProvider) provider).wrap(inner, context);
    }

    /** Returns the storage inside {@link #storage}, which shows the data as it is stored. */
    public Storage wrapped() {
        return Objects.requireNonNull(wrapped);
    }

    @Override
    public void damage(byte[] content) {
        disk.damage(units.stream()
                .filter(unit -> SimulatedFile.indexOf(unit.plain(), content) >= 0)
                .findFirst()
                .map(unit -> middle(unit.encoded()))
                .orElse(content));
    }

    private static byte[] middle(byte[] bytes) {
        return Arrays.copyOfRange(bytes, bytes.length / 2, Math.min(bytes.length, bytes.length / 2 + SEARCHED_BYTES));
    }

    @Override
    public Storage storage() {
        return disk.storage();
    }

    @Override
    public Storage reopen() {
        return disk.reopen();
    }

    @Override
    public Storage crash() {
        return disk.crash();
    }

    @Override
    public void failWrites() {
        disk.failWrites();
    }

    @Override
    public void resumeWrites() {
        disk.resumeWrites();
    }

    @Override
    public void close() {
        disk.close();
    }

    private record Recording(StorageCodec codec, Queue<Unit> units) implements StorageCodec {
        @Override
        public byte[] encode(byte[] plain, byte[] context) {
            byte[] encoded = codec.encode(plain, context);
            units.add(new Unit(plain.clone(), encoded));
            return encoded;
        }

        @Override
        public void open() {
            codec.open();
        }

        @Override
        public byte[] decode(byte[] encoded, byte[] context) {
            return codec.decode(encoded, context);
        }

        @Override
        public boolean isOutdated(byte[] encoded) {
            return codec.isOutdated(encoded);
        }
    }
}
