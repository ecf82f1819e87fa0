package io.zookit.benchmarks;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The transaction log of the null server: a zero-filled file that is overwritten cyclically and never read. A sync is
 * one write and one {@code fdatasync}, with direct I/O where the file system supports it. Not thread-safe.
 */
final class NullLog implements AutoCloseable {
    private static final int BLOCK_BYTES = 4096;
    private static final int BATCH_BYTES = 2 << 20;
    private static final int FILE_BYTES = 16 << 20;

    private final FileChannel file;
    private final ByteBuffer batch =
            ByteBuffer.allocateDirect(BATCH_BYTES + BLOCK_BYTES).alignedSlice(BLOCK_BYTES);
    private long position;
    private long syncs;

    /** Opens the log, and fills a new file with zeros so that later syncs need no metadata update. */
    NullLog(Path path) throws IOException {
        file = open(path);
        if (file.size() < FILE_BYTES) {
            while (position < FILE_BYTES) {
                position += file.write(batch.clear().limit(BATCH_BYTES), position);
            }
            file.force(true);
            batch.clear();
        }
    }

    private static FileChannel open(Path path) throws IOException {
        try {
            // The compiler warns about any direct reference to this class.
            OpenOption direct = (OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption")
                    .getField("DIRECT")
                    .get(null);
            if (BLOCK_BYTES
                            % Files.getFileStore(path.toAbsolutePath().getParent())
                                    .getBlockSize()
                    == 0) {
                return FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE, direct);
            }
        } catch (ReflectiveOperationException | UnsupportedOperationException | IOException unsupported) {
            System.err.println("Direct I/O is unavailable, using the page cache: " + unsupported);
        }
        return FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    /** Adds a request of at most {@link NullConnection#MAX_FRAME_BYTES} to the current batch. */
    void append(long zxid, ByteBuffer source, int start, int length) throws IOException {
        if (batch.remaining() < Long.BYTES + Integer.BYTES + length) {
            writeBatch();
        }
        batch.putLong(zxid).putInt(length);
        batch.put(batch.position(), source, start, length).position(batch.position() + length);
    }

    /** Makes all appended requests durable. */
    void sync() throws IOException {
        writeBatch();
        file.force(false);
        syncs++;
    }

    /** Returns the number of syncs since the log was opened. */
    long syncs() {
        return syncs;
    }

    private void writeBatch() throws IOException {
        int length = (batch.position() + BLOCK_BYTES - 1) & -BLOCK_BYTES;
        if (position + length > FILE_BYTES) {
            position = 0;
        }
        batch.position(0).limit(length);
        while (batch.hasRemaining()) {
            position += file.write(batch, position);
        }
        batch.clear();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
