package io.zookit.cli.files;

import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.ToolException;
import io.zookit.wire.JuteReader;
import io.zookit.wire.LoggedTxn;
import io.zookit.wire.TxnCodec;
import io.zookit.wire.WireFormatException;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.Adler32;
import org.jspecify.annotations.Nullable;

/**
 * Reads one transaction log file in Apache ZooKeeper's format: a 16-byte header, then entries that consist of a
 * checksum, a length, a transaction and an end byte. Unlike a storage plugin, it continues after an entry with a wrong
 * checksum, so that such entries can be inspected and repaired.
 */
final class ApacheLog implements AutoCloseable {

    /**
     * One raw entry.
     *
     * @param checksum the stored checksum
     * @param record the serialized transaction
     */
    record Entry(long checksum, byte[] record) {
        boolean isSound() {
            return checksum == checksumOf(record);
        }

        /** Returns a copy with the correct checksum. */
        Entry repaired() {
            return new Entry(checksumOf(record), record);
        }

        /** Returns the transaction, or {@code null} if it cannot be decoded. */
        @Nullable
        LoggedTxn txn() {
            try {
                return TxnCodec.read(new JuteReader(ByteBuffer.wrap(record)));
            } catch (WireFormatException damaged) {
                return null;
            }
        }

        /** Returns the entry in its file format. */
        byte[] bytes() {
            return ByteBuffer.allocate(Long.BYTES + Integer.BYTES + record.length + 1)
                    .putLong(checksum)
                    .putInt(record.length)
                    .put(record)
                    .put(ENTRY_END)
                    .array();
        }

        private static long checksumOf(byte[] record) {
            Adler32 adler = new Adler32();
            adler.update(record);
            return adler.getValue();
        }
    }

    private static final byte ENTRY_END = 0x42;
    private static final int BUFFER_BYTES = 1 << 16;

    private final Path path;
    private final DataInputStream in;
    private final ByteBuffer header = ByteBuffer.allocate(2 * Integer.BYTES + Long.BYTES);
    private long left;

    ApacheLog(Path path) throws IOException {
        this.path = path;
        left = Files.size(path);
        in = new DataInputStream(new BufferedInputStream(Files.newInputStream(path), BUFFER_BYTES));
        try {
            in.readFully(header.array());
        } catch (IOException failure) {
            in.close();
            if (failure instanceof EOFException) {
                throw new ToolException(path + ": the file header is truncated", ExitCodes.FINDINGS);
            }
            throw failure;
        }
        left -= headerBytes().length;
    }

    byte[] headerBytes() {
        return header.array();
    }

    /** Describes the header. The {@code dbid} is 0 or, in a file written by Zookit, records how far the file was synced. */
    String headerText() {
        return "ZooKeeper Transactional Log File with dbid " + header.getLong(2 * Integer.BYTES)
                + " txnlog format version " + header.getInt(Integer.BYTES);
    }

    /**
     * Returns the next entry, or {@code null} at the end of the file or the start of its zero padding.
     *
     * @throws ToolException if the entry's framing is corrupt, so that the next entry cannot be located
     */
    @Nullable
    Entry next() throws IOException {
        if (left == 0) {
            return null;
        }
        try {
            long checksum = in.readLong();
            int length = in.readInt();
            if (length == 0 && checksum == 0) {
                return null;
            }
            left -= Long.BYTES + Integer.BYTES;
            if (length <= 0 || length >= left) {
                throw new ToolException(path + ": an entry length of " + length + " bytes is invalid here", 1);
            }
            byte[] record = new byte[length];
            in.readFully(record);
            if (in.readByte() != ENTRY_END) {
                throw new ToolException(
                        path + ": an entry has no end marker: the file was truncated while it was written", 1);
            }
            left -= length + 1;
            return new Entry(checksum, record);
        } catch (EOFException cutOff) {
            throw new ToolException(path + ": the last entry is truncated", 1);
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
