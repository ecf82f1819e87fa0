package io.zookit.storage.files;

import io.zookit.disk.DiskFailure;
import io.zookit.disk.DiskFile;
import io.zookit.model.Zxid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** Iterates over the entries of one log file and verifies the checksum of each. Not thread-safe. */
final class LogCursor {
    /** Result of advancing the cursor. */
    enum Step {
        /** A valid entry. */
        ENTRY,
        /** The cursor has reached the read limit or zero padding; an entry may be appended here later. */
        END,
        /** Bytes that are not a valid entry. */
        BAD
    }

    private static final int WINDOW_BYTES = 1 << 18;
    private static final int SEEK_WINDOW_BYTES = 1 << 12;

    private final DiskFile file;
    private final Path path;
    private final LogIndex index;
    private ByteBuffer window = ByteBuffer.allocate(0);
    private int readBytes = WINDOW_BYTES;
    private long windowOffset;
    private long offset;
    private long zxid;
    private ByteBuffer record = ByteBuffer.allocate(0);
    private String problem = "";

    /** Creates a cursor positioned before the first entry. */
    LogCursor(DiskFile file, LogFile log) {
        this(file, log, Long.MIN_VALUE);
    }

    /**
     * Creates a cursor positioned before the first entry with a greater zxid: at the nearest indexed position, or at
     * the start of the file if there is none.
     */
    LogCursor(DiskFile file, LogFile log, long afterZxid) {
        this.file = file;
        this.path = log.path();
        this.index = log.index();
        LogIndex.Place start = index.placeFor(afterZxid);
        this.offset = start.offset();
        this.zxid = start.zxid();
    }

    /**
     * Advances to the next entry.
     *
     * @param limit the exclusive end offset for reads
     */
    Step next(long limit) {
        long left = limit - offset;
        if (left < LogFormat.ENTRY_HEADER_BYTES) {
            return left <= 0 ? noEntry() : bad("the file ends within an entry");
        }
        ByteBuffer header = bytes(LogFormat.ENTRY_HEADER_BYTES, limit);
        long checksum = header.getLong(header.position());
        int length = header.getInt(header.position() + Long.BYTES);
        if (length == 0) {
            return checksum == 0 ? noEntry() : bad("an entry has a checksum and no length");
        }
        if (length < LogFormat.RECORD_BYTES_MIN || length > left - LogFormat.entryBytes(0)) {
            return bad("an entry has an invalid length of " + length + " bytes");
        }
        if (length > WINDOW_BYTES && !isSound(length, checksum)) {
            return bad("an entry of " + length + " bytes fails its checksum");
        }
        ByteBuffer entry = bytes(LogFormat.entryBytes(length), limit);
        int start = entry.position() + LogFormat.ENTRY_HEADER_BYTES;
        ByteBuffer found =
                entry.duplicate().position(start).limit(start + length).slice();
        if (LogFormat.checksum(found) != checksum) {
            return bad("the entry fails its checksum");
        }
        if (entry.get(start + length) != LogFormat.ENTRY_END) {
            return bad("the end-of-entry byte is missing");
        }
        long next = LogFormat.zxidOf(found);
        if (next < zxid) {
            return bad("zxid " + Zxid.text(next) + " comes after " + Zxid.text(zxid));
        }
        zxid = next;
        record = found.asReadOnlyBuffer();
        offset += LogFormat.entryBytes(length);
        index.note(zxid, offset);
        return Step.ENTRY;
    }

    /** Makes {@link #next} continue with the entry at an offset. The next read is small, because another seek is likely to follow. */
    void seek(long entryOffset) {
        offset = entryOffset;
        zxid = Long.MIN_VALUE;
        readBytes = SEEK_WINDOW_BYTES;
    }

    private boolean isSound(int length, long checksum) {
        try {
            return LargeEntryCheck.isSound(file, offset, length, checksum);
        } catch (IOException e) {
            throw DiskFailure.ofRead("read", path, e);
        }
    }

    private Step noEntry() {
        problem = "no entry starts at this offset";
        return Step.END;
    }

    private Step bad(String what) {
        problem = what;
        return Step.BAD;
    }

    /** Returns the bytes from the current offset. The caller has checked that the file has {@code count} of them. */
    private ByteBuffer bytes(int count, long limit) {
        long from = offset - windowOffset;
        if (from < 0 || from + count > window.limit()) {
            fill(count, limit);
            from = 0;
        }
        return window.duplicate().position((int) from);
    }

    private void fill(int count, long limit) {
        // Always allocate a new buffer, because the caller may still hold a record from the old one.
        window = ByteBuffer.allocate(Math.max(count, (int) Math.min(readBytes, limit - offset)));
        readBytes = WINDOW_BYTES;
        windowOffset = offset;
        try {
            file.read(window, offset);
        } catch (IOException e) {
            throw DiskFailure.ofRead("read", path, e);
        }
        // If the file was truncated concurrently, the rest of the buffer stays zero, which marks the end of the
        // entries.
        window.clear();
    }

    /** Returns the zxid of the current entry or, initially, of the entry before the start position. */
    long zxid() {
        return zxid;
    }

    /** Returns the transaction of the current entry. */
    ByteBuffer record() {
        return record.duplicate();
    }

    /** Returns the offset of the next entry. */
    long offset() {
        return offset;
    }

    /** Returns the reason for the last {@link Step#BAD} or {@link Step#END}. */
    String problem() {
        return problem;
    }
}
