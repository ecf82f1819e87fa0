package io.zookit.storage.files;

import io.zookit.disk.DiskFailure;
import io.zookit.disk.DiskFile;
import io.zookit.spi.storage.CorruptStorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Classifies what follows the last valid entry of a log file: a clean end, a torn write that was never acknowledged, or
 * corruption.
 *
 * <p>The header may record how far the file was synced (see {@link LogFormat}). If that offset lies beyond the last
 * valid entry, the file is corrupt. The exception is a file that ends exactly after that entry, which only a deliberate
 * truncation produces. Files written by Apache ZooKeeper have no synced offset, and are corrupt if another valid entry
 * follows the invalid data. Any other trailing data is a torn write.
 *
 * @param firstNonZeroOffset the offset of the first non-zero byte after the last valid entry, or -1 if there is none
 */
record LogEnd(long firstNonZeroOffset) {
    /** Only zeros, if anything, follow the last valid entry. */
    static final LogEnd CLEAN = new LogEnd(-1);

    private static final int CHUNK_BYTES = 1 << 18;
    private static final byte[] ZEROS = new byte[CHUNK_BYTES];

    /**
     * Inspects the end of a file.
     *
     * @param cursor a cursor positioned after the last valid entry
     * @param problem the reason why the cursor stopped
     * @throws CorruptStorageException if the file is corrupt
     */
    static LogEnd of(DiskFile file, Path path, LogCursor cursor, String problem) {
        long end = cursor.offset();
        try {
            long length = file.length();
            long synced = syncedOffset(file);
            if (synced > end && length != end) {
                throw damaged(path, end, problem + ", but the file was synced up to offset " + synced);
            }
            if (synced != 0 && end == LogFormat.HEADER_BYTES) {
                throw damaged(path, end, problem + ", but the file was created with an entry");
            }
            if (length <= end) {
                return CLEAN;
            }
            Search search = new Search(file, end, length, cursor.zxid());
            long entry = search.run(synced == 0);
            if (entry >= 0) {
                throw damaged(path, end, problem + ", but a valid entry follows at offset " + entry);
            }
            return new LogEnd(search.firstNonZeroOffset);
        } catch (IOException e) {
            throw DiskFailure.ofRead("read", path, e);
        }
    }

    /**
     * Moves a cursor over corrupt data to the next valid entry, provided that no skipped transaction can be later than a
     * zxid. Returns whether it has moved.
     */
    static boolean skipDamage(DiskFile file, Path path, LogCursor cursor, long limit, long coveredZxid) {
        if (cursor.zxid() > coveredZxid || cursor.offset() + 1 >= limit) {
            return false;
        }
        try {
            Search search = new Search(file, cursor.offset() + 1, limit, cursor.zxid());
            long entry = search.run(true);
            if (entry < 0 || search.entryZxid - 1 > coveredZxid) {
                return false;
            }
            cursor.seek(entry);
            return true;
        } catch (IOException e) {
            throw DiskFailure.ofRead("read", path, e);
        }
    }

    /** Returns whether a file starts with a valid header. */
    static boolean hasHeader(DiskFile file) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(LogFormat.HEADER_BYTES);
        return file.read(header, 0) == LogFormat.HEADER_BYTES && LogFormat.isHeader(header);
    }

    static CorruptStorageException noHeader(Path path) {
        return damaged(path, 0, "the header of a log file (ZKLG, version 2) is missing");
    }

    /** Returns whether a file has no more than a part of a header, or only zeros. */
    static boolean isBlank(DiskFile file) throws IOException {
        long length = file.length();
        if (length < LogFormat.HEADER_BYTES) {
            return true;
        }
        Search search = new Search(file, 0, length, 0);
        search.run(false);
        return search.firstNonZeroOffset < 0;
    }

    boolean isTorn() {
        return firstNonZeroOffset >= 0;
    }

    /** Returns the synced offset from the file header, or 0 if the header has none. */
    static long syncedOffset(DiskFile file) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(LogFormat.HEADER_BYTES);
        return file.read(header, 0) < LogFormat.HEADER_BYTES ? 0 : header.getLong(LogFormat.SYNCED_OFFSET_AT);
    }

    /** Creates the exception for a corrupt log file. */
    static CorruptStorageException damaged(Path path, long offset, String problem) {
        return new CorruptStorageException(path + " is corrupt at offset " + offset + ": " + problem);
    }

    /** Scans the data after the last valid entry for non-zero bytes and for further valid entries. */
    private static final class Search {
        private final DiskFile file;

        private final long end;
        private final long length;
        private final long lastZxid;
        private final ByteBuffer chunk;
        private long firstNonZeroOffset = -1;
        private long entryZxid;

        Search(DiskFile file, long end, long length, long lastZxid) {
            this.file = file;

            this.end = end;
            this.length = length;
            this.lastZxid = lastZxid;
            this.chunk = ByteBuffer.allocate((int) Math.min(CHUNK_BYTES, length - end));
        }

        /** Returns the offset of the first valid entry, or -1 if there is none or none is sought. */
        long run(boolean seeksEntry) throws IOException {
            for (long at = end; at < length; at += CHUNK_BYTES - LogFormat.ENTRY_HEADER_BYTES) {
                int count = file.read(chunk.clear(), at);
                for (int i = 0; i < count; i++) {
                    i += skippableZeros(i, count);
                    if (firstNonZeroOffset < 0 && chunk.get(i) != 0) {
                        firstNonZeroOffset = at + i;
                    }
                    if (seeksEntry && entryMayStart(i, count) && isEntry(at + i, chunk.getInt(i + Long.BYTES))) {
                        return at + i;
                    }
                }
                if (firstNonZeroOffset >= 0 && !seeksEntry) {
                    break;
                }
            }
            return -1;
        }

        /**
         * Returns how many bytes can be skipped because no entry can start in them: its length field would be 0. Most
         * of the scanned range is unused preallocated space, so this skips most of the file.
         */
        private int skippableZeros(int i, int count) {
            if (i + Long.BYTES > count || chunk.getLong(i) != 0) {
                return 0;
            }
            int zeroRun = Arrays.mismatch(chunk.array(), i, count, ZEROS, 0, count - i);
            int zeros = zeroRun < 0 ? count - i : zeroRun;
            return Math.max(0, zeros - LogFormat.ENTRY_HEADER_BYTES + 1);
        }

        private boolean entryMayStart(int i, int count) {
            // An entry starts with a 32-bit checksum in an 8-byte field, followed by the length of the record.
            return i + LogFormat.ENTRY_HEADER_BYTES <= count
                    && chunk.getInt(i) == 0
                    && chunk.getInt(i + Long.BYTES) >= LogFormat.RECORD_BYTES_MIN;
        }

        private boolean isEntry(long at, int recordLength) throws IOException {
            if (recordLength > length - at - LogFormat.entryBytes(0)) {
                return false;
            }
            ByteBuffer start = ByteBuffer.allocate(LogFormat.ENTRY_HEADER_BYTES + LogFormat.RECORD_BYTES_MIN);
            file.read(start, at);
            entryZxid = LogFormat.zxidOf(start.position(LogFormat.ENTRY_HEADER_BYTES));
            return entryZxid > lastZxid && LargeEntryCheck.isSound(file, at, recordLength, start.getLong(0));
        }
    }
}
