package io.zookit.backup;

import io.zookit.model.EphemeralOwner;
import io.zookit.model.ZnodePath;
import io.zookit.subtree.SavedZnode;
import io.zookit.wire.JuteReader;
import io.zookit.wire.WireFormatException;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.zip.InflaterInputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * Reads and validates a backup file. A correct checksum does not make a file trustworthy, so lengths and paths are validated too.
 */
public final class BackupReader implements AutoCloseable {
    private static final int BUFFER_BYTES = 64 * 1024;
    private static final int PROBE_BYTES = 512;

    private final Path path;
    private final Header header;
    private final boolean hasVersions;
    private final DataInputStream znodes;
    private long count;
    private long dataBytes;

    private BackupReader(Path path, Header header, boolean hasVersions, DataInputStream znodes) {
        this.path = path;
        this.header = header;
        this.hasVersions = hasVersions;
        this.znodes = znodes;
    }

    /** Returns whether a file may be a backup, possibly a corrupt one: it starts like one, is empty, or is not text. */
    public static boolean mayBeBackup(Path path) throws IOException {
        if (!Files.isRegularFile(path)) {
            return false;
        }
        try (InputStream file = Files.newInputStream(path)) {
            byte[] begin = file.readNBytes(PROBE_BYTES);
            for (byte each : begin) {
                if (each == 0) {
                    return true;
                }
            }
            return begin.length == 0 || startsWithMarker(begin);
        }
    }

    /** Returns whether a file starts with the backup marker. */
    static boolean isBackup(Path path) throws IOException {
        try (InputStream file = Files.newInputStream(path)) {
            return startsWithMarker(file.readNBytes(BackupFormat.MARK_BYTES));
        }
    }

    private static boolean startsWithMarker(byte[] bytes) {
        byte[] mark = BackupFormat.beginMark();
        return bytes.length >= mark.length && Arrays.equals(mark, Arrays.copyOf(bytes, mark.length));
    }

    /**
     * Validates a whole file.
     *
     * @throws DamagedBackupException if it is corrupt
     */
    public static BackupSummary verify(Path path) throws IOException {
        try (BackupReader reader = open(path)) {
            while (reader.next(false) != null) {
                // Reading validates each record, and the totals at the end.
            }
            Header header = reader.header;
            return new BackupSummary(
                    header.zxid(), header.timeMillis(), header.source(), header.top(), reader.count, reader.dataBytes);
        }
    }

    /** Verifies the checksum and returns a reader positioned at the first znode. */
    static BackupReader open(Path path) throws IOException {
        verifyMarkersAndChecksum(path);
        DataInputStream file = new DataInputStream(new BufferedInputStream(Files.newInputStream(path), BUFFER_BYTES));
        try {
            file.skipNBytes(BackupFormat.MARK_BYTES);
            int version = file.readInt();
            if (version != BackupFormat.VERSION && version != BackupFormat.VERSION_WITHOUT_DATA_VERSIONS) {
                throw new DamagedBackupException(
                        path, "has format version " + version + "; this tool reads up to " + BackupFormat.VERSION);
            }
            Header header = readHeader(path, file);
            InputStream inflated = new BufferedInputStream(new InflaterInputStream(file), BUFFER_BYTES);
            return new BackupReader(path, header, version == BackupFormat.VERSION, new DataInputStream(inflated));
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    private static Header readHeader(Path path, DataInputStream file) throws IOException {
        try {
            Header header = Header.of(readBytes(file, file.readInt(), BackupFormat.METADATA_BYTES_MAX));
            checkPath(header.top());
            return header;
        } catch (EOFException | WireFormatException invalid) {
            throw new DamagedBackupException(path, "has an invalid header: " + reason(invalid));
        }
    }

    Header header() {
        return header;
    }

    boolean hasVersions() {
        return hasVersions;
    }

    /** Returns the next znode, or {@code null} after the last. Parents precede their children. */
    @Nullable
    SavedZnode next() throws IOException {
        return next(true);
    }

    /**
     * Reads the next record. Validation runs without the data, so that a corrupt length is detected before a buffer of
     * that size is allocated.
     */
    private @Nullable SavedZnode next(boolean withData) throws IOException {
        try {
            int length = znodes.readInt();
            if (length == BackupFormat.NO_MORE) {
                checkCounts(znodes.readLong(), znodes.readLong());
                return null;
            }
            SavedZnode znode = readRecord(length, withData);
            checkPath(znode.path());
            if (!ZnodePath.isWithin(znode.path(), header.top())) {
                throw new WireFormatException("its path is outside " + header.top());
            }
            if (EphemeralOwner.isSession(znode.owner())) {
                throw new WireFormatException("it is ephemeral");
            }
            count++;
            return znode;
        } catch (EOFException | ZipException | WireFormatException | IllegalArgumentException invalid) {
            throw new DamagedBackupException(path, "znode " + (count + 1) + " is invalid: " + reason(invalid));
        }
    }

    private SavedZnode readRecord(int length, boolean withData) throws IOException {
        checkLength(length, BackupFormat.DATA_BYTES_MAX + BackupFormat.METADATA_BYTES_MAX);
        int remaining = length - 2 * Integer.BYTES;
        byte[] name = readBytes(znodes, znodes.readInt(), Math.min(remaining, BackupFormat.METADATA_BYTES_MAX));
        remaining -= name.length;
        int dataLength = znodes.readInt();
        byte[] data = null;
        if (dataLength != -1) {
            checkLength(dataLength, Math.min(remaining, BackupFormat.DATA_BYTES_MAX));
            if (withData) {
                data = readBytes(znodes, dataLength, dataLength);
            } else {
                znodes.skipNBytes(dataLength);
            }
            remaining -= dataLength;
            dataBytes += dataLength;
        }
        JuteReader rest = JuteReader.of(readBytes(znodes, remaining, BackupFormat.METADATA_BYTES_MAX - name.length));
        SavedZnode znode = BackupFormat.decode(new String(name, StandardCharsets.UTF_8), data, rest, hasVersions);
        if (rest.remaining() > 0) {
            throw new WireFormatException("its length is " + rest.remaining() + " bytes more than its fields");
        }
        return znode;
    }

    private static byte[] readBytes(DataInputStream in, int length, int lengthMax) throws IOException {
        checkLength(length, lengthMax);
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        return bytes;
    }

    private static void checkLength(int length, int lengthMax) {
        if (length < 0 || length > lengthMax) {
            throw new WireFormatException("a length of " + length + " bytes is out of range");
        }
    }

    private static void checkPath(String znodePath) {
        String problem = ZnodePath.problem(znodePath);
        if (problem != null) {
            throw new WireFormatException(problem);
        }
    }

    private static String reason(Exception invalid) {
        return invalid instanceof EOFException ? "unexpected end of file" : String.valueOf(invalid.getMessage());
    }

    private void checkCounts(long znodesWritten, long dataBytesWritten) {
        if (count != znodesWritten || dataBytes != dataBytesWritten) {
            throw new DamagedBackupException(
                    path,
                    "contains " + count + " znodes with " + dataBytes + " bytes of data, but declares " + znodesWritten
                            + " with " + dataBytesWritten);
        }
    }

    @Override
    public void close() throws IOException {
        znodes.close();
    }

    private static void verifyMarkersAndChecksum(Path path) throws IOException {
        long length = Files.size(path);
        if (length == 0) {
            throw new DamagedBackupException(path, "is empty");
        }
        MessageDigest checksum = BackupFormat.checksum();
        try (InputStream file = new BufferedInputStream(Files.newInputStream(path), BUFFER_BYTES)) {
            byte[] begin = file.readNBytes(BackupFormat.MARK_BYTES);
            if (!Arrays.equals(begin, BackupFormat.beginMark())) {
                throw new DamagedBackupException(path, "is not a backup, or its first bytes are corrupt");
            }
            checksum.update(begin);
            update(checksum, file, length - BackupFormat.MARK_BYTES - BackupFormat.END_BYTES);
            byte[] end = file.readNBytes(BackupFormat.MARK_BYTES);
            if (!Arrays.equals(end, BackupFormat.endMark())) {
                throw new DamagedBackupException(
                        path, "has no end marker: it is truncated after " + length + " bytes, or corrupt");
            }
            checksum.update(end);
            if (!Arrays.equals(checksum.digest(), file.readNBytes(BackupFormat.CHECKSUM_BYTES))) {
                throw new DamagedBackupException(path, "is corrupt: checksum mismatch");
            }
        }
    }

    private static void update(MessageDigest checksum, InputStream file, long length) throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        long remaining = length;
        while (remaining > 0) {
            int read = file.read(buffer, 0, (int) Math.min(buffer.length, remaining));
            if (read < 0) {
                return;
            }
            checksum.update(buffer, 0, read);
            remaining -= read;
        }
    }
}
