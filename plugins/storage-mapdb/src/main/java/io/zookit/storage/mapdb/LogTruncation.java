package io.zookit.storage.mapdb;

import io.zookit.disk.DiskBlocks;
import io.zookit.disk.DiskCalls;
import io.zookit.disk.internal.ZxidFiles;
import io.zookit.model.Zxid;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Truncates a segment after one of its records. An in-place change could be interrupted halfway, so the retained
 * records are copied to a new file that atomically replaces the old one. A power failure leaves either the old or the
 * new file intact.
 *
 * <p>A segment that is large, or has no room for a copy, is <em>split</em> instead. Only the last retained frame is copied, into a new
 * segment. {@link LogRecovery#finishSplit} then shortens the old file, also after a crash.
 */
record LogTruncation(DiskCalls disk, SegmentSpace space, LogRecovery recovery, LongSupplier salts) {
    /** The copy merges frames up to this size, because each frame is one write, which may bypass the page cache. */
    private static final int MERGED_FRAME_BYTES = 256 * 1024;

    /**
     * Returns whether a segment contains a record with exactly this zxid.
     *
     * @param endZxid the zxid of the segment's last record, or 0 if it is unknown
     * @throws io.zookit.spi.storage.CorruptStorageException if the record may be among corrupt ones
     */
    boolean contains(LogSegment segment, long zxid, long endZxid) {
        try (DiskVolume volume = DiskVolume.open(disk, segment.path(), DiskCalls.Access.READ)) {
            FrameCursor cursor = cursorBefore(segment, volume, zxid);
            long lastZxid = segment.previousZxid();
            while (nextFrame(segment, cursor)) {
                if (cursor.previousZxid() >= zxid) {
                    break;
                }
                while (cursor.nextRecord()) {
                    if (cursor.zxid() >= zxid) {
                        return cursor.zxid() == zxid;
                    }
                }
                lastZxid = cursor.lastZxid();
            }
            if (lastZxid < endZxid) {
                throw LogRecovery.damaged(
                        segment, cursor.offset(), "records are missing after zxid " + Zxid.text(lastZxid));
            }
            return false;
        }
    }

    /**
     * Replaces a segment with a copy that ends at the given zxid.
     *
     * @return the segments that replace it, of which the caller must open the last
     */
    List<LogSegment> rewrite(LogSegment segment, long lastZxid) {
        try (DiskVolume source = DiskVolume.open(disk, segment.path(), DiskCalls.Access.READ)) {
            FrameCursor cursor = cursorBefore(segment, source, lastZxid);
            do {
                if (!nextFrame(segment, cursor)) {
                    throw LogRecovery.damaged(segment, cursor.offset(), "zxid " + Zxid.text(lastZxid) + " is missing");
                }
            } while (cursor.lastZxid() < lastZxid);
            long offset = cursor.offset();
            SegmentHeader old = segment.header();
            // A split at the first frame would leave two segments with the same name.
            boolean isFirstFrame = cursor.firstZxid() == old.firstZxid();
            if (isFirstFrame
                    || (offset <= space.options().growthBytes()
                            && space.hasFree(2 * cursor.end() + DiskBlocks.BYTES))) {
                SegmentHeader header = new SegmentHeader(
                        salts.getAsLong(), old.firstZxid(), old.previousZxid(), old.previousSegment(), 0, 0);
                return List.of(create(header, segment, cursor, SegmentHeader.BYTES, lastZxid));
            }
            SegmentHeader header = new SegmentHeader(
                    salts.getAsLong(), cursor.firstZxid(), cursor.previousZxid(), old.firstZxid(), 0, offset);
            return List.of(
                    segment.shortenedTo(offset, cursor.firstZxid()), create(header, segment, cursor, offset, lastZxid));
        }
    }

    /** Creates a segment with the records from an offset up to a zxid. The cursor must be at the frame of that zxid. */
    private LogSegment create(SegmentHeader header, LogSegment source, FrameCursor cursor, long offset, long lastZxid) {
        // Add room for the empty frame that seals the copy.
        try (DiskVolume target = space.create(SegmentHeader.BYTES + cursor.end() - offset + FrameLayout.HEADER_BYTES)) {
            Path path = source.path().resolveSibling(FileNames.of(ZxidFiles.LOG, header.firstZxid()));
            header.write(target);
            LogSegment created = new LogSegment(path, header, SegmentHeader.BYTES);
            SegmentTail tail = SegmentTail.ofNew(created, target);
            cursor.seek(offset);
            copy(source, cursor, lastZxid, tail);
            target.sync();
            recovery.nameSegment(target, path);
            tail.publish();
            return created;
        }
    }

    private static FrameCursor cursorBefore(LogSegment segment, DiskVolume volume, long zxid) {
        FrameCursor cursor = new FrameCursor(volume, segment.header(), SegmentHeader.BYTES);
        cursor.seek(segment.index().startFor(zxid - 1, cursor, segment.readableEnd()));
        return cursor;
    }

    private static void copy(LogSegment segment, FrameCursor cursor, long lastZxid, SegmentTail target) {
        FrameBuilder frame = new FrameBuilder();
        frame.clear(target.end());
        long copiedZxid = target.segment().previousZxid();
        long previousZxid = copiedZxid;
        while (copiedZxid < lastZxid && nextFrame(segment, cursor)) {
            // A gap, or corrupt frames that were skipped, must remain visible between two frames.
            boolean continues = cursor.previousZxid() == copiedZxid && cursor.firstZxid() == copiedZxid + 1;
            if (!frame.isEmpty() && (!continues || frame.paddedLength() >= MERGED_FRAME_BYTES)) {
                flush(frame, previousZxid, target);
            }
            if (frame.isEmpty()) {
                previousZxid = cursor.previousZxid();
            }
            while (cursor.nextRecord() && cursor.zxid() <= lastZxid) {
                frame.add(cursor.zxid(), cursor.record());
                copiedZxid = cursor.zxid();
            }
        }
        if (!frame.isEmpty()) {
            flush(frame, previousZxid, target);
        }
        // An empty frame seals the copy.
        flush(frame, copiedZxid, target);
    }

    private static void flush(FrameBuilder frame, long previousZxid, SegmentTail target) {
        target.claimSynced();
        target.write(frame, previousZxid);
        frame.clear(target.end());
    }

    private static boolean nextFrame(LogSegment segment, FrameCursor cursor) {
        return cursor.next(segment.readableEnd()) == FrameCursor.Step.FRAME
                || cursor.resynchronize(segment.readableEnd());
    }
}
