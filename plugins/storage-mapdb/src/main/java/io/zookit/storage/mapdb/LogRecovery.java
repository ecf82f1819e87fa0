package io.zookit.storage.mapdb;

import io.zookit.disk.DiskBlocks;
import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFailure;
import io.zookit.disk.PurgedFiles;
import io.zookit.disk.ReadOnlyDisk;
import io.zookit.disk.SnapshotsOnDisk;
import io.zookit.disk.internal.OldFiles;
import io.zookit.disk.internal.UnsyncedTail;
import io.zookit.disk.internal.ZxidFiles;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.SnapshotStore;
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
 *
 * <p>Corrupt frames are skipped, and left unchanged, if the next valid frame shows that the newest snapshot includes all
 * their records.
 *
 * @param repairs receives one message per repair
 */
record LogRecovery(DiskCalls disk, Path directory, SnapshotStore snapshots, List<String> repairs) {
    /**
     * Result of recovery.
     *
     * @param segments all segments, oldest first
     * @param tail the end of the newest segment, or {@code null} if there is no segment
     * @param lastZxid the zxid of the last record, or 0 if there is none
     * @param unsynced the frames that no later frame shows to be synced, or {@code null} if none of them has records
     */
    record Found(
            List<LogSegment> segments,
            @Nullable SegmentTail tail,
            long lastZxid,
            @Nullable UnsyncedTail unsynced) {}

    /**
     * The end of a segment, opened for appending.
     *
     * @param tail the position at which frames are appended
     * @param lastZxid the zxid of the segment's last record, or the last zxid of the preceding segment if this one is
     *     empty
     */
    record End(SegmentTail tail, long lastZxid) {}

    /** The valid frames of a segment, which end at {@code end}, and the data after them. No record after {@code syncedEnd} is known to be synced. */
    private record Frames(long syncedEnd, long end, long lastZxid, TailScan rest) {}

    /** Of a segment with more than twice this size, only this last part is scanned. Readers validate the rest. */
    static final int SCANNED_BYTES = 32 << 20;

    /**
     * Reads the headers of the recent segments and scans the last segment.
     *
     * @throws CorruptStorageException if synced data is corrupt or missing
     */
    Found recover() {
        List<LogSegment> segments = readHeaders();
        LogSegment removed = null;
        while (!segments.isEmpty()) {
            LogSegment last = segments.getLast();
            Frames frames = scan(last, removed);
            boolean hasRecords = frames.lastZxid() >= last.firstZxid();
            if (hasRecords) {
                finishSplit(segments);
            } else {
                requirePredecessor(segments);
            }
            End end = openAfter(last, frames);
            if (hasRecords) {
                UnsyncedTail unsynced = frames.syncedEnd() < frames.end()
                        ? new UnsyncedTail(last.path(), frames.syncedEnd(), frames.end())
                        : null;
                return new Found(List.copyOf(segments), end.tail(), end.lastZxid(), unsynced);
            }
            // The server crashed after creating the segment and before syncing its first frame.
            end.tail().close();
            PurgedFiles.delete(disk, last.path());
            repairs.add(last.path() + ": removed the empty log file");
            segments.removeLast();
            removed = last;
        }
        return new Found(List.of(), null, 0, null);
    }

    /** Makes the {@linkplain Found#unsynced last frames} of a segment durable. */
    void rewrite(LogSegment segment, UnsyncedTail frames) {
        frames.rewrite(disk, () -> {
            try (DiskVolume volume = DiskVolume.open(disk, segment.path(), DiskCalls.Access.READ)) {
                FrameCursor cursor = new FrameCursor(volume, segment.header(), frames.start());
                while (cursor.next(frames.end()) == FrameCursor.Step.FRAME) {
                    // Reading verifies the checksums.
                }
                return cursor.offset() == frames.end();
            }
        });
    }

    /** If the last segment was {@linkplain LogTruncation split} from its predecessor, removes the frames that it replaces. */
    void finishSplit(List<LogSegment> segments) {
        SegmentHeader last = segments.getLast().header();
        long end = last.previousEnd();
        if (end == 0 || segments.size() < 2) {
            return;
        }
        LogSegment previous = segments.get(segments.size() - 2);
        if (previous.firstZxid() != last.previousSegment() || !previous.hasHeader()) {
            return;
        }
        try (DiskVolume volume = DiskVolume.open(disk, previous.path(), DiskCalls.Access.WRITE)) {
            FrameCursor cursor = new FrameCursor(volume, previous.header(), end);
            if (cursor.next(volume.length()) == FrameCursor.Step.FRAME && cursor.firstZxid() == last.firstZxid()) {
                // After a crash of the process, the name of the last segment may not be durable yet.
                disk.forceDirectory(directory);
                volume.truncate(end);
                previous.readableEnd(end);
            }
            volume.sync();
        } catch (IOException e) {
            throw DiskFailure.of("force", directory, e);
        }
    }

    long newestSnapshotZxid() {
        return SnapshotsOnDisk.newestZxid(snapshots);
    }

    /** Checks the records before an empty last segment, while that segment still proves that they were synced. */
    private void requirePredecessor(List<LogSegment> segments) {
        LogSegment empty = segments.getLast();
        if (segments.size() > 1) {
            scan(segments.get(segments.size() - 2), empty);
        } else if (empty.header().previousSegment() != 0 && empty.previousZxid() > newestSnapshotZxid()) {
            throw missingBefore(empty);
        }
    }

    private List<LogSegment> readHeaders() {
        List<ZxidFiles.Name> names = FileNames.in(disk, directory).list(ZxidFiles.LOG);
        List<LogSegment> segments = new ArrayList<>();
        for (ZxidFiles.Name name : names) {
            segments.add(new LogSegment(disk, directory.resolve(name.text()), name.zxid()));
        }
        segments.subList(OldFiles.count(names, snapshots), segments.size()).forEach(LogSegment::load);
        return segments;
    }

    /**
     * Scans a segment to its end, truncates a torn write and syncs the file.
     *
     * @param successor a later segment that exists or existed, which proves that this one was synced completely;
     *     {@code null} if there is none
     * @throws CorruptStorageException if synced data is corrupt
     */
    End openEnd(LogSegment segment, @Nullable LogSegment successor) {
        return openAfter(segment, scan(segment, successor));
    }

    /** Validates a segment without changing it. */
    private Frames scan(LogSegment segment, @Nullable LogSegment successor) {
        try (DiskVolume volume = DiskVolume.open(disk, segment.path(), DiskCalls.Access.READ)) {
            Frames frames = readFrames(segment, volume);
            if (successor != null && frames.lastZxid() != successor.previousZxid()) {
                throw successor.header().previousSegment() != segment.firstZxid()
                        ? missingBefore(successor)
                        : damaged(
                                segment,
                                frames.end(),
                                "no valid frame starts here, but a later log file shows that one was synced");
            }
            segment.unverified(false);
            return frames;
        }
    }

    private Frames readFrames(LogSegment segment, DiskVolume volume) {
        SegmentHeader header = segment.header();
        long length = volume.length();
        FrameCursor cursor = new FrameCursor(volume, header, SegmentHeader.BYTES);
        long lastZxid = header.previousZxid();
        long syncedOffset = 0;
        long syncedEnd = SegmentHeader.BYTES;
        if (length > 2L * SCANNED_BYTES) {
            cursor.seek((length - SCANNED_BYTES) & -Long.BYTES);
            // No torn write precedes a frame that was written after a sync.
            boolean skips = cursor.resynchronize(length) && cursor.syncedOffset() >= cursor.offset();
            lastZxid = skips ? cursor.previousZxid() : lastZxid;
            cursor.seek(skips ? cursor.offset() : SegmentHeader.BYTES);
        }
        while (true) {
            if (cursor.next(length) != FrameCursor.Step.FRAME) {
                long end = cursor.offset();
                TailScan scan = TailScan.of(volume, header, end);
                // A read-only view may find that a running server has completed the frame since it was read.
                if (disk instanceof ReadOnlyDisk
                        && new FrameCursor(volume, header, end).next(volume.length()) == FrameCursor.Step.FRAME) {
                    return new Frames(syncedEnd, end, lastZxid, new TailScan(end, -1));
                }
                if (scan.witnessOffset() >= 0) {
                    // A later frame, the witness, proves that this offset was synced. This is not a torn write.
                    skipDamage(segment, cursor, length, lastZxid, scan.witnessOffset());
                } else if (TailScan.isTruncated(volume, header, length, end, syncedOffset)) {
                    throw damaged(segment, end, "the file was truncated to " + length + " bytes");
                } else {
                    return new Frames(syncedEnd, end, lastZxid, scan);
                }
            }
            acceptFrame(segment, cursor, lastZxid);
            lastZxid = cursor.lastZxid();
            syncedOffset = cursor.syncedOffset();
            // The loss of the frame that seals the log is harmless, because a reader skips it like any damage without
            // records.
            syncedEnd = cursor.hasRecords() ? syncedOffset & ~FrameLayout.PREALLOCATED : cursor.end();
        }
    }

    private void skipDamage(LogSegment segment, FrameCursor cursor, long length, long lastZxid, long witnessOffset) {
        CorruptStorageException damage = damaged(
                segment,
                cursor.offset(),
                cursor.problem() + ", but the valid frame at offset " + witnessOffset + " shows that it was synced");
        if (!cursor.resynchronize(length) || cursor.previousZxid() > Math.max(lastZxid, newestSnapshotZxid())) {
            throw damage;
        }
        segment.damaged(damage);
    }

    /** Clears a torn write after the valid frames, syncs the file, and opens it for appending. */
    private End openAfter(LogSegment segment, Frames frames) {
        try (DiskVolume volume = DiskVolume.open(disk, segment.path(), DiskCalls.Access.WRITE)) {
            long length = volume.length();
            long end = frames.end();
            long lastZxid = frames.lastZxid();
            TailScan scan = frames.rest();
            if (scan.isTorn(end)) {
                volume.clear(end, scan.nonZeroEnd());
                repairs.add(segment.path() + ": truncated " + (scan.nonZeroEnd() - end)
                        + " bytes of an unfinished write at offset " + end + ", after zxid " + Zxid.text(lastZxid));
            }
            volume.sync();
            segment.readableEnd(end);
            return new End(reopen(segment, volume, length, end), lastZxid);
        }
    }

    private SegmentTail reopen(LogSegment segment, DiskVolume volume, long length, long end) {
        byte[] lastBlock = new byte[DiskBlocks.within(end)];
        volume.getData(end - lastBlock.length, lastBlock, 0, lastBlock.length);
        DiskVolume blocks = DiskVolume.open(disk, segment.path(), DiskCalls.Access.WRITE_BLOCKS);
        return new SegmentTail(segment, blocks, length, end, ByteBuffer.wrap(lastBlock));
    }

    /** Checks that a frame follows the last record, and indexes it. */
    private void acceptFrame(LogSegment segment, FrameCursor cursor, long lastZxid) {
        boolean followsGap = cursor.previousZxid() > lastZxid && cursor.previousZxid() <= newestSnapshotZxid();
        boolean hasEarlierRecords = cursor.previousZxid() >= segment.firstZxid();
        if (cursor.previousZxid() != lastZxid && !followsGap) {
            throw damaged(
                    segment,
                    cursor.offset(),
                    "the frame follows zxid " + Zxid.text(cursor.previousZxid()) + ", but the previous frame ends with "
                            + Zxid.text(lastZxid));
        }
        if (!hasEarlierRecords && cursor.hasRecords() && cursor.firstZxid() != segment.firstZxid()) {
            throw damaged(segment, cursor.offset(), "the first record has zxid " + Zxid.text(cursor.firstZxid()));
        }
        segment.index().note(cursor.firstZxid(), cursor.offset());
        if (followsGap || (hasEarlierRecords && cursor.hasRecords() && !Zxid.follows(cursor.firstZxid(), lastZxid))) {
            segment.gapEnd(cursor.firstZxid());
        }
    }

    /** Creates the exception for a segment whose predecessor does not exist. */
    static CorruptStorageException missingBefore(LogSegment segment) {
        return new CorruptStorageException(segment.path() + " follows "
                + FileNames.of(ZxidFiles.LOG, segment.header().previousSegment())
                + ", which is missing in this directory");
    }

    /** Creates the exception for a corrupt segment. */
    static CorruptStorageException damaged(LogSegment segment, long offset, String problem) {
        return new CorruptStorageException(segment.path() + " is corrupt at offset " + offset + ": " + problem);
    }

    /**
     * Renames a new segment, which must already be synced, to its final name and syncs the directory.
     *
     * @throws StorageException if either step fails
     */
    void nameSegment(DiskVolume volume, Path path) {
        try {
            disk.rename(volume.path(), path);
            volume.renamedTo(path);
            disk.forceDirectory(directory);
        } catch (IOException e) {
            throw DiskFailure.of("create", path, e);
        }
    }
}
