package io.zookit.storagehost.framed;

import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.StorageException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a frame of a segment, and removes the later ones. The records to keep are first saved in a blob {@code tail.FIRST.PREVIOUS.OFFSET}, so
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
        return replaceFrame(blobs, segment, cursor.frames().frameOffset(), batch.flip());
    }

    /** Writes the last frame again, because a file system keeps the data of a failed sync readable, but never stores it. */
    static void rewriteLastFrame(Blobs blobs, LogSegment segment, long offset) {
        ByteBuffer records;
        try {
            records = new FrameReader(blobs, segment.name(), offset).next();
        } catch (CorruptStorageException droppedFromCache) {
            records = null;
        }
        if (records == null) {
            throw new StorageException(
                    blobs.describe(segment.name())
                            + " has lost an unacknowledged write during the startup. Start the server again",
                    null);
        }
        var _ = replaceFrame(blobs, segment, offset, records);
    }

    private static long replaceFrame(Blobs blobs, LogSegment segment, long offset, ByteBuffer records) {
        String tail = segment.name(PREFIX) + "." + offset;
        blobs.appendOrUndo(tail, 0, records);
        long length = replaceEnd(blobs, segment, offset, records);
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
