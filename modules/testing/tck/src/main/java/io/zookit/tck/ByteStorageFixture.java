package io.zookit.tck;

import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.ByteStorage;
import io.zookit.spi.storage.Storage;
import io.zookit.storagehost.framed.FramedStorage;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** Runs the server's formats on a {@link ByteStorage} in a real directory. It simulates every fault above the plugin. */
final class ByteStorageFixture implements StorageFixture {
    private final Supplier<ByteStorage> plugins;
    private final Path data;
    private final Path log;
    private final List<byte[]> damaged = new CopyOnWriteArrayList<>();
    private final Random random = new Random(1);
    private FaultyByteStorage faults;
    private Storage storage;

    ByteStorageFixture(Supplier<ByteStorage> plugins, Path data, Path log, RecentCalls calls) {
        this.plugins = plugins;
        this.data = data;
        this.log = log;
        faults = new FaultyByteStorage(plugins.get(), damaged, calls);
        storage = new FramedStorage(faults, data, log, ServerClock.system());
        storage.open();
    }

    @Override
    public Storage storage() {
        return storage;
    }

    @Override
    public Storage reopen() {
        storage.close();
        faults = faults.next(plugins.get());
        storage = new FramedStorage(faults, data, log, ServerClock.system());
        storage.open();
        return storage;
    }

    @Override
    public Storage crash() {
        try {
            faults.tearLog(random);
        } catch (Exception failure) {
            throw new AssertionError("cannot append to the log", failure);
        }
        faults.failWrites();
        return reopen();
    }

    @Override
    public void failWrites() {
        faults.failWrites();
    }

    @Override
    public void resumeWrites() {
        faults.resumeWrites();
    }

    @Override
    public void damage(byte[] content) {
        damaged.add(content);
    }

    @Override
    public void close() {
        storage.close();
    }
}
