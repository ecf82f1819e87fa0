package io.zookit.storage.files;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** Selects the compression of a snapshot by the suffix of its file name, as Apache ZooKeeper does. */
final class SnapshotCompression {
    private static final int BUFFER_BYTES = 1 << 16;

    private SnapshotCompression() {}

    /** Returns a stream of the uncompressed content of the named file. */
    static InputStream decompress(String fileName, InputStream file) throws IOException {
        if (fileName.endsWith(SnapshotFiles.SNAPPY)) {
            return new SnappyBlockInput(file);
        }
        return fileName.endsWith(SnapshotFiles.GZIP) ? new GZIPInputStream(file, BUFFER_BYTES) : file;
    }

    /** Returns a stream that compresses into the named file. The call itself does not write to the file. */
    static OutputStream compress(String fileName, OutputStream file) throws IOException {
        if (fileName.endsWith(SnapshotFiles.SNAPPY)) {
            return new BufferedOutputStream(
                    new SnappyBlockOutput(new BufferedOutputStream(file, BUFFER_BYTES)), SnappyBlockOutput.BLOCK_BYTES);
        }
        return fileName.endsWith(SnapshotFiles.GZIP)
                ? new GZIPOutputStream(new BufferedOutputStream(file, BUFFER_BYTES), BUFFER_BYTES)
                : file;
    }
}
