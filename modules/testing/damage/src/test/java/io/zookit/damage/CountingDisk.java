package io.zookit.damage;

import io.zookit.disk.DiskBlocks;
import io.zookit.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** The real file system without syncs. Counts the operations whose number grows with the age of a directory. */
final class CountingDisk extends FailingDisk {
    private static final int SPARSE_BYTES_MIN = 64 << 10;

    final AtomicLong listedNames = new AtomicLong();
    final AtomicLong readBytes = new AtomicLong();
    final AtomicLong reads = new AtomicLong();
    final AtomicLong directorySyncs = new AtomicLong();
    volatile Runnable afterDeletion = () -> {};

    void reset() {
        List.of(listedNames, readBytes, reads, directorySyncs).forEach(count -> count.set(0));
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        List<String> names = super.list(directory);
        listedNames.addAndGet(names.size());
        return names;
    }

    @Override
    public void forceDirectory(Path directory) {
        directorySyncs.incrementAndGet();
    }

    @Override
    public void delete(Path file) throws IOException {
        super.delete(file);
        afterDeletion.run();
    }

    @Override
    public DiskFile open(Path path, Access access) throws IOException {
        DiskFile file = super.open(path, access == Access.CREATE_BLOCKS ? Access.CREATE : access);
        return new DiskFile() {
            @Override
            public int read(ByteBuffer into, long offset) throws IOException {
                int count = file.read(into, offset);
                reads.incrementAndGet();
                readBytes.addAndGet(count);
                return count;
            }

            /** Leaves the padding of a small snapshot sparse, because it would fill a gigabyte. */
            @Override
            public void write(ByteBuffer from, long offset) throws IOException {
                int length = from.remaining();
                int padding = length - DiskBlocks.BYTES;
                if (access == Access.CREATE
                        && length > SPARSE_BYTES_MIN
                        && from.slice(from.limit() - padding, padding).equals(ByteBuffer.allocate(padding))) {
                    file.write(from.slice(from.position(), DiskBlocks.BYTES), offset);
                    file.write(from.position(from.limit() - 1), offset + length - 1);
                } else {
                    file.write(from, offset);
                }
            }

            @Override
            public void force() {}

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
}
