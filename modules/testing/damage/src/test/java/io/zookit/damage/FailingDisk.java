package io.zookit.damage;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFile;
import io.zookit.disk.RealDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The real file system, with blocks whose reads fail. A file that is replaced has no bad block. */
class FailingDisk implements DiskCalls {
    private static final int BLOCK_BYTES = 512;

    private final RealDisk disk = new RealDisk(true);
    private final Map<Path, Long> badBlocks = new ConcurrentHashMap<>();

    void failReads(Path file, long offset) throws IOException {
        badBlocks.put(file.toRealPath(), offset / BLOCK_BYTES * BLOCK_BYTES);
    }

    void recover() {
        badBlocks.clear();
    }

    @Override
    public DiskFile open(Path path, Access access) throws IOException {
        if (access == Access.CREATE || access == Access.CREATE_BLOCKS) {
            badBlocks.remove(path);
        }
        DiskFile file = disk.open(path, access);
        return new DiskFile() {
            @Override
            public int read(ByteBuffer into, long offset) throws IOException {
                Long bad = badBlocks.get(path);
                if (bad != null && offset < bad + BLOCK_BYTES && offset + into.remaining() > bad) {
                    throw new IOException("Input/output error");
                }
                return file.read(into, offset);
            }

            @Override
            public void write(ByteBuffer from, long offset) throws IOException {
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
        };
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        disk.rename(from, to);
        badBlocks.remove(to);
    }

    @Override
    public void delete(Path file) throws IOException {
        disk.delete(file);
        badBlocks.remove(file);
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
    public Path realPath(Path directory) throws IOException {
        return disk.realPath(directory);
    }

    @Override
    public AutoCloseable tryLock(Path file) throws IOException {
        return disk.tryLock(file);
    }

    @Override
    public long usableBytes(Path directory) throws IOException {
        return disk.usableBytes(directory);
    }

    @Override
    public long writtenMillis(Path file) throws IOException {
        return disk.writtenMillis(file);
    }
}
