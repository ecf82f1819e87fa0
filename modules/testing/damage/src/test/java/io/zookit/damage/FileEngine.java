package io.zookit.damage;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFile;
import io.zookit.disk.RealDisk;
import io.zookit.spi.storage.BlobStore;
import io.zookit.spi.storage.ByteStorage;
import io.zookit.spi.storage.CorruptStorageException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;

/** A byte storage in plain files, without fsync. Like a database, it can report corruption that only it can detect. */
final class FileEngine implements ByteStorage {
    static final String ID = "engine";

    /** A directory with this file cannot be opened. */
    static final String FAILS_TO_OPEN = "fails-to-open";

    /** A directory with this file can be opened and read, but not written. */
    static final String FAILS_TO_WRITE = "fails-to-write";

    private final DiskCalls disk;
    private Store data;
    private Store log;

    FileEngine() {
        this(new RealDisk(false));
    }

    /** @param disk lists, reads and deletes the blobs */
    FileEngine(DiskCalls disk) {
        this.disk = disk;
    }

    @Override
    public void open(Path dataDirectory, Path logDirectory) {
        data = new Store(disk, dataDirectory);
        log = new Store(disk, logDirectory);
        data.failIf(FAILS_TO_OPEN);
        log.failIf(FAILS_TO_OPEN);
    }

    @Override
    public BlobStore log() {
        return log;
    }

    @Override
    public BlobStore snapshots() {
        return data;
    }

    @Override
    public byte[] get(String name) throws IOException {
        Path file = data.directory.resolve("value." + name);
        return Files.exists(file) ? Files.readAllBytes(file) : null;
    }

    @Override
    public void put(String name, byte[] value) throws IOException {
        data.failIf(FAILS_TO_WRITE);
        Files.move(
                Files.write(data.directory.resolve("value.tmp"), value),
                data.directory.resolve("value." + name),
                StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void close() {}

    private record Store(DiskCalls disk, Path directory) implements BlobStore {
        void failIf(String marker) {
            if (Files.exists(directory.resolve(marker))) {
                throw new CorruptStorageException("a page in " + directory + " fails its checksum");
            }
        }

        @Override
        public List<String> names() throws IOException {
            return disk.list(directory);
        }

        @Override
        public long length(String name) {
            return directory.resolve(name).toFile().length();
        }

        @Override
        public void append(String name, long offset, byte[] bytes) throws IOException {
            failIf(FAILS_TO_WRITE);
            try (RandomAccessFile file =
                    new RandomAccessFile(directory.resolve(name).toFile(), "rw")) {
                file.seek(offset);
                file.write(bytes);
            }
        }

        @Override
        public void sync(String name) {}

        @Override
        public byte[] read(String name, long offset) throws IOException {
            if (offset >= length(name)) {
                return new byte[0];
            }
            try (DiskFile file = disk.open(directory.resolve(name), DiskCalls.Access.READ)) {
                byte[] part = new byte[8_192];
                return Arrays.copyOf(part, file.read(ByteBuffer.wrap(part), offset));
            }
        }

        @Override
        public void truncate(String name, long length) throws IOException {
            try (RandomAccessFile file =
                    new RandomAccessFile(directory.resolve(name).toFile(), "rw")) {
                file.setLength(length);
            }
        }

        @Override
        public void delete(String name) throws IOException {
            if (Files.exists(directory.resolve(name))) {
                disk.delete(directory.resolve(name));
            }
        }
    }
}
