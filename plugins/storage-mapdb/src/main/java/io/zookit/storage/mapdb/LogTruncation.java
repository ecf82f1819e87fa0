package io.zookit.storage.mapdb;

import io.zookit.disk.DiskCalls;
import io.zookit.model.Zxid;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/**
 * Truncates a segment after one of its records. An in-place change could be interrupted halfway, so the retained
 * records are copied to a new file that atomically replaces the old one. A power failure leaves either the old or the
 * new file intact.
 */
final class LogTruncation {
    /** The copy merges frames up to this size, because each frame is one write, which may bypass the page cache. */
    private static final int MERGED_FRAME_BYTES = 256 * 1024;

    private final DiskCalls disk;
    private final SegmentSpace space;
    private final LogRecovery recovery;
    private final LongSupplier salts;

    LogTruncation(DiskCalls disk, SegmentSpace space, LogRecovery recovery, LongSupplier salts) {
        this.disk = disk;
        this.space = space;
        this.recovery = recovery;
        this.salts = salts;
    }

    /**
     * Returns whether a segment contains a record with exactly this zxid.
     *
     * @param endZxid the zxid of the segment's last record, or 0 if it is unknown
     * @throws io.zookit.spi.storage.CorruptStorageException if the record may be among corrupt ones
     */
    boolean contains(LogSegment segment, long zxid, long endZxid) {
        DiskVolume volume = DiskVolume.open(disk, segment.path(), DiskCalls.Access.READ);
        try {
            FrameCursor cursor = new FrameCursor(volume, segment.header(), SegmentHeader.BYTES);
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
        } finally {
            volume.close();
        }
    }

    /**
     * Replaces a segment with a copy that ends at the given zxid.
     *
     * @return the new segment, which the caller must open
     */
    LogSegment rewrite(LogSegment segment, long lastZxid) {
        DiskVolume source = DiskVolume.open(disk, segment.path(), DiskCalls.Access.READ);
        try {
            // The retained frames fit into the size of the original. Add room for the empty frame that seals the copy.
            DiskVolume target = space.create(segment.readableEnd() + FrameLayout.HEADER_BYTES);
            try {
                SegmentHeader old = segment.header();
                SegmentHeader header = new SegmentHeader(
                        salts.getAsLong(), old.firstZxid(), old.previousZxid(), old.previousSegment(), 0);
                Path path = segment.path();
                header.write(target);
                LogSegment replacement = new LogSegment(path, header, SegmentHeader.BYTES);
                copy(segment, source, lastZxid, SegmentTail.ofNew(replacement, target));
                target.sync();
                recovery.nameSegment(target, path);
                return replacement;
            } finally {
                target.close();
            }
        } finally {
            source.close();
        }
    }

    private static void copy(LogSegment segment, DiskVolume source, long lastZxid, SegmentTail target) {
        FrameCursor cursor = new FrameCursor(source, segment.header(), SegmentHeader.BYTES);
        FrameBuilder frame = new FrameBuilder();
        frame.clear(target.end());
        long copiedZxid = segment.header().previousZxid();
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
