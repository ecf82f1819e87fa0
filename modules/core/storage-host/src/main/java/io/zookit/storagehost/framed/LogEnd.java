package io.zookit.storagehost.framed;

import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.UnreadableStorageException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/**
 * The end of the log, as startup finds it.
 *
 * @param zxid the last record, or 0 if there is none
 * @param offset the end of the last valid frame, or {@link #LEFT}
 * @param isSealed whether that frame marks a clean shutdown
 * @param unsyncedOffset the start of that frame if its sync may have failed, or else {@link #SYNCED}
 * @param repair removes an incomplete write, and syncs the rest
 */
record LogEnd(long zxid, long offset, boolean isSealed, long unsyncedOffset, Runnable repair) {
    /** The offset in a segment that must not receive further records. */
    static final long LEFT = -1;

    /** The unsynced offset of a log whose records are all durable. */
    static final long SYNCED = -1;

    private LogEnd(long zxid, long offset, boolean isSealed) {
        this(zxid, offset, isSealed, SYNCED, () -> {});
    }

    /**
     * Finds the end without changing a blob. Removes the newest segment from the map if it has only an incomplete write.
     *
     * @param mark the mark of a segment that need not be readable, if there is one
     */
    static LogEnd find(
            Blobs blobs, NavigableMap<Long, LogSegment> segments, @Nullable LeftSegment mark, List<String> repairs) {
        if (segments.isEmpty()) {
            return new LogEnd(0, 0, true);
        }
        LogSegment newest = segments.lastEntry().getValue();
        LogEnd end = scan(blobs, newest, mark, true);
        if (end.offset == LEFT) {
            return end;
        }
        // If the newest segment has no valid record, the log ends in the one before it.
        LogEnd result = end.zxid == 0 ? endBefore(blobs, newest, segments.lowerEntry(newest.firstZxid()), mark) : end;
        long tornBytes = blobs.length(newest.name()) - end.offset;
        if (tornBytes > 0) {
            repairs.add(blobs.describe(newest.name()) + ": truncated an incomplete write of " + tornBytes + " bytes");
        }
        if (end.zxid == 0) {
            segments.remove(newest.firstZxid());
            return new LogEnd(result.zxid, result.offset, result.isSealed, SYNCED, () -> blobs.delete(newest.name()));
        }
        // An append begins only after the previous frame is synced.
        return new LogEnd(end.zxid, end.offset, end.isSealed, tornBytes > 0 ? SYNCED : end.unsyncedOffset, () -> {
            if (tornBytes > 0) {
                blobs.truncate(newest.name(), end.offset);
            }
            // The last write of a killed process may be in the page cache only.
            blobs.sync(newest.name());
        });
    }

    private static LogEnd endBefore(
            Blobs blobs, LogSegment empty, Map.@Nullable Entry<Long, LogSegment> previous, @Nullable LeftSegment mark) {
        LogEnd end = previous == null ? new LogEnd(0, 0, true) : scan(blobs, previous.getValue(), mark, false);
        if (end.zxid != empty.previousZxid()) {
            throw blobs.corrupt(
                    empty.name(),
                    0,
                    "it has no record, and the log before it does not end with " + Zxid.text(empty.previousZxid()));
        }
        return end;
    }

    /** Reads even a segment that was left, because an earlier release ignores the mark and may have appended to it. */
    private static LogEnd scan(Blobs blobs, LogSegment segment, @Nullable LeftSegment mark, boolean mayBeIncomplete) {
        if (mark == null || !mark.segment().equals(segment)) {
            return scan(blobs, segment, mayBeIncomplete);
        }
        LogEnd marked = new LogEnd(mark.lastZxid(), LEFT, true);
        try {
            LogEnd end = scan(blobs, segment, mayBeIncomplete);
            return end.zxid > marked.zxid ? end : marked;
        } catch (CorruptStorageException | UnreadableStorageException expected) {
            return marked;
        }
    }

    /** Verifies a segment, and finds its end. Each frame is synced before the next one is appended, so only the last one can be incomplete. */
    private static LogEnd scan(Blobs blobs, LogSegment segment, boolean mayBeIncomplete) {
        SegmentCursor cursor = new SegmentCursor(blobs, segment, 0);
        FrameReader frames = cursor.frames();
        long lastBatchOffset = 0;
        try {
            // Reading verifies the checksums.
            while (cursor.next()) {
                lastBatchOffset = frames.frameOffset();
            }
        } catch (CorruptStorageException invalid) {
            if (!mayBeIncomplete || frames.findsLaterFrame()) {
                throw invalid;
            }
        }
        if (frames.offset() < blobs.length(segment.name())) {
            throw blobs.corrupt(segment.name(), frames.offset(), "bytes are missing");
        }
        boolean isSealed = cursor.batch().limit() == 0;
        return new LogEnd(cursor.zxid(), frames.frameOffset(), isSealed, isSealed ? SYNCED : lastBatchOffset, () -> {});
    }
}
