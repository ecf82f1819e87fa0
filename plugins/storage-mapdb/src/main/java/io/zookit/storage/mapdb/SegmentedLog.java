package io.zookit.storage.mapdb;

import io.zookit.disk.StorageDirectories;
import io.zookit.disk.internal.LogOnDisk;
import io.zookit.disk.internal.LogOptions;
import io.zookit.disk.internal.UnsyncedTail;
import io.zookit.disk.internal.ZxidFiles;
import io.zookit.model.Check;
import io.zookit.model.Zxid;
import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.StorageException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The transaction log, stored as a sequence of files called <em>segments</em>. Each sync writes the pending records as
 * one <em>frame</em> and calls fsync once.
 *
 * <p>Durability rules:
 *
 * <ul>
 *   <li>A frame is acknowledged only after the fsync that follows its write.
 *   <li>A segment is created only after the previous segment is synced. It gets its final name after its header is
 *       synced, and the directory is synced before its first frame is written.
 *   <li>A failed write or fsync is fatal. The contents of the disk are then unknown, so every later append, sync or
 *       truncation fails. Only a failed write of preallocated zeros is not fatal.
 *   <li>After a crash, the first sync writes the {@linkplain UnsyncedTail last frames} again, before any frame follows them.
 * </ul>
 *
 * <p>Unless noted otherwise, fields are used only by one writing thread at a time, which must not be interrupted.
 */
final class SegmentedLog extends LogOnDisk<LogSegment> {
    private static final Logger LOGGER = LoggerFactory.getLogger(SegmentedLog.class);
    // A batch that grows beyond this size is synced early, which bounds the buffer.
    private static final int FRAME_BYTES_MAX = 16 << 20;
    private static final long IDLE_NANOS = 1_000_000_000L;

    private final LogOptions options;
    private final ServerClock clock;
    private final SegmentSpace space;
    private final Preallocator preallocator;
    private final LongSupplier salts;
    private final LogRecovery recovery;
    private final SnapshotGap snapshotGap;
    private final Runnable beforeFirstSegment;
    private final FrameBuilder frame = new FrameBuilder();

    private @Nullable SegmentTail tail;
    // The frames of the tail that recovery has found, until they are known to be durable.
    private @Nullable UnsyncedTail unsynced;
    // The zxid that precedes the next frame. Differs from lastZxid only after a truncation has emptied the log.
    private long chainZxid;
    private boolean rollRequested;
    // Set if the next record follows a gap. It then starts a new segment, whose header records the gap.
    private boolean gapAhead;
    // Set if the log has changed since it was opened, so that close() must seal it with an empty frame.
    private boolean needsSeal;
    private long lastSyncNanos;

    /**
     * Creates the log from the result of recovery.
     *
     * @param salts the source of random segment salts
     * @param found the result of recovery
     * @param snapshotGap tracks the <em>snapshot gap</em>: the transactions that are missing from the log because the
     *     server received a snapshot from its leader instead. Such a gap cannot be detected from the zxids if the log
     *     continues in a later epoch
     */
    SegmentedLog(
            StorageDirectories directories,
            LogOptions options,
            ServerClock clock,
            LongSupplier salts,
            LogRecovery recovery,
            LogRecovery.Found found,
            SnapshotGap snapshotGap,
            Runnable beforeFirstSegment) {
        super(recovery.disk(), directories, recovery.snapshots(), found.segments(), found.lastZxid());
        this.options = options;
        this.clock = clock;
        this.space = new SegmentSpace(disk, directory, options);
        this.preallocator = new Preallocator(space, clock);
        this.salts = salts;
        this.recovery = recovery;
        this.snapshotGap = snapshotGap;
        this.beforeFirstSegment = beforeFirstSegment;

        this.tail = found.tail();
        this.unsynced = found.unsynced();

        this.chainZxid = found.lastZxid();
    }

    @Override
    public long unbrokenFrom() {
        // Installing a leader's snapshot can leave a gap in the log (see SnapshotGap). The zxid of the first record
        // after the gap is stored first, and the record is logged afterwards. If a crash came in between, the stored
        // zxid exceeds lastZxid and may have overwritten the stored end of an older gap. The log is then known to be
        // contiguous only from its last record.
        return Math.max(SegmentGaps.unbrokenFrom(disk, files(), lastZxid), Math.min(snapshotGap.end(), lastZxid));
    }

    @Override
    public long precedingZxid() {
        List<LogSegment> all = files();
        return all.isEmpty() ? 0 : all.get(0).previousZxid();
    }

    @Override
    public void append(long zxid, byte[] record) {
        append(zxid, record, 0, record.length);
    }

    @Override
    public void append(long zxid, byte[] bytes, int offset, int length) {
        requireNoFailure();
        long last = frame.isEmpty() ? chainZxid : frame.lastZxid();
        if (zxid <= last) {
            throw new IllegalStateException(
                    "zxid " + Zxid.text(zxid) + " cannot follow " + Zxid.text(last) + " in the log");
        }
        if (last != 0 && (!Zxid.follows(zxid, last) || snapshotGap.isBefore(zxid, last))) {
            sync();
            gapAhead = true;
        } else if (frame.paddedLength() >= FRAME_BYTES_MAX) {
            sync();
        }
        frame.add(zxid, bytes, offset, length);
    }

    @Override
    public void sync() {
        requireNoFailure();
        try {
            if (tail != null && unsynced != null) {
                recovery.rewrite(tail.segment(), unsynced);
                unsynced = null;
            }
            if (frame.isEmpty()) {
                return;
            }
            int frameBytes = frame.paddedLength();
            SegmentTail target = tailFor(frameBytes);
            target.write(frame, chainZxid);
            needsSeal = true;
            if (options.forceSync()) {
                preallocator.frameWritten(target, frameBytes);
                force(target);
            }
            publish(target);
        } catch (RuntimeException e) {
            throw fail(e);
        }
    }

    @Override
    public void preallocate() {
        SegmentTail current = tail;
        // A server that has logged nothing leaves its files as it found them.
        if (current == null || !needsSeal || !options.forceSync() || hasFailed()) {
            return;
        }
        // To the caller, a slow sync looks like an idle log.
        boolean isIdle = frame.isEmpty() && clock.monotonicNanos() - lastSyncNanos >= IDLE_NANOS;
        modify("preallocate the log in", () -> {
            if (isIdle && !current.segment().isDamaged() && preallocator.restoreReserve(current)) {
                force(current);
            }
        });
    }

    private void force(SegmentTail target) {
        long start = clock.monotonicNanos();
        target.force();
        lastSyncNanos = clock.monotonicNanos();
        long millis = (lastSyncNanos - start) / 1_000_000;
        if (millis > options.syncWarningMillis()) {
            LOGGER.warn(
                    "Slow fsync of the transaction log took {} ms and delays all writes. Put {} on a dedicated disk."
                            + " File: {}",
                    millis,
                    directory,
                    target.segment().path());
        }
    }

    /** Makes the frame that was just written visible to readers. */
    private void publish(SegmentTail target) {
        target.publish();
        List<LogSegment> all = files();
        if (all.isEmpty() || all.getLast() != target.segment()) {
            addFile(target.segment());
        }
        chainZxid = frame.lastZxid();
        lastZxid = chainZxid;
        frame.clear(target.end());
    }

    /** Returns the segment for the next frame: the current one if it can take the frame, otherwise a new one. */
    private SegmentTail tailFor(int paddedLength) {
        SegmentTail current = tail;
        // The server may have stopped after a snapshot, before the next record could start a segment.
        rollRequested |= current != null && !needsSeal && lastZxid <= recovery.newestSnapshotZxid();
        // On a full disk, only the reserve of the current segment has room. It must also fit below the size limit.
        long limit = options.fileBytesMax();
        boolean isAtReserve =
                current != null && current.end() > limit - Math.min(limit / 16, Preallocator.RESERVE_BYTES);
        rollRequested = (rollRequested || isAtReserve) && space.hasFree(DiskVolume.ZERO_CHUNK_BYTES);
        if (current != null
                && !gapAhead
                && !current.segment().isDamaged()
                && !rollRequested
                && current.hasRoomFor(paddedLength, limit)) {
            return current;
        }
        finishFile();
        releaseSpace();
        if (files().isEmpty()) {
            beforeFirstSegment.run();
        }
        SegmentTail created = beginSegment(paddedLength);
        tail = created;
        rollRequested = false;
        gapAhead = false;
        return created;
    }

    /** Syncs and closes the current segment, and frees its preallocated space. */
    @Override
    protected void finishFile() {
        SegmentTail current = tail;
        if (current != null) {
            if (current.isUnsynced()) {
                current.force();
            }
            current.releaseRoom();
            closeTail();
        }
    }

    private SegmentTail beginSegment(int paddedLength) {
        DiskVolume volume = space.create(SegmentHeader.BYTES + (long) paddedLength);
        try {
            List<LogSegment> all = files();
            long previousSegment = all.isEmpty() ? 0 : all.getLast().firstZxid();
            SegmentHeader header =
                    new SegmentHeader(salts.getAsLong(), frame.firstZxid(), chainZxid, previousSegment, 0, 0);
            header.write(volume);
            volume.sync();
            Path path = directory.resolve(FileNames.of(ZxidFiles.LOG, header.firstZxid()));
            recovery.nameSegment(volume, path);
            LogSegment segment = new LogSegment(path, header, SegmentHeader.BYTES);
            return SegmentTail.ofNew(segment, volume);
        } catch (RuntimeException e) {
            volume.close();
            throw e;
        }
    }

    @Override
    public void roll() {
        SegmentTail current = tail;
        if (current != null && !current.isInPlace(disk)) {
            // A damaged segment receives no further records.
            current.segment()
                    .damaged(LogRecovery.damaged(current.segment(), current.end(), "it was changed or deleted"));
        }
        // A segment is named after its first record, so it starts with the next frame.
        rollRequested = current != null;
    }

    @Override
    public LogReader read(long afterZxid) {
        return new SegmentedLogReader(disk, this::files, this::forget, afterZxid);
    }

    @Override
    public void truncateAfter(long zxid) {
        requireNoFailure();
        Check.state(frame.isEmpty(), "the log must be synced before truncation");
        sync();
        if (zxid == lastZxid) {
            chainZxid = zxid;
        } else {
            withoutPurge(() -> truncate(zxid));
        }
    }

    private void truncate(long zxid) {
        List<LogSegment> all = files();
        LogTruncation truncation = new LogTruncation(disk, space, recovery, salts);
        int keptCount;
        try {
            keptCount = keptSegments(all, zxid, truncation);
        } catch (StorageException failed) {
            if (!retired.canReplaceLog(zxid, failed)) {
                throw failed;
            }
            retire(zxid, zxid);
            return;
        }
        modify(TRUNCATE, () -> removeAfter(all, keptCount, zxid, truncation));
    }

    @Override
    protected boolean hasPending() {
        return !frame.isEmpty();
    }

    /** Returns the number of segments that a truncation retains, fully or in part. Modifies nothing. */
    private int keptSegments(List<LogSegment> all, long zxid, LogTruncation truncation) {
        boolean emptiesLog = zxid == 0 || (!all.isEmpty() && all.get(0).previousZxid() == zxid);
        int kept = Zxid.countUpTo(zxid, all.size(), index -> all.get(index).firstZxid());
        if (kept < all.size() && kept > 0 && all.get(kept).previousZxid() == 0) {
            throw LogRecovery.damaged(all.get(kept), 0, "its header is corrupt");
        }
        long endZxid = kept < all.size() ? all.get(kept).previousZxid() : lastZxid;
        boolean containsZxid = kept > 0 && zxid <= lastZxid && truncation.contains(all.get(kept - 1), zxid, endZxid);
        if (!emptiesLog && !containsZxid) {
            throw new StorageException(
                    "the log in " + directory + " cannot be truncated after zxid " + Zxid.text(zxid)
                            + ": no such record in the range " + Zxid.text(firstZxid()) + " to "
                            + Zxid.text(lastZxid) + "; nothing was changed",
                    null);
        }
        return kept;
    }

    /** Deletes all but the first {@code keptCount} segments, and shortens the last of those to end at {@code zxid}. */
    private void removeAfter(List<LogSegment> all, int keptCount, long zxid, LogTruncation truncation) {
        closeTail();
        keepOldest(all, keptCount);
        List<LogSegment> kept = new ArrayList<>(all.subList(0, keptCount));
        if (!kept.isEmpty()) {
            LogSegment last = kept.get(keptCount - 1);
            LogSegment successor = keptCount < all.size() ? all.get(keptCount) : null;
            LogRecovery.End end = recovery.openEnd(last, successor);
            if (end.lastZxid() != zxid) {
                end.tail().close();
                kept.remove(last);
                kept.addAll(truncation.rewrite(last, zxid));
                // Readers must learn of the change before a file becomes shorter.
                replaceFiles(kept);
                recovery.finishSplit(kept);
                last = kept.getLast();
                end = recovery.openEnd(last, null);
            }
            tail = end.tail();
            if (end.lastZxid() != zxid) {
                throw new StorageException(
                        last.path() + " ends with zxid " + Zxid.text(end.lastZxid()) + " after truncation to "
                                + Zxid.text(zxid),
                        null);
            }
        }
        replaceFiles(kept);
        endAt(zxid);
    }

    @Override
    protected void endAt(long zxid) {
        snapshotGap.truncated(zxid);
        lastZxid = files().isEmpty() ? 0 : zxid;
        chainZxid = zxid;
        needsSeal = true;
    }

    /**
     * Closes the files. On a clean shutdown an empty frame seals the log. That frame proves that all preceding data was
     * synced, so later corruption of the last frame is not mistaken for a torn write.
     */
    @Override
    public void close() {
        try {
            SegmentTail current = tail;
            frame.clear(current == null ? 0 : current.end());
            if (current != null
                    && !hasFailed()
                    && needsSeal
                    && current.hasRoomFor(frame.paddedLength(), options.fileBytesMax())) {
                current.force();
                current.write(frame, chainZxid);
                current.force();
                needsSeal = false;
            }
        } finally {
            closeTail();
        }
    }

    private void closeTail() {
        SegmentTail current = tail;
        tail = null;
        unsynced = null;
        preallocator.tailReplaced();
        if (current != null) {
            current.close();
        }
    }
}
