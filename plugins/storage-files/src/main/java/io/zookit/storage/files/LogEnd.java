package io.zookit.storage.files;

import io.zookit.disk.DiskFailure;
import io.zookit.disk.DiskFile;
import io.zookit.disk.Remedies;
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
 * @param firstStray the offset of the first non-zero byte after the last valid entry, or -1 if there is none
 */
record LogEnd(long firstStray) {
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
            if (length <= end) {
                return new LogEnd(-1);
            }
            return new Search(file, path, end, length, cursor.zxid()).run(synced == 0, problem);
        } catch (IOException e) {
            throw DiskFailure.of("read", path, e);
        }
    }

    boolean isTorn() {
        return firstStray >= 0;
    }

    /** Returns the synced offset from the file header, or 0 if the header has none. */
    static long syncedOffset(DiskFile file) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(LogFormat.HEADER_BYTES);
        return file.read(header, 0) < LogFormat.HEADER_BYTES ? 0 : header.getLong(LogFormat.SYNCED_OFFSET_AT);
    }

    /** Creates the exception for a corrupt log file. */
    static CorruptStorageException damaged(Path path, long offset, String problem) {
        return new CorruptStorageException(
                path + " is damaged at offset " + offset + ": " + problem + "; " + Remedies.LOG);
    }

    /** Scans the data after the last valid entry for non-zero bytes and for further valid entries. */
    private static final class Search {
        private final DiskFile file;
        private final Path path;
        private final long end;
        private final long length;
        private final long lastZxid;
        private final ByteBuffer chunk;

        Search(DiskFile file, Path path, long end, long length, long lastZxid) {
            this.file = file;
            this.path = path;
            this.end = end;
            this.length = length;
            this.lastZxid = lastZxid;
            this.chunk = ByteBuffer.allocate((int) Math.min(CHUNK_BYTES, length - end));
        }

        LogEnd run(boolean entriesAreDamage, String problem) throws IOException {
            long firstStray = -1;
            for (long at = end; at < length; at += CHUNK_BYTES - LogFormat.ENTRY_HEADER_BYTES) {
                int count = file.read(chunk.clear(), at);
                for (int i = 0; i < count; i++) {
                    i += room(i, count);
                    if (firstStray < 0 && chunk.get(i) != 0) {
                        firstStray = at + i;
                    }
                    if (entriesAreDamage && entryMayStart(i, count) && isEntry(at + i, chunk.getInt(i + Long.BYTES))) {
                        throw damaged(path, end, problem + ", but a valid entry follows at offset " + (at + i));
                    }
                }
                if (firstStray >= 0 && !entriesAreDamage) {
                    break;
                }
            }
            return new LogEnd(firstStray);
        }

        /**
         * Returns how many bytes can be skipped because no entry can start in them: its length field would be 0. Most
         * of the scanned range is unused preallocated space, so this skips most of the file.
         */
        private int room(int i, int count) {
            if (i + Long.BYTES > count || chunk.getLong(i) != 0) {
                return 0;
            }
            int written = Arrays.mismatch(chunk.array(), i, count, ZEROS, 0, count - i);
            int zeros = written < 0 ? count - i : written;
            return Math.max(0, zeros - LogFormat.ENTRY_HEADER_BYTES + 1);
        }

        private boolean entryMayStart(int i, int count) {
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
            return LargeEntryCheck.isSound(file, at, recordLength, start.getLong(0))
                    && LogFormat.zxidOf(start.position(LogFormat.ENTRY_HEADER_BYTES)) > lastZxid;
        }
    }
}
