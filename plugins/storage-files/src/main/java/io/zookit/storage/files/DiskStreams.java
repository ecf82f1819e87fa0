package io.zookit.storage.files;

import io.zookit.disk.DiskFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/** Adapts a file to sequential streams, as compression requires. Closing a stream leaves the file open. */
final class DiskStreams {
    /** Bytes written between two fsyncs, so that a concurrent fsync of the log does not wait for the whole file. */
    private static final long FORCE_BYTES = 4L << 20;

    private DiskStreams() {}

    static InputStream input(DiskFile file) {
        return new InputStream() {
            private long offset;

            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] into, int from, int count) throws IOException {
                int read = file.read(ByteBuffer.wrap(into, from, count), offset);
                offset += read;
                return read == 0 && count > 0 ? -1 : read;
            }

            @Override
            public int available() throws IOException {
                // The gzip decoder continues with the next member of a multi-member file only if bytes are available.
                return (int) Math.min(Integer.MAX_VALUE, file.length() - offset);
            }
        };
    }

    /** Returns a stream that syncs the file periodically. The caller must do the final sync. */
    static OutputStream output(DiskFile file) {
        return new OutputStream() {
            private long offset;
            private long forced;

            @Override
            public void write(int one) throws IOException {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int from, int count) throws IOException {
                file.write(ByteBuffer.wrap(bytes, from, count), offset);
                offset += count;
                if (offset - forced >= FORCE_BYTES) {
                    file.force();
                    forced = offset;
                }
            }
        };
    }
}
