package io.zookit.storage.mapdb;

import io.zookit.disk.DiskBlocks;
import io.zookit.disk.internal.LogOptions;
import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.StorageException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when zeros are appended to the newest log segment. Overwriting them changes no metadata, so the next syncs are faster, and need no free
 * space. The zeros that follow the last frame are the reserve.
 *
 * <p>A token bucket limits the zeros, so that a heavy load does not write each block twice. The bucket, {@code creditBytes},
 * fills at {@code bytesPerSecond}. Both frames and zeros drain it, but frames never wait for it.
 *
 * <p>Not thread-safe.
 */
final class Preallocator {
    /** The preallocated space in which sessions can still be logged after another program has filled the disk. */
    static final int RESERVE_BYTES = 4 << 20;

    private static final Logger LOGGER = LoggerFactory.getLogger(Preallocator.class);
    private static final int STEP_BYTES = DiskVolume.ZERO_CHUNK_BYTES;
    // Frames and zeros share a rate, so a log that grows at up to half of it keeps its reserve.
    private static final long BYTES_PER_SECOND = 8 << 20;
    // This rate costs throughput, so it applies only if another program could fill the disk within seconds.
    private static final long LOW_SPACE_BYTES_PER_SECOND = 26 << 20;
    private static final long LOW_SPACE_BYTES = 8L << 30;
    private static final long SECOND_NANOS = 1_000_000_000L;

    private final SegmentSpace space;
    private final LogOptions options;
    private final ServerClock clock;
    private long lastFrameNanos;
    // Negative under a heavy load, so that its short pauses earn no zeros.
    private long creditBytes;
    private long bytesPerSecond = BYTES_PER_SECOND;
    private long bytesSinceSpaceCheck;
    // After a lack of space, preallocation pauses until the frames reach this offset.
    private long pausedUntil;
    private boolean failing;

    Preallocator(SegmentSpace space, ServerClock clock) {
        this.space = space;
        this.options = space.options();
        this.clock = clock;
        this.lastFrameNanos = clock.monotonicNanos();
    }

    /**
     * Returns whether a step of preallocation ends at this length. Steps end one block before a round size, where an interrupted copy
     * rarely stops.
     */
    static boolean endsAStep(long length) {
        return (length + DiskBlocks.BYTES) % STEP_BYTES == 0;
    }

    void tailReplaced() {
        pausedUntil = 0;
    }

    /** Extends the segment if a step is due. That is when the bucket holds a whole step, or a small frame has reached the last block. */
    void frameWritten(SegmentTail tail, int frameBytes) {
        long now = clock.monotonicNanos();
        updateCredit(Math.min(now - lastFrameNanos, SECOND_NANOS), frameBytes);
        lastFrameNanos = now;

        long end = tail.end();
        long length = DiskBlocks.roundUp(tail.length());
        boolean due =
                creditBytes >= STEP_BYTES || (frameBytes <= DiskBlocks.BYTES && length == DiskBlocks.roundUp(end));
        if (due && end >= pausedUntil) {
            // Small steps keep each sync short. Twice the frame replaces the zeros that it has used, and adds as many.
            extend(tail, Math.max(Math.min(2L * frameBytes, creditBytes), 0));
        }
    }

    /** Appends the rest of the reserve to an idle segment. Returns whether it was extended. */
    boolean restoreReserve(SegmentTail tail) {
        return extend(tail, RESERVE_BYTES);
    }

    /** Appends about {@code bytes} zeros, up to the end of a step. Returns whether the segment has grown. */
    private boolean extend(SegmentTail tail, long bytes) {
        long end = tail.end();
        long length = DiskBlocks.roundUp(tail.length());
        // The request is capped at a full reserve, and then by the configured limits of the zeros and of the segment.
        long wanted = nextStepEnd(Math.min(length + bytes, end + RESERVE_BYTES));
        long limit = Math.min(end + options.growthBytes(), options.fileBytesMax());
        long newLength = DiskBlocks.roundUp(Math.min(wanted, limit));
        // Half of the configured limit suffices. Otherwise, a small limit would need an extension after every frame.
        boolean hasEnoughReserve = length - end >= Math.min(RESERVE_BYTES, options.growthBytes() / 2);
        if (hasEnoughReserve || newLength <= length) {
            return false;
        }
        // Twice the reserve must be free, so that the zeros do not take the last free space. A new segment needs only
        // twice its first step, so that it claims the space that was freed for it before another program does.
        if (!space.hasFree(2L * (newLength < STEP_BYTES ? STEP_BYTES : RESERVE_BYTES))) {
            pausedUntil = end + DiskBlocks.BYTES;
            return false;
        }
        try {
            tail.appendZeros(newLength);
            failing = false;
        } catch (StorageException failure) {
            // The free space does not show every quota, and can change at any time.
            // Each frame is checked by its own write and fsync.
            if (!failing) {
                LOGGER.warn(
                        "Cannot preallocate the transaction log: {}. The server stops if a transaction does not fit."
                                + " Check the free space, the quota and the disk",
                        failure.getMessage());
            }
            failing = true;
            tail.recoverFromFailedZeros();
        }
        creditBytes -= newLength - length;
        return tail.length() > length;
    }

    private void updateCredit(long elapsedNanos, int frameBytes) {
        bytesSinceSpaceCheck += frameBytes;
        if (bytesSinceSpaceCheck >= STEP_BYTES) {
            bytesSinceSpaceCheck = 0;
            bytesPerSecond = space.hasFree(LOW_SPACE_BYTES) ? BYTES_PER_SECOND : LOW_SPACE_BYTES_PER_SECOND;
        }
        long earnedBytes = elapsedNanos * bytesPerSecond / SECOND_NANOS - frameBytes;
        creditBytes = Math.clamp(creditBytes + earnedBytes, -RESERVE_BYTES, RESERVE_BYTES);
    }

    private static long nextStepEnd(long offset) {
        return offset + STEP_BYTES - (offset + DiskBlocks.BYTES) % STEP_BYTES;
    }
}
