package io.zookit.replication;

import io.zookit.model.Check;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.UnreadableStorageException;
import io.zookit.wire.CommitMark;
import io.zookit.wire.ForcedOrigin;
import io.zookit.wire.Fork;
import io.zookit.wire.KnownMemberships;
import io.zookit.wire.MemberRecord;
import io.zookit.wire.MemberRecordStore;
import io.zookit.zab.membership.Membership;
import io.zookit.zab.storage.EmptyVote;
import io.zookit.zab.storage.FirstWrite;
import io.zookit.zab.storage.History;
import io.zookit.zab.storage.HistoryOrigin;
import io.zookit.zab.storage.StoredState;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Derives the persistent state of the Zab state machine from the log, the snapshots and the {@link MemberRecord}, and removes parts
 * of the history.
 */
public final class StoredHistory {
    private static final Logger LOG = LoggerFactory.getLogger(StoredHistory.class);

    /** The default of {@code autopurge.snapRetainCount}. */
    private static final int RECENT_SNAPSHOTS = 3;

    private final Storage storage;
    private final MemberRecordStore values;
    private final SnapshotRollback rollback;

    /** Set if recovery has skipped a damaged snapshot. */
    private volatile @Nullable Fallback fallback;

    /** The snapshot that recovery has loaded instead, or 0, and the first zxid of the log at that time. */
    private record Fallback(long snapshotZxid, long firstZxid) {}

    /**
     * Creates a view of a storage.
     *
     * @param storage an open storage
     */
    public StoredHistory(Storage storage) {
        this.storage = storage;
        // A repair replaces the storage's values, so they are fetched for each use.
        this.values = new MemberRecordStore(
                key -> storage.values().get(key),
                (key, value) -> storage.values().put(key, value),
                malformed -> {
                    throw new CorruptStorageException(
                            storage.location() + ": the value " + malformed.key() + " is malformed");
                });
        this.rollback = new SnapshotRollback(storage, values);
    }

    /** Returns the reader and writer of the member's values. A malformed one causes a {@link CorruptStorageException}. */
    public MemberRecordStore values() {
        return values;
    }

    /**
     * Reads the state that the node needs at startup.
     *
     * @param emptyVote whether this server votes if it has no data
     */
    public StoredState read(EmptyVote emptyVote) {
        return read(emptyVote, KnownMemberships.NONE, null);
    }

    /** Like {@link #read(EmptyVote)}, with the memberships that {@link StoredMembership} has recovered. */
    StoredState read(EmptyVote emptyVote, KnownMemberships memberships, @Nullable Membership proposed) {
        History history = history();
        long origin = origin();
        Fork fork = Fork.parse(values.forkMarker(), history.lastZxid());
        return new StoredState(
                values.acceptedEpoch(),
                values.currentEpoch(),
                history,
                emptyVote,
                values.unsynced(),
                committedZxid(),
                origin,
                WrittenZnodes.firstWriteZxid(storage, rollback.committedZxids()),
                // The file initialize is the operator's decision that this server votes again.
                fork == Fork.CONFLICT && emptyVote == EmptyVote.ALWAYS ? Fork.STANDALONE : fork,
                values.branches(),
                new StoredEpochIds(storage.snapshots().zxids(), values, this::recordAt).of(history, origin),
                new SessionRuns(storage, values).keptZxid(history),
                memberships,
                proposed);
    }

    /** Returns the saved commit floor, or the zxid of the newest committed snapshot if that is higher. */
    private long committedZxid() {
        CommitMark mark = values.committed();
        long snapshot = committedSnapshot();
        if (mark == null) {
            return snapshot != 0 || storage.log().lastZxid() == 0 ? snapshot : StoredState.UNMARKED;
        }
        return Math.max(snapshot, mark.floor());
    }

    private long committedSnapshot() {
        return rollback.committedZxids().stream().findFirst().orElse(0L);
    }

    /** Returns the {@link HistoryOrigin}: the saved one, or else the one that the first record of an unpurged log yields. */
    private long origin() {
        CommitMark mark = values.committed();
        long saved = mark == null ? HistoryOrigin.UNKNOWN : mark.origin();
        if (saved != HistoryOrigin.UNKNOWN) {
            return saved;
        }
        // Without a snapshot the log cannot have been purged, so it starts with the very first transaction.
        if (storage.snapshots().zxids().isEmpty()) {
            return originOfLog();
        }
        try {
            // In epoch 0, only the very first transaction has counter 1.
            return isOnlyStandalone() ? originOfLog() : HistoryOrigin.UNKNOWN;
        } catch (StorageException unreadable) {
            // Recovery does not need the log before the snapshot, so it must not prevent the startup.
            return HistoryOrigin.UNKNOWN;
        }
    }

    private long originOfLog() {
        try (LogReader reader = storage.log().read(0)) {
            return reader.next() && Zxid.follows(reader.zxid(), 0)
                    ? HistoryOrigin.of(copyOf(reader))
                    : HistoryOrigin.UNKNOWN;
        }
    }

    /** Returns the logged transaction with a zxid, or {@code null} if the log does not have it or cannot be read there. */
    byte @Nullable [] recordAt(long zxid) {
        try (LogReader reader = storage.log().read(zxid - 1)) {
            return reader.next() && reader.zxid() == zxid ? copyOf(reader) : null;
        } catch (StorageException unreadable) {
            LOG.warn(
                    "Cannot compare the transaction {} with those of other members: {}",
                    Zxid.text(zxid),
                    unreadable.getMessage());
            return null;
        }
    }

    private static byte[] copyOf(LogReader reader) {
        byte[] record = new byte[reader.record().remaining()];
        reader.record().duplicate().get(record);
        return record;
    }

    /**
     * Returns whether the committed history contains a client write. If no commit floor was saved, the data comes from
     * a server that does not record commits, and the whole log is checked.
     */
    boolean hasWrittenZnodes() {
        long committed = committedZxid();
        long firstWrite = WrittenZnodes.firstWriteZxid(storage, rollback.committedZxids());
        return firstWrite != FirstWrite.NO_ZXID && (committed == StoredState.UNMARKED || firstWrite <= committed);
    }

    /** Durably saves the commit floor and the origin of the history. */
    void saveCommitted(long zxid, long origin) {
        values.saveCommitted(new CommitMark(zxid, origin));
    }

    /** See {@link MemberRecordStore#saveEpochs}. */
    void saveEpochs(long acceptedEpoch, long currentEpoch) {
        if (values.committed() == null && storage.log().lastZxid() == 0 && newestSnapshot() == 0) {
            // A new server saves an epoch before it logs any transaction. Saving an initial commit floor now ensures
            // that a missing floor always means that the data was written by a server that does not record commits.
            values.saveCommitted(CommitMark.NONE);
        }
        values.saveEpochs(acceptedEpoch, currentEpoch);
    }

    /** Returns whether {@code force-quorum} has started this history in an epoch. */
    boolean isForcedIn(long epoch) {
        CommitMark mark = values.committed();
        return mark != null && epoch != 0 && ForcedOrigin.firstEpoch(mark.origin(), epoch) == epoch;
    }

    /** Returns whether there are transactions, and only a standalone server has used them. */
    boolean isOnlyStandalone() {
        long last = Math.max(storage.log().lastZxid(), newestSnapshot());
        return last != 0 && Zxid.epoch(last) == 0 && values.acceptedEpoch() == 0;
    }

    /**
     * Durably removes all transactions after a zxid. Called on the log thread.
     *
     * @param zxid the last zxid to keep, or 0 to keep none
     */
    void cutAfter(long zxid) {
        deleteSnapshotsAfter(zxid);
        boolean hasSnapshot = storage.snapshots().zxids().contains(zxid);
        if (hasSnapshot && zxid != 0 && Zxid.counter(zxid) == 0) {
            // No record has this zxid, and the snapshot replaces the log of the earlier epochs.
            retireLog(zxid);
            return;
        }
        // The log may have a gap where a leader's snapshot was installed; that snapshot replaces all earlier records.
        boolean nothingStays = zxid == 0
                || storage.log().firstZxid() > zxid
                || (hasSnapshot && storage.log().unbrokenFrom() > zxid);
        if (nothingStays && zxid != 0 && !hasSnapshot) {
            throw new StorageException(
                    storage.location() + ": cannot truncate the log after " + Zxid.text(zxid)
                            + ", because the log has no earlier transactions. Run zkTool.sh resync CONFIG",
                    null);
        }
        storage.log().truncateAfter(nothingStays ? 0 : zxid);
        long last = storage.log().lastZxid();
        // The storage empties the log if the last record to keep is damaged and a snapshot holds it.
        nothingStays |= hasSnapshot && last == 0;
        Check.state(last == (nothingStays ? 0 : zxid), "the log ends with " + Zxid.text(last) + " after truncation");
    }

    /**
     * Durably deletes an uncommitted snapshot that a leader's history does not include.
     *
     * @throws StorageException if a later snapshot is committed, or cannot be deleted
     */
    void deleteSnapshotsAfter(long zxid) {
        if (newestSnapshot() > zxid && (committedSnapshot() > zxid || !rollback.deleteAfter(zxid))) {
            throw new StorageException(
                    storage.location() + ": there is a snapshot newer than the leader's history, which ends at "
                            + Zxid.text(zxid) + ". If the leader has the correct data, run zkTool.sh resync CONFIG",
                    null);
        }
    }

    /**
     * Durably removes the whole history. The log is removed first, so that a crash cannot leave a gap after a snapshot.
     * Called on the log thread.
     */
    void discard() {
        clearFallback();
        storage.log().truncateAfter(0);
        if (!storage.snapshots().deleteAfter(0)) {
            throw new StorageException(
                    storage.location()
                            + ": the storage plugin cannot delete snapshots. They hold only sessions; run zkTool.sh resync CONFIG"
                            + " on this server and restart it",
                    null);
        }
    }

    /**
     * Completes a snapshot installation that a crash interrupted after the leader's snapshot was stored but before the
     * old log was emptied. Also deletes the snapshots of the {@link SessionRuns} that the node will discard. Call before the log
     * thread starts, and before the membership is recovered.
     */
    public void finishInstallation() {
        long last = storage.log().lastZxid();
        if (last != 0 && last < newestSnapshot() && isIntact(newestSnapshot())) {
            retireLog(newestSnapshot());
        }
        new SessionRuns(storage, values).deleteSnapshots();
    }

    /**
     * Durably empties the log, which a leader's snapshot has replaced. The storage may keep the records that are known
     * to be committed, for history queries.
     */
    void retireLog(long snapshotZxid) {
        clearFallback();
        long epoch = Zxid.epoch(storage.log().lastZxid());
        // A leader proposes transactions only after the history that it inherited is committed.
        long committed = Zxid.of(epoch, 0);
        CommitMark mark = values.committed();
        if (mark != null) {
            committed = Math.max(committed, mark.floor());
        }
        for (long snapshot : storage.snapshots().zxids()) {
            // A snapshot of a later epoch does not show which proposals of this epoch the next leader kept.
            if (Zxid.epoch(snapshot) == epoch) {
                committed = Math.max(committed, snapshot);
            }
        }
        storage.log().retire(Math.min(committed, snapshotZxid), snapshotZxid);
    }

    /**
     * Returns whether a snapshot is intact and can replace the log. Another ZooKeeper implementation may leave an
     * incomplete snapshot if it is killed.
     */
    private boolean isIntact(long zxid) {
        try {
            SnapshotInspector.read(storage.snapshots(), zxid, () -> {});
            return true;
        } catch (CorruptStorageException | UnreadableStorageException damaged) {
            return false;
        }
    }

    /** Returns the zxid of the newest snapshot, or 0 if there is none. */
    public long newestSnapshot() {
        List<Long> zxids = storage.snapshots().zxids();
        return zxids.isEmpty() ? 0 : zxids.get(0);
    }

    /** Like {@link #newestSnapshot}, but ignores some snapshots. */
    long newestSnapshotExcept(Set<Long> ignored) {
        return storage.snapshots().zxids().stream()
                .filter(zxid -> !ignored.contains(zxid))
                .findFirst()
                .orElse(0L);
    }

    private History history() {
        long last = storage.log().lastZxid();
        if (last == 0) {
            return History.startingAt(newestSnapshot());
        }
        try {
            // The log must also lead from the snapshot that would remain after a truncation.
            long base = committedSnapshot();
            return recentHistory(base < newestSnapshot() ? Math.min(base, afterZxid()) : afterZxid(), last);
        } catch (CorruptStorageException | UnreadableStorageException damaged) {
            // Recovery has read the log after the snapshot, so the damage is in an older part.
            long after = Math.min(baseSnapshot(), last);
            LOG.warn(
                    "An old part of the log is corrupt: {}. The current data is complete; a learner that needs that part gets a snapshot",
                    damaged.getMessage());
            return new History(after, last, epochEnds(after, last));
        }
    }

    /**
     * Returns the history without the epochs that the default purge would have deleted, because finding the end of an epoch
     * reads the log. A learner from such an epoch gets a snapshot.
     */
    private History recentHistory(long afterZxid, long lastZxid) {
        long purgeable = purgeableZxid();
        if (purgeable > afterZxid && purgeable < lastZxid && purgeable <= baseSnapshot()) {
            // A snapshot of Apache ZooKeeper may be named after a transaction that was truncated later.
            long firstKept = Zxid.epoch(purgeable) == Zxid.epoch(lastZxid) ? purgeable : zxidAfter(purgeable - 1);
            if (firstKept >= purgeable && firstKept <= newestSnapshot()) {
                long start = Zxid.of(Zxid.epoch(firstKept), 1);
                long logStart = storage.log().unbrokenFrom();
                return new History(start > logStart ? start : afterZxid, lastZxid, epochEnds(firstKept - 1, lastZxid));
            }
        }
        return new History(afterZxid, lastZxid, epochEnds(afterZxid, lastZxid));
    }

    /** Returns the zxid up to which the default purge would delete the log, or 0. */
    long purgeableZxid() {
        return storage.snapshots().zxids().stream()
                .filter(zxid -> Zxid.counter(zxid) != 0)
                .skip(RECENT_SNAPSHOTS - 1)
                .findFirst()
                .orElse(0L);
    }

    /**
     * Records the snapshot that recovery has loaded. If newer ones are damaged, a leader must offer the whole log after it,
     * because it cannot take a new snapshot before it has a quorum. Call before {@link #read}.
     */
    void recoveredFrom(long snapshotZxid) {
        if (snapshotZxid < newestSnapshot()) {
            fallback = new Fallback(snapshotZxid, storage.log().firstZxid());
        }
    }

    /** Call before the history is replaced, because the log of another history may start with the same zxid. */
    void clearFallback() {
        fallback = null;
    }

    /** Returns the snapshot after which the log is known to be complete, or 0. A purge may invalidate the fallback. */
    private long baseSnapshot() {
        Fallback used = fallback;
        return used != null && used.firstZxid() == storage.log().firstZxid() ? used.snapshotZxid() : newestSnapshot();
    }

    /**
     * Returns whether a record that has just been read is the direct successor of a previous record. At an epoch
     * boundary the two zxids alone do not prove that, because a concurrent purge may have removed the end of the
     * previous epoch. The current start of the log is therefore checked too. That check is safe, because the start of
     * the log cannot have moved backward since the record was read.
     */
    boolean isNext(long zxid, long previous) {
        return Zxid.follows(zxid, previous) && (Zxid.epoch(zxid) == Zxid.epoch(previous) || afterZxid() <= previous);
    }

    /** Returns the start of the log, as defined by {@link History#afterZxid}. */
    long afterZxid() {
        long first = storage.log().unbrokenFrom();
        List<Long> snapshots = storage.snapshots().zxids();
        if (first == 0) {
            return newestSnapshot();
        }
        if (snapshots.contains(first - 1)) {
            return first - 1;
        }
        // At an epoch boundary, two zxids alone do not prove that nothing is missing. But this server's state is built
        // from the base snapshot and all records after it, so those are complete even where the log cannot prove it.
        long base = baseSnapshot();
        boolean isBaseEmptyTree = base == 0 && !snapshots.contains(0L);
        boolean isCompleteAfterBase =
                isBaseEmptyTree ? first == storage.log().firstZxid() : base < first && isReadable(base, first);
        if (isCompleteAfterBase) {
            return base;
        }
        // The log after a fallback may have been damaged since, and a later snapshot may cover that part.
        long newest = newestSnapshot();
        return newest > base && newest < first && isReadable(newest, first) ? newest : first;
    }

    /** Returns whether the log leads from one zxid to another without a visible gap. */
    private boolean isReadable(long afterZxid, long throughZxid) {
        long previous = afterZxid;
        try (LogReader reader = storage.log().read(afterZxid)) {
            while (previous < throughZxid && reader.next() && Zxid.follows(reader.zxid(), previous)) {
                previous = reader.zxid();
            }
        } catch (CorruptStorageException | UnreadableStorageException damaged) {
            LOG.warn("The log after zxid {} cannot be sent to learners: {}", Zxid.text(previous), damaged.getMessage());
        }
        return previous >= throughZxid;
    }

    /** Returns the last zxid of each epoch. An epoch has no gaps, so a few probes of the log find each end. */
    private List<Long> epochEnds(long afterZxid, long lastZxid) {
        List<Long> ends = new ArrayList<>();
        long epochStart = Zxid.epoch(afterZxid) == Zxid.epoch(lastZxid) ? 0 : zxidAfter(afterZxid);
        while (epochStart != 0 && Zxid.epoch(epochStart) < Zxid.epoch(lastZxid)) {
            long end = endOfEpoch(epochStart);
            ends.add(end);
            epochStart = zxidAfter(end);
        }
        if (afterZxid < lastZxid) {
            ends.add(lastZxid);
        }
        return ends;
    }

    /** Returns the last logged zxid of the same epoch. Uses exponential search, because most epochs are short. */
    private long endOfEpoch(long zxid) {
        long epochMax = Zxid.of(Zxid.epoch(zxid), Zxid.COUNTER_MAX);
        long low = zxid;
        long step = 1;
        while (low + step <= epochMax && zxidAfter(low + step - 1) == low + step) {
            low += step;
            step *= 2;
        }
        long high = Math.min(epochMax, low + step - 1);
        while (low < high) {
            long middle = low + (high - low + 1) / 2;
            if (zxidAfter(middle - 1) == middle) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /** Returns the zxid of the first record after the given one, or 0 if there is none. */
    private long zxidAfter(long zxid) {
        try (LogReader reader = storage.log().read(zxid)) {
            return reader.next() ? reader.zxid() : 0;
        }
    }
}
