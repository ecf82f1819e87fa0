package io.zookit.storagehost.framed;

import io.zookit.model.Zxid;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.TransactionLog;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A transaction log in {@link LogSegment}s, with one frame for each sync. Thread-safe. */
final class FramedLog implements TransactionLog {
    /** Bounds the bytes that a reader skips before its first record, and that startup verifies. */
    private static final long SEGMENT_BYTES_MAX = 8 << 20;

    /** A batch of this size is written before its sync, so that neither it nor a frame grows without limit. */
    private static final int BATCH_BYTES_MAX = 1 << 20;

    private static final int BUFFER_BYTES = 64 << 10;

    private final Blobs blobs;
    private final LogIndex index;

    private ByteBuffer batch = ByteBuffer.allocate(BUFFER_BYTES);

    /** The zxid of the last appended record, which may still be in {@link #batch}. */
    private long appendedZxid;

    /** The zxid of the last record in a segment. */
    private long writtenZxid;

    /** The size of the newest segment, or {@link LogEnd#LEFT} if {@link #leaveFile} has closed it for writes. */
    private long segmentBytes;

    /** See {@link LogEnd#unsyncedOffset}. The first sync writes that frame again, before any other follows it. */
    private long unsyncedOffset;

    private boolean isSealed;
    private boolean rollRequested;
    private boolean failed;
    private @Nullable LeftSegment leftMark;
    private final LogEnd endAtOpen;

    /** Finds the end of the log. Call {@link #repair} before writing. If this fails, the index still shows all segments, for a salvage. */
    FramedLog(Blobs blobs, LogIndex index, List<String> repairs) {
        this.blobs = blobs;
        this.index = index;
        index.lastZxid(Long.MAX_VALUE);
        SegmentTruncation.resume(blobs, repairs);
        List<LogSegment> segments = blobs.list(LogSegment.PREFIX, LogSegment.NAME).stream()
                .map(LogSegment::of)
                .toList();
        segments.forEach(segment -> index.all().put(segment.firstZxid(), segment));
        for (LogSegment segment : segments) {
            if (!segment.equals(index.all().get(segment.firstZxid()))) {
                throw blobs.corrupt(segment.name(), 0, "another segment begins with the same zxid");
            }
        }
        leftMark = LeftSegment.find(blobs);
        endAtOpen = LogEnd.find(blobs, index.all(), leftMark, repairs);
        appendedZxid = endAtOpen.zxid();
        writtenZxid = endAtOpen.zxid();
        segmentBytes = endAtOpen.offset();
        isSealed = endAtOpen.isSealed();
        unsyncedOffset = endAtOpen.unsyncedOffset();
        index.lastZxid(endAtOpen.zxid());
    }

    /** Removes what a crash has left. */
    synchronized void repair() {
        endAtOpen.repair().run();
        if (segmentBytes != LogEnd.LEFT) {
            deleteLeftMark();
        }
    }

    private void deleteLeftMark() {
        if (leftMark != null) {
            leftMark.delete(blobs);
            leftMark = null;
        }
    }

    @Override
    public long firstZxid() {
        return index.first().map(LogSegment::firstZxid).orElse(0L);
    }

    @Override
    public long precedingZxid() {
        return index.first().map(LogSegment::previousZxid).orElse(0L);
    }

    @Override
    public long lastZxid() {
        return index.lastZxid();
    }

    @Override
    public long unbrokenFrom() {
        return index.unbrokenFrom();
    }

    @Override
    public LogReader read(long afterZxid) {
        return new FramedLogReader(blobs, index, afterZxid);
    }

    @Override
    public void append(long zxid, byte[] record) {
        append(zxid, record, 0, record.length);
    }

    @Override
    public synchronized void append(long zxid, byte[] bytes, int offset, int length) {
        if (zxid <= appendedZxid) {
            throw new IllegalArgumentException(
                    Zxid.text(zxid) + " cannot follow " + Zxid.text(appendedZxid) + " in the log");
        }
        // The zxids of a batch are consecutive, so a gap ends it.
        if (zxid != appendedZxid + 1 || batch.position() >= BATCH_BYTES_MAX) {
            guardedWrite(this::writeBatch);
        }
        int needed = LogSegment.RECORD_HEADER_BYTES + length;
        if (batch.remaining() < needed) {
            batch = ByteBuffer.allocate(2 * batch.position() + needed).put(batch.flip());
        }
        batch.putLong(zxid).putInt(length).put(bytes, offset, length);
        appendedZxid = zxid;
    }

    @Override
    public synchronized void sync() {
        guardedWrite(this::writeBatch);
        index.lastZxid(writtenZxid);
    }

    private void writeBatch() {
        if (unsyncedOffset != LogEnd.SYNCED) {
            index.exclusively(() -> {
                index.removing();
                SegmentTruncation.rewriteLastFrame(blobs, newestSegment(), unsyncedOffset);
                index.removing();
            });
            unsyncedOffset = LogEnd.SYNCED;
        }
        if (batch.position() == 0) {
            return;
        }
        long first = batch.getLong(0);
        boolean needsNewSegment = writtenZxid == 0
                || rollRequested
                || segmentBytes == LogEnd.LEFT
                || segmentBytes >= SEGMENT_BYTES_MAX
                || first != writtenZxid + 1;
        if (needsNewSegment) {
            index.all().put(first, new LogSegment(first, writtenZxid));
            segmentBytes = 0;
            rollRequested = false;
        }
        String name = newestSegment().name();
        segmentBytes = blobs.append(name, segmentBytes, batch.flip());
        blobs.sync(name);
        isSealed = false;
        deleteLeftMark();
        writtenZxid = appendedZxid;
        batch = batch.capacity() > BATCH_BYTES_MAX ? ByteBuffer.allocate(BUFFER_BYTES) : batch.clear();
    }

    private LogSegment newestSegment() {
        return index.all().lastEntry().getValue();
    }

    /** Marks a clean shutdown, after which corruption of the last batch cannot be mistaken for an incomplete write. */
    synchronized void seal() {
        if (!failed && !isSealed && writtenZxid != 0 && unsyncedOffset == LogEnd.SYNCED) {
            guardedWrite(() -> blobs.appendOrUndo(newestSegment().name(), segmentBytes, ByteBuffer.allocate(0)));
            isSealed = true;
        }
    }

    @Override
    public synchronized void roll() {
        rollRequested = true;
    }

    /** Keeps the older segments, which a {@link #retire} would delete. */
    @Override
    public synchronized void leaveFile(long snapshotZxid) {
        if (writtenZxid != snapshotZxid) {
            retire(snapshotZxid, snapshotZxid);
        } else if (writtenZxid != 0 && segmentBytes != LogEnd.LEFT) {
            LeftSegment mark = new LeftSegment(newestSegment(), writtenZxid);
            guardedWrite(() -> mark.write(blobs));
            leftMark = mark;
            segmentBytes = LogEnd.LEFT;
            unsyncedOffset = LogEnd.SYNCED;
            isSealed = true;
        }
    }

    @Override
    public synchronized void truncateAfter(long zxid) {
        if (appendedZxid != index.lastZxid()) {
            throw new IllegalStateException("the log has records that are not synced");
        }
        index.exclusively(() -> truncate(zxid));
    }

    private void truncate(long zxid) {
        if (zxid == 0) {
            guardedWrite(() -> removeSegmentsAfter(0));
        } else if (zxid != writtenZxid) {
            Map.Entry<Long, LogSegment> kept = index.all().floorEntry(zxid);
            if (kept == null) {
                throw noRecord(zxid);
            }
            SegmentCursor cursor = seekTo(kept.getValue(), zxid);
            guardedWrite(() -> {
                removeSegmentsAfter(zxid);
                segmentBytes = SegmentTruncation.after(blobs, kept.getValue(), cursor);
                isSealed = false;
                index.removing();
            });
        }
    }

    private SegmentCursor seekTo(LogSegment segment, long zxid) {
        SegmentCursor cursor = new SegmentCursor(blobs, segment, 0);
        while (cursor.zxid() != zxid) {
            if (!cursor.next()) {
                throw noRecord(zxid);
            }
        }
        return cursor;
    }

    private StorageException noRecord(long zxid) {
        return new StorageException(
                "cannot truncate the log in " + blobs.calls().location() + " after " + Zxid.text(zxid)
                        + ": it has no such record",
                null);
    }

    /** Deletes the newest segment first, so that a crash leaves no gap. */
    private void removeSegmentsAfter(long zxid) {
        deleteLeftMark();
        index.lastZxid(zxid);
        index.removing();
        appendedZxid = zxid;
        writtenZxid = zxid;
        unsyncedOffset = LogEnd.SYNCED;
        for (LogSegment segment :
                index.all().tailMap(zxid, false).descendingMap().values()) {
            index.remove(segment);
            blobs.delete(segment.name());
        }
    }

    /** Keeps the newest segment, which records where the log ends. Does not delay appends. */
    @Override
    public void purgeBefore(long zxid) {
        index.exclusively(() -> purge(zxid));
    }

    private void purge(long zxid) {
        Long needed = index.visible().floorKey(zxid);
        if (needed == null) {
            return;
        }
        for (LogSegment segment : index.all().headMap(needed, false).values()) {
            index.remove(segment);
            try {
                blobs.purge(segment.name());
            } catch (StorageException failure) {
                // Otherwise the next purge would delete later segments, and leave a gap.
                index.all().put(segment.firstZxid(), segment);
                throw failure;
            }
        }
    }

    /** Runs a write. After a failure the content of the newest segment is unknown, so every later write is refused. */
    private void guardedWrite(Runnable work) {
        if (failed) {
            throw new StorageException(
                    "an earlier write to the log in " + blobs.calls().location() + " has failed; restart the server",
                    null);
        }
        failed = true;
        work.run();
        failed = false;
    }
}
