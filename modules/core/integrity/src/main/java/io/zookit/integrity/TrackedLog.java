package io.zookit.integrity;

import io.zookit.model.Zxid;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.wire.Branches;
import io.zookit.wire.ClientWrites;
import io.zookit.wire.Fork;
import io.zookit.wire.MemberRecordStore;
import io.zookit.wire.Unsynced;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * The log of whichever storage is active. Reports epoch changes and truncations to the {@link PositionRecorder}. The methods
 * that write are synchronized, so that other threads can {@linkplain #leaveCurrentFile leave the current file}.
 *
 * <p>This class also records when a standalone server continues the data of a former ensemble member. The ensemble may use the
 * same zxids for other transactions, so zxids alone would not show that the two histories differ. Each <em>run</em> of the
 * standalone server, from startup to shutdown, is therefore stored as a <em>branch</em> in {@link Branches} before its first
 * transaction. Before the run's first client write, a {@link Fork} marker is stored too, so that no leader discards that write.
 */
final class TrackedLog implements TransactionLog {
    private static final long NOTHING_APPENDED = -1;

    private final Supplier<ActiveData> data;
    private final AtomicLong truncations = new AtomicLong();
    private long appendedZxid = NOTHING_APPENDED;
    private volatile long baseZxid;
    /** Whether appends are checked for the first client write of a standalone run on a former member's data. */
    private boolean marksNextWrite;
    /** Whether the current standalone run has been stored as a branch. */
    private boolean runRecorded;

    TrackedLog(Supplier<ActiveData> data) {
        this.data = data;
    }

    private TransactionLog log() {
        return data.get().storage().log();
    }

    @Override
    public synchronized void append(long zxid, byte[] record) {
        beforeAppend(zxid, record, 0, record.length);
        log().append(zxid, record);
    }

    @Override
    public synchronized void append(long zxid, byte[] bytes, int offset, int length) {
        beforeAppend(zxid, bytes, offset, length);
        log().append(zxid, bytes, offset, length);
    }

    private void beforeAppend(long zxid, byte[] bytes, int offset, int length) {
        if (marksNextWrite) {
            markFork(zxid, ByteBuffer.wrap(bytes, offset, length));
        }
        if (Zxid.counter(zxid) == 1) {
            // The first transaction of an epoch ends the previous epoch.
            long logged = Math.max(appendedZxid, log().lastZxid());
            long previous = logged == 0 ? IntegrityCheck.lastZxid(data.get().storage()) : logged;
            if (previous != 0) {
                data.get().position().epochEnded(previous);
            } else if (Zxid.epoch(zxid) != 0 && data.get().values().unsynced() != Unsynced.NO) {
                // The leader is sending its whole log instead of a snapshot.
                data.get().position().copied();
            }
        }
        appendedZxid = zxid;
    }

    /** Starts a standalone run; see {@link DataRepair#runsStandalone}. */
    synchronized void markNextWrite() {
        MemberRecordStore values = data.get().values().record();
        runRecorded = false;
        // Only the data of a former member can fork.
        marksNextWrite = values.wasMember();
    }

    /**
     * Stores the branch at the run's first transaction. At the run's first client write, stores the fork marker, records that the
     * branch has writes, and stops checking appends.
     */
    private void markFork(long zxid, ByteBuffer record) {
        MemberRecordStore values = data.get().values().record();
        boolean isWrite = ClientWrites.isWrite(record);
        if (runRecorded && !isWrite) {
            return;
        }
        marksNextWrite = !isWrite;
        if (isWrite && Fork.parse(values.forkMarker(), zxid) == Fork.NONE) {
            values.saveFork(Fork.STANDALONE, zxid);
        }
        Branches stored = values.branches();
        Branches branches = runRecorded ? stored.withWrite(zxid) : stored.withRun(zxid, record);
        runRecorded = true;
        values.saveBranches(branches);
    }

    @Override
    public synchronized void truncateAfter(long zxid) {
        shorten(zxid, () -> log().truncateAfter(zxid));
    }

    @Override
    public synchronized void retire(long committedZxid, long snapshotZxid) {
        if (snapshotZxid == 0) {
            // Data is unconfirmed if it was copied from one member and not yet compared with that of the others.
            // The history is now empty, so no such data remains.
            data.get().position().unconfirmed(false);
        } else {
            data.get().position().copied();
        }
        shorten(snapshotZxid, () -> log().retire(committedZxid, snapshotZxid));
    }

    private void shorten(long keptZxid, Runnable removal) {
        data.get().position().lowerTo(keptZxid);
        removal.run();
        restarted();
    }

    /** Records that the log was truncated or replaced. */
    synchronized void restarted() {
        appendedZxid = NOTHING_APPENDED;
        baseZxid = IntegrityCheck.lastZxid(data.get().storage());
        truncations.incrementAndGet();
    }

    /** Returns the end of the history when the log was last opened or shortened. An empty log does not show it. */
    long baseZxid() {
        return baseZxid;
    }

    /** Returns a number that changes with each truncation or replacement. */
    long truncations() {
        return truncations.get();
    }

    /**
     * Stops using the current file. A new file starts only with the next transaction, so an idle server cannot
     * just roll the log.
     *
     * @param snapshotZxid the zxid of a snapshot that has just been verified
     * @return whether the log has left the file already
     */
    synchronized boolean leaveCurrentFile(long snapshotZxid) {
        boolean idle = isCoveredBy(snapshotZxid);
        if (idle) {
            log().leaveFile(snapshotZxid);
            restarted();
        } else {
            log().roll();
        }
        return idle;
    }

    /** Like {@link #leaveCurrentFile}, but empties the log first, because a storage may need free space to keep its files. */
    synchronized boolean release(long snapshotZxid) {
        if (isCoveredBy(snapshotZxid)) {
            log().retire(snapshotZxid, snapshotZxid);
        }
        return leaveCurrentFile(snapshotZxid);
    }

    /**
     * Returns whether a snapshot still exists, and includes the whole log. A leader may have replaced the history since the snapshot was verified.
     */
    private boolean isCoveredBy(long snapshotZxid) {
        return Math.max(log().lastZxid(), appendedZxid) <= snapshotZxid
                && data.get().storage().snapshots().zxids().contains(snapshotZxid);
    }

    @Override
    public synchronized void sync() {
        log().sync();
    }

    @Override
    public synchronized void preallocate() {
        log().preallocate();
    }

    @Override
    public synchronized void roll() {
        log().roll();
    }

    @Override
    public long firstZxid() {
        return log().firstZxid();
    }

    @Override
    public long lastZxid() {
        return log().lastZxid();
    }

    @Override
    public int filesNeededAfter(long snapshotZxid) {
        return log().filesNeededAfter(snapshotZxid);
    }

    @Override
    public long precedingZxid() {
        return log().precedingZxid();
    }

    @Override
    public long unbrokenFrom() {
        return log().unbrokenFrom();
    }

    @Override
    public LogReader read(long afterZxid) {
        return log().read(afterZxid);
    }

    @Override
    public void purgeBefore(long zxid) {
        log().purgeBefore(zxid);
    }
}
