package io.zookit.storage.mapdb;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.internal.LogFileSequence;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.UnreadableStorageException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the log concurrently with writes. The reader opens its own handle for each segment, so neither a purge nor the
 * log thread can close a file that it is reading, and interrupting its thread does not close a file of the log.
 */
final class SegmentedLogReader implements LogReader {
    private final DiskCalls disk;
    private final LogFileSequence<LogSegment> log;
    private final long afterZxid;
    private @Nullable LogSegment segment;
    private @Nullable DiskVolume volume;
    private @Nullable FrameCursor cursor;
    // The zxid that must precede the next frame. Unknown when reading starts in the middle of a segment.
    private long lastZxid;
    private boolean lastZxidKnown;
    private long length;

    /**
     * Creates a reader for the records after the given zxid.
     *
     * @param log supplies the current segments, oldest first
     * @param onMissing called with a segment whose file no longer exists
     */
    SegmentedLogReader(DiskCalls disk, Supplier<List<LogSegment>> log, Consumer<LogSegment> onMissing, long afterZxid) {
        this.disk = disk;
        this.log = new LogFileSequence<>(disk, log, onMissing);
        this.afterZxid = afterZxid;
    }

    @Override
    public boolean next() {
        try {
            return advance();
        } catch (CorruptStorageException | UnreadableStorageException corrupt) {
            LogSegment current = segment;
            if (current != null && !log.contains(current)) {
                throw log.changed();
            }
            if (current != null && !current.isDamaged()) {
                current.damaged(corrupt);
            }
            throw corrupt;
        }
    }

    private boolean advance() {
        FrameCursor frames = cursor == null ? openFirst() : cursor;
        while (frames != null) {
            while (frames.nextRecord()) {
                if (frames.zxid() > afterZxid) {
                    return true;
                }
            }
            frames = nextFrame(frames);
        }
        return false;
    }

    private @Nullable FrameCursor openFirst() {
        LogSegment first = log.first(afterZxid, candidate -> candidate.continues(afterZxid));
        return first == null ? null : open(first);
    }

    private @Nullable FrameCursor open(LogSegment next) {
        closeVolume();
        segment = next;
        DiskVolume opened;
        try {
            opened = DiskVolume.open(disk, next.path(), DiskCalls.Access.READ);
        } catch (StorageException e) {
            if (!(e.getCause() instanceof NoSuchFileException gone)) {
                throw e;
            }
            log.dropPurged(next, gone);
            if (cursor != null) {
                throw log.changed();
            }
            return openFirst();
        }
        volume = opened;
        length = opened.length();
        if (SegmentHeader.read(opened, next.firstZxid()).salt() != next.header().salt()) {
            throw log.changed();
        }
        FrameCursor frames = new FrameCursor(opened, next.header(), SegmentHeader.BYTES);
        long offset = cursor != null || afterZxid < next.firstZxid()
                ? SegmentHeader.BYTES
                : next.index().startFor(afterZxid, frames, Math.min(length, next.readableEnd()));
        if (offset == SegmentHeader.BYTES) {
            lastZxid = next.header().previousZxid();
            lastZxidKnown = true;
        }
        frames.seek(offset);
        cursor = frames;
        return frames;
    }

    /** Returns the cursor positioned at the next frame, or {@code null} if there is none yet. */
    private @Nullable FrameCursor nextFrame(FrameCursor frames) {
        LogSegment current = Objects.requireNonNull(segment);
        // Look up the next segment before reading the end offset of this one. The next segment becomes visible only
        // after the last frame of this segment, so no frame can be missed.
        LogSegment successor = log.successorOf(current);
        long end = current.readableEnd();
        if (end > length) {
            length = Objects.requireNonNull(volume).length();
        }
        long limit = Math.min(end, length);
        // Records up to this zxid were already returned or were not requested, so corruption among them is skipped.
        long lastUnneededZxid = Math.max(lastZxid, afterZxid);
        if (frames.next(limit) != FrameCursor.Step.FRAME) {
            if (successor == null && frames.offset() >= end) {
                return null;
            }
            if (successor != null && successor.continues(lastUnneededZxid)) {
                if (successor.firstZxid() <= lastZxid && !log.contains(current)) {
                    throw log.changed();
                }
                return open(successor);
            }
            StorageException failure = failureAt(current, frames, successor);
            if (!frames.resynchronize(limit) || frames.previousZxid() > lastUnneededZxid) {
                throw failure;
            }
        }
        if (lastZxidKnown && (frames.previousZxid() < lastZxid || frames.previousZxid() > lastUnneededZxid)) {
            throw LogRecovery.damaged(current, frames.offset(), "the frame does not follow the one before it");
        }
        current.index().note(frames.firstZxid(), frames.offset());
        lastZxid = frames.lastZxid();
        lastZxidKnown = true;
        return frames;
    }

    private StorageException failureAt(LogSegment current, FrameCursor frames, @Nullable LogSegment successor) {
        if (!log.contains(current)) {
            return log.changed();
        }
        if (successor == null) {
            return LogRecovery.damaged(current, frames.offset(), frames.problem());
        }
        return successor.header().previousSegment() != current.firstZxid()
                ? LogRecovery.missingBefore(successor)
                : LogRecovery.damaged(
                        current,
                        frames.offset(),
                        frames.problem() + ", but the next log file follows zxid "
                                + Zxid.text(successor.previousZxid()));
    }

    @Override
    public long zxid() {
        return LogFileSequence.requireRecord(cursor).zxid();
    }

    @Override
    public ByteBuffer record() {
        return LogFileSequence.requireRecord(cursor).record();
    }

    @Override
    public void close() {
        cursor = null;
        closeVolume();
    }

    private void closeVolume() {
        DiskVolume open = volume;
        volume = null;
        if (open != null) {
            open.close();
        }
    }
}
