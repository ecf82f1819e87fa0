package io.zookit.storage.mapdb;

import io.zookit.disk.internal.LogFiles;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.UnreadableStorageException;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The metadata that readers need for one log file: its path, header, index and readable length. Thread-safe. */
final class LogSegment implements LogFiles.Metadata {
    private final Path path;
    private final long firstZxid;
    private final @Nullable SegmentHeader header;
    private final SegmentIndex index = new SegmentIndex();
    private volatile long readableEnd;
    private volatile long gapEnd;
    private volatile @Nullable StorageException damage;
    private volatile boolean unverified;

    /**
     * Creates the view of a segment file.
     *
     * @param readableEnd an upper bound for the end of the durable frames; if the segment was never scanned, the frames
     *     may end earlier and be followed by zeros
     */
    LogSegment(Path path, SegmentHeader header, long readableEnd) {
        this.path = path;
        this.header = header;
        this.firstZxid = header.firstZxid();
        this.readableEnd = readableEnd;
    }

    /** Creates the view of a file whose header is damaged. It cannot be read, but is purged like any other. */
    LogSegment(Path path, long firstZxid, StorageException damage) {
        this.path = path;
        this.firstZxid = firstZxid;
        this.header = null;
        this.damage = damage;
    }

    @Override
    public Path path() {
        return path;
    }

    /** Returns the header, or throws a {@link StorageException} if it is damaged. */
    SegmentHeader header() {
        if (header == null) {
            StorageException found = Objects.requireNonNull(damage);
            String message = String.valueOf(found.getMessage());
            throw found instanceof UnreadableStorageException
                    ? new UnreadableStorageException(message, found.getCause())
                    : new CorruptStorageException(message);
        }
        return header;
    }

    /** Returns the zxid of the record before this segment, or 0 if there is none or the header is corrupt. */
    long previousZxid() {
        return header == null ? 0 : header.previousZxid();
    }

    /** Returns whether earlier segments provably have no record after a zxid. */
    boolean continues(long zxid) {
        return firstZxid - 1 <= zxid || (previousZxid() != 0 && previousZxid() <= zxid);
    }

    /** Returns whether records of this segment, or directly after it, have been found corrupt or missing. */
    boolean isDamaged() {
        return damage != null;
    }

    void damaged(StorageException found) {
        damage = found;
    }

    /** Returns whether this process has neither written nor scanned the segment. */
    boolean isUnverified() {
        return unverified;
    }

    void unverified(boolean value) {
        unverified = value;
    }

    @Override
    public long firstZxid() {
        return firstZxid;
    }

    SegmentIndex index() {
        return index;
    }

    /**
     * Returns the zxid of the first record after the last gap inside this segment, or 0 if no gap is known. The log
     * normally starts a new segment at a gap.
     */
    long gapEnd() {
        return gapEnd;
    }

    void gapEnd(long zxid) {
        gapEnd = zxid;
    }

    /** Returns the exclusive end offset for readers. */
    long readableEnd() {
        return readableEnd;
    }

    /** Makes more data visible to readers. Called by the log thread after a sync. */
    void readableEnd(long offset) {
        readableEnd = offset;
    }
}
