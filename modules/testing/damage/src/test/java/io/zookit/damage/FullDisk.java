package io.zookit.damage;

import io.zookit.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/** The real file system, which a test can fill. A write then succeeds only in blocks that its file has, or that were freed since. */
final class FullDisk extends FailingDisk {
    private static final int BLOCK_BYTES = 4_096;
    private static final long CAPACITY_BLOCKS = 1 << 24;

    private final Map<Path, BitSet> blocks = new HashMap<>();
    private long capacityBlocks = CAPACITY_BLOCKS;

    synchronized void fill() {
        capacityBlocks = usedBlocks();
    }

    synchronized void free() {
        capacityBlocks = CAPACITY_BLOCKS;
    }

    private long usedBlocks() {
        return blocks.values().stream().mapToLong(BitSet::cardinality).sum();
    }

    private static int blocksOf(long bytes) {
        return Math.toIntExact((bytes + BLOCK_BYTES - 1) / BLOCK_BYTES);
    }

    private synchronized void allocate(BitSet file, long offset, int bytes) throws IOException {
        int first = Math.toIntExact(offset / BLOCK_BYTES);
        int end = blocksOf(offset + bytes);
        if (usedBlocks() + end - first - file.get(first, end).cardinality() > capacityBlocks) {
            throw new IOException("No space left on device");
        }
        file.set(first, end);
    }

    private synchronized void shorten(BitSet file, long length) {
        file.clear(blocksOf(length), Integer.MAX_VALUE);
    }

    @Override
    public synchronized long usableBytes(Path directory) {
        return (capacityBlocks - usedBlocks()) * BLOCK_BYTES;
    }

    @Override
    public synchronized DiskFile open(Path path, Access access) throws IOException {
        DiskFile file = super.open(path, access);
        BitSet allocated = blocks.computeIfAbsent(path, created -> new BitSet());
        shorten(allocated, file.length());
        return new DiskFile() {
            @Override
            public int read(ByteBuffer into, long offset) throws IOException {
                return file.read(into, offset);
            }

            @Override
            public void write(ByteBuffer from, long offset) throws IOException {
                allocate(allocated, offset, from.remaining());
                file.write(from, offset);
            }

            @Override
            public void force() throws IOException {
                file.force();
            }

            @Override
            public void truncate(long length) throws IOException {
                file.truncate(length);
                shorten(allocated, length);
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
    public synchronized void rename(Path from, Path to) throws IOException {
        super.rename(from, to);
        blocks.put(to, blocks.getOrDefault(from, new BitSet()));
        blocks.remove(from);
    }

    @Override
    public synchronized void delete(Path file) throws IOException {
        super.delete(file);
        blocks.remove(file);
    }
}
