package io.zookit.storage.mapdb;

import io.zookit.disk.DiskCalls;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.StorageException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the log concurrently with writes. The reader opens its own handle for each segment, so neither a purge nor the
 * log thread can close a file that it is reading, and interrupting its thread does not close a file of the log.
 */
final class SegmentedLogReader implements LogReader {
    private final DiskCalls disk;
    private final Supplier<List<LogSegment>> log;
    private final Consumer<LogSegment> whenGone;
    private final long afterZxid;
    private @Nullable LogSegment segment;
    private @Nullable DiskVolume volume;
    private @Nullable FrameCursor cursor;
    // The zxid that must precede the next frame. Unknown when reading starts in the middle of a segment.
    private long lastZxid;
    private boolean lastZxidKnown;

    /**
     * Creates a reader for the records after the given zxid.
     *
     * @param log supplies the current segments, oldest first
     * @param whenGone called with a segment whose file no longer exists
     */
    SegmentedLogReader(DiskCalls disk, Supplier<List<LogSegment>> log, Consumer<LogSegment> whenGone, long afterZxid) {
        this.disk = disk;
        this.log = log;
        this.whenGone = whenGone;
        this.afterZxid = afterZxid;
    }

    @Override
    public boolean next() {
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
        LogSegment first = null;
        for (LogSegment candidate : log.get()) {
            if (first == null || candidate.firstZxid() <= afterZxid) {
                first = candidate;
            }
        }
        return first == null ? null : open(first, first.index().startFor(afterZxid));
    }

    private @Nullable FrameCursor open(LogSegment next, long offset) {
        closeVolume();
        DiskVolume opened;
        try {
            opened = DiskVolume.open(disk, next.path(), DiskCalls.Access.READ);
        } catch (StorageException e) {
            List<LogSegment> all = log.get();
            boolean isNewest = all.isEmpty() || all.get(all.size() - 1) == next;
            if (isNewest || !(e.getCause() instanceof NoSuchFileException)) {
                throw e;
            }
            whenGone.accept(next);
            return openFirst();
        }
        volume = opened;
        if (SegmentHeader.read(opened, next.firstZxid()).salt() != next.header().salt()) {
            throw changed();
        }
        segment = next;
        if (offset == SegmentHeader.BYTES) {
            lastZxid = next.header().previousZxid();
            lastZxidKnown = true;
        }
        FrameCursor frames = new FrameCursor(opened, next.header(), offset);
        cursor = frames;
        return frames;
    }

    /** Returns the cursor positioned at the next frame, or {@code null} if there is none yet. */
    private @Nullable FrameCursor nextFrame(FrameCursor frames) {
        LogSegment current = java.util.Objects.requireNonNull(segment);
        // Look up the next segment before reading the end offset of this one. The next segment becomes visible only
        // after the last frame of this segment, so no frame can be missed.
        LogSegment successor = successorOf(current);
        long limit = current.readableEnd();
        switch (frames.next(limit)) {
            case FRAME -> {
                if (lastZxidKnown && frames.previousZxid() != lastZxid) {
                    throw damaged(current, frames, "the frame does not follow the one before it");
                }
                current.index().note(frames.firstZxid(), frames.offset());
                lastZxid = frames.lastZxid();
                lastZxidKnown = true;
                return frames;
            }
            case BAD -> throw damaged(current, frames, frames.problem());
            case END -> {
                if (successor == null) {
                    if (frames.offset() < limit) {
                        throw damaged(current, frames, "no frame starts at this offset");
                    }
                    return null;
                }
                if (lastZxid != successor.header().previousZxid()) {
                    if (!log.get().contains(current)) {
                        throw changed();
                    }
                    throw damaged(
                            current,
                            frames,
                            "no frame starts at this offset, but the next log file follows zxid "
                                    + Zxid.text(successor.header().previousZxid()));
                }
                return open(successor, SegmentHeader.BYTES);
            }
        }
        throw new IllegalStateException("unhandled read step");
    }

    private @Nullable LogSegment successorOf(LogSegment current) {
        for (LogSegment candidate : log.get()) {
            if (candidate.firstZxid() > current.firstZxid()) {
                return candidate;
            }
        }
        return null;
    }

    private static CorruptStorageException damaged(LogSegment segment, FrameCursor frames, String problem) {
        return LogRecovery.damaged(segment, frames.offset(), problem);
    }

    private static StorageException changed() {
        return new StorageException("the log was truncated during the read; retry the read", null);
    }

    @Override
    public long zxid() {
        return current().zxid();
    }

    @Override
    public ByteBuffer record() {
        return current().record();
    }

    private FrameCursor current() {
        FrameCursor frames = cursor;
        if (frames == null) {
            throw new IllegalStateException("no current record: next() must return true first");
        }
        return frames;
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
