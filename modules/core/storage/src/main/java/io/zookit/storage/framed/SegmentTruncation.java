package io.zookit.storage.framed;

import io.zookit.spi.storage.CorruptStorageException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Truncates a segment within a frame. The records to keep are first saved in a blob {@code tail.FIRST.PREVIOUS.OFFSET}, so
 * that the next startup can complete a truncation that a crash has interrupted.
 */
final class SegmentTruncation {
    private static final String PREFIX = "tail.";
    private static final Pattern NAME = Pattern.compile(Pattern.quote(PREFIX) + LogSegment.ZXIDS + "\\.([0-9]{1,18})");

    private SegmentTruncation() {}

    /** Durably removes what follows the current record of a cursor, and returns the new length of the segment. */
    static long after(Blobs blobs, LogSegment segment, SegmentCursor cursor) {
        ByteBuffer batch = cursor.batch();
        if (!batch.hasRemaining()) {
            blobs.truncate(segment.name(), cursor.frames().offset());
            return cursor.frames().offset();
        }
        long offset = cursor.frames().frameOffset();
        String tail = segment.name(PREFIX) + "." + offset;
        blobs.append(tail, 0, batch.flip());
        blobs.sync(tail);
        long length = replaceEnd(blobs, segment, offset, batch);
        blobs.delete(tail);
        return length;
    }

    /** Completes an interrupted truncation. */
    static void resume(Blobs blobs, List<String> repairs) {
        for (Matcher tail : blobs.list(PREFIX, NAME)) {
            LogSegment segment = LogSegment.of(tail);
            ByteBuffer kept = savedRecords(blobs, tail.group());
            if (kept != null) {
                replaceEnd(blobs, segment, Long.parseLong(tail.group(3)), kept);
                repairs.add(blobs.describe(segment.name()) + ": completed an interrupted truncation");
            }
            blobs.delete(tail.group());
        }
    }

    private static @Nullable ByteBuffer savedRecords(Blobs blobs, String tail) {
        try {
            ByteBuffer kept = new FrameReader(blobs, tail, 0).next();
            // A killed process may have left the blob in the page cache only.
            blobs.sync(tail);
            return kept;
        } catch (CorruptStorageException incomplete) {
            // The segment changes only after the tail is durable.
            return null;
        }
    }

    private static long replaceEnd(Blobs blobs, LogSegment segment, long offset, ByteBuffer records) {
        blobs.truncate(segment.name(), offset);
        long length = blobs.append(segment.name(), offset, records);
        blobs.sync(segment.name());
        return length;
    }
}
