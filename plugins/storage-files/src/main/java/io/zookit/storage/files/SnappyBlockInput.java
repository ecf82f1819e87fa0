package io.zookit.storage.files;

import io.airlift.compress.v3.MalformedInputException;
import io.airlift.compress.v3.snappy.SnappyJavaDecompressor;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.zip.ZipException;

/**
 * Reads the stream format that {@link SnappyBlockOutput} describes. Like the JDK's gzip stream, it reports corrupt data
 * as a {@link ZipException} and truncated data as an {@link EOFException}. The format has no checksums; those of the
 * snapshot itself detect the remaining corruption. Not thread-safe.
 */
final class SnappyBlockInput extends InputStream {
    /** Limits the allocation that a corrupt length can cause. ZooKeeper writes blocks of 32 KiB. */
    private static final int BLOCK_BYTES_MAX = 1 << 20;

    private static final int HEADER_BYTES = 16;

    private final SnappyJavaDecompressor decompressor = new SnappyJavaDecompressor();
    private final InputStream in;
    private ByteBuffer block = ByteBuffer.allocate(0);

    SnappyBlockInput(InputStream file) throws IOException {
        in = file;
        ByteBuffer header = whole(in.readNBytes(HEADER_BYTES), HEADER_BYTES);
        if (header.getLong() != SnappyBlockOutput.MAGIC
                || header.getInt(HEADER_BYTES - Integer.BYTES) != SnappyBlockOutput.VERSION) {
            throw new ZipException("not in version 1 of the Snappy stream format");
        }
    }

    @Override
    public int read() throws IOException {
        return fill() ? block.get() & 0xff : -1;
    }

    @Override
    public int read(byte[] into, int from, int count) throws IOException {
        if (count > 0 && !fill()) {
            return -1;
        }
        int part = Math.min(count, block.remaining());
        block.get(into, from, part);
        return part;
    }

    /** Decompresses blocks until a byte is available. Returns false at the end of the stream. */
    private boolean fill() throws IOException {
        while (!block.hasRemaining()) {
            byte[] prefix = in.readNBytes(Integer.BYTES);
            if (prefix.length == 0) {
                return false;
            }
            int length = checked(whole(prefix, Integer.BYTES).getInt(), 1);
            byte[] compressed = whole(in.readNBytes(length), length).array();
            try {
                byte[] bytes = new byte[checked(decompressor.getUncompressedLength(compressed, 0), 0)];
                block = ByteBuffer.wrap(
                        bytes, 0, decompressor.decompress(compressed, 0, length, bytes, 0, bytes.length));
            } catch (MalformedInputException malformed) {
                throw new ZipException("corrupt Snappy block: " + malformed.getMessage());
            }
        }
        return true;
    }

    private static int checked(int length, int min) throws ZipException {
        if (length < min || length > BLOCK_BYTES_MAX) {
            throw new ZipException("invalid Snappy block length " + length);
        }
        return length;
    }

    private static ByteBuffer whole(byte[] bytes, int expected) throws EOFException {
        if (bytes.length < expected) {
            throw new EOFException("the Snappy stream is truncated");
        }
        return ByteBuffer.wrap(bytes);
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
