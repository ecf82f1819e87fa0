package io.zookit.storage.mapdb;

import io.zookit.disk.DiskBlocks;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Result of scanning the data after the last valid frame (record batch) of a log segment. Any part of a frame may have
 * reached the disk before a power failure; for example, its start may be zero while its end is present.
 *
 * @param nonZeroEnd the offset after the last non-zero byte, or the start of the scan if all bytes are zero
 * @param witnessOffset the offset of a later valid frame whose header shows that the invalid data had been synced,
 *     which indicates corruption rather than a torn write; -1 if there is no such frame
 */
record TailScan(long nonZeroEnd, long witnessOffset) {
    private static final int CHUNK_BYTES = 256 * 1024;
    private static final int STEP_BYTES = 8;

    /**
     * Scans from an offset to the end of the file.
     *
     * @param start the offset at which the next frame would start
     */
    static TailScan of(DiskVolume volume, SegmentHeader header, long start) {
        long limit = volume.length();
        byte[] chunk = new byte[Math.clamp(limit - start, 0, CHUNK_BYTES)];
        byte[] zeros = new byte[chunk.length];
        long nonZeroEnd = start;
        long witness = -1;
        // Chunks overlap by one frame header, so that every possible header lies completely within a chunk.
        for (long offset = start; offset < limit; offset += CHUNK_BYTES - FrameLayout.HEADER_BYTES) {
            int count = (int) Math.min(CHUNK_BYTES, limit - offset);
            volume.getData(offset, chunk, 0, count);
            if (Arrays.equals(chunk, 0, count, zeros, 0, count)) {
                continue;
            }
            int last = count - 1;
            while (chunk[last] == 0) {
                last--;
            }
            nonZeroEnd = offset + last + 1;
            if (witness < 0) {
                witness = findWitness(volume, header, start, offset, ByteBuffer.wrap(chunk, 0, count));
            }
        }
        return new TailScan(nonZeroEnd, witness);
    }

    private static long findWitness(
            DiskVolume volume, SegmentHeader header, long start, long chunkOffset, ByteBuffer chunk) {
        int mark = header.mark();
        for (int i = 0; i + FrameLayout.HEADER_BYTES <= chunk.limit(); i += STEP_BYTES) {
            if (chunk.getInt(i + FrameLayout.MARK) == mark && chunk.getLong(i + FrameLayout.SYNCED_OFFSET) > start) {
                FrameCursor candidate = new FrameCursor(volume, header, chunkOffset + i);
                if (candidate.next(volume.length()) == FrameCursor.Step.FRAME) {
                    return chunkOffset + i;
                }
            }
        }
        return -1;
    }

    /**
     * Returns whether the file ends within a frame although it has durably been longer. A preallocated file is shortened
     * only to the end of a frame. A growing file is written in whole blocks, so a power failure leaves at least the
     * block that was synced last.
     *
     * @param length the length of the file
     * @param end the end of the valid frames
     * @param synced the synced offset of the last valid frame
     */
    static boolean isTruncated(DiskVolume volume, SegmentHeader header, long length, long end, long synced) {
        if (end == SegmentHeader.BYTES && length < DiskBlocks.BYTES) {
            return true;
        }
        ByteBuffer frame = ByteBuffer.allocate(FrameLayout.HEADER_BYTES);
        volume.getData(end, frame.array(), 0, (int) Math.min(frame.capacity(), length - end));
        int frameLength = frame.getInt(FrameLayout.LENGTH);
        boolean cutsRecords = frameLength > FrameLayout.HEADER_BYTES && FrameLayout.padded(frameLength) > length - end;
        long stated = frame.getLong(FrameLayout.SYNCED_OFFSET);
        if (stated == end + FrameLayout.PREALLOCATED) {
            // A copy of a running server may have an earlier length of the file.
            return cutsRecords && !Preallocator.endsAStep(length);
        }
        long durable = stated == end ? end : synced;
        return cutsRecords && length < Math.max(header.filledBytes(), DiskBlocks.roundUp(durable));
    }

    /** Returns whether non-zero data follows the last valid frame. */
    boolean isTorn(long start) {
        return nonZeroEnd > start;
    }
}
