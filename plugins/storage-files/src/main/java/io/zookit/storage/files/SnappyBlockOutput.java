package io.zookit.storage.files;

import io.airlift.compress.v3.snappy.SnappyJavaCompressor;
import java.io.DataOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/**
 * Writes the stream format of snappy-java, which Apache ZooKeeper uses for {@code .snappy} snapshots: {@link #MAGIC}, the format version and
 * the oldest compatible version, and then each block of raw Snappy data after its length. Numbers are big-endian. Each write ends a block, so
 * the caller buffers. Not thread-safe.
 *
 * <p>Neither snappy-java nor aircompressor's native codec is used. They unpack a native library, so snapshots would not open where the temporary directory is read-only or
 * mounted with {@code noexec}, and {@code zookit-embedded} could not relocate it.
 */
final class SnappyBlockOutput extends FilterOutputStream {
    /** The byte 0x82, the letters {@code SNAPPY} and a zero byte. */
    static final long MAGIC = 0x82534e41_50505900L;

    static final int VERSION = 1;
    /** The uncompressed size of a block, which is the default of snappy-java. */
    static final int BLOCK_BYTES = 32 * 1024;

    private final SnappyJavaCompressor compressor = new SnappyJavaCompressor();
    private final byte[] compressed = new byte[compressor.maxCompressedLength(BLOCK_BYTES)];
    private final DataOutputStream data = new DataOutputStream(out);

    SnappyBlockOutput(OutputStream file) throws IOException {
        super(file);
        data.writeLong(MAGIC);
        data.writeInt(VERSION);
        data.writeInt(VERSION);
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one});
    }

    @Override
    public void write(byte[] bytes, int from, int count) throws IOException {
        for (int done = 0; done < count; done += BLOCK_BYTES) {
            int part = Math.min(count - done, BLOCK_BYTES);
            int length = compressor.compress(bytes, from + done, part, compressed, 0, compressed.length);
            data.writeInt(length);
            data.write(compressed, 0, length);
        }
    }
}
