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
    private final DiskCalls disk;
    private final SpareSegments spares;
    private final LogRecovery recovery;
    private final LongSupplier salts;

    LogTruncation(DiskCalls disk, SpareSegments spares, LogRecovery recovery, LongSupplier salts) {
        this.disk = disk;
        this.spares = spares;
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
            SpareFile spare = spares.take(segment.readableEnd() + FrameLayout.HEADER_BYTES);
            DiskVolume target = spare.volume();
            try {
                SegmentHeader old = segment.header();
                SegmentHeader header = new SegmentHeader(
                        salts.getAsLong(),
                        old.firstZxid(),
                        old.previousZxid(),
                        old.previousSegment(),
                        spare.filledBytes());
                Path path = segment.path();
                header.write(target);
                LogSegment replacement = new LogSegment(path, header, SegmentHeader.BYTES);
                copy(segment, source, lastZxid, SegmentTail.ofNew(replacement, spare));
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
        long previousZxid = segment.header().previousZxid();
        while (previousZxid < lastZxid && nextFrame(segment, cursor)) {
            frame.clear(target.end());
            while (cursor.nextRecord() && cursor.zxid() <= lastZxid) {
                frame.add(cursor.zxid(), cursor.record());
            }
            if (!frame.isEmpty()) {
                target.claimSynced();

                // If corrupt frames were skipped, the copy still shows that their records are missing.
                target.write(frame, cursor.previousZxid());
                previousZxid = frame.lastZxid();
            }
        }
        frame.clear(target.end());
        target.claimSynced();
        target.write(frame, previousZxid);
    }

    private static boolean nextFrame(LogSegment segment, FrameCursor cursor) {
        return cursor.next(segment.readableEnd()) == FrameCursor.Step.FRAME
                || cursor.resynchronize(segment.readableEnd());
    }
}
