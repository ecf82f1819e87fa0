package io.zookit.storage.files;

import io.airlift.compress.MalformedInputException;
import io.airlift.compress.snappy.SnappyDecompressor;
import java.io.DataInputStream;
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

    private final SnappyDecompressor decompressor = new SnappyDecompressor();
    private final DataInputStream in;
    private byte[] block = new byte[SnappyBlockOutput.BLOCK_BYTES];
    private int position;
    private int limit;

    SnappyBlockInput(InputStream file) throws IOException {
        in = new DataInputStream(file);
        ByteBuffer header = ByteBuffer.wrap(readExactly(HEADER_BYTES));
        if (header.getLong() != SnappyBlockOutput.MAGIC) {
            throw new ZipException("not in Snappy format");
        }
        int compatibleVersion = header.getInt(HEADER_BYTES - Integer.BYTES);
        if (compatibleVersion != SnappyBlockOutput.VERSION) {
            throw new ZipException("unsupported Snappy stream version " + compatibleVersion);
        }
    }

    @Override
    public int read() throws IOException {
        return fill() ? block[position++] & 0xff : -1;
    }

    @Override
    public int read(byte[] into, int from, int count) throws IOException {
        if (count == 0) {
            return 0;
        }
        if (!fill()) {
            return -1;
        }
        int part = Math.min(count, limit - position);
        System.arraycopy(block, position, into, from, part);
        position += part;
        return part;
    }

    /** Decompresses blocks until a byte is available. Returns false at the end of the stream. */
    private boolean fill() throws IOException {
        while (position == limit) {
            byte[] length = in.readNBytes(Integer.BYTES);
            if (length.length == 0) {
                return false;
            }
            if (length.length < Integer.BYTES) {
                throw truncated();
            }
            decompress(readExactly(checked(ByteBuffer.wrap(length).getInt(), 1)));
        }
        return true;
    }

    private void decompress(byte[] compressed) throws ZipException {
        try {
            int length = checked(SnappyDecompressor.getUncompressedLength(compressed, 0), 0);
            if (length > block.length) {
                block = new byte[length];
            }
            limit = decompressor.decompress(compressed, 0, compressed.length, block, 0, length);
            position = 0;
        } catch (MalformedInputException malformed) {
            ZipException corrupt = new ZipException("corrupt Snappy block: " + malformed.getMessage());
            corrupt.initCause(malformed);
            throw corrupt;
        }
    }

    private static int checked(int length, int min) throws ZipException {
        if (length < min || length > BLOCK_BYTES_MAX) {
            throw new ZipException("invalid Snappy block length " + length);
        }
        return length;
    }

    private byte[] readExactly(int count) throws IOException {
        byte[] bytes = new byte[count];
        if (in.readNBytes(bytes, 0, count) < count) {
            throw truncated();
        }
        return bytes;
    }

    private static EOFException truncated() {
        return new EOFException("the Snappy stream is truncated");
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
