package io.zookit.storage.mapdb;

import io.zookit.disk.DiskBlocks;
import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Appends frames (record batches) to the newest log segment. Not thread-safe.
 *
 * <p>Only whole blocks are written, so a partially filled last block is rewritten with the next frame. The rewrite does
 * not change the bytes that were already synced, so they survive a power failure whether a sector ends up with its old
 * or its new contents.
 */
final class SegmentTail {
    private final LogSegment segment;
    private final DiskVolume volume;
    private final ByteBuffer lastBlock = ByteBuffer.allocate(DiskBlocks.BYTES);
    private final ByteBuffer lastFrameHeader =
            ByteBuffer.allocate(FrameLayout.HEADER_BYTES).limit(0);
    private long lastFrameOffset;
    // The blocks of the last frame, until it is synced. They share the buffer of the FrameBuilder.
    private @Nullable ByteBuffer unsyncedBlocks;
    private long length;
    private long syncedLength;
    // The last length that did not end a step of preallocation. A copy of the running server may have it.
    private long unmarkedUntil;
    private long end;
    private long syncedOffset;

    /**
     * Creates the tail of a segment.
     *
     * @param volume the file, opened for block writes
     * @param length the length of the file
     * @param end the end offset of the frames; all data before it is synced
     * @param lastBlock the bytes that precede {@code end} in its block
     */
    SegmentTail(LogSegment segment, DiskVolume volume, long length, long end, ByteBuffer lastBlock) {
        this.segment = segment;
        this.volume = volume;
        this.length = length;
        this.syncedLength = length;
        this.unmarkedUntil = end == SegmentHeader.BYTES || Preallocator.endsAStep(length) ? end : length;
        this.end = end;
        this.syncedOffset = end;
        this.lastBlock.put(lastBlock).flip();
    }

    /** Returns the tail of a segment whose file has only the header. */
    static SegmentTail ofNew(LogSegment segment, DiskVolume volume) {
        return new SegmentTail(
                segment,
                volume,
                DiskBlocks.BYTES,
                SegmentHeader.BYTES,
                segment.header().bytes());
    }

    LogSegment segment() {
        return segment;
    }

    boolean hasRoomFor(int paddedLength, long segmentBytesMax) {
        // In a file that is shorter than its header states, recovery would take a torn write for a truncation.
        boolean mayGrow = length >= segment.header().filledBytes();
        return end + paddedLength <= (mayGrow ? Math.max(length, segmentBytesMax) : length);
    }

    /** Returns whether frames were written since the last fsync. */
    boolean isUnsynced() {
        return syncedOffset < end;
    }

    /** Returns the end offset of the frames. */
    long end() {
        return end;
    }

    /** Appends a frame without syncing. */
    void write(FrameBuilder frame, long previousZxid) {
        int frameLength = frame.paddedLength();
        if (!frame.isEmpty()) {
            segment.index().note(frame.firstZxid(), end);
        }
        boolean preallocated = syncedOffset == end && end >= unmarkedUntil && end + frameLength <= syncedLength;
        long synced = preallocated ? end + FrameLayout.PREALLOCATED : syncedOffset;
        ByteBuffer blocks = frame.seal(segment.header(), end, lastBlock, previousZxid, synced);
        long blocksOffset = end - lastBlock.limit();
        volume.putData(blocksOffset, blocks.duplicate());
        lastFrameHeader.clear().put(0, blocks, lastBlock.limit(), FrameLayout.HEADER_BYTES);
        lastFrameOffset = end;
        unsyncedBlocks = blocks;
        end += frameLength;
        extendTo(DiskBlocks.roundUp(end));
        int within = DiskBlocks.within(end);
        lastBlock.clear().limit(within);
        lastBlock.put(0, blocks, (int) (end - within - blocksOffset), within);
    }

    /** Returns the length of the file. */
    long length() {
        return length;
    }

    /** Extends the file with zeros, without syncing. */
    void appendZeros(long newLength) {
        volume.clear(DiskBlocks.roundUp(length), newLength);
        extendTo(newLength);
    }

    /**
     * Continues after {@link #appendZeros} has failed. The last frame is written again unless it is synced, because NFS can report the loss of
     * a cached write to a later write, and then not to fsync. All earlier frames must be synced.
     */
    void recoverFromFailedZeros() {
        extendTo(volume.length());
        if (unsyncedBlocks != null) {
            volume.putData(lastFrameOffset - DiskBlocks.within(lastFrameOffset), unsyncedBlocks.duplicate());
        }
    }

    private void extendTo(long newLength) {
        if (newLength > length) {
            length = newLength;
            unmarkedUntil = Preallocator.endsAStep(length) ? unmarkedUntil : length;
        }
    }

    void force() {
        volume.sync();
        unsyncedBlocks = null;
        syncedLength = length;
        syncedOffset = end;
    }

    /**
     * Makes the header of the next frame record all preceding data as synced, although no fsync has happened yet. This
     * is valid only for a file that will be synced completely before it gets its final name.
     */
    void claimSynced() {
        syncedOffset = end;
    }

    /** Makes all written frames visible to readers. */
    void publish() {
        segment.readableEnd(end);
    }

    /**
     * Truncates the unused space. The truncation need not be durable, because trailing zeros also mark the end of the
     * frames.
     */
    void releaseRoom() {
        if (end < length) {
            volume.truncate(end);
        }
    }

    /**
     * Returns whether the file under the segment's name still has the header and the end that were written. If not,
     * recovery might not find further frames.
     */
    boolean isInPlace(DiskCalls disk) {
        try (DiskFile file = disk.open(segment.path(), DiskCalls.Access.READ)) {
            return file.length() >= end
                    && holds(file, 0, segment.header().bytes())
                    && holds(file, end - lastBlock.limit(), lastBlock)
                    && holds(file, lastFrameOffset, lastFrameHeader);
        } catch (IOException missingOrUnreadable) {
            return false;
        }
    }

    private static boolean holds(DiskFile file, long offset, ByteBuffer expected) throws IOException {
        ByteBuffer found = ByteBuffer.allocate(expected.limit());
        file.read(found, offset);
        return found.flip().equals(expected);
    }

    void close() {
        volume.close();
    }
}
