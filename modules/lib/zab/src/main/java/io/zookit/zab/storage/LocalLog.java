package io.zookit.zab.storage;

import io.zookit.model.Check;
import io.zookit.model.Zxid;
import io.zookit.wire.Branches;
import io.zookit.wire.ClientWrites;
import io.zookit.wire.EpochIds;
import io.zookit.zab.driver.ZabSettings;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which transactions this server's log contains and how many of them are durable. Truncating the log and
 * replacing it with a snapshot are asynchronous operations. While either is in progress, nothing is appended, and
 * earlier appends that complete are not reported as progress.
 */
public final class LocalLog {
    /** The storage operation in progress, other than appends. */
    private enum Work {
        NONE,
        TRUNCATING,
        RELOADING,
        INSTALLING
    }

    /** The heap that a transaction takes while it waits for the disk, in addition to its record. */
    private static final int QUEUE_ENTRY_BYTES = 64;

    /** The heap that a transaction takes in the replica until it is applied, in addition to its record. */
    private static final int UNAPPLIED_ENTRY_BYTES = 192;

    /** The limit of the backlog, as a multiple of the limit of the in-memory history. */
    private static final int BACKLOG_FACTOR = 8;

    /** The most zxids in {@link #runIds}. */
    private static final int RUN_IDS_MAX = 1_024;

    private final StorageEffects effects;
    private final long backlogBytesMax;
    private final RecentLog recent;

    /**
     * The history up to some transaction of the newest epoch. The current history is this one extended to
     * {@link #lastZxid}.
     */
    private History base;

    private long lastZxid;
    private long durableZxid;

    /** The heap that the transactions after {@link #durableZxid} take. */
    private long backlogBytes;

    /** The heap that the replica needs for the transactions that were appended since it last applied any. */
    private long unappliedBytes;

    private int largestUnappliedBytes;

    /** The {@link HistoryOrigin} of the history. */
    private long origin;

    private long firstWriteZxid;
    private Work work = Work.NONE;

    private EpochIds epochIds;

    /** The ids that replace {@link #epochIds} if the snapshot that is being received is installed. */
    private EpochIds leaderEpochIds = EpochIds.NONE;

    /** For each zxid that {@link #prepareComparison} has read, the id that a run would have if it started there. */
    private final NavigableMap<Long, OptionalLong> runIds = new TreeMap<>();

    /** The zxids whose transactions the storage is reading. */
    private final Set<Long> reading = new TreeSet<>();

    LocalLog(ZabSettings.Limits limits, StoredState stored, StorageEffects effects) {
        this.firstWriteZxid = stored.firstWriteZxid();
        this.effects = effects;
        this.backlogBytesMax = Math.min(BACKLOG_FACTOR * limits.historyBytesMax(), limits.linkBytesMax());
        this.base = stored.history();
        this.origin = stored.origin();
        this.lastZxid = base.lastZxid();
        this.epochIds = stored.epochIds().upTo(lastZxid);
        this.durableZxid = lastZxid;
        this.recent = new RecentLog(limits.historyTransactionsMax(), limits.historyBytesMax(), lastZxid);
    }

    public RecentLog recent() {
        return recent;
    }

    /** Returns the last appended zxid. */
    public long lastZxid() {
        return lastZxid;
    }

    /** Returns the last durable zxid. */
    public long durableZxid() {
        return durableZxid;
    }

    boolean isDurable() {
        return durableZxid == lastZxid;
    }

    /**
     * Returns whether the <em>backlog</em>, the transactions that are not durable yet, has reached its limit. They stay in
     * the {@link RecentLog}, like those that are queued for a slow learner.
     */
    public boolean isBacklogFull() {
        return backlogBytes > backlogBytesMax;
    }

    /** Returns whether the unapplied transactions, apart from the largest, exceed the limit of the backlog. */
    boolean hasTooMuchUnapplied() {
        return unappliedBytes - largestUnappliedBytes > backlogBytesMax;
    }

    void applied() {
        unappliedBytes = 0;
        largestUnappliedBytes = 0;
    }

    public boolean isBusy() {
        return work != Work.NONE;
    }

    public History history() {
        return lastZxid == base.lastZxid() ? base : base.with(lastZxid);
    }

    public long origin() {
        return origin;
    }

    /**
     * Sets the origin to the one reported by a member with the same history, or resets it when the history is replaced.
     */
    public void origin(long origin) {
        this.origin = origin;
    }

    /** Returns an upper bound for the zxid of the first client write, or {@link FirstWrite#NO_ZXID}. */
    public long firstWriteZxid() {
        return firstWriteZxid;
    }

    public EpochIds epochIds() {
        return epochIds;
    }

    private void saveEpochIds(EpochIds ids) {
        epochIds = ids;
        effects.saveEpochIds(ids);
    }

    /** Requests this log's transactions at the start of a peer's standalone runs. Returns whether all reads have completed. */
    public boolean prepareComparison(List<Branches.Branch> runs) {
        if (runIds.size() >= RUN_IDS_MAX && reading.isEmpty()) {
            runIds.keySet()
                    .retainAll(runs.stream().map(Branches.Branch::firstZxid).toList());
        }
        boolean isComplete = true;
        for (Branches.Branch run : runs) {
            long zxid = run.firstZxid();
            if (base.afterZxid() <= zxid && zxid <= lastZxid && !runIds.containsKey(zxid)) {
                isComplete = false;
                if (reading.add(zxid)) {
                    effects.read(zxid);
                }
            }
        }
        return isComplete;
    }

    /** Records the result of {@link StorageEffects#read}. */
    public void transactionRead(long zxid, byte @Nullable [] record) {
        reading.remove(zxid);
        if (zxid <= lastZxid) {
            runIds.put(
                    zxid,
                    record == null ? OptionalLong.empty() : OptionalLong.of(Branches.idOf(ByteBuffer.wrap(record))));
        }
    }

    /** Returns whether this log has the transaction with which a standalone run starts. False if that is unknown. */
    public boolean confirms(Branches.Branch run) {
        return runIdAt(run).equals(OptionalLong.of(run.id()));
    }

    /** Returns whether this log has another transaction where a standalone run starts. False if that is unknown. */
    public boolean contradicts(Branches.Branch run) {
        return runIdAt(run).orElse(run.id()) != run.id();
    }

    private OptionalLong runIdAt(Branches.Branch run) {
        return isBusy() ? OptionalLong.empty() : runIds.getOrDefault(run.firstZxid(), OptionalLong.empty());
    }

    public void append(long zxid, byte[] record) {
        Check.state(!isBusy(), "nothing is appended while the log is being truncated or replaced");
        if (!Zxid.follows(zxid, lastZxid)) {
            throw new IllegalStateException(
                    Zxid.text(zxid) + " does not follow " + Zxid.text(lastZxid) + " in the log");
        }
        if (Zxid.epoch(zxid) != Zxid.epoch(lastZxid)) {
            base = history();
        }
        if (lastZxid == 0) {
            origin = HistoryOrigin.of(record);
        }
        if (Zxid.counter(zxid) == 1) {
            saveEpochIds(epochIds.with(new EpochIds.Entry(Zxid.epoch(zxid), HistoryOrigin.of(record), lastZxid)));
        }
        if (firstWriteZxid == FirstWrite.NO_ZXID && ClientWrites.isWrite(ByteBuffer.wrap(record))) {
            firstWriteZxid = zxid;
        }
        lastZxid = zxid;
        recent.add(zxid, record);
        backlogBytes += QUEUE_ENTRY_BYTES + record.length;
        unappliedBytes += UNAPPLIED_ENTRY_BYTES + record.length;
        largestUnappliedBytes = Math.max(largestUnappliedBytes, record.length);
        effects.append(zxid, record);
    }

    /** Records that the log is durable up to a zxid. Returns whether the role must be notified of progress. */
    public boolean appended(long zxid) {
        if (work == Work.INSTALLING) {
            // Record the durable zxid even during a snapshot installation: the snapshot may be abandoned, and the
            // storage will not report this append again.
            advanceDurable(zxid);
            return false;
        }
        if (isBusy() || zxid <= durableZxid) {
            return false;
        }
        Check.state(zxid <= lastZxid, "the storage reports a durable zxid that was never appended");
        advanceDurable(zxid);
        return true;
    }

    private void advanceDurable(long zxid) {
        for (int i = recent.indexAfter(durableZxid); i < recent.size() && recent.zxid(i) <= zxid; i++) {
            backlogBytes -= QUEUE_ENTRY_BYTES + recent.record(i).length;
        }
        durableZxid = Math.max(durableZxid, zxid);
    }

    public void truncate(long zxid) {
        Check.state(!isBusy(), "the log is already being truncated or replaced");
        work = Work.TRUNCATING;
        effects.truncate(zxid);
    }

    /**
     * Removes the whole history, snapshots included. The storage reports completion as it does for a truncation to 0.
     */
    void discard(Runnable removal) {
        Check.state(!isBusy(), "the log is discarded while it is being truncated or replaced");
        work = Work.TRUNCATING;
        origin = HistoryOrigin.UNKNOWN;
        epochIds = EpochIds.NONE;
        removal.run();
    }

    public void truncated(long zxid) {
        Check.state(work == Work.TRUNCATING, "the storage reports a truncation that was not requested");
        Check.state(zxid <= lastZxid, "the log is longer after the truncation than before");
        // A zxid with counter 0 is that of a snapshot, which replaces the log.
        base = Zxid.counter(zxid) == 0 ? History.startingAt(zxid) : history().upTo(zxid);
        lastZxid = zxid;
        durableZxid = zxid;
        backlogBytes = 0;
        recent.truncate(zxid);
        runIds.tailMap(zxid, false).clear();
        if (epochIds.newestZxid() > zxid) {
            saveEpochIds(epochIds.upTo(zxid));
        }
        if (firstWriteZxid > zxid || zxid == 0) {
            firstWriteZxid = FirstWrite.NO_ZXID;
        }
        work = Work.RELOADING;
        effects.reload();
    }

    public void reloaded() {
        Check.state(work == Work.RELOADING, "the storage reports a reload that was not requested");
        work = Work.NONE;
    }

    /** Clears the stored epoch ids, which must not describe the snapshot of a leader with other ones. */
    public void beginInstallation(EpochIds ofLeader) {
        Check.state(!isBusy(), "a snapshot is installed while the log is being truncated or replaced");
        work = Work.INSTALLING;
        leaderEpochIds = ofLeader;
        effects.saveEpochIds(EpochIds.NONE);
    }

    public void installed(long zxid, boolean hasWrites) {
        Check.state(work == Work.INSTALLING, "the storage reports a snapshot installation that was not requested");
        base = History.startingAt(zxid);
        firstWriteZxid = hasWrites ? zxid : FirstWrite.NO_ZXID;
        lastZxid = zxid;
        durableZxid = zxid;
        backlogBytes = 0;
        recent.restart(zxid);
        runIds.clear();
        saveEpochIds(leaderEpochIds.upTo(zxid));
        work = Work.NONE;
    }

    public void abandoned() {
        Check.state(work == Work.INSTALLING, "the storage reports an abandoned snapshot that was not requested");
        saveEpochIds(epochIds);
        work = Work.NONE;
    }

    /** Records that the on-disk log has been purged up to and including a zxid. */
    public void purged(long afterZxid) {
        if (!isBusy() && afterZxid > base.afterZxid() && afterZxid <= lastZxid) {
            base = history().after(afterZxid);
        }
    }
}
