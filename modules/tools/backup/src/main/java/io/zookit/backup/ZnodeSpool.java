package io.zookit.backup;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the znodes that a backup has read on disk, so that the tree need not fit in memory. Znodes from the initial
 * scan of the tree are compressed and read back sequentially. Znodes that were reread after a change are accessed by
 * file offset.
 */
final class ZnodeSpool implements AutoCloseable {
    private static final int BUFFER_BYTES = 64 * 1024;
    private static final int LENGTH_BYTES = 4;

    private final Path firstFile;
    private final Path laterFile;
    private final Deflater deflater = new Deflater(Deflater.BEST_SPEED);
    private final DataOutputStream first;
    private final FileChannel later;
    private long laterEnd;

    /**
     * @param target the temporary files are created in this file's directory
     */
    ZnodeSpool(Path target) throws IOException {
        firstFile = TemporaryFiles.beside(target);
        laterFile = TemporaryFiles.beside(target);
        later = FileChannel.open(laterFile, StandardOpenOption.READ, StandardOpenOption.WRITE);
        first = new DataOutputStream(new BufferedOutputStream(
                new DeflaterOutputStream(Files.newOutputStream(firstFile), deflater, BUFFER_BYTES), BUFFER_BYTES));
    }

    void addFirst(ZnodeRead reading) {
        try {
            byte[] bytes = reading.toBytes();
            first.writeInt(bytes.length);
            first.write(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void endFirst() {
        try {
            first.writeInt(BackupFormat.NO_MORE);
            first.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stores a znode that was read again after a change, and returns its file offset. */
    long addLater(ZnodeRead reading) {
        try {
            byte[] bytes = reading.toBytes();
            ByteBuffer record = ByteBuffer.allocate(LENGTH_BYTES + bytes.length);
            record.putInt(bytes.length).put(bytes).flip();
            long offset = laterEnd;
            while (record.hasRemaining()) {
                laterEnd += later.write(record, laterEnd);
            }
            return offset;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    ZnodeRead later(long offset) {
        try {
            int length = read(offset, LENGTH_BYTES).getInt();
            return ZnodeRead.of(read(offset + LENGTH_BYTES, length).array());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ByteBuffer read(long offset, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (bytes.hasRemaining()) {
            if (later.read(bytes, offset + bytes.position()) < 0) {
                throw new EOFException(laterFile + " was truncated");
            }
        }
        return bytes.flip();
    }

    /** Opens the completed initial scan. */
    ScanCursor first() {
        try {
            return new ScanCursor(new DataInputStream(new BufferedInputStream(
                    new InflaterInputStream(new BufferedInputStream(Files.newInputStream(firstFile), BUFFER_BYTES)),
                    BUFFER_BYTES)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        try (later) {
            first.close();
        } finally {
            deflater.end();
            Files.deleteIfExists(firstFile);
            Files.deleteIfExists(laterFile);
        }
    }

    /** A cursor over the initial scan. */
    record ScanCursor(DataInputStream file) implements AutoCloseable {
        /** Returns the next znode, or {@code null} after the last. */
        @Nullable
        ZnodeRead next() {
            try {
                int length = file.readInt();
                return length == BackupFormat.NO_MORE ? null : ZnodeRead.of(file.readNBytes(length));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void close() {
            try {
                file.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
