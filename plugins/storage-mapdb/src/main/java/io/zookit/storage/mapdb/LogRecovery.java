package io.zookit.storage.mapdb;

import io.zookit.disk.DiskBlocks;
import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFailure;
import io.zookit.disk.PurgedFiles;
import io.zookit.disk.Remedies;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the end of the log after a clean shutdown or a crash.
 *
 * <p>The log ends at the first offset without a valid frame (record batch) in the last segment. Any data from that
 * offset on is normally a torn write that was never acknowledged, and is truncated. If the data is known to have been
 * synced, however, it was corrupted afterwards, and recovery fails without truncating it. Two things prove such a sync:
 * a later valid frame whose header records that the segment was synced beyond that offset, or the existence of a later
 * segment, which is created only after its predecessor is synced. Earlier segments are validated when they are read.
 */
final class LogRecovery {
    /**
     * Result of recovery.
     *
     * @param segments all segments, oldest first
     * @param tail the end of the newest segment, or {@code null} if there is no segment
     * @param lastZxid the zxid of the last record, or 0 if there is none
     */
    record Found(List<LogSegment> segments, @Nullable SegmentTail tail, long lastZxid) {}

    /**
     * The end of a segment, opened for appending.
     *
     * @param tail the position at which frames are appended
     * @param lastZxid the zxid of the segment's last record, or the last zxid of the preceding segment if this one is
     *     empty
     * @param hasRecords whether the segment contains any records
     */
    record End(SegmentTail tail, long lastZxid, boolean hasRecords) {}

    private final DiskCalls disk;
    private final Path directory;
    private final List<String> repairs;

    /**
     * Creates the recovery for a log directory.
     *
     * @param repairs receives one message per repair
     */
    LogRecovery(DiskCalls disk, Path directory, List<String> repairs) {
        this.disk = disk;
        this.directory = directory;
        this.repairs = repairs;
    }

    /**
     * Reads the headers of all segments and scans the last segment completely.
     *
     * @throws CorruptStorageException if synced data is corrupt or missing
     */
    Found recover() {
        List<LogSegment> segments = readHeaders();
        LogSegment removed = null;
        while (!segments.isEmpty()) {
            LogSegment last = segments.get(segments.size() - 1);
            End end = openEnd(last, removed);
            if (end.hasRecords()) {
                return new Found(List.copyOf(segments), end.tail(), end.lastZxid());
            }
            // The server crashed after creating the segment and before syncing its first frame.
            end.tail().close();
            removeSegment(last.path());
            repairs.add(last.path() + ": removed the empty log file");
            segments.remove(segments.size() - 1);
            removed = last;
        }
        return new Found(List.of(), null, 0);
    }

    private List<LogSegment> readHeaders() {
        List<LogSegment> segments = new ArrayList<>();
        long previous = 0;
        for (long zxid : FileNames.zxids(disk, directory, FileNames.LOG)) {
            Path path = directory.resolve(FileNames.of(FileNames.LOG, zxid));
            DiskVolume volume = DiskVolume.open(disk, path, DiskCalls.Access.READ);
            try {
                SegmentHeader header = SegmentHeader.read(volume, zxid);
                if (!segments.isEmpty() && header.previousSegment() != previous) {
                    throw new CorruptStorageException(path + " follows "
                            + FileNames.of(FileNames.LOG, header.previousSegment())
                            + ", which is missing in this directory; " + Remedies.LOG);
                }
                segments.add(new LogSegment(path, header, volume.length()));
            } finally {
                volume.close();
            }
            previous = zxid;
        }
        return segments;
    }

    /**
     * Scans a segment to its end, truncates a torn write and syncs the file. The sync is needed because data that
     * survived only in the page cache is treated as durable from now on.
     *
     * @param successor a later segment that exists or existed, which proves that this one was synced completely;
     *     {@code null} if there is none
     * @throws CorruptStorageException if synced data is corrupt
     */
    End openEnd(LogSegment segment, @Nullable LogSegment successor) {
        DiskVolume volume = DiskVolume.open(disk, segment.path(), DiskCalls.Access.WRITE);
        try {
            SegmentHeader header = segment.header();
            long capacity = volume.length();
            FrameCursor cursor = new FrameCursor(volume, header, SegmentHeader.BYTES);
            long lastZxid = header.previousZxid();
            boolean hasRecords = false;
            FrameCursor.Step step;
            while ((step = cursor.next(capacity)) == FrameCursor.Step.FRAME) {
                requireChain(segment, cursor, lastZxid, hasRecords);
                segment.index().note(cursor.firstZxid(), cursor.offset());
                if (hasRecords && cursor.hasRecords() && !Zxid.follows(cursor.firstZxid(), lastZxid)) {
                    segment.gapEnd(cursor.firstZxid());
                }
                lastZxid = cursor.lastZxid();
                hasRecords |= cursor.hasRecords();
            }
            long end = cursor.offset();
            TailScan scan = TailScan.of(volume, header, end);
            String problem = step == FrameCursor.Step.BAD ? cursor.problem() : "no frame starts at this offset";
            if (scan.witnessOffset() >= 0) {
                throw damaged(
                        segment,
                        end,
                        problem + ", but the valid frame at offset " + scan.witnessOffset()
                                + " shows that it was synced");
            }
            if (successor != null
                    && (scan.isTorn(end) || lastZxid != successor.header().previousZxid())) {
                throw damaged(segment, end, problem + ", but a later log file existed, so it was synced");
            }
            if (scan.isTorn(end)) {
                Zeros.write(volume, end, scan.nonZeroEnd());
                repairs.add(segment.path() + ": truncated " + (scan.nonZeroEnd() - end)
                        + " bytes of an unfinished write at offset " + end + ", after zxid " + Zxid.text(lastZxid));
            }
            volume.sync();
            segment.readableEnd(end);
            return new End(reopen(segment, volume, capacity, end), lastZxid, hasRecords);
        } finally {
            volume.close();
        }
    }

    private SegmentTail reopen(LogSegment segment, DiskVolume volume, long capacity, long end) {
        byte[] lastBlock = new byte[DiskBlocks.within(end)];
        volume.getData(end - lastBlock.length, lastBlock, 0, lastBlock.length);
        DiskVolume blocks = DiskVolume.open(disk, segment.path(), DiskCalls.Access.WRITE_BLOCKS);
        return new SegmentTail(segment, blocks, capacity, true, end, ByteBuffer.wrap(lastBlock));
    }

    private static void requireChain(LogSegment segment, FrameCursor cursor, long lastZxid, boolean hasRecords) {
        if (cursor.previousZxid() != lastZxid) {
            throw damaged(
                    segment,
                    cursor.offset(),
                    "the frame follows zxid " + Zxid.text(cursor.previousZxid()) + ", but the previous frame ends with "
                            + Zxid.text(lastZxid));
        }
        if (!hasRecords && cursor.hasRecords() && cursor.firstZxid() != segment.firstZxid()) {
            throw damaged(segment, cursor.offset(), "the first record has zxid " + Zxid.text(cursor.firstZxid()));
        }
    }

    /** Creates the exception for a corrupt segment. */
    static CorruptStorageException damaged(LogSegment segment, long offset, String problem) {
        return new CorruptStorageException(
                segment.path() + " is damaged at offset " + offset + ": " + problem + "; " + Remedies.LOG);
    }

    /**
     * Deletes a segment and makes the deletion durable before returning. Otherwise a later deletion could survive a
     * power failure while this one does not, leaving a gap in the log.
     */
    void removeSegment(Path path) {
        PurgedFiles.delete(disk, path);
    }

    /**
     * Renames a new segment, which must already be synced, to its final name and syncs the directory.
     *
     * @throws StorageException if either step fails
     */
    void nameSegment(DiskVolume volume, Path path) {
        try {
            disk.rename(volume.path(), path);
            disk.forceDirectory(directory);
        } catch (IOException e) {
            throw DiskFailure.of("create", path, e);
        }
    }
}
