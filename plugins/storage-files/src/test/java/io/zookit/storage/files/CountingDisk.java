package io.zookit.storage.files;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** A disk that counts the bytes that are read from files and written to them. */
final class CountingDisk implements DiskCalls {
    private final DiskCalls disk;
    private final AtomicLong readBytes = new AtomicLong();
    private final AtomicLong writtenBytes = new AtomicLong();

    CountingDisk(DiskCalls disk) {
        this.disk = disk;
    }

    /** Returns the number of bytes that an action reads. */
    long read(Runnable run) {
        return count(readBytes, run);
    }

    /** Returns the number of bytes that an action writes. */
    long written(Runnable run) {
        return count(writtenBytes, run);
    }

    private static long count(AtomicLong bytes, Runnable run) {
        long before = bytes.get();
        run.run();
        return bytes.get() - before;
    }

    @Override
    public DiskFile open(Path file, Access access) throws IOException {
        return new CountedFile(disk.open(file, access));
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        disk.rename(from, to);
    }

    @Override
    public void delete(Path file) throws IOException {
        disk.delete(file);
    }

    @Override
    public void forceDirectory(Path directory) throws IOException {
        disk.forceDirectory(directory);
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        return disk.list(directory);
    }

    @Override
    public Path createDirectories(Path directory) throws IOException {
        return disk.createDirectories(directory);
    }

    @Override
    public AutoCloseable tryLock(Path file) throws IOException {
        return disk.tryLock(file);
    }

    @Override
    public long usableBytes(Path directory) throws IOException {
        return disk.usableBytes(directory);
    }

    private final class CountedFile implements DiskFile {
        private final DiskFile file;

        CountedFile(DiskFile file) {
            this.file = file;
        }

        @Override
        public int read(ByteBuffer into, long offset) throws IOException {
            int count = file.read(into, offset);
            readBytes.addAndGet(count);
            return count;
        }

        @Override
        public void write(ByteBuffer from, long offset) throws IOException {
            writtenBytes.addAndGet(from.remaining());
            file.write(from, offset);
        }

        @Override
        public void force() throws IOException {
            file.force();
        }

        @Override
        public void truncate(long length) throws IOException {
            file.truncate(length);
        }

        @Override
        public long length() throws IOException {
            return file.length();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
