package io.zookit.integrity;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.ValueStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens a server's storage, and owns it. If an ensemble member's data is damaged, the server gets an empty storage with the
 * sync mark {@code damaged} instead. The consensus then calls {@link #setAside} once the other members have a leader, and
 * the member continues like one that has lost its data. Until then the files are unchanged, and the next startup checks
 * them again. Thread-safe.
 */
public final class DataRepair implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DataRepair.class);
    private static final String NO_LEADER = "the other members have no leader";

    private final StorageSite site;
    private final IntegrityOptions options;
    private final ReplaceableStorage storage = new ReplaceableStorage(ActiveData.empty("", Map.of()));
    private final AtomicLong repairs = new AtomicLong();
    private final AtomicLong damageCount = new AtomicLong();
    private final AtomicLong checkCount = new AtomicLong();

    /** The plugin's storage. If it fails to open, it is not closed before the repair, so that it keeps its locks. */
    private volatile Storage files;

    private volatile boolean filesDamaged;
    private volatile boolean atRisk;
    private volatile String obstacle = NO_LEADER;

    /** @param files the plugin's storage, not yet open */
    public DataRepair(Storage files, StorageSite site, IntegrityOptions options) {
        this.files = files;
        this.site = site;
        this.options = options;
    }

    /** Returns the storage for the rest of the server. Its parts other than the log must be fetched for each use. */
    public Storage storage() {
        return storage;
    }

    public IntegrityOptions options() {
        return options;
    }

    /**
     * Opens the storage, and checks what can be checked without reading the state.
     *
     * @throws CorruptStorageException if state is lost and there is no other member to copy it from
     * @throws StorageException if the storage cannot be opened for a reason other than damage
     */
    public synchronized void open() {
        Optional<Map<String, byte[]>> interrupted = site.resumeSetAside();
        if (interrupted.isPresent()) {
            openEmpty(interrupted.get());
            return;
        }
        IntegrityCheck check = new IntegrityCheck(files, options);
        Optional<Damage> unopened = check.open();
        if (unopened.isPresent()) {
            distrust(unopened.get(), StoredValues.withoutOpening(files));
            return;
        }
        files.repairs().forEach(repair -> LOG.warn("Storage repaired: {}", repair));
        StoredValues values = new StoredValues(files.values(), files.location());
        for (Damage damage : check.values(values)) {
            if (damage.cost() == Damage.Cost.STATE) {
                distrust(damage, files.values());
                return;
            }
            damageCount.incrementAndGet();
            LOG.warn("Ignoring a damaged value: {}", damage.text());
        }
        storage.replace(ActiveData.of(files, values.problems().keySet()));
        restoreRedundant(values);
        // A crash may have come between storing the leader's snapshot and marking it as unconfirmed.
        boolean wasCopying =
                values.isIncomplete() && files.snapshots().zxids().stream().anyMatch(zxid -> zxid != 0);
        if (options.isMember() && (wasCopying || values.problems().containsKey(StoredValues.POSITION))) {
            unconfirmed(true);
        }
    }

    /** Rewrites the values that can be derived from others. A full disk must not keep the server from starting. */
    private void restoreRedundant(StoredValues values) {
        Map<String, String> restored = new TreeMap<>(
                Map.of(StoredValues.POSITION, DurablePosition.UNKNOWN.text(), StoredValues.MEMBERSHIP_SETTLED, "0"));
        restored.keySet().retainAll(values.problems().keySet());
        if (!values.membership().isEmpty()) {
            restored.put(StoredValues.MEMBERSHIP, values.membership());
            restored.put(StoredValues.MEMBERSHIP_COPY, values.membership());
        }
        restored.forEach(storage.values()::assume);
        try {
            var unused = storage.values().rewriteDamaged();
        } catch (StorageException failure) {
            LOG.warn(
                    "Cannot write the values {}: {}. The background check retries",
                    restored.keySet(),
                    failure.getMessage());
        }
    }

    /**
     * Runs a step of the startup that reads the data. If it finds damage, it runs again on the empty storage.
     *
     * @throws StorageException like {@link #open}
     */
    public synchronized <T> T recover(Supplier<T> step) {
        try {
            return step.get();
        } catch (StorageException failure) {
            distrust(Damage.of(Damage.Cost.STATE, failure), storage.values());
            return step.get();
        }
    }

    private void distrust(Damage damage, ValueStore store) {
        StoredValues values = new StoredValues(store, files.location());
        String message = damage.text() + ". " + values.remedy(options);
        if (!values.hasPeers(options)) {
            throw new CorruptStorageException(message);
        }
        LOG.error("Damaged data: {}", message);
        damageCount.incrementAndGet();
        filesDamaged = !values.hasDiverged();
        storage.replace(ActiveData.empty(files.location(), keptValues(store, StoredValues.DAMAGED)));
    }

    /** Returns the values of a member that has no history, but keeps its membership and its promise to a leader. */
    private Map<String, byte[]> keptValues(ValueStore store, String syncMark) {
        StoredValues values = new StoredValues(store, files.location());
        Map<String, byte[]> kept = new TreeMap<>();
        kept.put(StoredValues.UNSYNCED, syncMark.getBytes(UTF_8));
        kept.put(
                StoredValues.ACCEPTED_EPOCH,
                Long.toString(values.highestEpoch()).getBytes(UTF_8));
        kept.put(StoredValues.CURRENT_EPOCH, "0".getBytes(UTF_8));
        kept.put(StoredValues.COMMITTED, "0 0".getBytes(UTF_8));
        if (!values.membership().isEmpty()) {
            kept.put(StoredValues.MEMBERSHIP, values.membership().getBytes(UTF_8));
        }
        kept.put(StoredValues.SNAPSHOT_FORMAT, StoredValues.snapshotFormat(store));
        return kept;
    }

    /** Returns whether the server may set its data aside by itself now. Logs the reason if not. */
    public boolean maySetAside() {
        Optional<String> found = findObstacle();
        if (found.isPresent() && !found.get().equals(obstacle)) {
            LOG.error(
                    "Cannot repair the data in {}: {}. Waiting; see \"Corruption\" in the runbook",
                    files.location(),
                    found.get());
        }
        obstacle = found.orElse(NO_LEADER);
        return found.isEmpty();
    }

    private Optional<String> findObstacle() {
        if (!options.autoRepair()) {
            return Optional.of("repair.auto is false");
        }
        return site.isAtRepairLimit() ? Optional.of("repair.maxPerDay is reached") : site.obstacle();
    }

    /**
     * Moves the data out of the way, and continues with an empty storage. No other thread may be writing to the storage.
     *
     * @return where the old files are now
     */
    public synchronized List<Path> setAside() {
        Map<String, byte[]> kept = keptValues(storage.values(), StoredValues.LOST);
        storage.replace(ActiveData.empty(files.location(), kept));
        files.close();
        List<Path> old = site.setAside(kept);
        files = site.newStorage();
        openEmpty(kept);
        filesDamaged = false;
        atRisk = false;
        repairs.incrementAndGet();
        LOG.warn(
                "Moved the old data to {}. Copying the data from the leader; delete the old files when you no longer need them",
                old);
        return old;
    }

    private void openEmpty(Map<String, byte[]> kept) {
        files.open();
        ActiveData fresh = ActiveData.of(files, Set.of());
        // The mark comes first, for a build that does not resume an interrupted repair.
        new TreeMap<>(kept).descendingMap().forEach(fresh.values()::put);
        site.finishSetAside();
        storage.replace(fresh);
    }

    /** Returns the state. Never waits for the disk. */
    public DataState state() {
        CachedValues values = storage.values();
        if (!options.isMember() || values.isSynced()) {
            return atRisk ? DataState.AT_RISK : DataState.OK;
        }
        if (!values.cachedText(StoredValues.UNSYNCED).equals(StoredValues.DAMAGED)) {
            return DataState.COPYING;
        }
        return filesDamaged ? DataState.DAMAGED : DataState.DIVERGED;
    }

    /** Returns why a member with damaged or diverged data has not started its repair, as a phrase without paths. */
    public String obstacle() {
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
     * Records what the log contains, if that has changed. A failure is logged, because it only weakens later checks.
     *
     * @param withEnd whether to include the end of the log, which must not be truncated concurrently. A running member omits
     *     it, because it saves its commit floor
     */
    public void savePosition(boolean withEnd) {
        ActiveData data = storage.data();
        try {
            long logged = data.storage().log().lastZxid();
            if (withEnd && options.forceSync() && logged != 0) {
                data.position().reached(logged);
            }
            data.position().save();
        } catch (StorageException failure) {
            LOG.warn("Cannot record the position of the log: {}", failure.getMessage());
        }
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
    public void close() {
        storage.data().position().close();
        files.close();
    }
}
