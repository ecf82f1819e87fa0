package io.zookit.storage.mapdb;

import io.zookit.disk.DiskBlocks;
import io.zookit.spi.ServerClock;

/**
 * Decides when zeros are appended to the newest log segment. Overwriting them changes no metadata, so the next syncs are faster. Large frames
 * would gain nothing from writing each block twice. Not thread-safe; used only by the log thread.
 */
final class Preallocator {
    /** The preallocated space in which sessions can still be logged after another program has filled the disk. */
    static final int RESERVE_BYTES = 4 << 20;

    private static final int STEP_BYTES = DiskVolume.ZERO_CHUNK_BYTES;
    private static final int RESERVING_FRAME_BYTES_MAX = 64 * 1024;
    // Under heavy load, a segment ends sooner than this, and its reserve would be written in vain.
    private static final long RESERVE_AFTER_NANOS = 10_000_000_000L;
    private static final long QUIET_NANOS = 1_000_000_000L;

    private final SegmentSpace space;
    private final LogOptions options;
    private final ServerClock clock;
    private long segmentOpenedNanos;
    private long lastFrameNanos;
    private boolean previousSegmentLasted;
    // After a lack of space, preallocation pauses until the frames reach this offset.
    private long pausedUntil;

    Preallocator(SegmentSpace space, ServerClock clock) {
        this.space = space;
        this.options = space.options();
        this.clock = clock;
        this.segmentOpenedNanos = clock.monotonicNanos();
        this.lastFrameNanos = segmentOpenedNanos;
    }

    /**
     * Returns whether a step of preallocation ends at this length. Steps end one block before a round size, where an interrupted copy
     * rarely stops.
     */
    static boolean endsAStep(long length) {
        return (length + DiskBlocks.BYTES) % STEP_BYTES == 0;
    }

    void segmentBegun(boolean hasPredecessor) {
        long now = clock.monotonicNanos();
        previousSegmentLasted = hasPredecessor && hasSegmentLasted(now);
        segmentOpenedNanos = now;
        pausedUntil = 0;
    }

    void logTruncated() {
        pausedUntil = 0;
    }

    /** Extends the segment if a step is due. Without a reserve, that is when the frames reach the last block. */
    void frameWritten(SegmentTail tail, int frameBytes) {
        long now = clock.monotonicNanos();
        boolean quiet = now - lastFrameNanos >= QUIET_NANOS;
        lastFrameNanos = now;
        long end = tail.end();
        boolean reserve = previousSegmentLasted || hasSegmentLasted(now);
        boolean wanted = reserve
                ? frameBytes <= RESERVING_FRAME_BYTES_MAX
                : frameBytes <= DiskBlocks.BYTES && tail.length() == DiskBlocks.roundUp(end);
        long length = DiskBlocks.roundUp(tail.length());
        if (!wanted || end < pausedUntil || length - end >= Math.min(RESERVE_BYTES, options.growthBytes() / 2)) {
            return;
        }
        // Single steps keep each sync short, but a quiet log has too few syncs for them.
        boolean allSteps = reserve && quiet && length < RESERVE_BYTES / 2;
        long step = (allSteps ? RESERVE_BYTES : STEP_BYTES) - (length + DiskBlocks.BYTES) % STEP_BYTES;
        long limit = Math.min(end + options.growthBytes(), options.segmentBytesMax());
        long extended = DiskBlocks.roundUp(Math.min(length + step, limit));
        if (extended <= length) {
            return;
        }
        if (space.hasFree(2L * RESERVE_BYTES)) {
            tail.appendZeros(extended);
        } else {
            pausedUntil = end + DiskBlocks.BYTES;
        }
    }

    private boolean hasSegmentLasted(long now) {
        return now - segmentOpenedNanos >= RESERVE_AFTER_NANOS;
    }
}
