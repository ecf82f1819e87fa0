package io.zookit.storage.framed;

import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/**
 * The end of the newest segment, as startup finds it.
 *
 * @param zxid its last record, or 0 if it has none
 * @param offset the end of its last valid frame
 * @param isSealed whether that frame marks a clean shutdown
 */
record LogEnd(long zxid, long offset, boolean isSealed) {
    /** Removes an incomplete write from the log, and from the map if it was the first of its segment. */
    static LogEnd recover(Blobs blobs, NavigableMap<Long, LogSegment> segments, List<String> repairs) {
        if (segments.isEmpty()) {
            return new LogEnd(0, 0, true);
        }
        LogSegment newest = segments.lastEntry().getValue();
        LogEnd end = scan(blobs, newest, true);
        LogEnd result = end.zxid == 0 ? endBefore(blobs, newest, segments.lowerEntry(newest.firstZxid())) : end;
        long incomplete = blobs.length(newest.name()) - end.offset;
        if (incomplete > 0) {
            repairs.add(blobs.describe(newest.name()) + ": truncated an incomplete write of " + incomplete + " bytes");
        }
        if (end.zxid == 0) {
            blobs.delete(newest.name());
            segments.remove(newest.firstZxid());
        } else {
            if (incomplete > 0) {
                blobs.truncate(newest.name(), end.offset);
            }
            // The last write of a killed process may be in the page cache only.
            blobs.sync(newest.name());
        }
        return result;
    }

    private static LogEnd endBefore(Blobs blobs, LogSegment empty, Map.@Nullable Entry<Long, LogSegment> previous) {
        LogEnd end = previous == null ? new LogEnd(0, 0, true) : scan(blobs, previous.getValue(), false);
        if (end.zxid != empty.previousZxid()) {
            throw blobs.corrupt(
                    empty.name(),
                    0,
                    "it has no record, and the log before it does not end with " + Zxid.text(empty.previousZxid()));
        }
        return end;
    }

    /** Each frame is synced before the next one is appended, so only the last one can be incomplete. */
    private static LogEnd scan(Blobs blobs, LogSegment segment, boolean mayBeIncomplete) {
        SegmentCursor cursor = new SegmentCursor(blobs, segment, 0);
        FrameReader frames = cursor.frames();
        try {
            while (cursor.next()) {
                // Reading verifies the checksums.
            }
        } catch (CorruptStorageException invalid) {
            if (!mayBeIncomplete || frames.findsLaterFrame()) {
                throw invalid;
            }
        }
        if (frames.offset() < blobs.length(segment.name())) {
            throw blobs.corrupt(segment.name(), frames.offset(), "bytes are missing");
        }
        return new LogEnd(cursor.zxid(), frames.frameOffset(), cursor.batch().limit() == 0);
    }
}
