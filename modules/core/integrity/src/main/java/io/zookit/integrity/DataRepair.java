package io.zookit.integrity;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.UnreadableStorageException;
import io.zookit.wire.CommitMark;
import io.zookit.wire.DurablePosition;
import io.zookit.wire.MemberRecord;
import io.zookit.wire.StoredValue;
import io.zookit.wire.Unsynced;
import io.zookit.wire.Wait;
import io.zookit.wire.WaitReason;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens a server's storage, and owns it. If an ensemble member's data is damaged, the server gets an empty storage with the
 * sync mark {@code damaged} instead. The consensus then calls {@link #setAside} once the other members have a leader that
 * continues the history, and the member continues like one that has lost its data. Until then the files are unchanged, and
 * {@link #recheck} reads them again. Thread-safe.
 */
public final class DataRepair implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DataRepair.class);
    private static final Wait NO_LEADER = WaitReason.REPAIR_NEEDS_LEADER.with("the other members have no leader");

    private final StorageLocation location;
    private final IntegrityOptions options;
    private final ReplaceableStorage storage = new ReplaceableStorage(ActiveData.empty("", Map.of()));
    private final AtomicLong repairs = new AtomicLong();
    private final AtomicLong damageCount = new AtomicLong();
    private final AtomicLong checkCount = new AtomicLong();

    /** The plugin's storage. If it fails to open, it is not closed before the repair, so that it keeps its locks. */
    private volatile Storage files;

    /** Present until the files are opened for writing or set aside. */
    private @Nullable InspectedData inspected;

    /** Present from when the startup finds damage until the files are replaced. */
    private volatile @Nullable DamageRecheck recheck;

    private volatile @Nullable LongSupplier lease;
    private volatile boolean filesDamaged;
    private volatile boolean atRisk;

    /** Whether a write has reported damage, which the background check cannot see. */
    private volatile boolean writesFindDamage;

    private final AtomicBoolean saveFailureLogged = new AtomicBoolean();

    private volatile Wait obstacle = NO_LEADER;

    /** @param files the plugin's storage, not yet open */
    public DataRepair(Storage files, StorageLocation location, IntegrityOptions options) {
        this.files = files;
        this.location = location;
        this.options = options;
    }

    /** Returns the storage for the rest of the server. Its parts other than the log must be fetched for each use. */
    public Storage storage() {
        return storage;
    }

    /**
     * Records that the storage may be served only under a lease. Call this before {@link #open}.
     *
     * @param terms returns 0 without a valid lease, and otherwise a positive number that changes after each lapse. It must not block. If it
     *     throws, the server stops
     */
    public void requireLease(LongSupplier terms) {
        lease = terms;
    }

    /** See {@link #requireLease}. */
    public @Nullable LongSupplier lease() {
        return lease;
    }

    public IntegrityOptions options() {
        return options;
    }

    /**
     * Locks the storage, and checks what can be checked without reading the state. Nothing is written before {@link #recover}.
     *
     * @throws CorruptStorageException if state is lost and there is no other member to copy it from
     * @throws StorageException if the storage cannot be opened for a reason other than damage
     */
    public synchronized void open() {
        Optional<Map<String, byte[]>> unfinished = location.unfinishedSetAside();
        if (unfinished.isPresent() && resumeRepair(unfinished.get())) {
            return;
        }
        InspectedData data = new InspectedData(files, options);
        inspected = data;
        if (!data.lostState().isEmpty()) {
            onStateLost(data.lostState().get(0), data, true);
            return;
        }
        for (Damage damage : data.findings()) {
            damageCount.incrementAndGet();
            LOG.warn("Ignoring a corrupt value: {}", damage.text());
        }
        storage.replace(activeData(data.storage().orElseThrow(), data.values()));
    }

    private ActiveData activeData(Storage open, MemberRecord values) {
        return ActiveData.of(open, values.problems().keySet(), location::recordOrigin, this::saveFailed);
    }

    /** Completes an interrupted repair. Returns false if the files are to be checked as usual. */
    private boolean resumeRepair(Map<String, byte[]> kept) {
        LOG.warn("Resuming an interrupted repair of {}", files.location());
        try {
            var _ = location.setAside(kept);
            files.open();
            if (IntegrityCheck.lastZxid(files) == 0) {
                startEmpty(kept);
                return true;
            }
            // An operator has restored data in the meantime.
            location.finishSetAside();
            files.close();
            files = location.newStorage();
            return false;
        } catch (StorageException failure) {
            if (!options.isMember()) {
                throw failure;
            }
            awaitRetry(kept, failure);
            return true;
        }
    }

    /**
     * Runs a step of the startup that only reads the data. If it finds damage, it runs again on the empty storage.
     *
     * @throws StorageException like {@link #open}
     */
    public synchronized <T> T read(Supplier<T> step) {
        try {
            return step.get();
        } catch (StorageException failure) {
            InspectedData data = inspected;
            if (data == null) {
                throw failure;
            }
            onStateLost(Damage.of(Damage.Cost.STATE, failure), data, failure instanceof UnreadableStorageException);
            return step.get();
        }
    }

    /** Like {@link #read}, for the step that recovers the state. If it succeeds, the storage is opened for writing, and the whole log is durable. */
    public synchronized <T> T recover(Supplier<T> step) {
        return read(() -> {
            T recovered = step.get();
            InspectedData data = inspected;
            if (data != null && !state().awaitsRepair()) {
                openForWriting(data);
            }
            return recovered;
        });
    }

    private void openForWriting(InspectedData data) {
        data.openForWriting();
        files.log().sync();
        files.repairs().forEach(repair -> LOG.warn("Storage repaired: {}", repair));
        MemberRecord values = data.values();
        ActiveData writable = activeData(files, values);
        // The background check can rewrite only the values that are in memory.
        storage.values().cachedNames().forEach(writable.values()::get);
        storage.replace(writable);
        restoreRedundant(values);
        // A crash may have come between storing the leader's snapshot and marking it as unconfirmed.
        boolean wasCopying =
                values.isIncomplete() && files.snapshots().zxids().stream().anyMatch(zxid -> zxid != 0);
        if (options.isMember() && (wasCopying || values.problems().containsKey(StoredValue.POSITION.key()))) {
            unconfirmed(true);
        }
        inspected = null;
    }

    /** Rewrites the values that can be derived from others. A full disk must not keep the server from starting. */
    private void restoreRedundant(MemberRecord values) {
        Map<String, String> restored = new TreeMap<>(Map.of(
                StoredValue.POSITION.key(), DurablePosition.UNKNOWN.text(), StoredValue.MEMBERSHIP_SETTLED.key(), "0"));
        restored.keySet().retainAll(values.problems().keySet());
        if (!values.membership().isEmpty()) {
            restored.put(StoredValue.MEMBERSHIP.key(), values.membership());
            restored.put(StoredValue.MEMBERSHIP_COPY.key(), values.membership());
        }
        restored.forEach(storage.values()::assume);
        try {
            var _ = storage.values().rewriteDamaged();
            if (options.isMember()) {
                location.recordOrigin(values.origin());
            }
        } catch (StorageException failure) {
            saveFailed(failure);
        }
    }

    /** Makes a member wait for a repair on an empty storage, or throws if there is no other member to copy from. */
    private void onStateLost(Damage damage, InspectedData data, boolean checkFindsDamage) {
        MemberRecord values = data.values();
        String message = damage.text() + ". " + options.remedy(values, lease != null);
        if (!options.hasPeers(values)) {
            throw new CorruptStorageException(message);
        }
        LOG.error("Corrupt data: {}", message);
        damageCount.incrementAndGet();
        filesDamaged = !values.hasDiverged();
        recheck = new DamageRecheck(values.durableZxid(), checkFindsDamage);
        // The leader must continue this history. Data without an intact record is assumed to have a committed
        // transaction.
        boolean isRecorded = values.committed() != null;
        long committed = Math.max(isRecorded ? values.commitFloor() : 1, data.newestSnapshot());
        long origin = isRecorded ? values.origin() : location.recordedOrigin();
        Map<String, byte[]> kept = keptValues(values.highestEpoch(), values.membership());
        kept.put(
                StoredValue.COMMITTED.key(),
                new CommitMark(committed, origin).text().getBytes(UTF_8));
        kept.put(StoredValue.EPOCH_IDS.key(), values.epochIds().text().getBytes(UTF_8));
        awaitRepair(kept);
    }

    /** Replaces the storage with an empty one that waits for its repair. */
    private void awaitRepair(Map<String, byte[]> kept) {
        Map<String, byte[]> marked = new TreeMap<>(kept);
        marked.put(StoredValue.UNSYNCED.key(), Unsynced.DAMAGED.text().getBytes(UTF_8));
        storage.replace(ActiveData.empty(files.location(), marked));
    }

    private void awaitRetry(Map<String, byte[]> kept, StorageException failure) {
        LOG.error("The repair cannot proceed: {}. Retrying later", failure.getMessage());
        filesDamaged = true;
        obstacle = WaitReason.REPAIR_BLOCKED.with("the files cannot be replaced");
        awaitRepair(kept);
    }

    private static Map<String, byte[]> keptValues(long acceptedEpoch, String membership) {
        Map<String, byte[]> kept = new TreeMap<>();
        MemberRecord.withoutHistory(acceptedEpoch, membership)
                .forEach((key, text) -> kept.put(key, text.getBytes(UTF_8)));
        return kept;
    }

    /**
     * Reads the files of a waiting member again, and updates {@link #readableZxid}.
     *
     * @param progress runs for each record, and may throw an exception to abort the check
     * @return whether the damage is gone, so that the server can start on these files
     * @throws StorageException if they cannot be read for a reason other than damage
     */
    public synchronized boolean recheck(Runnable progress) {
        DamageRecheck current = recheck;
        if (current == null || current.isCancelled()) {
            return false;
        }
        closeFiles();
        files = location.newStorage();
        inspected = new InspectedData(files, options);
        return current.isDamageGone(inspected, options, progress);
    }

    /** Returns how far the data of a waiting member can be read, once {@link #recheck} has run. */
    public OptionalLong readableZxid() {
        DamageRecheck current = recheck;
        return current == null ? OptionalLong.empty() : current.readableZxid();
    }

    private void closeFiles() {
        try {
            if (inspected != null) {
                inspected.close();
            }
        } finally {
            files.close();
        }
    }

    /** Records that the consensus has no proof that the leader continues this member's history. */
    public void leaderRejected(String reason) {
        obstacle = WaitReason.REPAIR_WOULD_LOSE_DATA.with(reason);
    }

    /** Returns whether the server may set its data aside by itself now. If not, {@link #obstacle} gives the reason. */
    public boolean maySetAside() {
        Optional<Wait> found = findObstacle();
        obstacle = found.orElse(NO_LEADER);
        return found.isEmpty();
    }

    private Optional<Wait> findObstacle() {
        if (!options.autoRepair()) {
            return Optional.of(WaitReason.REPAIR_NOT_AUTOMATIC.with("repair.auto is false"));
        }
        if (location.isAtRepairLimit()) {
            return Optional.of(WaitReason.REPAIR_NOT_AUTOMATIC.with("repair.maxPerDay is reached"));
        }
        Optional<String> fileObstacle = location.obstacle();
        return fileObstacle.map(WaitReason.REPAIR_BLOCKED::with);
    }

    /**
     * Moves the data out of the way, and continues with an empty storage. No other thread may be writing to the storage.
     *
     * @return where the old files are now
     * @throws StorageException if that fails. The member then waits for another attempt
     */
    public List<Path> setAside() {
        DamageRecheck current = recheck;
        if (current != null) {
            // A check in progress holds the monitor.
            current.cancel();
        }
        synchronized (this) {
            MemberRecord record = StoredValues.read(storage.values(), files.location());
            return resync(record.highestEpoch(), record.membership());
        }
    }

    /**
     * Like {@link #setAside}, for a stopped member that may join another history. The given values replace its own.
     *
     * @param acceptedEpoch the caller must have ruled out that a later promise of this member still counts
     */
    public synchronized List<Path> resync(long acceptedEpoch, String membership) {
        Map<String, byte[]> kept = keptValues(acceptedEpoch, membership);
        storage.replace(ActiveData.empty(files.location(), kept));
        try {
            closeFiles();
            inspected = null;
            List<Path> old = location.setAside(kept);
            files = location.newStorage();
            files.open();
            startEmpty(kept);
            repairs.incrementAndGet();
            LOG.warn(
                    "Moved the old data to {}. Copying the data from the leader; keep the old files until you have checked the copy",
                    old);
            return old;
        } catch (StorageException failure) {
            awaitRetry(kept, failure);
            throw failure;
        }
    }

    private void startEmpty(Map<String, byte[]> kept) {
        ActiveData fresh = ActiveData.of(files, Set.of(), location::recordOrigin, this::saveFailed);
        fresh.values().record().saveInitial(kept);
        location.finishSetAside();
        storage.replace(fresh);
        recheck = null;
        filesDamaged = false;
        atRisk = false;
        writesFindDamage = false;
    }

    /** Returns the state. Never waits for the disk. */
    public DataState state() {
        Unsynced mark = storage.values().unsynced();
        if (!options.isMember() || mark == Unsynced.NO) {
            return (atRisk || writesFindDamage || storage.purgesFindDamage()) ? DataState.AT_RISK : DataState.OK;
        }
        if (mark != Unsynced.DAMAGED) {
            return DataState.COPYING;
        }
        return filesDamaged ? DataState.DAMAGED : DataState.DIVERGED;
    }

    /** Returns why a member with damaged or diverged data has not started its repair. */
    public Wait obstacle() {
        return obstacle;
    }

    /** Returns how often the data has been set aside since startup. */
    public long repairCount() {
        return repairs.get();
    }

    /** Returns how often damaged files have been found since startup. */
    public long damageCount() {
        return damageCount.get();
    }

    /** Returns how many background checks have been completed since startup. */
    public long checkCount() {
        return checkCount.get();
    }

    /** Returns whether the data is a copy of one member's that has not been compared with the data of the others. */
    public boolean isUnconfirmed() {
        return storage.data().position().isUnconfirmed();
    }

    /** Sets the result of {@link #isUnconfirmed}. It becomes durable with the next {@link #savePosition}. */
    public void unconfirmed(boolean unconfirmed) {
        storage.data().position().unconfirmed(unconfirmed);
    }

    /**
     * Records what the log contains, if that has changed, and retries the failed writes of other values. A lasting failure is logged once.
     *
     * @param withEnd whether to include the end of the log, which must not be truncated concurrently. A running member omits
     *     it, because it saves its commit floor
     */
    public void savePosition(boolean withEnd) {
        ActiveData data = storage.data();
        try {
            long logged = data.storage().log().lastZxid();
            if (withEnd && data.storage().syncsLog() && logged != 0) {
                data.position().reached(logged);
            }
            if (data.position().saveAll()) {
                saveFailureLogged.set(false);
            }
        } catch (StorageException failure) {
            saveFailed(failure);
        }
    }

    private void saveFailed(StorageException failure) {
        if (failure.isDamage()) {
            writesFindDamage = true;
        }
        if (!saveFailureLogged.getAndSet(true)) {
            LOG.warn("Cannot save a value: {}. No data is lost; retrying in the background", failure.getMessage());
        }
    }

    /** Returns whether the data has ever been that of an ensemble member. */
    public boolean holdsMemberData() {
        return storage.values().record().wasMember();
    }

    /**
     * Declares that the server is standalone. If its data was once a member's, the run is then recorded before its first
     * transaction, and a fork marker before its first client write, so that no leader discards that write. Call before the server accepts clients.
     */
    public void runsStandalone() {
        log().markNextWrite();
    }

    /**
     * Ends the current log file, so that a purge can delete it.
     *
     * @param snapshotZxid the zxid of a snapshot that has just been verified
     * @return false if the log has later transactions. The file then ends with the next one
     */
    public boolean releaseLog(long snapshotZxid) {
        return log().release(snapshotZxid);
    }

    /** Rewrites the damaged values, and returns their names. */
    synchronized List<String> rewriteValues() {
        return storage.values().rewriteDamaged();
    }

    TrackedLog log() {
        return storage.log();
    }

    void checked() {
        checkCount.incrementAndGet();
    }

    void damageFound() {
        damageCount.incrementAndGet();
    }

    void atRisk(boolean value) {
        atRisk = value;
    }

    @Override
    public synchronized void close() {
        storage.data().position().close();
        closeFiles();
    }
}
