package io.zookit.tck;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFile;
import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.BlobStore;
import io.zookit.spi.storage.ByteStorage;
import io.zookit.spi.storage.Storage;
import io.zookit.storagehost.framed.FramedStorage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/** A byte storage on {@link DiskCalls}, so that the server's formats can be tested on a simulated disk. */
class DiskByteStorage implements ByteStorage, BlobStore {
    /** An odd size, so that parts end within headers too. */
    private static final int READ_BYTES = 4_099;

    private final DiskCalls disk;
    private Path directory;
    private DiskByteStorage log;

    DiskByteStorage(DiskCalls disk) {
        this.disk = disk;
    }

    static Storage framed(DiskCalls disk) {
        return new FramedStorage(new DiskByteStorage(disk), Path.of("/data"), Path.of("/data"), ServerClock.system());
    }

    @Override
    public void open(Path dataDirectory, Path logDirectory) throws IOException {
        log = new DiskByteStorage(disk);
        log.use(logDirectory);
        use(dataDirectory);
    }

    private void use(Path given) throws IOException {
        directory = disk.createDirectories(given);
        disk.forceDirectory(directory);
    }

    @Override
    public BlobStore log() {
        return log;
    }

    @Override
    public BlobStore snapshots() {
        return this;
    }

    @Override
    public void close() {}

    @Override
    public List<String> names() throws IOException {
        return disk.list(directory);
    }

    @Override
    public long length(String name) throws IOException {
        try (DiskFile file = disk.open(directory.resolve(name), DiskCalls.Access.READ)) {
            return file.length();
        } catch (NoSuchFileException absent) {
            return 0;
        }
    }

    @Override
    public void append(String name, long offset, byte[] bytes) throws IOException {
        try (DiskFile file =
                disk.open(directory.resolve(name), offset == 0 ? DiskCalls.Access.CREATE : DiskCalls.Access.WRITE)) {
            file.write(ByteBuffer.wrap(bytes), offset);
        }
    }

    @Override
    public void sync(String name) throws IOException {
        try (DiskFile file = disk.open(directory.resolve(name), DiskCalls.Access.WRITE)) {
            file.force();
        }
        disk.forceDirectory(directory);
    }

    @Override
    public byte[] read(String name, long offset) throws IOException {
        try (DiskFile file = disk.open(directory.resolve(name), DiskCalls.Access.READ)) {
            byte[] bytes = new byte[READ_BYTES];
            return Arrays.copyOf(bytes, file.read(ByteBuffer.wrap(bytes), offset));
        } catch (NoSuchFileException absent) {
            return new byte[0];
        }
    }

    @Override
    public void truncate(String name, long length) throws IOException {
        try (DiskFile file = disk.open(directory.resolve(name), DiskCalls.Access.WRITE)) {
            file.truncate(length);
            file.force();
        }
    }

    @Override
    public void delete(String name) throws IOException {
        if (names().contains(name)) {
            disk.delete(directory.resolve(name));
            disk.forceDirectory(directory);
        }
    }
}
