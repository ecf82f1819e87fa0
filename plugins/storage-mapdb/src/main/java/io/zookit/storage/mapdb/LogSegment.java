package io.zookit.storage.mapdb;

import java.nio.file.Path;

/** The metadata that readers need for one log file: its path, header, index and readable length. Thread-safe. */
final class LogSegment {
    private final Path path;
    private final SegmentHeader header;
    private final SegmentIndex index = new SegmentIndex();
    private volatile long readableEnd;
    private volatile long gapEnd;

    /**
     * Creates the view of a segment file.
     *
     * @param readableEnd an upper bound for the end of the durable frames; if the segment was never scanned, the frames
     *     may end earlier and be followed by zeros
     */
    LogSegment(Path path, SegmentHeader header, long readableEnd) {
        this.path = path;
        this.header = header;
        this.readableEnd = readableEnd;
    }

    Path path() {
        return path;
    }

    SegmentHeader header() {
        return header;
    }

    long firstZxid() {
        return header.firstZxid();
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
