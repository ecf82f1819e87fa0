package io.zookit.storage.mapdb;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.internal.LogOnDisk;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.UnreadableStorageException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The metadata that readers need for one log file: its path, header, index and readable length. Thread-safe. */
final class LogSegment implements LogOnDisk.Metadata {
    private final Path path;
    private final long firstZxid;
    private volatile @Nullable SegmentHeader header;
    private final SegmentIndex index = new SegmentIndex();
    private volatile long readableEnd;
    private volatile long gapEnd;
    private volatile @Nullable StorageException damage;
    private volatile boolean unverified;

    /** The disk from which the header has yet to be read. */
    private volatile @Nullable DiskCalls unloaded;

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

    /** Creates the view of an existing file. Its header is read on first use. */
    LogSegment(DiskCalls disk, Path path, long firstZxid) {
        this.path = path;
        this.firstZxid = firstZxid;
        this.unloaded = disk;
        this.unverified = true;
    }

    /** Returns a new view of the part before a frame, given the frame's offset and first zxid. */
    LogSegment shortenedTo(long offset, long zxid) {
        LogSegment shorter = new LogSegment(path, header(), offset);
        shorter.gapEnd = Math.min(gapEnd, zxid);
        shorter.damage = damage;
        return shorter;
    }

    boolean isLoaded() {
        return unloaded == null;
    }

    /** Reads the header once. A file with a damaged header cannot be read, but is purged like any other. */
    synchronized void load() {
        DiskCalls disk = unloaded;
        if (disk == null) {
            return;
        }
        try (DiskVolume volume = DiskVolume.open(disk, path, DiskCalls.Access.READ)) {
            readableEnd = volume.length();
            header = SegmentHeader.read(volume, firstZxid);
        } catch (CorruptStorageException | UnreadableStorageException damaged) {
            damage = damaged;
        }
        unloaded = null;
    }

    private @Nullable SegmentHeader headerIfIntact() {
        try {
            load();
        } catch (StorageException failure) {
            if (!(failure.getCause() instanceof NoSuchFileException purged)) {
                throw failure;
            }
            damage = new CorruptStorageException(path + " is missing", purged);
        }
        return header;
    }

    @Override
    public Path path() {
        return path;
    }

    boolean hasHeader() {
        return headerIfIntact() != null;
    }

    /** Returns the header, or throws a {@link StorageException} if it is damaged. */
    SegmentHeader header() {
        SegmentHeader intact = headerIfIntact();
        if (intact == null) {
            StorageException found = Objects.requireNonNull(damage);
            String message = String.valueOf(found.getMessage());
            throw found instanceof UnreadableStorageException
                    ? new UnreadableStorageException(message, found.getCause())
                    : new CorruptStorageException(message);
        }
        return intact;
    }

    /** Returns the zxid of the record before this segment, or 0 if there is none or the header is corrupt. */
    long previousZxid() {
        SegmentHeader intact = headerIfIntact();
        return intact == null ? 0 : intact.previousZxid();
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
